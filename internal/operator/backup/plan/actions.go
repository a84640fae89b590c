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

// AgentStep starts or removes the Job of an agent.
type AgentStep struct {
	reporting.JobStep
	Kind task.Kind
}

func (AddFinalizer) action()    {}
func (RemoveFinalizer) action() {}
func (AgentStep) action()       {}

// Decision has the actions and the status that follow, and when the next round begins.
type Decision struct {
	Actions      []Action
	Report       Report
	Events       []reporting.Event
	RequeueAfter time.Duration
}

// step adds a step for the Job of an agent, and a reconcile that checks its effect.
func (d *Decision) step(step reporting.JobStep, kind task.Kind) {
	if step != reporting.KeepJob {
		d.Actions = append(d.Actions, AgentStep{step, kind})
		d.requeueWithin(whileWaiting)
	}
}
