// Package backup has the controllers of EtcdBackup and of backup schedules. Package plan decides about one backup and package schedule about
// schedules and retention. Package catalog interprets EtcdBackup objects, also for other features. Package drill runs restore tests.
package backup

import (
	"context"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/slots"
)

// Reconciler takes backups, verifies them and deletes their data.
type Reconciler struct {
	*reconcile.Frame
	Reader   *Reader
	Executor *Executor
	// Slots limits the backups that are taken or verified at the same time.
	Slots slots.Slots

	granted reconcile.Notifier
}

// NewReconciler returns the controller of EtcdBackup.
func NewReconciler(frame *reconcile.Frame, agents jobs.Agents) *Reconciler {
	r := &Reconciler{Frame: frame, Reader: &Reader{Reader: frame.Reader, Agents: agents}, Executor: &Executor{Writer: frame.Writer}}
	r.Slots.Wake, r.Reader.Summaries.Frame = r.granted.Notify, frame
	return r
}

// Plan implements [reconcile.Controller].
func (r *Reconciler) Plan(ctx context.Context, name client.ObjectKey) (*reconcile.Result, error) {
	if err := r.Slots.Load(ctx, r.recordedSlots); err != nil {
		return nil, err
	}
	backup := &v1alpha1.EtcdBackup{}
	// Read from the API server: an old status would have things done twice.
	if found, err := r.ReadOwn(ctx, r.Reader.Live, name, backup); !found || err != nil {
		if err == nil {
			r.Slots.Release(name)
			metrics.BackupMissing(name.Namespace, name.Name, "", nil)
		}
		return &reconcile.Result{}, err
	}
	observed, err := r.Reader.Observe(ctx, backup)
	if err == nil {
		observed.CRDTerminating, err = r.crdTerminating(ctx, observed)
	}
	if err != nil {
		return nil, err
	}
	observed.Refused = r.Refused(backup).CauseFor(reporting.StartJob.StepName())
	decision := r.decide(ctx, observed)
	written := Status(observed.Object, decision.Report)
	metrics.BackupMissing(name.Namespace, name.Name, backup.Spec.ClusterRef.Name, written.Conditions)
	own := backup.Status.DeepCopy()
	// The drill controller writes it.
	own.LastDrill = nil
	meta.RemoveStatusCondition(&own.Conditions, v1alpha1.ConditionBackedUp) // The RepeatReconciler writes it.
	return &reconcile.Result{
		Object: backup, Status: &written, Recorded: own, Events: decision.Events, RequeueAfter: decision.RequeueAfter,
		Steps: []reconcile.Step{func(ctx context.Context) error {
			r.updateSlot(name, decision.Report)
			return r.Executor.Do(ctx, observed, decision.Actions)
		}},
	}, nil
}

// Watch implements [reconcile.Controller].
func (r *Reconciler) Watch(b *builder.Builder, from reconcile.Sources) {
	foundCorrupt := reconcile.OnUpdate(func(before, now *v1alpha1.EtcdBackup) bool {
		return catalog.Corruption(before) != catalog.Corruption(now)
	})
	b.For(&v1alpha1.EtcdBackup{}, builder.WithPredicates(predicate.Or(reconcile.FinalizerChanges(), foundCorrupt))).
		Owns(&batchv1.Job{}).
		Watches(&v1alpha1.EtcdCluster{}, backupsOf(from), builder.WithPredicates(concernsBackups())).
		Watches(&v1alpha1.EtcdBackup{}, ownersOfFailedJobs(from), builder.WithPredicates(succeeds())).
		WatchesRawSource(&r.Reader.Summaries.changed).
		Watches(&v1alpha1.EtcdRestore{}, handler.EnqueueRequestsFromMapFunc(backupOfFailedRestore)).
		WatchesRawSource(&r.granted).
		WatchesRawSource(jobs.AgentsEnd(from))
}

// concernsBackups lets nothing pass but changes of an EtcdCluster for which all its backups are looked at. When the operator starts, it does that anyway: to
// list them once more for each cluster would take long.
func concernsBackups() predicate.Predicate {
	p := reconcile.OnUpdate(func(before, now *v1alpha1.EtcdCluster) bool {
		return foundWrongData(before, now) || changedAgents(before, now) || catalog.KeyUnusable(before) && !catalog.KeyUnusable(now)
	})
	p.CreateFunc, p.DeleteFunc = func(event.CreateEvent) bool { return false }, func(event.DeleteEvent) bool { return false }
	return p
}

// succeeds passes only the updates in which a backup is stored or verified.
func succeeds() predicate.Predicate {
	p := reconcile.OnUpdate(func(before, now *v1alpha1.EtcdBackup) bool {
		return before.Status.Phase != now.Status.Phase && now.Status.CompletedAt != nil
	})
	p.CreateFunc = func(event.CreateEvent) bool { return false }
	p.DeleteFunc = func(event.DeleteEvent) bool { return false }
	return p
}

// changedAgents is whether the agents of a cluster's backups are to run otherwise, or reach the store otherwise, so that trials that have failed are repeated.
func changedAgents(before, now *v1alpha1.EtcdCluster) bool {
	said := func(cluster *v1alpha1.EtcdCluster) []any {
		of := catalog.Backup{EtcdBackup: &v1alpha1.EtcdBackup{}, Cluster: resources.Cluster{EtcdCluster: cluster}}
		return []any{of.AgentSpec(), of.Store(), of.Encryption()}
	}
	return before.Generation != now.Generation && !equality.Semantic.DeepEqual(said(before), said(now))
}

// foundWrongData is whether the data of another member was found to be wrong, so that its backups are to be marked.
func foundWrongData(before, now *v1alpha1.EtcdCluster) bool {
	return now.Status.DataCheck != nil &&
		!equality.Semantic.DeepEqual(ptr.Deref(before.Status.DataCheck, v1alpha1.DataCheckStatus{}).Wrong, now.Status.DataCheck.Wrong)
}

// backupsOf starts rounds of the backups of a cluster.
func backupsOf(s reconcile.Sources) handler.EventHandler {
	return handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, cluster client.Object) (requests []ctrl.Request) {
		// It only fails before the cache has synced, and all backups are reconciled then.
		all, _ := kube.Backups(ctx, s.Reader, cluster.GetNamespace(), kube.BackupsByCluster, cluster.GetName())
		for i := range all {
			requests = append(requests, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(&all[i])})
		}
		return requests
	})
}
