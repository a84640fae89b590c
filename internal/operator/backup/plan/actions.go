package plan

import (
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Action is something to do. Actions are carried out in their order, until one fails.
type Action interface{ action() }

// AddFinalizer adds our finalizer.
type AddFinalizer struct{}

// RemoveFinalizer removes it.
type RemoveFinalizer struct{}

// StartAgent makes a Job.
type StartAgent struct{ Kind task.Kind }

// RemoveAgent deletes a Job and its pods.
type RemoveAgent struct{ Kind task.Kind }

// AbandonAgent deletes a Job, and does not wait for its pods: nobody knows whether they run.
type AbandonAgent struct{ Kind task.Kind }

func (AddFinalizer) action()    {}
func (RemoveFinalizer) action() {}
func (StartAgent) action()      {}
func (RemoveAgent) action()     {}
func (AbandonAgent) action()    {}

// Decision has the actions and the status that follow, and when the next round begins.
type Decision struct {
	Actions      []Action
	Report       Report
	Events       []reporting.Event
	RequeueAfter time.Duration
}
