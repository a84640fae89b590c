// Package restore is the controller of EtcdRestore. Package plan decides the phases. The cluster controller uses the [Reader] to learn how
// restores affect a cluster.
package restore

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/keys"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
)

// Reconciler restores backups and survivors into clusters.
type Reconciler struct {
	*reconcile.Frame
	Reader   *Reader
	Executor *Executor
}

// NewReconciler returns the controller of EtcdRestore.
func NewReconciler(frame *reconcile.Frame, agents jobs.Agents, members Etcd, endpoints Endpoints) *Reconciler {
	reader := &Reader{Reader: frame.Reader, Agents: agents, Etcd: members, Endpoints: endpoints, Progress: jobs.AskProgress}
	return &Reconciler{Frame: frame, Reader: reader, Executor: &Executor{Writer: frame.Writer}}
}

// Plan implements [reconcile.Controller].
func (r *Reconciler) Plan(ctx context.Context, name client.ObjectKey) (*reconcile.Result, error) {
	restore := &v1alpha1.EtcdRestore{}
	// Read from the API server: an old status would have things done twice.
	found, err := r.ReadOwn(ctx, r.Reader.Live, name, restore)
	if err != nil {
		return nil, err
	}
	if !found {
		metrics.ForgetRestore(name.Namespace, name.Name)
		return &reconcile.Result{}, nil
	}
	plan := r.planWhole
	if restore.Spec.Keys != nil {
		plan = r.planKeys
	}
	result, err := plan(ctx, restore)
	if err != nil {
		return nil, err
	}
	status, _ := result.Status.(*v1alpha1.EtcdRestoreStatus) // Both plans return one.
	result.Steps = slices.Insert(result.Steps, 0, r.recordName(restore, status))
	return result, nil
}

func (r *Reconciler) planKeys(ctx context.Context, restore *v1alpha1.EtcdRestore) (*reconcile.Result, error) {
	keyRestores := keys.Reconciler{Frame: r.Frame, Agents: r.Reader.Agents, UnfinishedRestores: r.Reader.UnfinishedRestores}
	keyRestores.Progress, keyRestores.Request = r.Reader.Progress, r.Reader.Request
	return keyRestores.Plan(ctx, restore)
}

func (r *Reconciler) planWhole(ctx context.Context, restore *v1alpha1.EtcdRestore) (*reconcile.Result, error) {
	observed, err := r.Reader.Observe(ctx, restore)
	if err != nil {
		return nil, err
	}
	observed.APIError = r.Refused(restore).Cause
	decision := restoreplan.Decide(observed.Observation)
	if observed.NeedsPreflight(decision) {
		if observed.Preflight, err = r.preflight(ctx, observed); err != nil {
			return nil, err
		}
		decision = restoreplan.Decide(observed.Observation)
	}
	if !naming.IsDrill(restore) { // The metrics of drills tell when one has failed.
		metrics.Restore(restore, decision.Report.Phase, decision.Report.Condition().Reason)
	}
	written := v1alpha1.EtcdRestoreStatus(decision.Report)
	return &reconcile.Result{
		Object: restore, Status: &written, Recorded: &restore.Status, Events: decision.Events,
		Steps: []reconcile.Step{func(ctx context.Context) error {
			return r.Executor.Do(ctx, observed, decision.Actions)
		}},
		RequeueAfter: decision.RequeueAfter, Continue: decision.Continue,
	}, nil
}

// hasLostNote is whether an object is the cluster that a restore has given other data, and no longer says so.
func hasLostNote(restore *v1alpha1.EtcdRestore, object client.Object) bool {
	cluster, is := object.(*v1alpha1.EtcdCluster)
	return is && Target{EtcdRestore: restore, Cluster: resources.Cluster{EtcdCluster: cluster}}.LacksOrigin()
}

// isStopping reports whether a pod is terminating, or a StatefulSet is scaled to zero.
func isStopping(object client.Object) bool {
	set, is := object.(*appsv1.StatefulSet)
	return object.GetDeletionTimestamp() != nil || is && ptr.Deref(set.Spec.Replicas, 1) == 0
}

// Watch implements [reconcile.Controller].
func (*Reconciler) Watch(b *builder.Builder, from reconcile.Sources) {
	// waiting finds the restores that are not over and wait for an object.
	waiting := func(by kube.Index, name func(client.Object) string) handler.EventHandler {
		return handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, object client.Object) (requests []ctrl.Request) {
			all, _ := kube.Restores(ctx, from.Reader, object.GetNamespace(), by, name(object)) // Each restore is also requeued.
			for i := range all {
				if restore := &all[i]; !restore.Status.Phase.Finished() || hasLostNote(restore, object) {
					requests = append(requests, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(restore)})
				}
			}
			return requests
		})
	}
	clusterOf := func(object client.Object) string { return object.GetLabels()[v1alpha1.LabelCluster] }
	stopping := builder.WithPredicates(predicate.NewPredicateFuncs(isStopping))
	b.For(&v1alpha1.EtcdRestore{}, builder.WithPredicates(reconcile.FinalizerChanges())).
		Owns(&batchv1.Job{}).
		WatchesRawSource(jobs.AgentsEnd(from)).
		Watches(&v1alpha1.EtcdCluster{}, waiting(kube.RestoresByCluster, client.Object.GetName)).
		Watches(&corev1.Pod{}, waiting(kube.RestoresByCluster, clusterOf), stopping).
		Watches(&appsv1.StatefulSet{}, waiting(kube.RestoresByCluster, clusterOf), stopping).
		Watches(&v1alpha1.EtcdBackup{}, waiting(kube.RestoresByBackup, client.Object.GetName))
}
