package restore

import (
	"context"
	"fmt"
	"io"
	"path"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/agentpod"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/source"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// lookupLimit is how long it may take to look up what is archived. The operator does so as well before it touches anything.
const lookupLimit = 2 * time.Minute

// checkArchive refuses what is not archived before there is an EtcdRestore. Who may not look that up can restore all the same: the operator refuses it then.
func checkArchive(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, backup *v1alpha1.EtcdBackup, wanted *source.Target, out io.Writer) error {
	fmt.Fprintln(out, "checking the archive")
	archived, err := archived(ctx, k, cluster, backup)
	if err != nil {
		fmt.Fprintf(out, "cannot check the archive from here; the operator will check it before changing anything: %v\n", err)
		return nil
	}
	life := lifecycle.Of(cluster)
	source, own := life.Recovery().Source, strings.HasPrefix(backup.Status.Path, path.Join(cluster.Namespace, cluster.Name, string(cluster.UID)))
	if err = wanted.Check(archived); err != nil && source != nil && own && !wanted.Latest {
		return fmt.Errorf("%w. For the archive of the earlier cluster, which this one has recovered, add: --backup %s", err, life.EarlierBackup(*source).Name)
	}
	return err
}

// archived is what is archived of the cluster that a backup was made of.
func archived(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, backup *v1alpha1.EtcdBackup) (archived []task.FoundArchive, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, lookupLimit, fmt.Errorf("timed out after %s", lookupLimit))
	defer cancel()
	built := catalog.Backup{EtcdBackup: backup.DeepCopy()}
	if backup.Spec.ClusterRef.Name == cluster.Name {
		built.Cluster = catalog.Live(cluster)
	}
	if backup.Status.Path == "" || built.Store() == nil {
		return nil, fmt.Errorf("EtcdBackup %s/%s is not in a store yet", backup.Namespace, backup.Name)
	}
	agent := built.AgentSpec()
	built.Spec.Store, built.Spec.Agent = built.Store(), &agent
	of, _ := task.AtPath(backup.Status.Path)
	prefix := backup.Status.Path
	if backup.Name == catalog.OwnArchiveName {
		prefix = path.Join(of.Path(), "base-")
	}
	found, err := agentpod.List(ctx, k, built.EtcdBackup, task.Task{Name: prefix})
	if err == nil && len(found) == 0 {
		err = fmt.Errorf("the store has no backup %s", prefix)
	}
	for _, f := range found {
		if f.Archive != nil {
			archived = append(archived, *f.Archive)
		}
	}
	return archived, err
}
