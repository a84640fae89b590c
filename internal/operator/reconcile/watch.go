package reconcile

import (
	"context"
	"strings"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// Sources are what starts rounds beside the manager's caches.
type Sources struct {
	// Reader reads from these caches.
	Reader client.Reader
	// Agents are the pods of agents.
	Agents cache.Cache
}

// ByLabel finds the object that another one belongs to, whose name is in a label.
func ByLabel(label string) handler.MapFunc {
	return func(_ context.Context, object client.Object) []ctrl.Request {
		name := object.GetLabels()[label]
		if name == "" {
			return nil
		}
		return []ctrl.Request{{NamespacedName: types.NamespacedName{Namespace: object.GetNamespace(), Name: name}}}
	}
}

// OnUpdate passes the updates for which matters returns true, and all other events.
func OnUpdate[T client.Object](matters func(before, now T) bool) predicate.Funcs {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		before, is := e.ObjectOld.(T)
		now, are := e.ObjectNew.(T)
		return is && are && matters(before, now)
	}}
}

// EditedOr passes changes of the spec or the annotations, and whatever one of the other predicates passes.
func EditedOr(others ...predicate.Predicate) predicate.Predicate {
	return predicate.Or(append(others, predicate.GenerationChangedPredicate{}, predicate.AnnotationChangedPredicate{})...)
}

// DeletionChanged lets the beginning of a deletion pass: it changes no generation if the object has finalizers.
func DeletionChanged() predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return e.ObjectOld.GetDeletionTimestamp().IsZero() != e.ObjectNew.GetDeletionTimestamp().IsZero()
	}}
}

// RecoveryChanged passes the result of a store check for a cluster that has no data yet.
func RecoveryChanged() predicate.Predicate {
	return OnUpdate(func(before, now *v1alpha1.EtcdCluster) bool {
		return now.Status.ClusterID == "" && !equality.Semantic.DeepEqual(before.Status.Recovery, now.Status.Recovery)
	})
}

// FinalizerChanges passes changes of the spec, the start of a deletion, and changes of the operator's finalizer. The
// work starts when the finalizer is added, and kubectl replace removes it.
func FinalizerChanges() predicate.Predicate {
	held := func(object client.Object) bool { return controllerutil.ContainsFinalizer(object, naming.Finalizer) }
	changed := OnUpdate(func(before, now client.Object) bool { return held(before) != held(now) })
	return predicate.Or(predicate.GenerationChangedPredicate{}, DeletionChanged(), changed)
}

// Notifier starts rounds when members begin or end to serve.
type Notifier struct {
	queue atomic.Pointer[workqueue.TypedRateLimitingInterface[ctrl.Request]]
}

// Start implements source.Source.
func (n *Notifier) Start(_ context.Context, queue workqueue.TypedRateLimitingInterface[ctrl.Request]) error {
	n.queue.Store(&queue)
	return nil
}

// Notify starts a round of a cluster. Members are watched from the first round on, so that there is a queue by then.
func (n *Notifier) Notify(cluster client.ObjectKey) {
	if queue := n.queue.Load(); queue != nil {
		(*queue).Add(ctrl.Request{NamespacedName: cluster})
	}
}

// KeyOf reads what [client.ObjectKey] writes.
func KeyOf(name string) client.ObjectKey {
	namespace, name, _ := strings.Cut(name, "/")
	return client.ObjectKey{Namespace: namespace, Name: name}
}
