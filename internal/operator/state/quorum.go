package state

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// Quorum is the number of voters that must agree: more than half
// (https://etcd.io/docs/v3.6/faq/#what-is-failure-tolerance).
func Quorum(voters int) int { return voters/2 + 1 }

// KeepsQuorum is whether the cluster serves on while the named member is away: the voters that stay, serve and are
// caught up, make a quorum of all voters.
func (v *View) KeepsQuorum(without string) bool {
	return v.Etcd.List.Known && v.Voters() > 0 && v.ServingWithout(without) >= Quorum(v.Voters())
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

// Voters returns the number of voters in etcd's member list.
func (v *View) Voters() int { return v.Etcd.List.Voters() }

// ServingVoters counts the voters that serve and are caught up.
func (v *View) ServingVoters() int { return v.ServingWithout("") }

// ServingWithout counts the voters that serve and are caught up, without the named one.
func (v *View) ServingWithout(without string) int {
	staying := 0
	for _, l := range v.Etcd.List.Members {
		if m := v.ByID[l.ID]; m != nil && !l.Learner && m.Name != without && m.Serves && m.CaughtUp && !m.Leaves() {
			staying++
		}
	}
	return staying
}

// ExpectedVoters is the number of voters as far as it is known without a member list.
func (v *View) ExpectedVoters() int {
	if v.Etcd.List.Known {
		return v.Voters()
	}
	voters := max(int(v.Cluster.Recorded.MemberCount), len(v.ClusterMembers))
	for _, m := range v.ClusterMembers {
		if votes, known := v.HasVote(m); known && !votes {
			voters--
		}
	}
	return voters
}

// MayServe is whether the kubelets say that a quorum is ready although the operator cannot reach it. A learner that was sealed may have got its vote since
// the status was written.
func (v *View) MayServe() bool {
	ready := 0
	for _, m := range v.ClusterMembers {
		votes, known := v.HasVote(m)
		if m.Pod.Ready && !m.Pod.Deleting && (votes || !known || m.Workload.Start == StartSealed) {
			ready++
		}
	}
	// The rest of the quorum may be in the source of a migration.
	return ready >= Quorum(v.ExpectedVoters()) || ready > 0 && v.Migrating()
}

// stopping is whether a member is about to stop. A pod that is overdue serves on: its kubelet does not answer, and cannot stop it.
func (m *MemberView) stopping() bool { return m.Pod.Deleting && !m.Pod.Overdue }

// Leaves is whether a member stops in a moment. Without its StatefulSet its pod is deleted, too.
func (m *MemberView) Leaves() bool { return m.stopping() || !m.Workload.Exists() }

// Leader is the member that leads, if it serves.
func (v *View) Leader() *MemberView {
	for _, members := range [][]*MemberView{v.ClusterMembers, v.Source} {
		for _, m := range members {
			if m.Leads && m.Listed != nil && !m.stopping() {
				return m
			}
		}
	}
	return nil
}

// ListedIDs returns the IDs in etcd's member list.
func (v *View) ListedIDs() []string {
	var ids []string
	for _, l := range v.Etcd.List.Members {
		ids = append(ids, l.ID)
	}
	slices.Sort(ids)
	return ids
}

// HasVote is whether a member counts for the quorum, as far as that is known without etcd's list. A learner gets its vote only after it was sealed.
func (v *View) HasVote(m *MemberView) (votes, known bool) {
	before, _ := v.Cluster.Recorded.Member(m.Name)
	switch {
	case m.Status.Answered && m.Problem.Reason != v1alpha1.ReasonClusterIDMismatch:
		return !m.Status.Learner, true
	case before.Role != "":
		return before.Role != RoleLearner, true
	}
	neverRan := !m.Marked() && (m.Workload.Start == StartJoin || !m.Workload.Exists())
	return false, neverRan
}
