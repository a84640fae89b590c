package plan

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// remove lets the object go, after its agents, and its data unless that is to stay.
func (o Observation) remove(d *Decision) {
	if !o.HasFinalizer {
		return
	}
	d.RequeueAfter = whileWaiting
	done := o.Agents[task.Delete].State() == reporting.JobSucceeded
	switch {
	case o.endWork(d):
		o.sayDeleting(d, v1alpha1.ReasonDeleting, "Waiting for the backup's agents to exit")
	case o.ReadBy != "" && !o.NamespaceTerminating:
		o.sayDeleting(d, v1alpha1.ReasonDeleting, fmt.Sprintf("Waiting for EtcdRestore %s to finish reading the backup", o.ReadBy))
	case o.KeepData || o.Recorded.Path == "" || done:
		d.Actions = append(d.Actions, RemoveFinalizer{})
	case o.SharedBy != "":
		o.sayDeleting(d, v1alpha1.ReasonDataStays, fmt.Sprintf("EtcdBackup %s refers to the same data, which is kept at %s", o.SharedBy, o.Recorded.Path))
		d.Actions = append(d.Actions, RemoveFinalizer{})
	case o.NamespaceTerminating:
		o.sayDeleting(d, v1alpha1.ReasonDataStays, "No agent can start in a terminating namespace, so the data is kept at "+o.Recorded.Path)
		d.Actions = append(d.Actions, RemoveFinalizer{})
	case o.CRDTerminating:
		o.sayDeleting(d, v1alpha1.ReasonDataStays, "The operator's CRDs are being deleted, so the data is kept at "+o.Recorded.Path)
		d.Actions = append(d.Actions, RemoveFinalizer{})
	default:
		o.removeData(d)
	}
}

func (o Observation) sayDeleting(d *Decision, reason reporting.Reason, message string) {
	o.setComplete(d, v1alpha1.BackupPhaseDeleting, o.Recorded.Condition(v1alpha1.ConditionComplete).Status, reporting.Problem{Reason: reason, Message: message})
}

// endWork ends the agents that work with the backup. It is whether there are any.
func (o Observation) endWork(d *Decision) (working bool) {
	for _, kind := range []task.Kind{task.Backup, task.Inspect, task.Verify, task.Probe} {
		working = working || o.Agents[kind].IsOwn()
		o.removeAgent(d, kind)
	}
	return working
}

// removeData has an agent remove the data from the store.
func (o Observation) removeData(d *Decision) {
	agent, advice := o.Agents[task.Delete], "; to keep the data in the store, set spec.deletionPolicy to Retain"+o.MovedStoreAdvice
	say := func(p reporting.Problem) {
		if p.Reason == v1alpha1.ReasonAgentRuns {
			p.Reason = v1alpha1.ReasonDeleting
		}
		o.sayDeleting(d, p.Reason, p.Message)
	}
	switch agent.State() {
	case reporting.JobMissing:
		if !o.StoreProblem.IsZero() {
			o.sayDeleting(d, v1alpha1.ReasonDeletionFailed, o.StoreProblem.Message+advice)
			return
		}
		say(o.starting(v1alpha1.ConditionComplete, "Starting an agent to delete the data from the store"))
	case reporting.JobForeign:
		o.sayDeleting(d, v1alpha1.ReasonDeletionFailed, nameTaken(o.Name, task.Delete).Message+advice)
	case reporting.JobBlocked, reporting.JobRunning:
		doing := o.running(task.Delete, "Deleting the data from the store", agent)
		doing.Message += advice
		if agent.RunStep() != reporting.KeepJob {
			doing.Reason, doing.Message = v1alpha1.ReasonDeleting, "Retrying the deletion of the data from the store"
		}
		say(doing)
	case reporting.JobOnLostNode:
		const message = "The agent's node is unreachable: starting another agent to delete the data"
		o.sayDeleting(d, v1alpha1.ReasonDeleting, message)
	case reporting.JobFailed:
		rest := min(max(agent.EndedAt.Sub(o.DeletingSince), firstRest), longestRest)
		if agent.Retained {
			rest, advice = retainedRest, "; the operator retries daily"+advice
		}
		o.sayDeleting(d, v1alpha1.ReasonDeletionFailed, agent.Message+advice)
		if o.Now.Sub(agent.EndedAt) >= rest || agent.Outdated {
			o.removeAgent(d, task.Delete)
		}
	case reporting.JobSucceeded: // The caller removes the finalizer.
	}
	d.step(agent.RunStep(), task.Delete)
}
