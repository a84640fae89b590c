package plugin

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	archiverctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver"
	archiverplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver/plan"
	migrationplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func compactCommand(access *access) *cobra.Command {
	var revision int64
	var force bool
	var timeout time.Duration
	command := &cobra.Command{
		Use:   "compact CLUSTER",
		Short: "Compact the key history",
		Long: "Discard all earlier versions of keys up to the current revision. Clients can no longer read or watch them. " +
			"If the cluster has a continuous archive, the command first waits until the archive contains that revision. " +
			"The database file keeps its size until you defragment it. The command runs etcdctl in a member's pod.",
		Example:           "  kubectl etcd compact demo",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: completeCluster(access),
		RunE: onCluster(access, func(ctx context.Context, k *kube, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			if why := needsHistory(cluster); why != "" && !force {
				return fmt.Errorf("cannot compact EtcdCluster %s/%s: %s, or use --force", cluster.Namespace, cluster.Name, why)
			}
			session, err := k.openSession(ctx, cluster, "")
			if err != nil {
				return err
			}
			defer session.close()
			if revision == 0 {
				if revision, err = session.revision(ctx); err != nil {
					return err
				}
			}
			if !force {
				if err := k.awaitArchive(ctx, cluster, out); err != nil {
					return err
				}
			}
			fmt.Fprintf(out, "etcdcluster/%s compacted to revision %d\n", cluster.Name, revision)
			_, err = session.ask(ctx, "compaction", strconv.FormatInt(revision, 10), "--physical", "--command-timeout", timeout.String())
			if err != nil && strings.HasSuffix(err.Error(), rpctypes.ErrCompacted.Error()) {
				fmt.Fprintln(out, "nothing to compact: the history up to this revision was already discarded")
				return nil
			} else if err != nil {
				return err
			}
			fmt.Fprintln(out, "the database file keeps its size until you run kubectl etcd defrag")
			return nil
		}),
	}
	command.Flags().Int64Var(&revision, "revision", 0, "Revision to compact to. Defaults to the current revision")
	command.Flags().BoolVar(&force, "force", false, "Compact even if that leaves a gap in the continuous archive, or the cluster mirrors another etcd")
	command.Flags().DurationVar(&timeout, "timeout", 15*time.Minute, "Maximum time to wait")
	return command
}

// needsHistory says why the earlier versions of a cluster's keys are needed still, and until when.
func needsHistory(cluster *v1alpha1.EtcdCluster) string {
	if c := meta.FindStatusCondition(cluster.Status.Conditions, archiverplan.Archived); c != nil && c.Status != metav1.ConditionTrue {
		return "its continuous archive is lagging (" + c.Message + ") and would get a gap; wait for it to catch up"
	}
	if c := meta.FindStatusCondition(cluster.Status.Conditions, migrationplan.Mirrored); c != nil && c.Status != metav1.ConditionTrue {
		return "it mirrors another etcd and follows the compactions of that etcd; wait for the cut-over"
	}
	return ""
}

// readinessNoticed is how long Kubernetes may still call an archiver ready that is not.
const readinessNoticed = 20 * time.Second

// awaitArchive waits until the continuous archive has all that there is now. One that keeps up may lag a little, and one whose pod has just been
// lost is not yet said to be behind: what is compacted before they have stored it they never get.
func (k *kube) awaitArchive(ctx context.Context, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
	if cluster.Spec.Backup == nil || cluster.Spec.Backup.Continuous == nil {
		return nil
	}
	lag := task.MostLagIntervals*cluster.Spec.Backup.Continuous.FlushInterval.Duration + readinessNoticed
	fmt.Fprintf(out, "waiting for %s, until the continuous archive has all changes\n", lag)
	select {
	case <-ctx.Done():
		return context.Cause(ctx)
	case <-time.After(lag):
	}
	archiver := &appsv1.Deployment{}
	if err := k.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: archiverctrl.ArchiverName(cluster.Name)}, archiver); err != nil {
		return fmt.Errorf("checking the continuous archive: %w; --force skips this check", err)
	}
	if archiver.Status.ReadyReplicas == 0 {
		return fmt.Errorf("EtcdCluster %s/%s is not compacted: no pod of Deployment %s keeps up, and the continuous archive would miss changes for ever; wait until one does, or give --force",
			cluster.Namespace, cluster.Name, archiver.Name)
	}
	return nil
}

// revision is the newest revision of the cluster.
func (s *session) revision(ctx context.Context) (int64, error) {
	said, err := s.ask(ctx, "endpoint", "status", "--write-out", "json")
	if err != nil {
		return 0, err
	}
	var endpoints []struct {
		Status struct {
			Header struct {
				Revision int64 `json:"revision"`
			} `json:"header"`
		} `json:"Status"` //nolint:tagliatelle // etcdctl writes it like that.
	}
	if err := json.Unmarshal([]byte(said), &endpoints); err != nil {
		return 0, fmt.Errorf("unexpected output of etcdctl endpoint status in pod %s/%s: %q: %w", s.namespace, s.pod, said, err)
	}
	newest := int64(0)
	for _, endpoint := range endpoints {
		newest = max(newest, endpoint.Status.Header.Revision)
	}
	if newest == 0 {
		return 0, fmt.Errorf("no member reported its revision to etcdctl in pod %s/%s: pass --revision", s.namespace, s.pod)
	}
	return newest, nil
}
