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
		Short: "Removes the earlier versions of all keys",
		Long: "Removes the earlier versions of all keys, up to the present revision. Nobody can read or watch these any more. " +
			"If there is a continuous archive, it waits before until that has them all. " +
			"The file of the database keeps its size until it is defragmented. It runs etcdctl in a member's pod.",
		Example:           "  kubectl etcd compact demo",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: completeCluster(access),
		RunE: onCluster(access, func(ctx context.Context, k *kube, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			if why := needsHistory(cluster); why != "" && !force {
				return fmt.Errorf("EtcdCluster %s/%s is not compacted: %s, or give --force", cluster.Namespace, cluster.Name, why)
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
			fmt.Fprintf(out, "etcdcluster/%s is compacted to revision %d\n", cluster.Name, revision)
			_, err = session.ask(ctx, "compaction", strconv.FormatInt(revision, 10), "--physical", "--command-timeout", timeout.String())
			if err != nil && strings.HasSuffix(err.Error(), rpctypes.ErrCompacted.Error()) {
				fmt.Fprintln(out, "nothing is left to remove: it was compacted up to there before")
				return nil
			} else if err != nil {
				return err
			}
			fmt.Fprintln(out, "done; the file keeps its size until it is defragmented")
			return nil
		}),
	}
	command.Flags().Int64Var(&revision, "revision", 0, "the newest revision that goes, instead of the present one")
	command.Flags().BoolVar(&force, "force", false, "do not wait for a continuous archive, which may then miss changes for ever, and compact also what mirrors another etcd")
	command.Flags().DurationVar(&timeout, "timeout", 15*time.Minute, "how long to wait")
	return command
}

// needsHistory says why the earlier versions of a cluster's keys are needed still, and until when.
func needsHistory(cluster *v1alpha1.EtcdCluster) string {
	if c := meta.FindStatusCondition(cluster.Status.Conditions, archiverplan.Archived); c != nil && c.Status != metav1.ConditionTrue {
		return "its continuous archive is behind (" + c.Message + "), and would miss changes for ever; wait until it is not"
	}
	if c := meta.FindStatusCondition(cluster.Status.Conditions, migrationplan.Mirrored); c != nil && c.Status != metav1.ConditionTrue {
		return "it mirrors another etcd, and is compacted when that is; wait until it no longer does"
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
		return fmt.Errorf("looking whether the continuous archive has all changes: %w; --force does not look", err)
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
		return 0, fmt.Errorf("etcdctl endpoint status in pod %s/%s has printed %q: %w", s.namespace, s.pod, said, err)
	}
	newest := int64(0)
	for _, endpoint := range endpoints {
		newest = max(newest, endpoint.Status.Header.Revision)
	}
	if newest == 0 {
		return 0, fmt.Errorf("no member that etcdctl in pod %s/%s reaches says its revision: give one with --revision", s.namespace, s.pod)
	}
	return newest, nil
}
