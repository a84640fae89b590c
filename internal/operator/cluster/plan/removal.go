package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// removalBlockedBy is the one guard of every removal, and says what is missing. The members that stay, serve and are caught up have to be a
// quorum of the voters that there will be. A silent member stays as long as it may be one that serves: if the quorum needs a voter that
// the operator does not hear, or if the leader is connected with it.
func removalBlockedBy(v *state.View, m *state.MemberView) Blocker {
	if blocker := quorumBlocksRemoval(v, m); !blocker.IsZero() || m.Listed.Learner {
		return blocker
	}
	if blocker := cleanupBlocksRemoval(v, m); !blocker.IsZero() {
		return blocker
	}
	if v.Voters() <= v.Cluster.Spec.Size && !v.IsCorrupt(m) && hasUnheardVoter(v) {
		return Blocker{Reason: UnreachableVoter, Member: m.Name, Total: v.Voters()}
	}
	if reachableVoters(v, m.Name) < othersNeeded(v, m) {
		return servesYet(v, m)
	}
	if isOnlyEndpoint(v, m) {
		return Blocker{Reason: OnlyReadyMember, Member: m.Name}
	}
	return Blocker{}
}

// isOnlyEndpoint reports whether all clients of the Service depend on a healthy member. A new voter's pod becomes ready only at its next probe.
func isOnlyEndpoint(v *state.View, m *state.MemberView) bool {
	isEndpoint := func(m *state.MemberView) bool { return m.Pod.Ready && !m.Pod.Deleting }
	otherEndpoint := func(other *state.MemberView) bool { return other != m && isEndpoint(other) }
	return m.Serves && isEndpoint(m) && !v.IsCorrupt(m) && len(v.Source) == 0 && !slices.ContainsFunc(v.ClusterMembers, otherEndpoint)
}

// quorumBlocksRemoval is the part of the guard that does not depend on spec.size.
func quorumBlocksRemoval(v *state.View, m *state.MemberView) Blocker {
	switch {
	case !v.Etcd.List.Known:
		return Blocker{Reason: MemberListUnknown}
	case removalVia(v, m) == nil:
		return Blocker{Reason: LeaderUnknown}
	case m.Listed.Learner:
		return Blocker{}
	case v.Voters() < 2:
		return Blocker{Reason: OnlyVoter, Member: m.Name}
	case v.Data.Undecided && !othersCanJudge(v, m):
		return Blocker{Reason: DataUndecided}
	}
	staying, after := v.ServingWithout(m.Name), v.Voters()-1
	if staying < state.Quorum(after) {
		return Blocker{Reason: RemovalLosesQuorum, Member: m.Name, Count: staying, Total: after}
	}
	return Blocker{}
}

// othersNeeded is how many other voters have to serve before a voter that serves is removed: as many as the spec asks for. A member with
// corrupt data or a stalled disk, or without a vote, is no loss.
func othersNeeded(v *state.View, m *state.MemberView) int {
	if m.Listed.Learner || v.IsCorrupt(m) || m.Stalled() {
		return 0
	}
	return v.Cluster.Spec.Size
}

// removeMember takes a member out of the member list, after moving the leadership and new clients away from it.
func removeMember(v *state.View, p *Plan, m *state.MemberView) {
	if m.Leads {
		moveLeader(v, p, m)
		return
	}
	if drain(v, p, m) {
		return
	}
	needs := 0
	if !m.Listed.Learner {
		needs = state.Quorum(v.Voters() - 1)
	}
	named := slices.Concat(v.Cluster.Spec.Replace, v.Cluster.Spec.WrongData)
	var kept []string
	for _, volume := range m.Volumes {
		if keeps(v, m, volume) {
			kept = append(kept, volume.Name)
		}
	}
	p.Actions = append(p.Actions, RemoveMember{
		Member: m.Name, ID: m.Listed.ID, Via: v.Leader().Name, ExpectedIDs: v.ListedIDs(), Needs: needs,
		IfOthersAgree:  !m.Listed.Learner && (v.IsCorrupt(m) || m.Problem.Reason == v1alpha1.ReasonDataDiffers) && !slices.Contains(named, m.Name),
		NeedsIfServing: othersNeeded(v, m), Kept: kept,
	})
}

// scaleIn takes the next step to remove a member. It returns false if the removal has to wait.
func scaleIn(v *state.View, p *Plan, exchanges []Replacement) bool {
	next := nextToRemove(v, exchanges)
	p.Progress.Next = next.Name
	if p.Progress.Waiting = removalBlockedBy(v, next).list(); len(p.Progress.Waiting) > 0 {
		return false
	}
	removeMember(v, p, next)
	return true
}

// servesYet says how it is known that a voter serves that is to be removed for not serving; nothing if it does not serve.
func servesYet(v *state.View, m *state.MemberView) Blocker {
	switch connected := v.Etcd.Connected; {
	case Answers(m) && !m.WrongMember && m.Status.ClusterID == v.ClusterID:
		return Blocker{Reason: StillServing, Member: m.Name}
	case connected.Error != "":
		return Blocker{Reason: ServingUnknown, Member: m.Name, Cause: connected.Error}
	case v.TakesPart(m):
		return Blocker{Reason: ConnectedToLeader, Member: m.Name, Other: v.Leader().Name}
	}
	return Blocker{}
}
