// Package controller runs the decision loops. Each round of a loop observes, decides, reports and acts, in this order.
package controller

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/act"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// Loop observes the object of a name and decides what happens next to it. It changes nothing: the Reconciler reports the round that it
// returns, and then takes its steps.
type Loop func(ctx context.Context, r *Reconciler, name client.ObjectKey) (*Round, error)

// Round is one decision of a loop. An empty one means that there is nothing to do.
type Round struct {
	// Object is the object that the status and the events are about.
	Object client.Object
	// Status is the status that the loop wants to report, and Recorded the one that the object has. If they are equal, neither the status
	// nor the events are written again. A loop without a status leaves both nil.
	Status, Recorded any
	// Writer is the field manager of a loop that writes only a part of the status.
	Writer string
	Events []state.Event
	// Steps are taken in their order, until one fails.
	Steps []Step
	// RequeueAfter is when the next round begins if nothing else starts one before; 0 means never.
	RequeueAfter time.Duration
	// Priority is that of the next round; nil leaves it as it was.
	Priority *int
}

// Step changes something in Kubernetes or etcd.
type Step func(context.Context) error

// Reconciler runs a loop.
type Reconciler struct {
	Loop     Loop
	Client   client.Client
	Observer *observe.Observer
	Actor    *act.Actor
	Events   events.EventRecorder
}

// Reconcile does one round. The status is written before the steps are taken, with the resource version that was read. So it says what is
// about to happen even if the operator ends amid a step, and a round that was decided from an old spec or status ends there.
func (r *Reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	round, err := r.Loop(ctx, r, request.NamespacedName)
	if err != nil {
		return ctrl.Result{}, err
	}
	err = r.report(ctx, round)
	for _, step := range round.Steps {
		if err != nil {
			break
		}
		err = step(ctx)
	}
	result := ctrl.Result{RequeueAfter: min(round.RequeueAfter, longestWait), Priority: round.Priority}
	switch {
	case act.IsPostponed(err):
		result.RequeueAfter = askAgain
	case act.IsRetryable(err):
		result.RequeueAfter = soon
	case err != nil:
		return ctrl.Result{Priority: round.Priority}, err
	}
	return result, nil
}

// longestWait is the longest time between two rounds for which a loop wants to wait. The next backup may be due in a month, and timers do not hear of a clock that
// is set, nor of the time for which a machine slept.
const longestWait = 10 * time.Minute

// When the next round begins after a step that was refused.
const (
	// soon is for a change that the operator did not know of: the caches show it in a moment.
	soon = 20 * time.Millisecond
	// askAgain is for a refusal that passes: etcd changes its members only after they have been connected for five seconds.
	askAgain = 300 * time.Millisecond
)

// report writes the status of a round and its events, unless the object has this status already.
func (r *Reconciler) report(ctx context.Context, round *Round) error {
	if round.Status != nil {
		if equality.Semantic.DeepEqual(round.Status, round.Recorded) {
			return nil
		}
		if err := r.applyStatus(ctx, round); err != nil {
			return err
		}
	}
	for _, event := range round.Events {
		kind := corev1.EventTypeNormal
		if event.Warning {
			kind = corev1.EventTypeWarning
		}
		// Without the member, Kubernetes would count events about different members as one.
		var member runtime.Object
		if event.Member != "" {
			member = &corev1.ObjectReference{APIVersion: "apps/v1", Kind: "StatefulSet", Namespace: round.Object.GetNamespace(), Name: event.Member}
		}
		r.Events.Eventf(round.Object, member, kind, string(event.Reason), "Observe", "%s", state.Brief(event.Message))
	}
	return nil
}

// applyStatus writes the status, unless the object has changed since it was read. The object gets its new resource version.
func (r *Reconciler) applyStatus(ctx context.Context, round *Round) error {
	object, kind, writer := round.Object, render.KindOf(round.Object), round.Writer
	if writer == "" {
		writer = render.FieldManager
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(round.Status)
	if err != nil {
		return fmt.Errorf("the status of %s %s/%s cannot be written as JSON: %w", kind, object.GetNamespace(), object.GetName(), err)
	}
	applied := &unstructured.Unstructured{Object: map[string]any{"status": content}}
	applied.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind))
	applied.SetNamespace(object.GetNamespace())
	applied.SetName(object.GetName())
	applied.SetUID(object.GetUID())
	applied.SetResourceVersion(object.GetResourceVersion())
	err = r.Client.Status().Apply(ctx, client.ApplyConfigurationFromUnstructured(applied), client.FieldOwner(writer), client.ForceOwnership)
	if err != nil {
		return fmt.Errorf("writing the status of %s %s/%s: %w", kind, object.GetNamespace(), object.GetName(), err)
	}
	object.SetResourceVersion(applied.GetResourceVersion())
	return nil
}

// ownConditions is the part of the status of a loop that writes a condition of an EtcdCluster and nothing else.
type ownConditions struct {
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// withCondition makes a round that writes one condition of an EtcdCluster. An event is made if the condition has a new reason.
func withCondition(cluster *v1alpha1.EtcdCluster, writer string, condition metav1.Condition, warning bool) *Round {
	condition.ObservedGeneration = cluster.Generation
	recorded, status := ownConditions{}, ownConditions{}
	before := meta.FindStatusCondition(cluster.Status.Conditions, condition.Type)
	if before != nil {
		recorded.Conditions, status.Conditions = []metav1.Condition{*before}, []metav1.Condition{*before}
	}
	meta.SetStatusCondition(&status.Conditions, condition)
	round := &Round{Object: cluster, Writer: writer, Status: &status, Recorded: &recorded}
	if before == nil || before.Reason != condition.Reason {
		round.Events = []state.Event{{Warning: warning, Reason: state.Reason(condition.Reason), Message: condition.Message}}
	}
	return round
}

// withoutCondition makes a round that removes such a condition. The API server drops a field that its field manager does not apply again.
func withoutCondition(cluster *v1alpha1.EtcdCluster, writer, kind string) *Round {
	if meta.FindStatusCondition(cluster.Status.Conditions, kind) == nil || !cluster.DeletionTimestamp.IsZero() {
		return &Round{}
	}
	return &Round{Object: cluster, Writer: writer, Status: &ownConditions{}}
}
