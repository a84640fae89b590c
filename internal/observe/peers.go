package observe

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// peersBoth is whether members are to listen to each other both with TLS and without it: they do as long as etcd lists a member at the other
// kind of URL. Without the list, their StatefulSets say how they are reached. If only claims are left, e.g. those of an earlier EtcdCluster,
// these say it.
func peersBoth(c render.Cluster, held clusterObjects, list state.MemberList) bool {
	wanted := c.WantedPeers()
	if list.Known {
		return slices.ContainsFunc(list.Members, func(l state.ListedMember) bool { return l.Name != "" && changesScheme(c, l) })
	}
	has := map[string]bool{}
	for i := range held.workloads {
		w := &held.workloads[i]
		has[w.Name] = true
		if render.PeersOf(w.Spec.Template.Spec) != wanted {
			return true
		}
	}
	return slices.ContainsFunc(held.claims, func(claim corev1.PersistentVolumeClaim) bool {
		data := claim.Annotations[render.AnnotationClusterID] != "" && claim.Annotations[render.AnnotationRemoved] != render.Removed
		return data && !has[claim.Labels[render.LabelMember]] && render.RecordedPeers(&claim) != wanted
	})
}

// wantedPeerURL is the peer URL that a member is to have if that is another one.
func wantedPeerURL(c render.Cluster, l state.ListedMember) string {
	if changesScheme(c, l) || c.IsServiceURL(l.Name, l.PeerURL) && !c.SupportsMemberServices() {
		return c.WantedPeerURL(l.Name)
	}
	return ""
}

// changesScheme reports whether peer TLS is being turned on or off for a member.
func changesScheme(c render.Cluster, l state.ListedMember) bool {
	scheme, _, _ := strings.Cut(c.WantedPeerURL(l.Name), "://")
	return !strings.HasPrefix(l.PeerURL, scheme+"://")
}

func setWantedPeerURLs(c render.Cluster, list state.MemberList) {
	for i := range list.Members {
		if l := &list.Members[i]; l.Name != "" {
			l.WantedPeerURL = wantedPeerURL(c, *l)
		}
	}
}
