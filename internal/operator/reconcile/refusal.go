package reconcile

import (
	"context"
	"errors"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// IsRefusal is whether the API server refuses what it was asked for, such as an admission policy does or a quota, or somebody else's object has the name.
func IsRefusal(err error) bool {
	var taken *kube.NameTakenError
	return apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || apierrors.IsBadRequest(err) || errors.As(err, &taken)
}

// Refusal is why something is refused, in the words of the API server; empty if it is not.
func Refusal(err error) string {
	if !IsRefusal(err) {
		return ""
	}
	var step *kube.StepError
	if errors.As(err, &step) {
		err = step.Err // People do not know the names of steps.
	}
	return reporting.Brief(errtext.Line(err))
}

// RefusedStep is a step that the API server has refused. The zero value means that there is none.
type RefusedStep struct {
	// Name is empty for a step without a name. Cause is the API server's error.
	Name, Cause string
}

// CauseFor returns the cause if the step has this name, and otherwise "".
func (s RefusedStep) CauseFor(name string) string {
	if s.Name != name {
		return ""
	}
	return s.Cause
}

// Refused returns the step that the API server refused in an earlier reconcile of an object, for its plan to report.
// It is forgotten when all steps of a reconcile succeed.
func (r *Frame) Refused(object client.Object) RefusedStep {
	stored, _ := r.refusals.Load(client.ObjectKeyFromObject(object))
	step, _ := stored.(RefusedStep)
	return step
}

// RememberRefusal records the outcome of a reconcile's steps, and reports whether it ends a refusal. Any other error
// does not show whether the refusal still holds.
func (r *Frame) RememberRefusal(name client.ObjectKey, err error) (ended bool) {
	switch {
	case err == nil:
		_, ended = r.refusals.LoadAndDelete(name)
	case IsRefusal(err):
		refused := RefusedStep{Cause: Refusal(err)}
		if step, named := errors.AsType[*kube.StepError](err); named {
			refused.Name = step.Step
		}
		r.refusals.Store(name, refused)
	}
	return ended
}

// CreateStep is the name of the steps that [Frame.Create] returns.
const CreateStep = "Create"

// Create is a step that makes an object for another one, unless one of its name exists. If the API server refuses that, people are told: there is no
// object that could say so.
func (r *Frame) Create(owner, object client.Object) Step {
	return Named(CreateStep, func(ctx context.Context) error {
		err := r.Writer.Create(ctx, object)
		if refused := Refusal(err); refused != "" {
			r.Events.Eventf(owner, nil, corev1.EventTypeWarning, v1alpha1.ReasonStepFailed, "Create", "%s", refused)
		}
		return err
	})
}
