package observe

import (
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls"
)

// memory is what the reader keeps about one cluster between reconciles. It is dropped with the cluster. After a restart, the operator reads
// again or waits longer.
type memory struct {
	uid types.UID

	// These are caches of Secrets, PersistentVolumes, StatefulSets and comparisons.
	tls           tls.Memory
	auth          auth.Memory
	topology      inventory.Topology
	volumeSearch  inventory.VolumeSearch
	templateSizes map[types.UID]*resource.Quantity
	objects       map[types.UID]comparedObject
	largestKeys   measuredKeys
	hashing       Hashing
	defragmenter  Defragmenter
	// connectedStarts identifies the member processes that were last seen connected to each other.
	connectedStarts string
	// labeledSecrets identifies the spec and the Secrets for which the common labels were last found up to date.
	labeledSecrets string

	// These are histories, from which the reader derives lag, network partitions and the age of problems.
	revisions revisionTimes
	lastEntry lastEntry
	metrics   metricsState
	problems  map[podProblemOf]time.Time
	// drainingSince is when each pod, by UID, was first observed to be draining.
	drainingSince map[string]time.Time
	// loadedAt is when each member was first observed to have passed its startup probe, or zero until it has.
	loadedAt map[string]time.Time
	// loads are the starts of the pods that defragment, by UID.
	loads map[string]loadTime
}

// memory returns the memory of a cluster. It drops that of an earlier cluster with the same name.
func (r *Reader) memory(cluster *v1alpha1.EtcdCluster) *memory {
	name := client.ObjectKeyFromObject(cluster)
	m := r.memories.Of(name)
	if m.uid != "" && m.uid != cluster.UID {
		r.Forget(name)
		m = r.memories.Of(name)
	}
	if m.topology == nil {
		m.uid, m.topology, m.templateSizes = cluster.UID, inventory.Topology{}, map[types.UID]*resource.Quantity{}
		if r.Changed != nil {
			m.hashing.Done = func() { r.Changed(name) }
		}
	}
	return m
}

// Forget drops the memory of a cluster that is gone.
func (r *Reader) Forget(name client.ObjectKey) {
	r.memories.Of(name).hashing.stop()
	r.memories.Forget(name)
}

// keepVolumes drops what is cached about other PVCs than these.
func (mem *memory) keepVolumes(claims []corev1.PersistentVolumeClaim) {
	maps.DeleteFunc(mem.topology, func(volume string, _ []corev1.NodeSelectorTerm) bool {
		return !slices.ContainsFunc(claims, func(claim corev1.PersistentVolumeClaim) bool { return claim.Spec.VolumeName == volume })
	})
	maps.DeleteFunc(mem.templateSizes, func(uid types.UID, _ *resource.Quantity) bool {
		return !slices.ContainsFunc(claims, func(claim corev1.PersistentVolumeClaim) bool { return claim.UID == uid })
	})
}
