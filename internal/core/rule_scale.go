package core

import "slices"

// scale brings the number of members to what the spec asks, one step at a time.
func scale(v *view, p *plan) bool {
	count, size := len(v.Etcd.List.Members), v.Cluster.Spec.Size
	if v.clusterID == "" || len(v.members) == 0 {
		return false
	}
	exchanges := v.exchanges()
	if !v.Etcd.List.Known {
		if count := v.Cluster.Recorded.MemberCount; count > 0 && count != size {
			p.doing = v.scalingProgress(count, exchanges)
			p.doing.Waiting = []Blocker{{Reason: MemberListUnknown}}
		}
		return false
	}
	if !v.foreignMember().IsZero() {
		return false
	}
	if p.blocked.IsZero() {
		p.blocked = v.shrinkRefused()
	}
	switch {
	case count > v.targetSize():
		p.doing = v.scalingProgress(count, exchanges)
		v.scaleIn(p, exchanges)
	case count < v.targetSize():
		p.doing = v.scalingProgress(count, exchanges)
		v.scaleOut(p, len(exchanges) > 0 && count >= size)
	case len(exchanges) > 0:
		p.doing = v.scalingProgress(count, exchanges)
		v.removeExchanged(p, exchanges)
	default:
		return v.joining(p)
	}
	return true
}

// scaleOut adds a member, as a learner. The next may join beside it, if etcd lets it, once this one has started. Two that are added at once
// take longer, even if their pods are made one after the other: each waits until it can resolve the other's name, so that both go on at one
// moment (ValidateClusterAndAssignIDs in server/etcdserver/api/membership/cluster.go). Then each asks the other one for its version, which
// cannot answer yet, for seven seconds (getVersion in server/etcdserver/cluster_util.go).
func (v *view) scaleOut(p *plan, exchanging bool) {
	learners := 0
	for _, m := range v.members {
		if m.listed == nil {
			continue
		}
		if m.listed.Learner {
			learners++
		}
		if m.wrongMember || !m.hasStarted() {
			p.doing.Also = new(joinProgress(m))
			return
		}
	}
	voters, serving := v.voters(), v.servingVoters()
	if v.hasUnheardVoter() {
		serving = Quorum(voters)
	}
	refused := v.versionRefused()
	switch {
	case v.leader() == nil:
		p.doing.Waiting = []Blocker{{Reason: LeaderUnknown}}
	case !refused.IsZero():
		p.blocked = refused
	case !v.mayGoBack():
		p.doing.Waiting = []Blocker{{Reason: DowngradeNotEnabled}}
	case learners >= max(v.Cluster.Spec.MaxLearners, 1):
		p.doing.Waiting = []Blocker{{Reason: TooManyLearners}}
	case serving < Quorum(voters+1) && voters > 1:
		p.doing.Waiting = append([]Blocker{{Reason: TooFewVoters, Count: serving, Total: voters}}, v.unhealthyVoters()...)
	case v.data.undecided:
		// It would copy the leader's data, and then vote for it.
		p.doing.Waiting = []Blocker{{Reason: DataUndecided}}
	case exchanging && len(v.waitsFor()) > 0:
		p.doing.Waiting = v.waitsFor()
	default:
		name := v.newName()
		p.doing.Next = name
		p.actions = append(p.actions, AddMember{Member: name, Via: v.leader().Name, ExpectedIDs: v.listedIDs(), EndDowngrade: v.mayBeDowngrading()})
	}
}

// hasStarted is whether a voter has ever run, and a learner runs. etcd lists a learner as started later, see isCaughtUpLearner.
func (m *memberView) hasStarted() bool {
	if !m.listed.Learner {
		return m.listed.Started
	}
	return m.serves || m.Pod.Running && m.Pod.Started && !m.Pod.Deleting
}

// removeExchanged removes a member that is exchanged once the one more has joined: one that is away anyway first, the leader last.
func (v *view) removeExchanged(p *plan, exchanges []exchange) {
	next := v.nextToExchange(exchanges)
	if i := slices.IndexFunc(exchanges, func(e exchange) bool { return !e.member.serves }); i >= 0 && v.voters() == len(v.Etcd.List.Members) {
		next = exchanges[i].member
	} else {
		p.doing.Waiting = v.waitsFor()
	}
	if len(p.doing.Waiting) == 0 {
		p.doing.Waiting = v.removalBlockedBy(next).list()
	}
	if len(p.doing.Waiting) == 0 {
		v.remove(p, next)
	}
}

func (v *view) scalingProgress(count int, exchanges []exchange) Progress {
	size := v.Cluster.Spec.Size
	switch {
	case len(exchanges) > 0:
		return Progress{Reason: ReasonExchanging, Activity: ReplacingMembers, Count: len(exchanges), Member: v.nextToExchange(exchanges).Name, Cause: exchanges[0].why}
	case count > size:
		return Progress{Reason: ReasonScalingIn, Activity: Scaling, Count: count, Total: size}
	}
	return Progress{Reason: ReasonScalingOut, Activity: Scaling, Count: count, Total: size}
}

// joining says what is waited for while members join although nothing else is to be done.
func (v *view) joining(p *plan) bool {
	for _, m := range v.members {
		if m.listed != nil && m.listed.Learner {
			p.doing = joinProgress(m)
			return true
		}
	}
	return false
}

func joinProgress(m *memberView) Progress {
	return Progress{Reason: ReasonJoining, Activity: Joining, Member: m.Name, Waiting: joinBlocker(m).list()}
}
