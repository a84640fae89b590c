package operate

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

func compactCommand(access *cli.Access) *cobra.Command {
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
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			if why := cmp.Or(needsHistory(cluster), restoreNeedsHistory(ctx, k, cluster)); why != "" && !force {
				return fmt.Errorf("cannot compact EtcdCluster %s/%s: %s, or use --force", cluster.Namespace, cluster.Name, why)
			}
			ctx, cancel := cli.WithTimeout(ctx, timeout)
			defer cancel()
			session, err := openSession(ctx, k, cluster, "")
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
				if err := awaitArchive(ctx, k, cluster, revision, out); err != nil {
					return err
				}
			}
			_, err = session.ask(ctx, "compaction", strconv.FormatInt(revision, 10), "--physical", "--command-timeout", timeout.String())
			if err != nil && strings.HasSuffix(err.Error(), rpctypes.ErrCompacted.Error()) {
				cli.SetResult(ctx, map[string]any{"revision": revision, "compacted": false})
				fmt.Fprintln(out, "nothing to compact: the history up to this revision was already discarded")
				return nil
			} else if err != nil {
				return err
			}
			cli.SetResult(ctx, map[string]any{"revision": revision, "compacted": true})
			fmt.Fprintf(out, "etcdcluster/%s compacted to revision %d; the database file keeps its size until you run %s\n", cluster.Name, revision, kubectl.For(cluster).Defrag())
			return nil
		}),
	}
	command.Flags().Int64Var(&revision, "revision", 0, "Revision to compact to. Defaults to the current revision")
	command.Flags().BoolVar(&force, "force", false, "Compact even if the continuous archive, a mirror or a restore of keys still needs the history")
	command.Flags().DurationVar(&timeout, "timeout", 15*time.Minute, "Maximum time to wait")
	return cli.WithResult(command, "the revision, and whether it was compacted now")
}

// needsHistory says why the earlier versions of a cluster's keys are needed still, and until when.
func needsHistory(cluster *v1alpha1.EtcdCluster) string {
	if c := meta.FindStatusCondition(cluster.Status.Conditions, v1alpha1.ConditionArchived); c != nil && c.Status != metav1.ConditionTrue {
		return "its continuous archive is lagging (" + c.Message + ") and would get a gap; wait for it to catch up"
	}
	if c := meta.FindStatusCondition(cluster.Status.Conditions, v1alpha1.ConditionMirrored); c != nil && c.Status != metav1.ConditionTrue {
		return "it mirrors another etcd and follows the compactions of that etcd; wait for the cut-over"
	}
	return ""
}

// restoreNeedsHistory reports a restore of keys that has not succeeded, and whose keys may exist only in the cluster's history.
func restoreNeedsHistory(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster) string {
	var restores v1alpha1.EtcdRestoreList
	var backups v1alpha1.EtcdBackupList
	if k.List(ctx, &restores, client.InNamespace(cluster.Namespace)) != nil || k.List(ctx, &backups, client.InNamespace(cluster.Namespace)) != nil {
		return "" // Compacting does not require these RBAC permissions.
	}
	for i := range restores.Items {
		r := &restores.Items[i]
		succeeded := r.Status.Phase == v1alpha1.RestorePhaseCompleted || r.Status.Phase == v1alpha1.RestorePhaseRolledBack
		if r.Spec.ClusterRef.Name != cluster.Name || r.Spec.Keys == nil || r.Spec.Keys.BackupRef.Name != "" || r.Spec.PointInTime != nil || succeeded {
			continue
		}
		if !slices.ContainsFunc(backups.Items, func(b v1alpha1.EtcdBackup) bool {
			return b.Spec.ClusterRef.Name == cluster.Name && b.Status.CompletedAt != nil && !b.CreationTimestamp.Before(&r.CreationTimestamp)
		}) {
			return fmt.Sprintf("its history may be the only copy of the keys that EtcdRestore %s has not restored; first run %s", r.Name, kubectl.For(cluster).Backup())
		}
	}
	return ""
}

// awaitArchive waits until the continuous archive contains a revision. Changes that are compacted before that would never be archived.
func awaitArchive(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, revision int64, out io.Writer) error {
	if cluster.Spec.Backup == nil || cluster.Spec.Backup.Continuous == nil {
		return nil
	}
	for announced := false; ; announced = true {
		archived := archivedRevision(ctx, k, cluster)
		if archived >= revision {
			return nil
		}
		if !announced {
			fmt.Fprintf(out, "waiting for the continuous archive to reach revision %d\n", revision)
		}
		if timeutil.Sleep(ctx, cli.PollInterval) != nil {
			return fmt.Errorf("cannot compact EtcdCluster %s/%s: its continuous archive has not reached revision %d: %w; --force skips this check",
				cluster.Namespace, cluster.Name, revision, context.Cause(ctx))
		}
	}
}

// archivedRevision returns the last revision that is known to be archived. It queries the archiver through the API server. If that fails, for
// example without the RBAC permission for pods/proxy, it relies on the status, which the operator updates every five minutes.
func archivedRevision(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster) (revision int64) {
	current := &v1alpha1.EtcdCluster{}
	if k.Get(ctx, client.ObjectKeyFromObject(cluster), current) == nil && current.Status.Archive != nil && current.Status.Archive.ClusterID == cluster.Status.ClusterID {
		revision = current.Status.Archive.Revision
	}
	var pods corev1.PodList
	archiver := client.MatchingLabels{v1alpha1.LabelAgentOf: cluster.Name, naming.LabelApp: naming.ArchiverApp}
	if k.List(ctx, &pods, client.InNamespace(cluster.Namespace), archiver) != nil {
		return revision
	}
	for i := range pods.Items {
		var archived task.Archived
		query, cancel := context.WithTimeout(ctx, 5*cli.PollInterval)
		body, err := k.Clientset.CoreV1().Pods(cluster.Namespace).ProxyGet("http", pods.Items[i].Name, strconv.Itoa(task.Port), task.ArchivedPath, nil).DoRaw(query)
		cancel()
		if err == nil && json.Unmarshal(body, &archived) == nil && archived.EtcdID == cluster.Status.ClusterID && archived.Missing == "" {
			revision = max(revision, archived.Revision)
		}
	}
	return revision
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
		return 0, fmt.Errorf("unexpected output of etcdctl endpoint status in pod %s/%s: %q: %w", s.Namespace, s.pod, said, err)
	}
	newest := int64(0)
	for _, endpoint := range endpoints {
		newest = max(newest, endpoint.Status.Header.Revision)
	}
	if newest == 0 {
		return 0, fmt.Errorf("no member reported its revision to etcdctl in pod %s/%s: pass --revision", s.Namespace, s.pod)
	}
	return newest, nil
}
