package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// bindVolumes has new volumes provisioned where the members can run, and reports whether that is still in progress.
//
// The first pod that uses a PVC decides its zone or node. Fill agents cannot enforce the members' required spreading, because the scheduler
// ignores those that have finished. So one idle Bind agent stands in for each member until all PVCs are bound.
func (o Observation) bindVolumes(d *Decision) bool {
	unbound := o.membersWhere(func(_ int, member string) bool { return o.Claims[member].Missing || o.Claims[member].Unbound })
	filling := o.membersWhere(func(i int, _ string) bool { return o.Agents[AgentKey{Fill, i}].Exists })
	message := "Waiting for the agents that bind the PVCs to exit"
	if o.Cluster.RequiresPlacement && len(unbound) > 0 && len(filling) == 0 {
		// A zone may be down. A member without a volume has no data to lose, and its replacement joins when it can be scheduled.
		if o.lastsFor(o.idleSince(Bind)) >= BlockedAfter && o.boundArePlaced(unbound) && o.keepsMajority(o.Recorded.Members, 0, unbound) {
			o.recordLost(d, unbound)
			return true
		}
		message = strings.Join(append([]string{"Waiting for the PVCs of " + strings.Join(unbound, ", ") + " to be bound"}, o.startBindAgents(d, unbound)...), "; ")
	} else {
		if !o.removeAgents(d, Bind) {
			return false
		}
		if len(d.Actions) > 0 {
			o.Recorded.ProgressedAt, d.Report.ProgressedAt = reporting.TimeTo(o.Now), reporting.TimeTo(o.Now) // The time limit starts again for the Fill agents.
		}
	}
	if o.stalled() {
		o.rollBack(d, o.notFilled(message))
		return true
	}
	reason := o.restoring(Bind)
	if reason != v1alpha1.ReasonRestoreBlocked {
		d.RequeueAfter = stepInterval // PVCs are not watched.
	}
	o.report(d, v1alpha1.RestorePhaseFilling, reason, message)
	return true
}

// startBindAgents starts the missing Bind agents, and returns what keeps agents from running. Members that have volumes come first, so that
// no new volume takes their place.
func (o Observation) startBindAgents(d *Decision, unbound []string) (problems []string) {
	placed := o.boundArePlaced(unbound)
	for i, member := range o.Recorded.Members {
		key := AgentKey{Bind, i}
		switch agent := o.Agents[key]; {
		case o.isLost(member):
		case o.Claims[member].Missing:
			d.Actions = append(d.Actions, MakeClaims{Member: member})
		case agent.Foreign:
			problems = append(problems, nameTaken(o.Name, key))
		case !agent.Exists && (placed || !slices.Contains(unbound, member)):
			d.Actions = append(d.Actions, StartAgent{key, member})
		case agent.Ended && !agent.Terminating:
			d.Actions = append(d.Actions, RemoveAgent{key}) // It was evicted.
		case agent.Message != "":
			problems = append(problems, fmt.Sprintf("%s: %s", member, agent.Message))
		}
	}
	return problems
}

// boundArePlaced reports whether the scheduler has dealt with the Bind agents of all members that have volumes.
func (o Observation) boundArePlaced(unbound []string) bool {
	return len(o.membersWhere(func(i int, member string) bool {
		agent := o.Agents[AgentKey{Bind, i}]
		return !slices.Contains(unbound, member) && !o.isUnreachable(member) && !agent.Running && agent.Message == ""
	})) == 0
}

// replaceOutdatedPVCs follows a corrected spec.storage, and reports whether that is still in progress. The agents are removed
// first, because they mount the PVCs.
func (o Observation) replaceOutdatedPVCs(d *Decision) bool {
	outdated := o.membersWhere(func(_ int, member string) bool { return o.Claims[member].Outdated })
	if len(outdated) == 0 {
		return false
	}
	if binding, filling := o.removeAgents(d, Bind), o.removeAgents(d, Fill); !binding && !filling {
		for _, member := range outdated {
			d.Actions = append(d.Actions, DeleteOutdatedPVCs{member})
		}
	}
	d.Report.ProgressedAt, d.RequeueAfter = reporting.TimeTo(o.Now), stepInterval
	o.report(d, v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, "Recreating the PVCs of "+strings.Join(outdated, ", ")+", because spec.storage has changed")
	return true
}
