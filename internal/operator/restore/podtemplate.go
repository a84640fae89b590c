package restore

import (
	"context"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// readRevisions reads the current revisions of the members, which they will start with after the restore.
func (r *Reader) readRevisions(ctx context.Context, built *Target) error {
	sets, err := inventory.Workloads(ctx, r.Live, built.Cluster)
	for i := range sets {
		built.Revisions = append(built.Revisions, resources.Revision{StatefulSet: &sets[i]})
	}
	return err
}

// clusterFor returns the cluster from which the agents of a member are built. They use the image and the security
// context of its current revision, so that a pending change can neither stop them nor leave files that it cannot read.
func (r Target) clusterFor(member string) resources.Cluster {
	if len(r.Revisions) == 0 {
		return r.Cluster
	}
	own := slices.IndexFunc(r.Revisions, func(revision resources.Revision) bool { return revision.Name == member })
	c := r.Cluster.At(r.Revisions[max(own, 0)])
	c.PeersBoth, c.Spec.Security.TLS = r.Cluster.PeersBoth, r.Cluster.Spec.Security.TLS
	pod, wanted := &c.Spec.PodTemplate.Spec, r.Cluster.Spec.PodTemplate.Spec
	pod.Tolerations, pod.ImagePullSecrets = union(pod.Tolerations, wanted.Tolerations), union(pod.ImagePullSecrets, wanted.ImagePullSecrets)
	if r.NewVolumes[member] {
		// The nodes of the current revision may have been lost together with the volumes.
		pod.NodeSelector, pod.Affinity, pod.TopologySpreadConstraints = wanted.NodeSelector, wanted.Affinity, wanted.TopologySpreadConstraints
		return c
	}
	// An existing volume determines the node, which may match either the revision or the spec.
	maps.DeleteFunc(pod.NodeSelector, func(key string, value v1alpha1.LabelValue) bool { return wanted.NodeSelector[key] != value })
	if pod.Affinity != nil && !equality.Semantic.DeepEqual(pod.Affinity.NodeAffinity, ptr.Deref(wanted.Affinity, corev1.Affinity{}).NodeAffinity) {
		pod.Affinity.NodeAffinity = nil
	}
	return c
}

// needsWALPVC reports whether the volumes are being restored, a member's StatefulSet has a PVC for the WAL, and the
// spec still describes that PVC.
func (r Target) needsWALPVC(member string) bool {
	if r.Status.Phase != v1alpha1.RestorePhaseFilling || r.Cluster.Spec.Storage.WAL == nil {
		return false
	}
	isWAL := func(pvc corev1.PersistentVolumeClaim) bool { return pvc.Name == naming.WALVolume }
	return slices.ContainsFunc(r.Revisions, func(set resources.Revision) bool {
		return set.Name == member && slices.ContainsFunc(set.Spec.VolumeClaimTemplates, isWAL)
	})
}

// union appends the items of b that a lacks.
func union[T any](a, b []T) []T {
	all := slices.Clone(a)
	for _, item := range b {
		if !slices.ContainsFunc(all, func(other T) bool { return equality.Semantic.DeepEqual(item, other) }) {
			all = append(all, item)
		}
	}
	return all
}

// PeerURL returns the peer URL of a member after the restore, with a scheme on which all members listen. If they listen
// on both, it keeps the scheme of the previous data. The PVC may be nil.
func (r Target) PeerURL(member string, pvc *corev1.PersistentVolumeClaim) string {
	peers := r.Cluster.TLS().WantedPeers()
	if pvc != nil && resources.SaysPeers(pvc) {
		peers = resources.RecordedPeers(pvc)
	}
	for _, revision := range r.Revisions {
		if listens := resources.PeersOf(revision.Spec.Template.Spec); listens != state.PeersBoth {
			return r.Cluster.PeerURLWith(member, listens == state.PeersTLS)
		}
	}
	if peers == state.PeersBoth {
		return r.Cluster.PeerURLWith(member, r.Cluster.TLS().WantedPeers() != state.PeersTLS)
	}
	return r.Cluster.PeerURLWith(member, peers == state.PeersTLS)
}
