package observe

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/status"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// activeRestore is the EtcdRestore that a cluster waits for: the one for which it is stopped, or that brings its first data.
func (o *Observer) activeRestore(ctx context.Context, c render.Cluster) (state.ActiveRestore, error) {
	name := c.StoppedFor()
	if name == "" && c.AwaitsFirstData() {
		name = render.BootstrapRestore(c.Name)
	}
	if name == "" {
		return state.ActiveRestore{}, nil
	}
	restore := &v1alpha1.EtcdRestore{}
	if exists, err := Read(ctx, o.Cache, client.ObjectKey{Namespace: c.Namespace, Name: name}, restore); !exists {
		return state.ActiveRestore{}, err
	}
	said := status.RestoreReport(restore)
	active := state.ActiveRestore{
		Name: name, Message: said.Condition.Message, Failed: said.Phase == restoreplan.Failed,
		Blocked: slices.Contains([]state.Reason{restoreplan.ReasonBlocked, restoreplan.ReasonFailed}, said.Condition.Reason),
	}
	if waits := said.Phase == restoreplan.Pending || said.Phase == ""; waits && restore.Spec.BackupRef.Name != "" {
		trouble, err := o.backupTrouble(ctx, c.Namespace, restore.Spec.BackupRef.Name)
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

// frozenFor is the EtcdRestore for which etcd refuses writes. It raises an alarm for that, by which people would be told that members may hold different data:
// right before the members stop, and again when they are given back what they had, until the operator has cleared it.
func (o *Observer) frozenFor(ctx context.Context, cluster *v1alpha1.EtcdCluster, said state.Etcd) string {
	var raisedFor []string
	for _, s := range said.Statuses {
		raisedFor = append(raisedFor, s.AlarmIDs...)
	}
	slices.Sort(raisedFor)
	if raisedFor = slices.Compact(raisedFor); len(raisedFor) != 1 {
		return ""
	}
	var made v1alpha1.EtcdRestoreList
	if err := o.Cache.List(ctx, &made, client.InNamespace(cluster.Namespace)); err != nil {
		return "" // It is told as any alarm.
	}
	for i := range made.Items {
		r := &made.Items[i]
		if r.Spec.ClusterRef.Name != cluster.Name || etcd.ID(task.FreezeMark(string(r.UID))) != raisedFor[0] {
			continue
		}
		if said := status.RestoreReport(r); !restoreplan.Over(said.Phase) || o.Now().Sub(said.CompletedAt).Abs() < thawsWithin {
			return r.Name
		}
	}
	return ""
}

// backupTrouble is why a restore waits in vain for its backup; empty if that is complete, or being made.
func (o *Observer) backupTrouble(ctx context.Context, namespace, name string) (string, error) {
	backup := &v1alpha1.EtcdBackup{}
	if exists, err := Read(ctx, o.Cache, client.ObjectKey{Namespace: namespace, Name: name}, backup); err != nil {
		return "", err
	} else if !exists {
		return fmt.Sprintf("EtcdBackup %s does not exist: make it, or name another one", name), nil
	}
	recorded := status.BackupReport(backup)
	if trouble := recorded.Trouble(); !trouble.IsZero() && recorded.Condition(backupplan.Complete).Status != state.True {
		return fmt.Sprintf("EtcdBackup %s: %s", name, trouble.Message), nil
	}
	return "", nil
}

// deferredChanges is the EtcdCluster with the part of its spec that a restore has pinned, for as long as that may roll the cluster back. The
// problem says which changes wait until it is over, in the words in which the webhook refuses them.
func (o *Observer) deferredChanges(ctx context.Context, cluster *v1alpha1.EtcdCluster) (state.Problem, *v1alpha1.EtcdCluster, error) {
	pinned, err := render.AsRestored(cluster)
	if err != nil {
		return state.Problem{}, nil, err
	}
	cannot := render.PinnedChanges(&pinned.Spec, &cluster.Spec)
	if len(cannot) == 0 {
		return state.Problem{}, pinned, nil
	}
	name, restore := render.Cluster{EtcdCluster: cluster}.PinnedFor(), &v1alpha1.EtcdRestore{}
	if _, err := Read(ctx, o.Cache, client.ObjectKey{Namespace: cluster.Namespace, Name: name}, restore); err != nil {
		return state.Problem{}, nil, err
	}
	if has, wanted := ptr.Deref(pinned.Spec.Size, 0), ptr.Deref(cluster.Spec.Size, 0); len(restore.Status.LeftBehind) > 0 && has < wanted {
		// The restore has left members behind, so the cluster is smaller than its spec asks for. The first refusal is that of the size, and would blame a person for
		// changing it.
		cannot[0] = fmt.Sprintf("the cluster has %d of %d members until the restore is over", has, wanted)
	}
	why := restoreplan.NotOver(name, cluster.Name, string(restore.Status.Phase))
	return state.Problem{Reason: state.ReasonRestoreInFlight, Message: strings.Join(cannot, ", ") + ": " + why}, pinned, nil
}
