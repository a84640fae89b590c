package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// A restore does not keep the cluster down for a minority of members that it cannot reach. It records them as lost, skips their volumes and
// marks their PVCs as removed, so that they never start again. They stay in etcd's member list, and the cluster replaces them as usual.

// isLost reports whether the restore continues without a member.
func (o Observation) isLost(member string) bool {
	return slices.Contains(o.Recorded.LostMembers, member)
}

// isUnreachable reports whether no agent can work on a member's volumes.
func (o Observation) isUnreachable(member string) bool {
	return o.isGivenUp(member) || o.Places[member].Silent != "" || o.lostOn(member) != ""
}

// canLose reports whether the restore can continue without some members, because the rest is a majority. A minority
// cannot commit writes if it still runs, and every acknowledged write is on one of the others. A recovery from a
// survivor loses no member: any of them may have the most recent WAL.
func (o Observation) canLose(members []string) bool {
	r, c := o.Recorded, o.Cluster
	earlier := slices.Concat(r.Members, r.LeftBehind)
	if len(members) == 0 || o.Survivor != nil || !o.keepsMajority(earlier, int(r.EarlierLearners), members) {
		return false
	}
	// Members may have been replaced since the volumes were restored.
	return len(c.Members) == 0 || o.keepsMajority(c.Members, c.Learners, members)
}

func (o Observation) recordLost(d *Decision, members []string) {
	d.Report.LostMembers = slices.Concat(o.Recorded.LostMembers, members)
	d.proceed()
	d.Events = append(d.Events, reporting.Event{Warning: true, Reason: v1alpha1.ReasonMemberLost, Message: o.lostMessage(members)})
}

// keepsMajority reports whether a majority of the voters remains without the lost members. It assumes that all learners are among the rest.
func (o Observation) keepsMajority(members []string, learners int, lost []string) bool {
	voters := -learners
	for _, member := range members {
		gone := o.isLost(member) || o.isUnreachable(member) || o.Places[member].Doomed || o.Claims[member].Missing
		if o.Recorded.Phase == v1alpha1.RestorePhaseRollingBack && !o.Recorded.EarlierQuorumLost {
			isVoter := !slices.Contains(o.Recorded.Learners, member) // Learners are already subtracted.
			gone = gone || (isVoter && slices.Contains(o.Recorded.WithoutPreviousData, member))
		}
		if !gone && !slices.Contains(lost, member) && !slices.Contains(o.Recorded.LeftBehind, member) {
			voters++
		}
	}
	return voters >= state.Quorum(len(members)-learners)
}

// membersWhere are the members of the restore that are not lost and meet a condition.
func (o Observation) membersWhere(condition func(index int, member string) bool) (members []string) {
	for i, member := range o.Recorded.Members {
		if !o.isLost(member) && condition(i, member) {
			members = append(members, member)
		}
	}
	return members
}

// lostWhileStopping are the members whose pods are overdue on unreachable nodes. That includes members that the cluster's status lists only since the
// restore has stopped it: one that was just added, or one whose removal is not confirmed yet.
func (o Observation) lostWhileStopping() []string {
	overdue := func(_ int, member string) bool { return o.Places[member].Silent != "" && o.Places[member].Overdue }
	lost := o.membersWhere(overdue)
	for i, member := range o.Cluster.Members {
		if o.joinedSince(member) && !o.isLost(member) && overdue(i, member) {
			lost = append(lost, member)
		}
	}
	return lost
}

// joinedSince reports whether the restore has not recorded a member of the cluster.
func (o Observation) joinedSince(member string) bool {
	return !slices.Contains(o.Recorded.Members, member) && !slices.Contains(o.Recorded.LeftBehind, member)
}

// lostWhileFilling are the members whose volumes are not restored, once all others are. A node that returns before then is still used.
func (o Observation) lostWhileFilling() []string {
	idle, inProgress := o.lastsFor(o.idleSince(Fill)) >= idleLimit, false
	unfinished := o.membersWhere(func(i int, member string) bool {
		agent := o.Agents[AgentKey{Fill, i}]
		if agent.State() == reporting.JobSucceeded && agent.Filled != nil {
			return false
		}
		// An agent that never starts may have a volume that cannot be attached.
		stuck := idle && agent.IsOwn() && !agent.Running && !agent.Ended
		inProgress = inProgress || !stuck && !o.isUnreachable(member)
		return true
	})
	if inProgress {
		return nil
	}
	return unfinished
}

// lostWhileStarting are the members whose Fill agents cannot be removed, because their nodes are unreachable.
func (o Observation) lostWhileStarting() []string {
	return o.membersWhere(func(i int, _ string) bool {
		return o.Agents[AgentKey{Fill, i}].State() == reporting.JobOnLostNode
	})
}

// lostWhileRollingBack are the members that cannot be stopped, or cannot get their previous data back.
func (o Observation) lostWhileRollingBack() []string {
	// Renaming directories takes seconds. An agent that has not succeeded long after another one did has a broken volume.
	late := len(o.membersWhere(func(i int, _ string) bool {
		agent := o.Agents[AgentKey{RollBack, i}]
		return !agent.Failed && !agent.SaidAt.IsZero() && o.lastsFor(agent.SaidAt) >= idleLimit
	})) > 0
	lost := o.membersWhere(func(i int, member string) bool {
		agent := o.Agents[AgentKey{RollBack, i}]
		if agent.State() == reporting.JobSucceeded || o.doesWithout(RollBack, member) {
			return false
		}
		return o.isUnreachable(member) || o.Places[member].Doomed || late && !o.Claims[member].Missing
	})
	for _, member := range o.Cluster.Members {
		if o.joinedSince(member) && o.Places[member].Silent != "" && !o.doesWithout(RollBack, member) {
			lost = append(lost, member)
		}
	}
	return lost
}

func (o Observation) lostMessage(members []string) string {
	cause := "node or volume unreachable"
	unfrozen := func(member string) bool { return slices.Contains(o.Recorded.UnfrozenMembers, member) }
	if o.Recorded.Phase == v1alpha1.RestorePhaseRollingBack && slices.ContainsFunc(members, unfrozen) {
		cause = "down or lagging when the restore stopped the cluster, or unreachable"
	}
	return fmt.Sprintf("continued without %s (%s); the operator replaces lost members", strings.Join(members, ", "), cause)
}

// lostNote is appended to the outcome of a restore that has lost members.
func (o Observation) lostNote() string {
	if len(o.Recorded.LostMembers) == 0 {
		return ""
	}
	return "; " + o.lostMessage(o.Recorded.LostMembers)
}
