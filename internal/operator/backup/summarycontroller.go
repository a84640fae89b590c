package backup

import (
	"context"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
)

// SummaryReconciler computes what depends on all EtcdBackups of a cluster: its metrics, and the backups that it relies on.
// Its requests are clusters, so the work queue merges the events of thousands of backups into one reconcile.
type SummaryReconciler struct {
	*reconcile.Frame

	// points has the [recoveryPoints] of each cluster.
	points sync.Map
	// changed triggers the reconcile of an EtcdBackup that may need a probe.
	changed reconcile.Notifier
}

// recoveryPoints are the backups that a cluster relies on.
type recoveryPoints struct {
	names []string
	// lastLoss is when a backup of the cluster was last found missing from the store.
	lastLoss time.Time
}

func (r *SummaryReconciler) recoveryPoints(cluster client.ObjectKey) recoveryPoints {
	value, _ := r.points.Load(cluster)
	points, _ := value.(recoveryPoints)
	return points
}

// Plan implements [reconcile.Controller].
func (r *SummaryReconciler) Plan(ctx context.Context, name client.ObjectKey) (*reconcile.Result, error) {
	var all []v1alpha1.EtcdBackup
	other, err := r.Reader.OtherOperator(ctx, name.Namespace)
	if err == nil && other == "" {
		all, err = kube.Backups(ctx, r.Reader.Cache, name.Namespace, kube.BackupsByCluster, name.Name)
	}
	if err != nil {
		return nil, err
	}
	cluster := &v1alpha1.EtcdCluster{}
	if found, err := r.ReadOwn(ctx, r.Reader.Cache, name, cluster); !found {
		metrics.AllBackups(name.Namespace, name.Name, all, nil)
		r.points.Delete(name)
		return &reconcile.Result{}, err
	}
	metrics.AllBackups(name.Namespace, name.Name, all, cluster)
	before, points := r.recoveryPoints(name), recoveryPoints{names: catalog.RecoveryPoints(cluster, all)}
	for i := range all {
		if c := catalog.Conditions(&all[i]).Verified; c.Reason == v1alpha1.ReasonDataMissing && c.LastTransitionTime.After(points.lastLoss) {
			points.lastLoss = c.LastTransitionTime.Time
		}
	}
	r.points.Store(name, points)
	for _, backup := range points.names {
		if !slices.Contains(before.names, backup) || points.lastLoss.After(before.lastLoss) {
			r.changed.Notify(client.ObjectKey{Namespace: name.Namespace, Name: backup})
		}
	}
	return &reconcile.Result{}, nil
}

// Watch implements [reconcile.Controller].
func (*SummaryReconciler) Watch(b *builder.Builder, _ reconcile.Sources) {
	otherData := reconcile.OnUpdate(func(before, now *v1alpha1.EtcdCluster) bool {
		return before.Status.ClusterID != now.Status.ClusterID || !equality.Semantic.DeepEqual(before.Status.Archive, now.Status.Archive) ||
			lifecycle.Of(before).Recovery().Timeline != lifecycle.Of(now).Recovery().Timeline || catalog.KeyUnusable(before) != catalog.KeyUnusable(now)
	})
	b.For(&v1alpha1.EtcdCluster{}, builder.WithPredicates(reconcile.EditedOr(otherData))).
		Watches(&v1alpha1.EtcdBackup{}, handler.EnqueueRequestsFromMapFunc(func(_ context.Context, object client.Object) []ctrl.Request {
			backup, _ := object.(*v1alpha1.EtcdBackup)
			return []ctrl.Request{{NamespacedName: client.ObjectKey{Namespace: backup.Namespace, Name: backup.Spec.ClusterRef.Name}}}
		}))
}
