package observe

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// compactsByDefault reports whether a cluster is compacted if its spec does not set a mode. The status decides that. The peer Service keeps a copy,
// because an EtcdCluster that adopts the objects has no status.
func compactsByDefault(c resources.Cluster, spec state.Maintenance, recorded v1alpha1.CompactionMode, held inventory.Objects) bool {
	if recorded == v1alpha1.CompactionPeriodic {
		return true
	}
	if recorded == v1alpha1.CompactionDisabled && spec.Compaction == "" && !spec.EtcdCompacts {
		return false
	}
	if held.PeerService == nil || c.IsOfEarlier(held.PeerService) {
		return len(held.Workloads) == 0 && len(held.Claims) == 0 // A new cluster.
	}
	return held.PeerService.Annotations[naming.AnnotationDefaultCompaction] == string(v1alpha1.CompactionPeriodic)
}
