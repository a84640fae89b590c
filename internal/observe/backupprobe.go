package observe

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/status"
)

// probeTriggers reads from the cache why a stored backup needs a probe: its cluster relies on it, or there are signs that the store has lost data.
func (o *Observer) probeTriggers(ctx context.Context, observed *ObservedBackup) error {
	b := observed.Render
	if !b.IsStored() {
		return nil
	}
	var all v1alpha1.EtcdRestoreList
	if err := o.Cache.List(ctx, &all, client.InNamespace(b.Namespace)); err != nil {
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
	others, err := CachedBackups(ctx, o.Cache, b.Namespace)
	observed.RecoveryPoint = slices.Contains(status.RecoveryPoints(b.Cluster.EtcdCluster, others), b.Name)
	if !observed.RecoveryPoint {
		return err
	}
	for i := range others {
		other := status.BackupReport(&others[i])
		if at := other.Condition(backupplan.Verified).Since; other.Missing() && others[i].Spec.ClusterRef == b.Spec.ClusterRef && at.After(observed.SuspectSince) {
			observed.SuspectSince = at
		}
	}
	return nil
}

// CachedBackups returns the EtcdBackups of a namespace without copying them, since there may be thousands. The caller must not modify them.
func CachedBackups(ctx context.Context, cache client.Reader, namespace string) ([]v1alpha1.EtcdBackup, error) {
	var all v1alpha1.EtcdBackupList
	if err := cache.List(ctx, &all, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("listing the EtcdBackups of namespace %s: %w", namespace, err)
	}
	return all.Items, nil
}

// RestoreFailedAt returns when a restore failed or was rolled back without being asked to, or the zero time.
func RestoreFailedAt(restore *v1alpha1.EtcdRestore) time.Time {
	stalled := meta.FindStatusCondition(restore.Status.Conditions, state.Stalled)
	if stalled == nil || stalled.Status != metav1.ConditionTrue || !restoreplan.Over(string(restore.Status.Phase)) {
		return time.Time{}
	}
	return stalled.LastTransitionTime.Time
}
