package core

import "slices"

// Quorum is the number of voters that must agree: more than half
// (https://etcd.io/docs/v3.6/faq/#what-is-failure-tolerance).
func Quorum(voters int) int { return voters/2 + 1 }

// keepsQuorum is whether the cluster serves on while the named member is away: the voters that stay, serve and are
// caught up, make a quorum of all voters.
func (v *view) keepsQuorum(without string) bool {
	return v.Etcd.List.Known && v.voters() > 0 && v.servingWithout(without) >= Quorum(v.voters())
}

// Voters counts the members that are no learners.
func (l MemberList) Voters() (count int) {
	for _, m := range l.Members {
		if !m.Learner {
			count++
		}
	}
	return count
}

func (v *view) voters() int { return v.Etcd.List.Voters() }

// servingVoters counts the voters that serve and are caught up.
func (v *view) servingVoters() int { return v.servingWithout("") }

// servingWithout counts the voters that serve and are caught up, without the named one.
func (v *view) servingWithout(without string) int {
	staying := 0
	for _, l := range v.Etcd.List.Members {
		if m := v.byID[l.ID]; m != nil && !l.Learner && m.Name != without && m.serves && m.caughtUp && !m.leaves() {
			staying++
		}
	}
	return staying
}

// expectedVoters is the number of voters as far as it is known without a member list.
func (v *view) expectedVoters() int {
	if v.Etcd.List.Known {
		return v.voters()
	}
	voters := max(v.Cluster.Recorded.MemberCount, len(v.members))
	for _, m := range v.members {
		if votes, known := v.hasVote(m); known && !votes {
			voters--
		}
	}
	return voters
}

// mayServe is whether the kubelets say that a quorum is ready although the operator cannot reach it. A learner that was sealed may have got its vote since
// the status was written.
func (v *view) mayServe() bool {
	ready := 0
	for _, m := range v.members {
		votes, known := v.hasVote(m)
		if m.Pod.Ready && !m.Pod.Deleting && (votes || !known || m.Workload.Start == StartSealed) {
			ready++
		}
	}
	return ready >= Quorum(v.expectedVoters())
}

// stopping is whether a member is about to stop. A pod that is overdue serves on: its kubelet does not answer, and cannot stop it.
func (m *memberView) stopping() bool { return m.Pod.Deleting && !m.Pod.Overdue }

// leaves is whether a member stops in a moment. Without its StatefulSet its pod is deleted, too.
func (m *memberView) leaves() bool { return m.stopping() || !m.Workload.Exists() }

// leader is the member that leads, if it serves.
func (v *view) leader() *memberView {
	for _, m := range v.members {
		if m.leads && m.listed != nil && !m.stopping() {
			return m
		}
	}
	return nil
}

func (v *view) listedIDs() []string {
	var ids []string
	for _, l := range v.Etcd.List.Members {
		ids = append(ids, l.ID)
	}
	slices.Sort(ids)
	return ids
}
