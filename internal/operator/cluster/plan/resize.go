package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// resizeMayRestoreQuorum reports whether a member would only get more CPU or memory, in place, while enough members are
// running for a quorum but too few are healthy.
func resizeMayRestoreQuorum(v *state.View, m *state.MemberView) bool {
	running, quorum := 0, state.Quorum(v.ExpectedVoters())
	for _, other := range v.ClusterMembers {
		running += rank(isRunning(other))
	}
	return m.Pod.Undersized && isRunning(m) && resizable(v, m) && running >= quorum && v.ServingVoters() < quorum
}

func isRunning(m *state.MemberView) bool { return m.Pod.Running && !m.Pod.Deleting && !m.Node.Gone }

// resizeWithoutQuorum takes the next step of such a resize, and reports whether there is one. A member waits until the
// previous one runs with its new resources, so a request that no node can satisfy reaches only one StatefulSet.
func resizeWithoutQuorum(v *state.View, p *Plan, pending []*state.MemberView) bool {
	want := v.Cluster.Spec.MemberHash
	candidates := slices.DeleteFunc(slices.Clone(pending), func(m *state.MemberView) bool { return !resizeMayRestoreQuorum(v, m) })
	if len(candidates) == 0 {
		return false
	}
	hasTemplate := func(m *state.MemberView) bool { return m.Workload.MemberHash == want }
	if i := slices.IndexFunc(candidates, hasTemplate); i >= 0 {
		return bringUpToDate(v, p, candidates[i])
	}
	unproven := slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool {
		return hasTemplate(m) && !m.Node.Gone && (!isRunning(m) || m.Pod.ResizeRefused || m.Pod.Resizing != "")
	})
	return !unproven && !keepsRevision(v, p, candidates[0]) && bringUpToDate(v, p, candidates[0])
}
