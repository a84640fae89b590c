package plan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// JobName is the name of the Job of an agent.
func JobName(restore string, key AgentKey) string {
	return fmt.Sprintf("%s-%s-%d", restore, strings.ToLower(string(key.Kind)), key.Index)
}

// nameTaken says that a Job of somebody else has the name of an agent's.
func nameTaken(restore string, key AgentKey) string {
	return fmt.Sprintf("Job %s exists and does not belong to this restore: delete it, or rename the restore", JobName(restore, key))
}

// startAgent returns the action that starts an agent. member is empty for an agent of the whole cluster.
func startAgent(key AgentKey, member string) Action {
	return AgentStep{reporting.StartJob, key, member}
}

// removeAgent returns the action that removes the Job of an agent, unless there is nothing to do. On a lost node, only
// an agent that changes no volume is abandoned.
func (o Observation) removeAgent(key AgentKey) []Action {
	step := o.Agents[key].RemoveStep()
	if key.Kind == Fill || key.Kind == RollBack || key.Kind == Confirm {
		step = o.Agents[key].StopStep()
	}
	if step == reporting.KeepJob {
		return nil
	}
	return []Action{AgentStep{JobStep: step, AgentKey: key}}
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
		state := agent.State()
		switch pvc := o.Claims[member]; {
		case state == reporting.JobSucceeded && !pvc.Terminating, o.doesWithout(kind, member):
			continue
		case state == reporting.JobForeign:
			work.trouble = nameTaken(o.Name, key)
		case pvc.Missing, pvc.Terminating && kind == Confirm:
			continue // There is no data to roll back or to delete.
		case pvc.Terminating:
			// No pod can start with such a PVC, and even one that has finished keeps it from being deleted.
			work.actions = append(work.actions, o.removeAgent(key)...)
			work.trouble = fmt.Sprintf("the PVCs of %s are terminating", member)
		case state == reporting.JobMissing:
			work.actions = append(work.actions, startAgent(key, member))
		case state == reporting.JobFailed && !agent.Terminating:
			work.actions = append(work.actions, o.removeAgent(key)...)
			work.trouble = fmt.Sprintf("%s: %s", member, agent.Message)
		default:
			if problem := cmp.Or(o.outOfReach(kind, member), agent.Message); problem != "" {
				work.trouble = fmt.Sprintf("%s: %s", member, problem)
			}
		}
		work.done = false
	}
	return work
}

// renewAgents replaces agents that would start with an outdated pod, and failed Jobs that have expired while the
// restore waits for the user.
func (o Observation) renewAgents(d *Decision) {
	if d.Report.Phase.Finished() {
		return
	}
	for _, key := range o.agentKeys() {
		job := o.Agents[key]
		step := job.RunStep()
		if job.State() == reporting.JobFailed && job.ExpiresIn(o.Now) <= 0 {
			step = job.StopStep()
		}
		removal := AgentStep{JobStep: reporting.RemoveJob, AgentKey: key}
		if step == reporting.RemoveJob && !slices.Contains(d.Actions, Action(removal)) {
			d.add(removal)
		}
	}
}

// agentKeys returns the keys of all agents, in a stable order.
func (o Observation) agentKeys() []AgentKey {
	return slices.SortedFunc(maps.Keys(o.Agents), func(a, b AgentKey) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), a.Index-b.Index)
	})
}

// ownAgents returns the existing agents of a kind. Examine agents may also exist for members that were excluded later.
func (o Observation) ownAgents(kind Kind) (keys []AgentKey) {
	for i := range len(o.Recorded.Members) + len(o.Recorded.LeftBehind) {
		if key := (AgentKey{kind, i}); o.Agents[key].IsOwn() {
			keys = append(keys, key)
		}
	}
	return keys
}

// removals returns the actions that remove the agents of a kind.
func (o Observation) removals(kind Kind) (actions []Action) {
	for _, key := range o.ownAgents(kind) {
		actions = append(actions, o.removeAgent(key)...)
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
