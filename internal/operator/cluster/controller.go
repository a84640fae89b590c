// Package cluster is the controller of EtcdCluster. Package observe reads Kubernetes and etcd, package decision computes the steps and the
// status without any I/O, and package execute runs the steps.
package cluster

import (
	"context"
	"slices"
	"sync/atomic"

	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/execute"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/requeue"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Watcher follows members, so that the operator hears of their failures at once.
type Watcher interface {
	// Watch watches exactly these members of a cluster from now on. The connections with others end once nobody waits for an answer.
	Watch(cluster string, endpoints []etcd.Endpoint, others ...etcd.Endpoint)
}

// Reconciler brings every EtcdCluster to the state that its spec requests.
type Reconciler struct {
	*reconcile.Frame
	Reader   *observe.Reader
	Executor *execute.Executor
	Watcher  Watcher

	histories reconcile.Memory[history]
	// members triggers reconciles for events from etcd.
	members reconcile.Notifier
	// idleClusters counts the clusters that have an idle state.
	idleClusters atomic.Int64
}

// NewReconciler returns the controller of EtcdCluster. The caller sets its Watcher.
func NewReconciler(frame *reconcile.Frame, members observe.Etcd, admin execute.EtcdAdmin) *Reconciler {
	r := &Reconciler{Frame: frame, Executor: &execute.Executor{Writer: frame.Writer, Etcd: admin}}
	r.Reader = &observe.Reader{Reader: frame.Reader, Etcd: members, Changed: r.Notify}
	r.Reader.Rollouts.Wake = r.Notify
	return r
}

// Plan implements [reconcile.Controller].
func (r *Reconciler) Plan(ctx context.Context, name client.ObjectKey) (*reconcile.Result, error) {
	if err := r.Reader.Rollouts.Load(ctx, r.recordedRollouts); err != nil {
		return nil, err
	}
	// The events are counted before the caches are read, so that none is missed.
	cluster, events := &v1alpha1.EtcdCluster{}, r.histories.Of(name).events.Load()
	found, err := r.ReadOwn(ctx, r.Client, name, cluster)
	if err != nil {
		return nil, err
	}
	if !found {
		r.forget(name)
		return r.SayOtherOperator(ctx, name)
	}
	mem := r.history(cluster)
	if mem.superseded == cluster.ResourceVersion {
		return &reconcile.Result{RequeueAfter: reconcile.Soon}, nil
	}
	if r.staysIdle(ctx, mem, cluster) {
		need := requeue.Need{RequeueAfter: mem.idle.interval, WakeAt: mem.idle.Until}
		after, _ := requeue.Next(requeue.Situation{Need: need, Now: r.Reader.Now()})
		return &reconcile.Result{RequeueAfter: after}, nil
	}
	if correct, err := (&restore.Reader{Reader: r.Reader.Reader}).FalseNotes(ctx, cluster); err != nil || len(correct) > 0 {
		step := func(ctx context.Context) error {
			return (&restore.Executor{Writer: r.Writer}).CorrectNotes(ctx, cluster, correct)
		}
		return &reconcile.Result{RequeueAfter: reconcile.Soon, Steps: []reconcile.Step{step}}, err
	}
	observed, err := r.Reader.Observe(ctx, cluster)
	if err != nil {
		if rollout := cluster.Status.Rollout; rollout == nil || rollout.Phase != v1alpha1.RolloutActive {
			r.Reader.Rollouts.Release(name) // It cannot use a slot, and no status would show that it has one.
		}
		return nil, err
	}
	observed.Failure, observed.Refused = mem.failure, mem.refused
	decided := r.decide(ctx, cluster, &observed)
	return r.resultOf(cluster, observed, decided, events), nil
}

// resultOf returns the status and the step for a decision, whose observation began at an event count.
func (r *Reconciler) resultOf(cluster *v1alpha1.EtcdCluster, observed observe.Observed, decided decision.Decision, events uint64) *reconcile.Result {
	mem, name, version, recorded := r.history(cluster), client.ObjectKeyFromObject(cluster), cluster.ResourceVersion, state.ReportOf(cluster)
	recordMetrics(cluster, observed, recorded, decided)
	result := &reconcile.Result{Object: cluster}
	if recorded.Phase == "" {
		result.Priority = new(0) // It has begun, and is not new any more.
	}
	if !decided.Report.Equal(recorded) {
		written := v1alpha1.EtcdClusterStatus(decided.Report)
		result.Status, result.Events = &written, decided.Events
	}
	result.FinalStep = func(ctx context.Context) (ctrl.Result, error) {
		tellIncidents(ctx, cluster, recorded, decided.Report)
		if cluster.ResourceVersion != version {
			mem.superseded = version
		}
		r.updateSlot(name, decided)
		watched, others := r.updateIdle(mem, cluster, observed, decided, events)
		r.Watcher.Watch(name.String(), watched, slices.Concat(others, observed.SourceEndpoints)...)
		next, err := r.execute(ctx, cluster, observed, decided)
		r.warnOfOutdatedClients(ctx, &mem.clientCheck, cluster, observed)
		return next, err
	}
	return result
}

func recordMetrics(cluster *v1alpha1.EtcdCluster, observed observe.Observed, recorded state.Report, decided decision.Decision) {
	if naming.IsDrill(cluster) {
		return // A temporary cluster without clients must not fire alerts.
	}
	namespace, name := cluster.Namespace, cluster.Name
	metrics.Certificates(namespace, name, observed.Planes)
	if !metrics.HasConditions(namespace, name) {
		metrics.OtherConditions(cluster) // From now on, publishConditions follows them.
	}
	metrics.Report(namespace, name, recorded, decided.Report)
	metrics.Size(namespace, name, ptr.Deref(cluster.Spec.Size, 1), decided.Report) // The CRD has a default.
	metrics.Restoring(namespace, name, decided.Report.IsPlanned())
	metrics.Paused(namespace, name, cluster.Spec.Paused)
	metrics.Rollout(namespace, name, ptr.Deref(decided.Report.Rollout, v1alpha1.RolloutStatus{}))
	metrics.OOMKills(namespace, name, observed.Members, observed.Now)
	metrics.Cuts(namespace, name, observed.Etcd.Readings, decided.Cuts)
}

// publishConditions updates the metric when another controller changes a condition, which triggers no reconcile. It filters no event.
func publishConditions(update event.UpdateEvent) bool {
	if cluster, is := update.ObjectNew.(*v1alpha1.EtcdCluster); is && metrics.HasConditions(cluster.Namespace, cluster.Name) {
		metrics.OtherConditions(cluster)
	}
	return true
}

// Notify triggers a reconcile for a change that Kubernetes does not report, such as a member that has lost its leader.
func (r *Reconciler) Notify(name client.ObjectKey) {
	r.histories.Of(name).events.Add(1)
	r.members.Notify(name)
}

// Watch implements [reconcile.Controller].
func (r *Reconciler) Watch(b *builder.Builder, _ reconcile.Sources) {
	// The operator's own status writes trigger nothing.
	changed := reconcile.EditedOr(predicate.LabelChangedPredicate{}, reconcile.DeletionChanged(), reconcile.RecoveryChanged())
	known := predicate.Funcs{CreateFunc: func(event.CreateEvent) bool { return false }}
	b.For(&v1alpha1.EtcdCluster{}, builder.WithPredicates(predicate.Funcs{UpdateFunc: publishConditions}, changed, known)).WatchesRawSource(&r.members)
	for _, kind := range kube.OwnedKinds {
		if kind.Label == v1alpha1.LabelCluster {
			b.Watches(kind.Object, handler.EnqueueRequestsFromMapFunc(r.owner))
		}
	}
}

// owner returns the cluster that an object belongs to, and counts the event for it.
func (r *Reconciler) owner(ctx context.Context, object client.Object) []ctrl.Request {
	requests := reconcile.ByLabel(v1alpha1.LabelCluster)(ctx, object)
	for _, request := range requests {
		r.histories.Of(request.NamespacedName).events.Add(1)
	}
	return requests
}

// forget drops all that is kept in memory about a cluster that is gone.
func (r *Reconciler) forget(name client.ObjectKey) {
	r.Watcher.Watch(name.String(), nil)
	r.setIdle(r.histories.Of(name), nil)
	r.Reader.Rollouts.Release(name)
	r.Reader.Drains.Forget(name)
	r.Reader.Forget(name)
	r.histories.Forget(name)
	metrics.Forget(name.Namespace, name.Name)
}
