package plan

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
)

// remove lets the object go, after its agents, and its data unless that is to stay.
func (o Observation) remove(d *Decision) {
	if !o.HasFinalizer {
		return
	}
	d.RequeueAfter = whileWaiting
	done := o.Agents[Delete].Ended && !o.Agents[Delete].Failed
	switch {
	case o.endWork(d):
		o.sayDeleting(d, ReasonDeleting, "waiting until its agents have ended")
	case o.ReadBy != "" && !o.NamespaceTerminating:
		o.sayDeleting(d, ReasonDeleting, fmt.Sprintf("waiting until EtcdRestore %s has filled the volumes of its cluster with it, or is deleted", o.ReadBy))
	case o.KeepData || o.Recorded.Path == "" || done:
		d.Actions = append(d.Actions, RemoveFinalizer{})
	case o.SharedBy != "":
		o.sayDeleting(d, ReasonDataStays, fmt.Sprintf("EtcdBackup %s stands for the same data, which stays at %s", o.SharedBy, o.Recorded.Path))
		d.Actions = append(d.Actions, RemoveFinalizer{})
	case o.NamespaceTerminating:
		o.sayDeleting(d, ReasonDataStays, "the namespace is being deleted, in which no agent can be started: the data stays at "+o.Recorded.Path)
		d.Actions = append(d.Actions, RemoveFinalizer{})
	default:
		o.removeData(d)
	}
}

func (o Observation) sayDeleting(d *Decision, reason state.Reason, message string) {
	o.setComplete(d, PhaseDeleting, o.Recorded.Condition(Complete).Status, state.Problem{Reason: reason, Message: message})
}

// endWork ends the agents that work with the backup. It is whether there are any.
func (o Observation) endWork(d *Decision) (working bool) {
	for _, kind := range []Kind{Backup, Inspect, Verify, Probe} {
		if agent := o.Agents[kind]; agent.Exists && !agent.Foreign {
			working = true
			switch {
			case agent.Lost:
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
	agent, advice := o.Agents[Delete], "; to leave the data where it is, set spec.deletionPolicy to Retain"
	say := func(p state.Problem) {
		if p.Reason == ReasonRunning {
			p.Reason = ReasonDeleting
		}
		o.sayDeleting(d, p.Reason, p.Message)
	}
	switch {
	case agent.Foreign:
		say(state.Problem{Reason: ReasonDeletionFailed, Message: nameTaken(o.Name, Delete).Message + advice})
	case agent.Ended:
		rest := min(max(agent.EndedAt.Sub(o.DeletingSince), firstRest), longestRest)
		if agent.Retained {
			rest, advice = retainedRest, "; the operator tries again every day"+advice
		}
		say(state.Problem{Reason: ReasonDeletionFailed, Message: agent.Message + advice})
		if o.Now.Sub(agent.EndedAt) >= rest && !agent.Terminating || agent.Outdated {
			d.Actions = append(d.Actions, RemoveAgent{Delete})
		}
	case agent.Lost:
		say(state.Problem{Reason: ReasonDeleting, Message: "the node of the agent is lost: another agent removes the data"})
		d.Actions = append(d.Actions, AbandonAgent{Delete})
	case agent.isToBeMadeAnew():
		say(state.Problem{Reason: ReasonDeleting, Message: "another agent is about to remove the data from the store"})
		d.Actions = append(d.Actions, RemoveAgent{Delete})
	case agent.Exists:
		doing := o.running(Delete, "an agent is removing the data from the store", agent)
		say(state.Problem{Reason: doing.Reason, Message: doing.Message + advice})
	case !o.StoreProblem.IsZero():
		say(state.Problem{Reason: ReasonDeletionFailed, Message: o.StoreProblem.Message + advice})
	default:
		say(o.starting(Complete, "an agent is started to remove the data from the store"))
		d.Actions = append(d.Actions, StartAgent{Delete})
	}
}
