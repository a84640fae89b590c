package core

import "slices"

// removalBlockedBy is the one guard of every removal, and says what is missing. The members that stay, serve and are caught up have to be a
// quorum of the voters that there will be. A silent member stays as long as it may be one that serves: if the quorum needs a voter that
// the operator does not hear, or if the leader is connected with it.
func (v *view) removalBlockedBy(m *memberView) Blocker {
	switch {
	case !v.Etcd.List.Known:
		return Blocker{Reason: MemberListUnknown}
	case v.leader() == nil:
		return Blocker{Reason: LeaderUnknown}
	case m.listed.Learner:
		return Blocker{}
	case v.voters() < 2:
		return Blocker{Reason: OnlyVoter, Member: m.Name}
	case v.data.undecided && !v.othersCanJudge(m):
		return Blocker{Reason: DataUndecided}
	}
	staying, after := v.servingWithout(m.Name), v.voters()-1
	if staying < Quorum(after) {
		return Blocker{Reason: RemovalLosesQuorum, Member: m.Name, Count: staying, Total: after}
	}
	if v.voters() <= v.Cluster.Spec.Size && !v.isCorrupt(m) && v.hasUnheardVoter() {
		return Blocker{Reason: UnreachableVoter, Member: m.Name, Total: v.voters()}
	}
	if v.heard(m.Name) < v.othersNeeded(m) {
		return v.servesYet(m)
	}
	return Blocker{}
}

// othersNeeded is how many other voters have to serve before a voter that serves is removed: as many as the spec asks for. A member with
// corrupt data, or without a vote, is no loss.
func (v *view) othersNeeded(m *memberView) int {
	if m.listed.Learner || v.isCorrupt(m) {
		return 0
	}
	return v.Cluster.Spec.Size
}

// remove takes a member out of the member list, after the leadership was moved away from it.
func (v *view) remove(p *plan, m *memberView) {
	if m.leads {
		v.moveLeader(p, m)
		return
	}
	needs := 0
	if !m.listed.Learner {
		needs = Quorum(v.voters() - 1)
	}
	named := slices.Concat(v.Cluster.Spec.Replace, v.Cluster.Spec.WrongData)
	var kept []string
	for _, volume := range m.Volumes {
		if v.keeps(m, volume) {
			kept = append(kept, volume.Name)
		}
	}
	p.actions = append(p.actions, RemoveMember{
		Member: m.Name, ID: m.listed.ID, Via: v.leader().Name, ExpectedIDs: v.listedIDs(), Needs: needs,
		IfOthersAgree:  !m.listed.Learner && (v.isCorrupt(m) || m.problem.Reason == ReasonDataDiffers) && !slices.Contains(named, m.Name),
		NeedsIfServing: v.othersNeeded(m), Kept: kept,
	})
}

// scaleIn removes a member: one that has not joined yet, else one that does not serve or is about to stop, else one that is to be exchanged or
// whose claim was deleted, else the youngest that does not lead. It says whether that is done, or has to wait.
func (v *view) scaleIn(p *plan, exchanges []exchange) bool {
	next := v.nextToRemove(exchanges)
	p.doing.Next = next.Name
	if p.doing.Waiting = v.removalBlockedBy(next).list(); len(p.doing.Waiting) > 0 {
		return false
	}
	v.remove(p, next)
	return true
}

func (v *view) nextToRemove(exchanges []exchange) *memberView {
	var chosen *memberView
	best := -1
	for _, m := range v.members {
		if m.listed == nil {
			continue
		}
		rank := 1
		switch {
		case !m.listed.Started:
			rank = 6
		case m.listed.Learner:
			rank = 5
		case !m.serves && !v.takesPart(m):
			rank = 4
		case !m.serves, !m.caughtUp && !m.leads, m.Pod.Overdue, m.leaves():
			rank = 3
		case m.losesVolume(), slices.ContainsFunc(exchanges, func(e exchange) bool { return e.member == m }):
			rank = 2
		case m.leads:
			rank = 0
		}
		if rank >= best {
			chosen, best = m, rank
		}
	}
	return chosen
}
