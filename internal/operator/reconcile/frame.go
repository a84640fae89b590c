// Package reconcile is the frame of all controllers. Each reconcile observes, plans, writes the status and acts, in this order.
package reconcile

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// Controller is one of the operator's controllers.
type Controller interface {
	// Plan observes an object and decides what to do next. It changes nothing: [Reconciler] writes the status and runs the steps.
	Plan(ctx context.Context, name client.ObjectKey) (*Result, error)
	// Watch registers the events that trigger a reconcile.
	Watch(b *builder.Builder, from Sources)
	// Report writes the status and the events of a result. A controller gets it by embedding a [Frame].
	Report(ctx context.Context, result *Result) error
	// RememberRefusal comes from the Frame, too.
	RememberRefusal(name client.ObjectKey, err error) (ended bool)
}

// Result is the outcome of [Controller.Plan]. It is empty if there is nothing to do.
type Result struct {
	// Object is the object that the status and the events are about.
	Object client.Object
	// Status is the status that the controller wants to report, and Recorded the one that the object has. If they are equal, neither the status
	// nor the events are written again. A controller without a status leaves both nil.
	Status, Recorded any
	// Writer is the field manager of a controller that writes only a part of the status.
	Writer string
	Events []reporting.Event
	// Steps are taken in their order, until one fails.
	Steps []Step
	// FinalStep, if set, follows them. Its result takes the place of RequeueAfter and Priority.
	FinalStep func(context.Context) (ctrl.Result, error)
	// RequeueAfter is when the next reconcile begins if nothing else starts one before; 0 means never.
	RequeueAfter time.Duration
	// Continue starts the next reconcile immediately, as a change of phase does.
	Continue bool
	// Priority is that of the next reconcile; nil leaves it as it was.
	Priority *int
}

// Step changes something in Kubernetes or etcd.
type Step func(context.Context) error

// Named returns a step whose errors have a name, by which [RefusedStep.CauseFor] finds them.
func Named(name string, step Step) Step {
	return func(ctx context.Context) error {
		if err := step(ctx); err != nil {
			return &kube.StepError{Step: name, Err: err}
		}
		return nil
	}
}

// Frame is what a controller needs to run: its clients and its event recorder.
type Frame struct {
	Client client.Client
	Reader *kube.Reader
	Writer *kube.Writer
	Events events.EventRecorder

	rejections rejectionLimiter
	// refusals has a [RefusedStep] for each object whose last step the API server has refused.
	refusals sync.Map
}

// Reconciler runs a controller for controller-runtime.
type Reconciler struct {
	Controller
	// Track, if set, is called at the start of each reconcile, and the function that it returns at the end.
	Track func(ctrl.Request) (done func())
}

// Reconcile reconciles one object. The status is written before the steps are taken, with the resource version that was read. So it says what is
// about to happen even if the operator ends amid a step, and a reconcile that was decided from an old spec or status ends there.
func (r Reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	if r.Track != nil {
		defer r.Track(request)()
	}
	result, err := r.Plan(ctx, request.NamespacedName)
	if err != nil {
		return ctrl.Result{}, err
	}
	next := ctrl.Result{RequeueAfter: result.RequeueAfter}
	if err = r.Report(ctx, result); err == nil {
		err = run(ctx, result.Steps)
		refusalEnded := r.RememberRefusal(request.NamespacedName, err)
		if refusalEnded || result.Continue || result.changesPhase() {
			next.RequeueAfter = Immediately
		}
	}
	if err == nil && result.FinalStep != nil {
		next, err = result.FinalStep(ctx)
	}
	next.Priority = cmp.Or(next.Priority, result.Priority)
	if next.RequeueAfter = cmp.Or(RetryAfter(err), min(next.RequeueAfter, longestWait)); err != nil && RetryAfter(err) == 0 {
		return ctrl.Result{Priority: next.Priority}, err
	}
	return next, nil
}

// run takes the steps in their order, until one fails.
func run(ctx context.Context, steps []Step) error {
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return nil
}

// Immediately is the shortest wait between two reconciles, because controller-runtime takes zero for none.
const Immediately = time.Millisecond

// RetryAfter returns when to retry after an error that is expected to pass, and otherwise 0.
func RetryAfter(err error) time.Duration {
	switch {
	case kube.IsPostponed(err):
		return AskAgain
	case kube.IsRetryable(err):
		return Soon
	}
	return 0
}

// longestWait is the longest time between two reconciles for which a controller wants to wait. The next backup may be due in a month, and timers do not hear of a clock that
// is set, nor of the time for which a machine slept.
const longestWait = 10 * time.Minute

// When the next reconcile begins after a step that was refused.
const (
	// Soon is for a change that the operator did not know of: the caches show it in a moment.
	Soon = 20 * time.Millisecond
	// AskAgain is for a refusal that passes: etcd changes its members only after they have been connected for five seconds.
	AskAgain = 300 * time.Millisecond
)

// Report writes the status of a result and its events, unless the object has this status already.
func (r *Frame) Report(ctx context.Context, result *Result) error {
	if result.Status != nil {
		if equality.Semantic.DeepEqual(result.Status, result.Recorded) {
			return nil
		}
		if err := r.applyStatus(ctx, result); err != nil {
			return err
		}
	}
	for _, event := range result.Events {
		kind := corev1.EventTypeNormal
		if event.Warning {
			kind = corev1.EventTypeWarning
		}
		// Without the member, Kubernetes would count events about different members as one.
		var member runtime.Object
		if event.Member != "" {
			member = &corev1.ObjectReference{APIVersion: "apps/v1", Kind: "StatefulSet", Namespace: result.Object.GetNamespace(), Name: event.Member}
		}
		r.Events.Eventf(result.Object, member, kind, event.Reason, "Observe", "%s", reporting.Brief(event.Message))
	}
	return nil
}

// applyStatus writes the status, unless the object has changed since it was read. The object gets its new resource version.
func (r *Frame) applyStatus(ctx context.Context, result *Result) error {
	object, kind, writer := result.Object, naming.KindOf(result.Object), result.Writer
	if writer == "" {
		writer = naming.FieldManager
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(result.Status)
	if err != nil {
		return fmt.Errorf("encoding the status of %s %s/%s as JSON: %w", kind, object.GetNamespace(), object.GetName(), err)
	}
	applied := &unstructured.Unstructured{Object: map[string]any{"status": content}}
	applied.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind))
	applied.SetNamespace(object.GetNamespace())
	applied.SetName(object.GetName())
	applied.SetUID(object.GetUID())
	applied.SetResourceVersion(object.GetResourceVersion())
	err = r.Client.Status().Apply(ctx, client.ApplyConfigurationFromUnstructured(applied), client.FieldOwner(writer), client.ForceOwnership)
	if err != nil {
		r.reportRejectedStatus(object, err)
		return fmt.Errorf("writing the status of %s %s/%s: %w", kind, object.GetNamespace(), object.GetName(), err)
	}
	object.SetResourceVersion(applied.GetResourceVersion())
	return nil
}

// OwnCondition returns the conditions of a controller that writes only one. A zero condition is omitted.
func OwnCondition(cluster *v1alpha1.EtcdCluster, c reporting.Condition) []reporting.Condition {
	if c.Type == "" {
		return nil
	}
	return reporting.ForGeneration(cluster.Generation, []reporting.Condition{c})
}

// WithCondition returns a result that writes one condition of an EtcdCluster, and records the events if the condition has changed.
// A zero condition leaves the status as it is.
func WithCondition(cluster *v1alpha1.EtcdCluster, writer string, c reporting.Condition, events []reporting.Event) *Result {
	if c.Type == "" {
		return &Result{}
	}
	recorded := v1alpha1.EtcdClusterStatus{Conditions: reporting.OnlyConditions(cluster.Status.Conditions, c.Type)}
	wanted := v1alpha1.EtcdClusterStatus{Conditions: OwnCondition(cluster, reporting.Following(c, reporting.ClusterCondition(cluster, c.Type), time.Now()))}
	return &Result{Object: cluster, Writer: writer, Status: &wanted, Recorded: &recorded, Events: events}
}

// WithoutCondition returns a result that removes such a condition. The API server drops a field that its field manager does not apply again.
func WithoutCondition(cluster *v1alpha1.EtcdCluster, writer, kind string) *Result {
	if meta.FindStatusCondition(cluster.Status.Conditions, kind) == nil || !cluster.DeletionTimestamp.IsZero() {
		return &Result{}
	}
	return &Result{Object: cluster, Writer: writer, Status: &v1alpha1.EtcdClusterStatus{}}
}
