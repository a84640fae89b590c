package kube

import (
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// StepError says which step failed.
type StepError struct {
	Step string
	Err  error
}

// Error implements error.
func (e *StepError) Error() string { return e.Step + ": " + e.Err.Error() }

// Unwrap implements errors.
func (e *StepError) Unwrap() error { return e.Err }

// NameTakenError is an object that bears a name of ours but is not ours.
type NameTakenError struct{ Kind, Namespace, Name, OtherCluster string }

// NameTaken returns the error for a live object whose name a cluster needs.
func NameTaken(live client.Object, cluster string) error {
	return &NameTakenError{Kind: naming.KindOf(live), Namespace: live.GetNamespace(), Name: live.GetName(), OtherCluster: naming.OtherCluster(live, cluster)}
}

// Error implements error.
func (e *NameTakenError) Error() string {
	return reporting.NameTaken(e.Kind, e.Name, e.OtherCluster).Message
}

// StaleError is a decision that does not fit the live objects any more. It is no failure: the next observation decides
// anew.
type StaleError struct{ What string }

// Error implements error.
func (e *StaleError) Error() string { return "stale observation: " + e.What }

// PostponedError is a step that etcd refuses for now, e.g. because its members have not been connected for long enough, or the API
// server, because of a disruption budget.
type PostponedError struct{ Err error }

// Error implements error.
func (e *PostponedError) Error() string { return e.Err.Error() }

// Unwrap implements errors.
func (e *PostponedError) Unwrap() error { return e.Err }

// IsRetryable is whether an error only means that something has changed meanwhile, or has to be asked again later.
func IsRetryable(err error) bool {
	var stale *StaleError
	return errors.As(err, &stale) || apierrors.IsConflict(err) || IsPostponed(err)
}

// IsPostponed is whether etcd, or the API server, refused for now.
func IsPostponed(err error) bool {
	var putOff *PostponedError
	return errors.As(err, &putOff)
}
