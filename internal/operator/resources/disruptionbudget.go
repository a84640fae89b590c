package resources

import (
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// HasDisruptionBudget reports whether the cluster should have a PDB.
func (c Cluster) HasDisruptionBudget() bool {
	return (c.Voters > 1 || c.ReplacesOnDrain()) && c.Spec.PodDisruptionBudget.Mode != v1alpha1.PodDisruptionBudgetDisabled
}

// ReplacesOnDrain reports whether members are replaced instead of evicted when their node is drained. A cluster that has not formed cannot add a member.
func (c Cluster) ReplacesOnDrain() bool {
	return c.Spec.Maintenance.OnNodeDrain == v1alpha1.NodeDrainReplace && c.Status.ClusterID != ""
}

// BlocksEvictions reports whether the PDB may reject the eviction of a pod that the quorum can spare.
func (c Cluster) BlocksEvictions() bool { return c.ReplacesOnDrain() || c.StalledPods > 0 }

// disruptionBudget lets evictions take no more voters than the quorum can spare. Pods that are not ready are evicted only if enough others
// are: during an election, or if probes are slow, none is ready, and all may vote. A cluster that has not been formed has no data to lose, and
// may never be ready, as with a wrong setting. A single member has no budget. Their nodes would be impossible to drain.
func (c Cluster) disruptionBudget() *policyv1.PodDisruptionBudget {
	needed := min(state.Quorum(c.Voters)+c.StalledPods, max(c.Voters, 1))
	if c.Reconnecting && !c.MemberServices.Enabled {
		// A restarted pod is ready as soon as it reaches the leader, while DNS may still hide it from the other members.
		needed = c.Voters
	}
	quorum := intstr.FromInt32(int32(needed)) //nolint:gosec // At most 9 voters.
	unready := policyv1.IfHealthyBudget
	if c.Status.ClusterID == "" {
		unready = policyv1.AlwaysAllow
	}
	// Gatekeeper's rule for PDBs compares each StatefulSet whose selector has all of these labels with minAvailable.
	selector := c.withDistinct(c.Names().Selector(), naming.LabelInstance)
	budget := &policyv1.PodDisruptionBudget{
		TypeMeta:   metav1.TypeMeta{APIVersion: "policy/v1", Kind: "PodDisruptionBudget"},
		ObjectMeta: c.Names().Meta(c.Name, c.Names().Labels()),
		Spec: policyv1.PodDisruptionBudgetSpec{
			MinAvailable:               &quorum,
			Selector:                   &metav1.LabelSelector{MatchLabels: selector},
			UnhealthyPodEvictionPolicy: &unready,
		},
	}
	if c.ReplacesOnDrain() {
		// kubectl drain evicts right after the cordon, so the PDB has to block before the operator knows of the drain.
		budget.Spec.MinAvailable, budget.Spec.MaxUnavailable = nil, new(intstr.FromInt32(0))
	}
	return budget
}
