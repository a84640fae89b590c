package backup

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// probeTriggers reads from the cache why a stored backup needs a probe: its cluster relies on it, or there are signs that the store has lost data.
func (r *Reader) probeTriggers(ctx context.Context, observed *Observed) error {
	b := observed.Object
	if !b.IsStored() {
		return nil
	}
	observed.FleetSize = r.countClusters(ctx)
	points := r.Summaries.recoveryPoints(client.ObjectKey{Namespace: b.Namespace, Name: b.Spec.ClusterRef.Name})
	if observed.RecoveryPoint = slices.Contains(points.names, b.Name); observed.RecoveryPoint {
		observed.SuspectSince = points.lastLoss
	}
	restores, err := kube.Restores(ctx, r.Cache, b.Namespace, kube.RestoresByBackup, b.Name)
	for i := range restores {
		if at := RestoreFailedAt(&restores[i]); restores[i].Spec.BackupRef.Name == b.Name && at.After(observed.SuspectSince) {
			observed.SuspectSince = at
		}
	}
	return err
}

// countClusters returns the number of clusters in the cache, which it counts at most once a minute.
func (r *Reader) countClusters(ctx context.Context) int {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	var all v1alpha1.EtcdClusterList
	if now := r.Now(); now.Sub(r.countedAt).Abs() >= time.Minute && r.Cache.List(ctx, &all, client.UnsafeDisableDeepCopy) == nil {
		r.fleetSize, r.countedAt = len(all.Items), now
	}
	return r.fleetSize
}

// RestoreFailedAt returns when a restore failed or was rolled back without being asked to, or the zero time.
func RestoreFailedAt(restore *v1alpha1.EtcdRestore) time.Time {
	stalled := meta.FindStatusCondition(restore.Status.Conditions, v1alpha1.ConditionStalled)
	if stalled == nil || stalled.Status != metav1.ConditionTrue || !restore.Status.Phase.Finished() {
		return time.Time{}
	}
	return stalled.LastTransitionTime.Time
}

// backupOfFailedRestore enqueues the backup of a failed restore, whose data may be missing.
func backupOfFailedRestore(_ context.Context, object client.Object) []ctrl.Request {
	restore, is := object.(*v1alpha1.EtcdRestore)
	if !is || restore.Spec.BackupRef.Name == "" || RestoreFailedAt(restore).IsZero() {
		return nil
	}
	return []ctrl.Request{{NamespacedName: client.ObjectKey{Namespace: restore.Namespace, Name: restore.Spec.BackupRef.Name}}}
}
