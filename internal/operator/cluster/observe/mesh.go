package observe

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// meshMode returns the value for status.ambientMesh. A migration follows its source into the mesh, which may reject other
// peers. It does not if the cluster has a NetworkPolicy, which would partition the members when the migration completes.
func meshMode(c resources.Cluster, held inventory.Objects, source state.SourceStatefulSet) v1alpha1.MeshMode {
	mode := c.MeshMode(held.Pods, held.Workloads, held.Claims)
	isolated := c.Spec.Security.NetworkPolicy.Mode == v1alpha1.NetworkPolicyEnabled
	if mode == "" && len(held.Workloads) == 0 && source.InMesh && !isolated {
		return v1alpha1.MeshInherited
	}
	return mode
}
