package plan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// JobName is the name of the Job of an agent.
func JobName(restore string, key AgentKey) string {
	return fmt.Sprintf("%s-%s-%d", restore, strings.ToLower(string(key.Kind)), key.Index)
}

// nameTaken says that a Job of somebody else has the name of an agent's.
func nameTaken(restore string, key AgentKey) string {
	return fmt.Sprintf("Job %s exists and does not belong to this restore: delete it, or rename the restore", JobName(restore, key))
}

// onEachVolume has an agent of a kind work on the volumes of each member, until all have done it. One that fails is started again.
func (o Observation) onEachVolume(d *Decision, kind Kind) (done bool, trouble string) {
	done = true
	for i, member := range o.Recorded.Members {
		key := AgentKey{kind, i}
		agent := o.Agents[key]
		switch {
		case agent.Ended && !agent.Failed, o.doesWithout(kind, member):
			continue
		case agent.Foreign:
			trouble = nameTaken(o.Name, key)
		case o.Claims[member].Missing:
			continue // There is nothing that could be brought back, or deleted.
		case !agent.Exists:
			d.Actions = append(d.Actions, StartAgent{key, member})
		case agent.Ended && !agent.Terminating:
			d.Actions = append(d.Actions, RemoveAgent{key})
			trouble = fmt.Sprintf("%s: %s", member, agent.Message)
		case cmp.Or(o.outOfReach(kind, member), agent.Message) != "":
			trouble = fmt.Sprintf("%s: %s", member, cmp.Or(o.outOfReach(kind, member), agent.Message))
		}
		done = false
	}
	return done, trouble
}

// renewAgents removes agents that do not run, and would begin with a pod that nobody wants any more; others take their places. Somebody has mended what kept
// them from running, and it may be that no member runs until they do.
func (o Observation) renewAgents(d *Decision) {
	if d.Report.Phase.Finished() {
		return
	}
	for _, key := range slices.SortedFunc(maps.Keys(o.Agents), func(a, b AgentKey) int { return cmp.Or(cmp.Compare(a.Kind, b.Kind), a.Index-b.Index) }) {
		agent, removal := o.Agents[key], RemoveAgent{key}
		if agent.NeedsNewPod() && !slices.Contains(d.Actions, Action(removal)) {
			d.Actions = append(d.Actions, removal)
		}
	}
}

// removeAgents removes the agents of a kind, and tells whether there still are some that have to be waited for. One that only reads is not, if its node is lost.
func (o Observation) removeAgents(d *Decision, kind Kind) (left bool) {
	for i := range len(o.Recorded.Members) + len(o.Recorded.LeftBehind) { // Those that looked at volumes did so before it was settled who is left behind.
		key := AgentKey{kind, i}
		agent := o.Agents[key]
		switch {
		case !agent.Exists || agent.Foreign:
			continue
		case agent.IsStranded() && (kind == Check || kind == Examine || kind == Bind):
			d.Actions = append(d.Actions, AbandonAgent{key})
		case !agent.Terminating:
			d.Actions = append(d.Actions, RemoveAgent{key})
		}
		lost := i < len(o.Recorded.Members) && o.isLost(o.Recorded.Members[i]) // Nothing uses its volume again.
		left = left || !lost && (agent.LostOn == "" || !o.mayLinger(i))
	}
	return left
}

// releaseVolumes removes the agents that have looked at volumes as soon as that is done: a person may take days to confirm the restore. Kubernetes deletes no
// claim that a pod names, even one that has ended, so that a member which has lost its volume would not get another one.
func (o Observation) releaseVolumes(d *Decision) {
	phase := o.Recorded.Phase
	if slices.Contains([]v1alpha1.RestorePhase{"", v1alpha1.RestorePhasePending, v1alpha1.RestorePhaseChecking, v1alpha1.RestorePhaseRollingBack}, phase) || phase.Finished() {
		return // These are removed at the end.
	}
	o.removeAgents(d, Check)
	if len(o.Recorded.Survivors) > 0 {
		o.removeAgents(d, Examine)
	}
}

// mayLinger is whether an agent does no harm that is lost with its node, which may be back at any time and stops it then: it works on the volume of a member
// that never runs again.
func (o Observation) mayLinger(i int) bool {
	return i < len(o.Recorded.Members) && o.doesWithout(RollBack, o.Recorded.Members[i])
}

// lostOn is the node that does not answer on which an agent works on the volumes of a member; empty if there is none.
func (o Observation) lostOn(member string) string {
	i := slices.Index(o.Recorded.Members, member)
	return cmp.Or(o.Agents[AgentKey{Fill, i}].LostOn, o.Agents[AgentKey{RollBack, i}].LostOn)
}
