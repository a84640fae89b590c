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
			return fmt.Sprintf(". A CPU limit of %s may be throttling etcd: if so, raise %s", m.Pod.CPULimit, m.Pod.CPUFields) + refusedResize(v)
		}
	}
	return ""
}

// refusedResize explains why a higher limit has not taken effect.
func refusedResize(v *state.View) string {
	for _, m := range v.ClusterMembers {
		if m.Pod.ResizeRefused {
			return fmt.Sprintf(". Kubernetes has rejected the resize of member %s, which must fit its node and keep its QoS class", m.Name)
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
