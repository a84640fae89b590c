package plan

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// urgentFor returns the urgent changes that a revision lacks.
func urgentFor(v *state.View, r state.Revision) state.Urgent {
	return state.Urgent{
		Quota:     r.Quota > 0 && r.Quota < v.Cluster.Spec.Maintenance.Quota && v.IsOutOfSpace() || outgrewQuota(v, r),
		ClientTLS: r.OtherClientTLS,
	}
}

// outgrewQuota reports whether a revision lacks the quota that replaces the configured one, and needs it. Restored data can be that large.
func outgrewQuota(v *state.View, r state.Revision) bool {
	spec := v.Cluster.Spec.Maintenance
	return r.Quota < spec.Quota && spec.DeferredQuota.Exceeds(r.Quota)
}

// urgentCause returns why a member has to restart although its update waits. It is empty if it does not.
func urgentCause(v *state.View, m *state.MemberView) string {
	if !m.Workload.Exists() || m.Workload.Stopped || !m.Pod.Exists || !m.Outdated(v.Cluster.Spec.MemberHash) {
		return ""
	}
	switch urgent := urgentFor(v, m.Pod.Revision); {
	case urgent.Quota:
		return "a larger quota"
	case urgent.ClientTLS:
		return "a change of client TLS"
	case len(v.Planes) > 0 && !m.Pod.TrustsCAs && v.Waits(operation.CARotation) == "":
		return "a CA rotation"
	case m.Pod.Edited:
		return "a reverted manual edit"
	}
	return ""
}

// startsWithCAs reports whether the next pod of a member trusts the current CAs.
func startsWithCAs(v *state.View, m *state.MemberView) bool {
	return len(v.Planes) == 0 || m.Workload.TrustsCAs || m.Workload.MemberHash == v.Cluster.Spec.MemberHash
}

// urgentMembers returns the members that have to restart although their update waits. In-memory members are replaced instead.
func urgentMembers(v *state.View) (urgent []*state.MemberView) {
	for _, m := range v.ClusterMembers {
		if urgentCause(v, m) != "" && !v.Cluster.Spec.InMemory {
			urgent = append(urgent, m)
		}
	}
	return urgent
}

// restartUrgently is [bringUpToDate] for a member that keeps its current revision, apart from the urgent changes.
func restartUrgently(v *state.View, p *Plan, m *state.MemberView) bool {
	urgent := urgentFor(v, m.Workload.Revision)
	switch {
	case !startsWithCAs(v, m), urgent != state.Urgent{} && m.Workload.MemberHash != v.Cluster.Spec.MemberHash:
		apply := applyMember(v, m)
		apply.Urgent = urgent
		p.changeRevision(apply)
		p.Progress.Next = m.Name
	case !m.Workload.Observed || m.Pod.Deleting:
		return false
	default:
		restartLeaderLast(v, p, m)
	}
	return true
}
