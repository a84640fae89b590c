package restore

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// ActiveRestore is the EtcdRestore that a cluster waits for: the one for which it is stopped, or that brings its first data.
func (r *Reader) ActiveRestore(ctx context.Context, c resources.Cluster) (state.ActiveRestore, error) {
	name := c.Lifecycle().StoppedFor()
	if name == "" && c.Lifecycle().AwaitsFirstData() {
		name = naming.BootstrapRestore(c.Name)
	}
	if name == "" {
		return state.ActiveRestore{}, nil
	}
	restore := &v1alpha1.EtcdRestore{}
	if exists, err := kube.Read(ctx, r.Cache, client.ObjectKey{Namespace: c.Namespace, Name: name}, restore); !exists {
		return state.ActiveRestore{}, err
	}
	said := restoreplan.Report(restore.Status)
	active := state.ActiveRestore{
		Name: name, Message: said.Condition().Message, Failed: said.Phase == v1alpha1.RestorePhaseFailed,
		Blocked: slices.Contains([]reporting.Reason{v1alpha1.ReasonRestoreBlocked, v1alpha1.ReasonRestoreFailed}, said.Condition().Reason),
	}
	active.ProgressedAt = reporting.TimeOf(said.ProgressedAt)
	if waits := said.Phase == v1alpha1.RestorePhasePending || said.Phase == ""; waits && restore.Spec.BackupRef.Name != "" {
		trouble, err := r.backupTrouble(ctx, c.Namespace, restore.Spec.BackupRef.Name)
		if err != nil {
			return state.ActiveRestore{}, err
		}
		if trouble != "" {
			active.Blocked, active.Message = true, trouble
		}
	}
	return active, nil
}

// thawsWithin is how long it takes at most, after a restore was rolled back, until its members have started and the operator has cleared the alarm by which they
// refuse writes. If it cannot, as while the cluster is paused, people have to hear of it.
const thawsWithin = 5 * time.Minute

// FrozenFor is the EtcdRestore for which etcd refuses writes. It raises an alarm for that, by which people would be told that members may hold different data:
// right before the members stop, and again when they are given back what they had, until the operator has cleared it.
func (r *Reader) FrozenFor(ctx context.Context, cluster *v1alpha1.EtcdCluster, said state.Etcd) string {
	var raisedFor []string
	for _, s := range said.Statuses {
		raisedFor = append(raisedFor, s.AlarmIDs...)
	}
	slices.Sort(raisedFor)
	if raisedFor = slices.Compact(raisedFor); len(raisedFor) != 1 {
		return ""
	}
	made, err := kube.Restores(ctx, r.Cache, cluster.Namespace, kube.RestoresByCluster, cluster.Name)
	if err != nil {
		return "" // It is told as any alarm.
	}
	for i := range made {
		restore := &made[i]
		if etcd.ID(task.FreezeMark(string(restore.UID))) != raisedFor[0] {
			continue
		}
		if said := restoreplan.Report(restore.Status); !said.Phase.Finished() || r.Now().Sub(reporting.TimeOf(said.CompletedAt)).Abs() < thawsWithin {
			return restore.Name
		}
	}
	return ""
}

// backupTrouble is why a restore waits in vain for its backup; empty if that is complete, or being made.
func (r *Reader) backupTrouble(ctx context.Context, namespace, name string) (string, error) {
	backup := &v1alpha1.EtcdBackup{}
	if exists, err := kube.Read(ctx, r.Cache, client.ObjectKey{Namespace: namespace, Name: name}, backup); err != nil {
		return "", err
	} else if !exists {
		return fmt.Sprintf("EtcdBackup %s does not exist: create it, or choose another backup", name), nil
	}
	recorded := catalog.Conditions(backup)
	if trouble := recorded.Trouble(); !trouble.IsZero() && recorded.Complete.Status != reporting.True {
		return fmt.Sprintf("EtcdBackup %s: %s", name, trouble.Message), nil
	}
	return "", nil
}

// DeferredChanges is the EtcdCluster with the part of its spec that a restore has pinned, for as long as that may roll the cluster back. The
// problem says which changes wait until it is over, in the words in which the webhook refuses them.
func (r *Reader) DeferredChanges(ctx context.Context, cluster *v1alpha1.EtcdCluster) (reporting.Problem, *v1alpha1.EtcdCluster, error) {
	pinned, err := AsRestored(cluster)
	if err != nil {
		return reporting.Problem{}, nil, err
	}
	cannot := PinnedChanges(pinned, cluster)
	if len(cannot) == 0 {
		return reporting.Problem{}, pinned, nil
	}
	name, restore := lifecycle.Of(cluster).PinnedFor(), &v1alpha1.EtcdRestore{}
	if _, err := kube.Read(ctx, r.Cache, client.ObjectKey{Namespace: cluster.Namespace, Name: name}, restore); err != nil {
		return reporting.Problem{}, nil, err
	}
	if has, wanted := ptr.Deref(pinned.Spec.Size, 0), ptr.Deref(cluster.Spec.Size, 0); len(restore.Status.LeftBehind) > 0 && has < wanted {
		// The restore has left members behind, so the cluster is smaller than its spec asks for. The first refusal is that of the size, and would blame a person for
		// changing it.
		cannot[0] = fmt.Sprintf("the cluster has %d of %d members until the restore finishes", has, wanted)
	}
	restore.Name, restore.Spec.ClusterRef.Name = name, cluster.Name // It may have been deleted.
	why := restoreplan.NotOver(restore)
	return reporting.Problem{Reason: v1alpha1.ReasonRestoreInFlight, Message: strings.Join(cannot, ", ") + ": " + why}, pinned, nil
}

// RestoresInto are the EtcdRestores into a cluster that is to help itself when it loses its majority.
func (r *Reader) RestoresInto(ctx context.Context, cluster *v1alpha1.EtcdCluster) state.Restores {
	if policy := cluster.Spec.Healing.QuorumLoss; policy == "" || policy == v1alpha1.QuorumLossManual {
		return state.Restores{}
	}
	made, err := kube.Restores(ctx, r.Cache, cluster.Namespace, kube.RestoresByCluster, cluster.Name)
	if err != nil {
		return state.Restores{}
	}
	seen := state.Restores{Known: true}
	for i := range made {
		restore := &made[i]
		if restore.Spec.Keys != nil || lifecycle.AwaitsApproval(restore) {
			continue
		}
		said := restoreplan.Report(restore.Status)
		one := state.RestoreSeen{
			Name: restore.Name, Made: restore.CreationTimestamp.Time, Over: said.Phase.Finished(), NoSurvivor: said.NoSurvivor, Message: reporting.Brief(said.Condition().Message),
		}
		if said.Phase == v1alpha1.RestorePhaseRolledBack && said.SafetyBackup == "" { // Else there was a majority that made it, and is back.
			one.RolledBackAt = reporting.TimeOf(said.CompletedAt)
		}
		seen.All = append(seen.All, one)
	}
	slices.SortFunc(seen.All, func(a, b state.RestoreSeen) int { return strings.Compare(a.Name, b.Name) })
	return seen
}
