package state

import (
	"cmp"
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

// BudgetOf divides the data volume that a member runs on. It reports false if the volume's size is unknown.
func BudgetOf(m *MemberView) (sizing.Budget, bool) {
	volumes := sizing.Volumes{Data: m.Pod.MemorySize, WALFiles: cmp.Or(m.Pod.WALFiles, m.Workload.WALFiles, sizing.DefaultWALFiles)}
	for _, volume := range m.Volumes {
		if size := cmp.Or(volume.Capacity, volume.Size); volume.OnlyLog {
			volumes.WAL = size
		} else {
			volumes.Data = size
		}
	}
	return sizing.For(volumes), volumes.Data > 0
}

// SizeAdvice tells the user which volume size a database needs.
func SizeAdvice(budget sizing.Budget, database int64) string {
	return fmt.Sprintf("increase spec.storage.size to at least %s", reporting.InBytes(budget.SizeFor(database)))
}

// VolumeTooSmall reports a size that cannot work.
func VolumeTooSmall(budget sizing.Budget) reporting.Problem {
	if budget.Data == 0 || !budget.TooSmall() {
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonVolumeTooSmall, Message: fmt.Sprintf(
		"A volume of %d MiB is too small: the WAL alone takes up to %d MiB, and etcd crashes on a full volume; %s", budget.Data>>20, budget.Log>>20, SizeAdvice(budget, 0))}
}

// markLargerQuotas treats a pod as outdated if its database is almost full and its next pod gets a larger quota.
func (v *View) markLargerQuotas() {
	for _, m := range v.ClusterMembers {
		larger := m.Pod.Quota > 0 && m.Pod.Quota < m.Workload.Quota
		if larger && !v.Cluster.Spec.InMemory && m.Status.DBSize*100 >= m.Pod.Quota*90 {
			m.Pod.MemberHash, m.Pod.RestartHash = "", ""
		}
	}
}

// MemoryTooSmall warns of an in-memory member whose files and process can exceed its memory limit.
func (v *View) MemoryTooSmall() reporting.Problem {
	const process, step = 128 << 20, 512 << 20
	for _, m := range v.ClusterMembers {
		if m.Pod.MemoryLimit == 0 {
			continue
		}
		budget, _ := BudgetOf(m)
		recorded, _ := v.Cluster.Recorded.Member(m.Name)
		// etcd also keeps its recent entries and its index on the heap.
		if needed := budget.Log + process + 2*cmp.Or(m.Status.DBSize, reporting.ValueOf(recorded.DBSize)); needed > m.Pod.MemoryLimit {
			return reporting.Problem{Reason: v1alpha1.ReasonVolumeTooSmall, Message: fmt.Sprintf(
				"The in-memory data of member %s counts against its memory limit of %d MiB, so etcd can be OOMKilled; "+
					"increase %s to at least %dMi", m.Name, m.Pod.MemoryLimit>>20, m.Pod.MemoryFields, (needed/step+1)*step>>20)}
		}
	}
	return reporting.Problem{}
}
