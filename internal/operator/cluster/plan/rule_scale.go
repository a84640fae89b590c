package plan

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// scale brings the number of members to what the spec asks, one step at a time.
func scale(v *state.View, p *Plan) bool {
	count, size := len(v.Etcd.List.Members), v.Cluster.Spec.Size
	if v.ClusterID == "" || len(v.ClusterMembers) == 0 {
		return false
	}
	exchanges := Replacements(v)
	if !v.Etcd.List.Known {
		if count := int(v.Cluster.Recorded.MemberCount); count > 0 && count != size {
			p.Progress = scalingProgress(v, count, exchanges)
			p.Progress.Waiting = []Blocker{{Reason: MemberListUnknown}}
		}
		return false
	}
	if !ForeignMember(v).IsZero() {
		return false
	}
	if p.Blocked.IsZero() {
		p.Blocked = shrinkRefused(v)
	}
	switch {
	case count > targetSize(v):
		p.Progress = scalingProgress(v, count, exchanges)
		scaleIn(v, p, exchanges)
	case count < targetSize(v):
		p.Progress = scalingProgress(v, count, exchanges)
		scaleOut(v, p, len(exchanges) > 0 && count >= size)
	case len(exchanges) > 0:
		p.Progress = scalingProgress(v, count, exchanges)
		removeExchanged(v, p, exchanges)
	default:
		return joining(v, p)
	}
	return true
}

// scaleOut adds a member, as a learner. The next may join beside it, if etcd lets it, once this one has started. Two that are added at once
// take longer, even if their pods are made one after the other: each waits until it can resolve the other's name, so that both go on at one
// moment (ValidateClusterAndAssignIDs in server/etcdserver/api/membership/cluster.go). Then each asks the other one for its version, which
// cannot answer yet, for seven seconds (getVersion in server/etcdserver/cluster_util.go).
func scaleOut(v *state.View, p *Plan, exchanging bool) {
	learners := 0
	for _, m := range v.ClusterMembers {
		if m.Listed == nil {
			continue
		}
		if m.Listed.Learner {
			learners++
		}
		if delaysNextLearner(v, m) {
			p.Progress.Also = new(joinProgress(m))
			return
		}
	}
	voters, serving := v.Voters(), v.ServingVoters()
	if hasUnheardVoter(v) {
		serving = state.Quorum(voters)
	} else if slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return hangsAndMustLeave(v, m) }) {
		serving++ // etcd counts it as connected, and its replacement joins without a vote.
	}
	waiting := withoutHanging(v, waitsFor(v))
	refused := versionRefused(v)
	switch {
	case v.Leader() == nil:
		p.Progress.Waiting = []Blocker{{Reason: LeaderUnknown}}
	case !refused.IsZero():
		p.Blocked = refused
	case !mayGoBack(v) && !joinsAtCurrentRevision(v):
		p.Progress.Waiting = []Blocker{{Reason: DowngradeNotEnabled}}
	case learners >= max(v.Cluster.Spec.MaxLearners, 1):
		p.Progress.Waiting = append([]Blocker{{Reason: TooManyLearners}}, hangingLearners(v)...)
	case serving < state.Quorum(voters+1) && voters > 1:
		p.Progress.Waiting = append([]Blocker{{Reason: TooFewVoters, Count: serving, Total: voters}}, unhealthyVoters(v)...)
	case v.Data.Undecided:
		// It would copy the leader's data, and then vote for it.
		p.Progress.Waiting = []Blocker{{Reason: DataUndecided}}
	case exchanging && len(waiting) > 0:
		p.Progress.Waiting = waiting
	default:
		name := NewMemberName(v)
		p.Progress.Next = name
		p.Actions = append(p.Actions, AddMember{
			Member: name, Via: v.Leader().Name, Fallbacks: addFallbacks(v), ExpectedIDs: v.ListedIDs(), EndDowngrade: mayBeDowngrading(v),
		})
	}
}

// delaysNextLearner reports whether a listed member has to finish joining before another one is added.
//
// With a large database, one learner joins at a time. After a membership change, a learner acknowledges nothing until it has applied its snapshot
// (server/etcdserver/raft.go), and the leader then sends another one.
func delaysNextLearner(v *state.View, m *state.MemberView) bool {
	return m.WrongMember || !hasStarted(m) || m.Listed.Learner && v.Etcd.IsLarge()
}

// addFallbacks returns the healthy followers once the leader has refused a learner for a while. A dial that times out after
// the streams are up leaves a peer inactive until it reconnects (rafthttp/pipeline.go), and each member checks only its own view.
func addFallbacks(v *state.View) (followers []string) {
	const after = 30 * time.Second
	if f := v.Failure; f.Step != (AddMember{}).Describe().Step || f.PostponedSince.IsZero() || v.Now.Sub(f.PostponedSince) < after {
		return nil
	}
	for _, m := range v.ClusterMembers {
		if m != v.Leader() && isVoter(m) && m.Healthy {
			followers = append(followers, m.Name)
		}
	}
	return followers
}

// hasStarted is whether a voter has ever run, and a learner runs. etcd lists a learner as started later, see isCaughtUpLearner.
func hasStarted(m *state.MemberView) bool {
	if !m.Listed.Learner {
		return m.Listed.Started
	}
	return m.Serves || m.Pod.Running && m.Pod.Started && !m.Pod.Deleting
}

// removeExchanged removes a member that is exchanged once the one more has joined: one that is away anyway first, the leader last.
func removeExchanged(v *state.View, p *Plan, exchanges []Replacement) {
	next := nextToExchange(exchanges).member
	if i := slices.IndexFunc(exchanges, func(e Replacement) bool { return !e.member.Serves }); i >= 0 && v.Voters() == len(v.Etcd.List.Members) {
		next = exchanges[i].member
	} else {
		p.Progress.Waiting = waitsFor(v)
	}
	if len(p.Progress.Waiting) == 0 {
		p.Progress.Waiting = removalBlockedBy(v, next).list()
	}
	if len(p.Progress.Waiting) == 0 {
		removeMember(v, p, next)
	}
}

func scalingProgress(v *state.View, count int, exchanges []Replacement) Progress {
	size := v.Cluster.Spec.Size
	switch {
	case len(exchanges) > 0:
		next := nextToExchange(exchanges)
		return Progress{Reason: v1alpha1.ReasonExchangingMember, Activity: ReplacingMembers, Count: len(exchanges), Member: next.member.Name, Cause: next.why}
	case count > size:
		return Progress{Reason: v1alpha1.ReasonScalingIn, Activity: Scaling, Count: count, Total: size}
	}
	return Progress{Reason: v1alpha1.ReasonScalingOut, Activity: Scaling, Count: count, Total: size}
}

// joining says what is waited for while members join although nothing else is to be done.
func joining(v *state.View, p *Plan) bool {
	for _, m := range v.ClusterMembers {
		if m.Listed != nil && m.Listed.Learner {
			p.Progress = joinProgress(m)
			return true
		}
	}
	return false
}

func joinProgress(m *state.MemberView) Progress {
	return Progress{Reason: v1alpha1.ReasonMemberJoining, Activity: Joining, Member: m.Name, Waiting: joinBlocker(m).list()}
}

// MayAddMember reports whether the cluster has fewer members than it needs, so that the next name has to be checked.
func MayAddMember(v *state.View) bool {
	return v.Etcd.List.Known && len(v.Etcd.List.Members) < targetSize(v)
}

// NewMemberName returns the next name that is not taken, and that the user has not asked to have replaced.
func NewMemberName(v *state.View) string {
	for ordinal := v.NextOrdinal(); ; ordinal++ {
		name := v.MemberName(ordinal)
		if !slices.Contains(v.Cluster.Spec.Replace, name) && !slices.Contains(v.TakenNames, name) {
			return name
		}
	}
}
