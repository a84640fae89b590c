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
	done := o.Agents[task.Delete].Ended && !o.Agents[task.Delete].Failed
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
		if agent := o.Agents[kind]; agent.Exists && !agent.Foreign {
			working = true
			switch {
			case agent.IsStranded():
				d.Actions = append(d.Actions, AbandonAgent{kind})
			case !agent.Terminating:
				d.Actions = append(d.Actions, RemoveAgent{kind})
			}
		}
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
	switch {
	case agent.Foreign:
		say(reporting.Problem{Reason: v1alpha1.ReasonDeletionFailed, Message: nameTaken(o.Name, task.Delete).Message + advice})
	case agent.Ended:
		rest := min(max(agent.EndedAt.Sub(o.DeletingSince), firstRest), longestRest)
		if agent.Retained {
			rest, advice = retainedRest, "; the operator retries daily"+advice
		}
		say(reporting.Problem{Reason: v1alpha1.ReasonDeletionFailed, Message: agent.Message + advice})
		if o.Now.Sub(agent.EndedAt) >= rest && !agent.Terminating || agent.Outdated {
			d.Actions = append(d.Actions, RemoveAgent{task.Delete})
		}
	case agent.IsStranded():
		say(reporting.Problem{Reason: v1alpha1.ReasonDeleting, Message: "The agent's node is unreachable: starting another agent to delete the data"})
		d.Actions = append(d.Actions, AbandonAgent{task.Delete})
	case agent.NeedsNewPod():
		say(reporting.Problem{Reason: v1alpha1.ReasonDeleting, Message: "Retrying the deletion of the data from the store"})
		d.Actions = append(d.Actions, RemoveAgent{task.Delete})
	case agent.Exists:
		doing := o.running(task.Delete, "Deleting the data from the store", agent)
		say(reporting.Problem{Reason: doing.Reason, Message: doing.Message + advice})
	case !o.StoreProblem.IsZero():
		say(reporting.Problem{Reason: v1alpha1.ReasonDeletionFailed, Message: o.StoreProblem.Message + advice})
	default:
		say(o.starting(v1alpha1.ConditionComplete, "Starting an agent to delete the data from the store"))
		d.Actions = append(d.Actions, StartAgent{task.Delete})
	}
}
