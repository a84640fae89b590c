package agent

import (
	"context"
	"errors"
	"fmt"
	"log"
	"path"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// checkNotSuperseded refuses the end of an archive as the latest data if the store shows that another cluster continues it,
// or that a restore has replaced it.
func checkNotSuperseded(ctx context.Context, s objectstore.Store, t task.Task, end archive.Recovery) error {
	into := t.Restore.Into
	if into == (task.Cluster{}) {
		return nil
	}
	all, err := clustersNamedAs(ctx, s, t.Cluster)
	if errors.Is(err, objectstore.ErrDenied) { // A bucket policy may allow only the directory of the source.
		log.Print("etcd-agent: cannot check whether another cluster continues the archive: ", err)
		return nil
	}
	if err != nil {
		return err
	}
	source := lineage.Find(all, t.Cluster)
	// A new cluster with the name of the source has surveyed the store, and its user has chosen this data.
	recovers := t.Restore.First && into.Namespace == source.Namespace && into.Name == source.Name
	var cause string
	switch successor := source.Successor(all); {
	case successor != nil && !recovers:
		cause = "cluster " + successor.Path() + " continues the data of this archive. " + adviseRestore(successor, into, true)
	case !source.HasReplaced(end.Base.Cluster.EtcdID, end.Last):
		return nil
	case source.Replaced:
		cause = "a restore has replaced the data of this archive, and the store lacks the current data"
	default:
		cause = "a restore has replaced the data of this archive. " + adviseRestore(source, into, false)
	}
	return &FinalError{Err: fmt.Errorf("latest would restore outdated data: %s. For the outdated data, use revision %d instead of latest", cause, end.Last)}
}

// clustersNamedAs describes all clusters in the store that have the namespace and name of one.
func clustersNamedAs(ctx context.Context, s objectstore.Store, c task.Cluster) ([]*lineage.Cluster, error) {
	listed, err := listJoined(ctx, s, path.Join(c.Namespace, c.Name)+"/", &storeProgress{})
	if err != nil {
		return nil, err
	}
	listed.forRecovery = true
	found, err := listed.describe(ctx, true)
	return lineage.Clusters(found), err
}

// adviseRestore returns the steps that restore the current data of a cluster into another one. hasLatest is false if latest selects other data.
func adviseRestore(from *lineage.Cluster, into task.Cluster, hasLatest bool) string {
	adopt := kubectl.Cluster(into.Namespace, from.Name).AdoptBackup(from.Backup.Path)
	if into.Namespace != from.Namespace {
		adopt = kubectl.Namespace(into.Namespace).AdoptBackup(from.Backup.Path)
	}
	target := "without latest"
	switch {
	case !from.Moment.IsZero():
		target = "with pointInTime " + from.Moment.UTC().Format(time.RFC3339Nano)
	case from.Exact, from.Archived() && !hasLatest:
		target = fmt.Sprintf("with revision %d", from.Revision())
	case from.Archived():
		target = "with latest"
	}
	if into.Name == "" {
		flags := strings.NewReplacer("pointInTime", "--at", "revision", "--revision", "latest", "--latest")
		return fmt.Sprintf("Download the backup %s %s", from.Backup.Path, flags.Replace(target))
	}
	return fmt.Sprintf("Run %s, and restore that backup %s", adopt, target)
}
