package backup

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
)

// probeTriggers reads from the cache why a stored backup needs a probe: its cluster relies on it, or there are signs that the store has lost data.
func (r *Reader) probeTriggers(ctx context.Context, observed *Observed) error {
	b := observed.Object
	if !b.IsStored() {
		return nil
	}
	observed.FleetSize = r.countClusters(ctx)
	var all v1alpha1.EtcdRestoreList
	if err := r.Cache.List(ctx, &all, client.InNamespace(b.Namespace)); err != nil {
		return fmt.Errorf("listing the EtcdRestores of namespace %s: %w", b.Namespace, err)
	}
	for i := range all.Items {
		if at := RestoreFailedAt(&all.Items[i]); all.Items[i].Spec.BackupRef.Name == b.Name && at.After(observed.SuspectSince) {
			observed.SuspectSince = at
		}
	}
	if b.Cluster.EtcdCluster == nil {
		return nil
	}
	others, err := catalog.CachedBackups(ctx, r.Cache, b.Namespace)
	observed.RecoveryPoint = slices.Contains(catalog.RecoveryPoints(b.Cluster.EtcdCluster, others), b.Name)
	if !observed.RecoveryPoint {
		return err
	}
	for i := range others {
		other := Recorded(&others[i])
		at := other.Condition(v1alpha1.ConditionVerified).LastTransitionTime.Time
		if other.Missing() && others[i].Spec.ClusterRef == b.Spec.ClusterRef && at.After(observed.SuspectSince) {
			observed.SuspectSince = at
		}
	}
	return nil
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
