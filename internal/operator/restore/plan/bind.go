package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// needsBinding reports whether new volumes have to be provisioned where the members can run.
//
// The first pod that uses a PVC decides its zone or node. Fill agents cannot enforce the members' required spreading,
// because the scheduler ignores those that have finished. So one idle Bind agent stands in for each member until all
// PVCs are bound.
func (o Observation) needsBinding() bool {
	filling := o.membersWhere(func(i int, _ string) bool { return o.Agents[AgentKey{Fill, i}].Exists })
	return o.Cluster.RequiresPlacement && len(o.unboundMembers()) > 0 && len(filling) == 0
}

func (o Observation) unboundMembers() []string {
	return o.membersWhere(func(_ int, member string) bool {
		return o.Claims[member].Missing || o.Claims[member].Unbound
	})
}

// bindVolumes runs the Bind agents.
func (o Observation) bindVolumes(d *Decision) {
	unbound := o.unboundMembers()
	// A zone may be down. A member without a volume has no data to lose, and its replacement joins when it can.
	blocked := o.lastsFor(o.idleSince(Bind)) >= BlockedAfter && o.boundArePlaced(unbound)
	if blocked && o.keepsMajority(o.Recorded.Members, 0, unbound) {
		o.recordLost(d, unbound)
		return
	}
	actions, problems := o.bindAgents(unbound)
	d.add(actions...)
	waiting := "Waiting for the PVCs of " + strings.Join(unbound, ", ") + " to be bound"
	o.reportBinding(d, join("; ", waiting, strings.Join(problems, "; ")))
}

// removeBindAgents waits until no Bind agent mounts a volume.
func (o Observation) removeBindAgents(d *Decision) {
	d.add(o.removals(Bind)...)
	if len(d.Actions) > 0 { // The time limit starts again for the Fill agents.
		d.Report.ProgressedAt = reporting.TimeTo(o.Now)
		o.Recorded.ProgressedAt = d.Report.ProgressedAt
	}
	o.reportBinding(d, "Waiting for the agents that bind the PVCs to exit")
}

func (o Observation) reportBinding(d *Decision, message string) {
	if o.stalled() {
		o.rollBack(d, o.notFilled(message))
		return
	}
	if !o.agentsAreStuck(Bind) {
		d.RequeueAfter = stepInterval // PVCs are not watched.
	}
	o.report(d, v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, message)
}

// bindAgents plans the missing Bind agents, and returns what keeps agents from running. Members that have volumes come
// first, so that no new volume takes their place.
func (o Observation) bindAgents(unbound []string) (actions []Action, problems []string) {
	placed := o.boundArePlaced(unbound)
	for i, member := range o.Recorded.Members {
		key := AgentKey{Bind, i}
		switch agent := o.Agents[key]; {
		case o.isLost(member):
		case o.Claims[member].Terminating:
			actions = append(actions, o.removeAgent(key)...)
			problems = append(problems, fmt.Sprintf("the PVCs of %s are terminating", member))
		case o.Claims[member].Missing:
			actions = append(actions, MakeClaims{Member: member})
		case agent.State() == reporting.JobForeign:
			problems = append(problems, nameTaken(o.Name, key))
		case agent.State() == reporting.JobMissing && (placed || !slices.Contains(unbound, member)):
			actions = append(actions, startAgent(key, member))
		case agent.Ended && !agent.Terminating:
			actions = append(actions, o.removeAgent(key)...) // It was evicted.
		case agent.Message != "":
			problems = append(problems, fmt.Sprintf("%s: %s", member, agent.Message))
		}
	}
	return actions, problems
}

// boundArePlaced reports whether the scheduler has dealt with the Bind agents of all members that have volumes.
func (o Observation) boundArePlaced(unbound []string) bool {
	return len(o.membersWhere(func(i int, member string) bool {
		agent := o.Agents[AgentKey{Bind, i}]
		return !slices.Contains(unbound, member) && !o.isUnreachable(member) && !agent.Running && agent.Message == ""
	})) == 0
}

func (o Observation) outdatedMembers() []string {
	return o.membersWhere(func(_ int, member string) bool { return o.Claims[member].Outdated })
}

// replaceOutdatedPVCs follows a corrected spec.storage. The agents are removed first, because they mount the PVCs.
func (o Observation) replaceOutdatedPVCs(d *Decision) {
	outdated := o.outdatedMembers()
	d.add(o.removals(Bind)...)
	d.add(o.removals(Fill)...)
	if !o.agentsRemain(Bind) && !o.agentsRemain(Fill) {
		for _, member := range outdated {
			d.add(DeleteOutdatedPVCs{member})
		}
	}
	d.Report.ProgressedAt = reporting.TimeTo(o.Now)
	d.RequeueAfter = stepInterval
	message := "Recreating the PVCs of " + strings.Join(outdated, ", ") + ", because spec.storage has changed"
	o.report(d, v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, message)
}
