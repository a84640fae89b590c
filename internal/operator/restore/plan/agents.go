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

// volumeWork is the state of the agents of one kind.
type volumeWork struct {
	actions []Action
	done    bool
	// trouble is why one of the agents makes no progress.
	trouble string
}

// onEachVolume plans an agent of a kind for the volumes of each member. One that fails is started again.
func (o Observation) onEachVolume(kind Kind) volumeWork {
	work := volumeWork{done: true}
	for i, member := range o.Recorded.Members {
		key := AgentKey{kind, i}
		agent := o.Agents[key]
		problem := cmp.Or(o.outOfReach(kind, member), agent.Message)
		switch {
		case agent.Ended && !agent.Failed && !o.Claims[member].Terminating, o.doesWithout(kind, member):
			continue
		case agent.Foreign:
			work.trouble = nameTaken(o.Name, key)
		case o.Claims[member].Missing, o.Claims[member].Terminating && kind == Confirm:
			continue // There is no data to roll back or to delete.
		case o.Claims[member].Terminating:
			// No pod can start with such a PVC, and even one that has finished keeps it from being deleted.
			if agent.IsRemovable() {
				work.actions = append(work.actions, RemoveAgent{key})
			}
			work.trouble = fmt.Sprintf("the PVCs of %s are terminating", member)
		case !agent.Exists:
			work.actions = append(work.actions, StartAgent{key, member})
		case agent.Ended && !agent.Terminating:
			work.actions = append(work.actions, RemoveAgent{key})
			work.trouble = fmt.Sprintf("%s: %s", member, agent.Message)
		case problem != "":
			work.trouble = fmt.Sprintf("%s: %s", member, problem)
		}
		work.done = false
	}
	return work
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

// ownAgents returns the existing agents of a kind. Examine agents may also exist for members that were excluded later.
func (o Observation) ownAgents(kind Kind) (keys []AgentKey) {
	for i := range len(o.Recorded.Members) + len(o.Recorded.LeftBehind) {
		if key := (AgentKey{kind, i}); o.Agents[key].Exists && !o.Agents[key].Foreign {
			keys = append(keys, key)
		}
	}
	return keys
}

// removals returns the actions that remove the agents of a kind. One that only reads is abandoned if its node is lost.
func (o Observation) removals(kind Kind) (actions []Action) {
	onlyReads := kind == Check || kind == Examine || kind == Bind
	for _, key := range o.ownAgents(kind) {
		switch agent := o.Agents[key]; {
		case agent.IsStranded() && onlyReads:
			actions = append(actions, AbandonAgent{key})
		case !agent.Terminating:
			actions = append(actions, RemoveAgent{key})
		}
	}
	return actions
}

// agentsRemain reports whether the restore has to wait for agents of a kind to be removed.
func (o Observation) agentsRemain(kind Kind) bool {
	members := o.Recorded.Members
	return slices.ContainsFunc(o.ownAgents(kind), func(key AgentKey) bool {
		unused := key.Index < len(members) && o.isLost(members[key.Index]) // Nothing uses its volume again.
		return !unused && (o.Agents[key].LostOn == "" || !o.mayLinger(key.Index))
	})
}

// releaseVolumes removes the agents that have looked at volumes as soon as that is done: a person may take days to confirm the restore. Kubernetes deletes no
// claim that a pod names, even one that has ended, so that a member which has lost its volume would not get another one.
func (o Observation) releaseVolumes(d *Decision) {
	phase := o.Recorded.Phase
	if slices.Contains([]v1alpha1.RestorePhase{"", v1alpha1.RestorePhasePending, v1alpha1.RestorePhaseChecking, v1alpha1.RestorePhaseRollingBack}, phase) || phase.Finished() {
		return // These are removed at the end.
	}
	d.add(o.removals(Check)...)
	if len(o.Recorded.Survivors) > 0 {
		d.add(o.removals(Examine)...)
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
