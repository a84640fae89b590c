package report

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// partitionProblem says how the network between the members is cut, and what that means for clients.
func partitionProblem(v *state.View) reporting.Problem {
	if v.Partition.Text == "" {
		return reporting.Problem{}
	}
	outcome := "no member is available"
	switch {
	case v.Etcd.List.Known && v.ServingVoters() == v.Voters() && v.Etcd.Agrees():
		outcome = "all members are available"
	case v.Etcd.List.Known:
		outcome = "the majority is available"
	case v.MayServe():
		outcome = "a majority of the pods is ready"
	}
	for _, m := range v.ClusterMembers {
		if m.Leads && leadsInVain(v, m) {
			outcome += fmt.Sprintf("; %s still acts as the leader but cannot commit writes", m.Name)
		}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonPeersCutOff, Message: v.Partition.Text + "; " + outcome}
}

// leadsInVain is whether a leader hears of too few members to write anything, and does not know yet that others have left it. It finds out within
// its election timeout.
func leadsInVain(v *state.View, m *state.MemberView) bool {
	left := !v.Etcd.List.Known || slices.ContainsFunc(v.ClusterMembers, func(other *state.MemberView) bool {
		return plan.Answers(other) && other.Status.LeaderID != m.Status.LeaderID
	})
	reading := v.ReadingOf(m)
	return left && reading != nil && reading.Hears != nil && 1+len(reading.Hears) < state.Quorum(v.ExpectedVoters())
}

// cutOff is whether a cut explains why a member does not serve.
func cutOff(v *state.View, m *state.MemberView) bool {
	return len(v.Partition.From[m.Name]) > 0 && !plan.Answers(m) && (m.Problem.Reason == v1alpha1.ReasonNotAnswering || m.Problem.Reason == v1alpha1.ReasonMemberUnhealthy)
}

// withPartition puts before a message how the network between the members is cut, if it is.
func withPartition(v *state.View, message string) string {
	if v.Partition.Text == "" {
		return message
	}
	return v.Partition.Text + "; " + message
}
