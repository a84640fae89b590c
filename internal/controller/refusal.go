package controller

import (
	"context"
	"errors"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/act"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plainly"
)

// isRefusal is whether the API server refuses what it was asked for, such as an admission policy does or a quota, or somebody else's object has the name.
func isRefusal(err error) bool {
	var taken *act.NameTakenError
	return apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || apierrors.IsBadRequest(err) || errors.As(err, &taken)
}

// refusal is why something is refused, in the words of the API server; empty if it is not.
func refusal(err error) string {
	if !isRefusal(err) {
		return ""
	}
	var step *act.StepError
	if errors.As(err, &step) {
		err = step.Err // People do not know the names of steps.
	}
	return state.Brief(plainly.Say(err))
}

// create is a step that makes an object for another one, unless one of its name exists. If the API server refuses that, people are told: there is no
// object that could say so.
func (r *Reconciler) create(owner, object client.Object) Step {
	return func(ctx context.Context) error {
		err := r.Actor.Create(ctx, object)
		if refused := refusal(err); refused != "" {
			r.Events.Eventf(owner, nil, corev1.EventTypeWarning, string(state.ReasonStepFailed), "Create", "%s", refused)
		}
		return err
	}
}
