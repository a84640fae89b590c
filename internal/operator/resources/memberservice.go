package resources

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// MemberServices describes the ClusterIP Services of single members.
//
// The DNS name of a pod does not exist before the pod does, and its address changes at each restart. DNS caches keep both the missing name and
// the old address, often for 30 s. A Service exists before its member is added and keeps its address, so a cached answer stays correct.
type MemberServices struct {
	// Enabled reports whether new peer URLs use the Services. Otherwise they use the DNS names of the pods.
	Enabled bool
	// Wanted are the members that need a Service, and Unused those whose Service can be deleted.
	Wanted, Unused []string
	// Reserved are the Services that were created for members that have not been added.
	Reserved []string
	// Required reports whether a peer certificate from an external source must cover the Services.
	Required bool
}

// SupportsMemberServices reports whether the peer certificate covers the names of member Services. One from cert-manager or from a user's Secret
// only has to cover the names of the pods.
func (c TLS) SupportsMemberServices() bool { return !c.hasSource(state.PlanePeer) }

func (c TLS) hasSource(plane state.PlaneName) bool {
	return c.Issuer(plane) != nil || c.GivenSecrets(plane) != nil
}

// MemberService returns the Service of a member. It includes a pod that is not ready, because members need each other to become ready.
func (c Cluster) MemberService(member string) *corev1.Service {
	return &corev1.Service{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Service"},
		ObjectMeta: c.Names().Meta(member, c.Names().MemberLabels(member)),
		Spec: corev1.ServiceSpec{
			Type:                     corev1.ServiceTypeClusterIP,
			PublishNotReadyAddresses: true,
			Selector:                 map[string]string{v1alpha1.LabelCluster: c.Name, v1alpha1.LabelMember: member},
			Ports:                    []corev1.ServicePort{servicePort("client", naming.ClientPort), servicePort("peer", naming.PeerPort), servicePort("plain-peer", PlainPeerPort)},
			IPFamilyPolicy:           c.memberIPFamilyPolicy(),
		},
	}
}

// AdvertisesService reports whether the pod of a member was configured with the address of its Service.
func (c Cluster) AdvertisesService(member string, pod corev1.PodSpec) bool {
	return slices.ContainsFunc(args(pod), func(arg string) bool { return c.Names().IsServiceURL(member, arg) })
}

// PublishedClientURL returns the client URL of a member as status.endpoints has it.
func (c Cluster) PublishedClientURL(member string) string {
	c.MemberServices.Enabled = slices.ContainsFunc(c.Status.Endpoints, func(url string) bool { return c.Names().IsServiceURL(member, url) })
	return c.ClientURL(member)
}
