package report

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// cpuLimitHint names the CPU limit of running members as a possible cause of their failure to respond. A throttled member misses
// heartbeats, which cannot be distinguished from a network fault. It is empty if no such member has a limit.
func cpuLimitHint(v *state.View) string {
	for _, m := range v.ClusterMembers {
		suspect := !m.Healthy || !v.Etcd.List.Known || v.Partition.Text != ""
		if suspect && m.Pod.CPULimit != "" && m.Pod.Running && !m.Pod.Deleting && !m.Node.Gone && !m.Loading() {
			return fmt.Sprintf(". A CPU limit of %s may be throttling etcd: if so, raise spec.podTemplate.spec.resources.limits.cpu", m.Pod.CPULimit)
		}
	}
	return ""
}

// cpuLimitHintFor returns the hint for those reasons of Degraded that throttling can cause.
func cpuLimitHintFor(v *state.View, reason reporting.Reason) string {
	if reason == v1alpha1.ReasonPeersCutOff || reason == v1alpha1.ReasonNotAnswering || reason == v1alpha1.ReasonMemberUnhealthy {
		return cpuLimitHint(v)
	}
	return ""
}
