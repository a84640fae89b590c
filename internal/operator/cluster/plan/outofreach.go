package plan

import (
	"fmt"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// OutOfReach tells of members that find no node, since none that the spec asks for reaches their volumes. Those that serve are [exchanges], with their data.
// These have to serve first: the spec was changed while the cluster slept, or before the operator could read where their volumes are.
func OutOfReach(v *state.View) reporting.Problem {
	var claims []string
	for _, m := range v.ClusterMembers {
		awaitsNode := !m.Pod.Running && m.Pod.Problem.IsZero() && !m.Outdated(v.Cluster.Spec.MemberHash)
		if m.Pod.Problem.Reason != v1alpha1.ReasonUnschedulable && !awaitsNode || GoneForGood(v, m) != "" { // No spec brings back who is gone.
			continue
		}
		for _, volume := range m.Volumes {
			if volume.OutOfReach != "" && !volume.Deleting {
				claims = append(claims, fmt.Sprintf("%s (accessible only from nodes with %s)", volume.Name, volume.OutOfReach))
			}
		}
	}
	if len(claims) == 0 {
		return reporting.Problem{}
	}
	otherwise := "restore the newest backup into another EtcdCluster"
	if v.KeepsQuorum("") {
		otherwise = "list their members in the annotation etcd.etcd.io/replace-members to replace them"
	}
	return reporting.Problem{Reason: v1alpha1.ReasonUnschedulable, Message: fmt.Sprintf("no node that spec.podTemplate.spec selects can access these PVCs: %s. Revert nodeSelector and affinity, "+
		"and change them again when all members are healthy so that the operator can move the data; or %s", strings.Join(claims, ", "), otherwise)}
}
