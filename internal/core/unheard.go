package core

import "slices"

// AsksLeader is the leader, if it has to be asked whom it is connected with before anything is decided: a voter is about to be removed
// that may serve although the operator does not hear it. A cluster whose voters all answer costs no question.
func AsksLeader(o Observation) string {
	v := newView(o)
	if v.heard("") == v.voters() {
		return ""
	}
	for _, v.allRefused = range []bool{false, true} {
		for _, action := range decide(v).actions {
			if remove, ok := action.(RemoveMember); ok && v.heard(remove.Member) < remove.NeedsIfServing {
				return remove.Via
			}
		}
	}
	return ""
}

// hasUnheardVoter is whether a voter serves that the operator does not hear: the member list was read linearizably, which takes a quorum, and
// fewer have answered. With two voters both serve whenever there is a list.
func (v *view) hasUnheardVoter() bool { return v.Etcd.List.Known && v.heard("") < Quorum(v.voters()) }

// heard counts the voters that answer and know a leader, without the named one.
func (v *view) heard(without string) int {
	heard := 0
	for _, l := range v.Etcd.List.Members {
		if m := v.byID[l.ID]; m != nil && !l.Learner && m.Name != without && m.answers() {
			heard++
		}
	}
	return heard
}

// answers is whether a member answers and knows a leader.
func (m *memberView) answers() bool {
	return m.status.Answered && m.status.LeaderID != ""
}

// takesPart is whether the leader is connected with a member, as far as it was asked.
func (v *view) takesPart(m *memberView) bool {
	return m.listed != nil && slices.Contains(v.Etcd.Connected.IDs, m.listed.ID)
}

// servesYet says how it is known that a voter serves that is to be removed for not serving; nothing if it does not serve.
func (v *view) servesYet(m *memberView) Blocker {
	switch connected := v.Etcd.Connected; {
	case m.answers() && !m.wrongMember && m.status.ClusterID == v.clusterID:
		return Blocker{Reason: StillServing, Member: m.Name}
	case connected.Error != "":
		return Blocker{Reason: ServingUnknown, Member: m.Name, Cause: connected.Error}
	case v.takesPart(m):
		return Blocker{Reason: ConnectedToLeader, Member: m.Name, Other: v.leader().Name}
	}
	return Blocker{}
}
