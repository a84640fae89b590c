package report

import (
	"cmp"
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

// volumeProblem reports a volume that is full, or that will be full before its database reaches the quota.
func volumeProblem(v *state.View) reporting.Problem {
	if small := state.VolumeTooSmall(sizing.For(v.Cluster.Spec.Maintenance.Volumes)); !small.IsZero() {
		return small
	}
	for _, m := range v.ClusterMembers {
		budget, known := state.BudgetOf(m)
		switch database := lastSize(v, m); {
		case m.Problem.Reason == v1alpha1.ReasonDiskFull && !m.Pod.Defragments:
			return reporting.Problem{Reason: v1alpha1.ReasonDiskFull, Message: fmt.Sprintf("The volume of member %s is full", m.Name)}
		case known && m.Pod.Quota > budget.Full && database*100 >= budget.Full*fillingFrom:
			return reporting.Problem{Reason: v1alpha1.ReasonVolumeTooSmall, Message: fmt.Sprintf(
				"The volume of member %s will be full at a database of %d MiB, below the quota of %d MiB, and etcd will crash; %s",
				m.Name, budget.Full>>20, m.Pod.Quota>>20, state.SizeAdvice(budget, max(database, budget.Full)))}
		}
	}
	return v.MemoryTooSmall()
}

// lowerQuotaNotice announces that the next restart lowers a quota that the volume cannot hold. It continues a message, or is empty.
func lowerQuotaNotice(v *state.View) string {
	spec := v.Cluster.Spec.Maintenance
	for _, m := range v.ClusterMembers {
		if budget, known := state.BudgetOf(m); known && !spec.QuotaConfigured && spec.Quota > 0 && m.Pod.Quota > max(spec.Quota, budget.Full) {
			return fmt.Sprintf("; the volumes cannot hold the quota of %d MiB, so it will fall to %d MiB at the next restart. To keep it, %s",
				m.Pod.Quota>>20, spec.Quota>>20, state.SizeAdvice(budget, m.Pod.Quota/4*3))
		}
	}
	return ""
}

// restoreFits returns the condition RestoreFits if a backup of the current data would not fit beside that data.
func restoreFits(v *state.View) reporting.Condition {
	if !v.Cluster.Spec.Maintenance.HasBackups || v.Cluster.Spec.InMemory {
		return reporting.Condition{}
	}
	for _, m := range v.ClusterMembers {
		if budget, known := state.BudgetOf(m); known && lastSize(v, m) > budget.Database {
			return reporting.Condition{Type: v1alpha1.ConditionRestoreFits, Status: reporting.False, Reason: v1alpha1.ReasonNoSpaceToRestore, Message: fmt.Sprintf(
				"A restore in place may not fit on the volume of member %s, whose database exceeds %d MiB; %s",
				m.Name, budget.Database>>20, state.SizeAdvice(budget, lastSize(v, m)))}
		}
	}
	return reporting.Condition{}
}

// lastSize returns the size of a member's database, from the status if the member is unreachable.
func lastSize(v *state.View, m *state.MemberView) int64 {
	recorded, _ := v.Cluster.Recorded.Member(m.Name)
	return cmp.Or(m.Status.DBSize, reporting.ValueOf(recorded.DBSize))
}
