package resources

import (
	"maps"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// peerService gives every member its DNS name, also before it is ready: members find each other by it to become
// ready. Its ports are in DNS as SRV records, by some of which etcd's own programs find the members.
func (c Cluster) peerService() *corev1.Service {
	service := &corev1.Service{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Service"},
		ObjectMeta: c.Names().Meta(c.Names().PeerService(), c.Names().Labels()),
		Spec: corev1.ServiceSpec{
			Type:                     corev1.ServiceTypeClusterIP,
			ClusterIP:                corev1.ClusterIPNone,
			PublishNotReadyAddresses: true,
			Selector:                 c.withDistinct(c.Names().Selector(), naming.LabelInstance),
			Ports: []corev1.ServicePort{
				servicePort("client", naming.ClientPort), servicePort("peer", naming.PeerPort), servicePort("plain-peer", PlainPeerPort),
				servicePort("metrics", naming.MetricsPort),
			},
		},
	}
	if c.CompactsByDefault {
		service.Annotations = map[string]string{naming.AnnotationDefaultCompaction: string(v1alpha1.CompactionPeriodic)}
	}
	if c.Operator.Image != "" {
		metav1.SetMetaDataAnnotation(&service.ObjectMeta, naming.AnnotationAgentImage, c.Operator.Image)
	}
	service.Spec.Ports = append(service.Spec.Ports, c.discoveryPorts()...)
	service.Spec.IPFamilyPolicy = c.memberIPFamilyPolicy()
	return service
}

// memberIPFamilyPolicy gives members addresses of all IP families if the client Service asks for a particular one. The API server never rejects it.
func (c Cluster) memberIPFamilyPolicy() *corev1.IPFamilyPolicy {
	client := c.Spec.Services.Client
	if len(client.IPFamilies) == 0 && ptr.Deref(client.IPFamilyPolicy, corev1.IPFamilyPolicySingleStack) == corev1.IPFamilyPolicySingleStack {
		return client.IPFamilyPolicy
	}
	return new(corev1.IPFamilyPolicyPreferDualStack)
}

// discoveryPorts have the names that --discovery-srv of etcd and etcdctl looks for (client/pkg/srv/srv.go of etcd). Of a Service without an
// address, DNS tells the port of the pod; the number here only has to be another one.
func (c Cluster) discoveryPorts() []corev1.ServicePort {
	client, server := servicePort("client", naming.ClientPort+10_000), servicePort("peer", naming.PeerPort+10_000)
	client.Name, server.Name = "etcd-client", "etcd-server-ssl"
	if c.TLS().TalksTLS(state.PlaneClient) {
		client.Name = "etcd-client-ssl"
	}
	if c.TLS().WantedPeers() == state.PeersPlain {
		server.Name, server.TargetPort = "etcd-server", intstr.FromString("plain-peer")
	}
	return []corev1.ServicePort{client, server}
}

// LearnersSeemReady is whether the /readyz of the version to run next does not tell learners, which answer clients with errors
// (https://github.com/etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.5.md). Then their pods lack a label that the client Service asks for.
func (c Cluster) LearnersSeemReady() bool {
	patch, is35 := strings.CutPrefix(c.Spec.Version, "3.5.")
	number, err := strconv.Atoi(patch)
	return is35 && (err == nil && number < 19 || c.Spec.Image != "") // An image may have another patch than it is said to.
}

// AdmitClients is the pod of a member that has a vote, or is about to, with the label that lets clients in.
func AdmitClients(pod *corev1.Pod) *corev1.Pod {
	pod = pod.DeepCopy()
	metav1.SetMetaDataLabel(&pod.ObjectMeta, naming.LabelManagedBy, naming.ManagedBy)
	return pod
}

// clientService leads to the pods that are ready. A learner never is (etcd's /readyz), so these are the voters that
// serve.
func (c Cluster) clientService() *corev1.Service {
	want := c.Spec.Services.Client
	labels := map[string]string{}
	maps.Copy(labels, naming.Plain(want.Labels))
	maps.Copy(labels, c.Names().Labels())
	service := &corev1.Service{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Service"},
		ObjectMeta: c.Names().Meta(c.Names().ClientService(), labels),
		Spec: corev1.ServiceSpec{
			Type:                          want.Type,
			Selector:                      c.ClientSelector(),
			Ports:                         []corev1.ServicePort{servicePort("client", naming.ClientPort)},
			LoadBalancerClass:             want.LoadBalancerClass,
			LoadBalancerSourceRanges:      want.LoadBalancerSourceRanges,
			AllocateLoadBalancerNodePorts: want.AllocateLoadBalancerNodePorts,
			ExternalTrafficPolicy:         ptr.Deref(want.ExternalTrafficPolicy, ""),
			TrafficDistribution:           want.TrafficDistribution,
			IPFamilyPolicy:                want.IPFamilyPolicy,
			IPFamilies:                    want.IPFamilies,
		},
	}
	service.Spec.Ports[0].NodePort = ptr.Deref(want.NodePort, 0)
	service.Annotations = naming.Plain(want.Annotations)
	return service
}

// ClientSelector selects the pods to which clients are routed.
func (c Cluster) ClientSelector() map[string]string {
	selector := c.Names().Selector()
	if c.LearnersSeemReady() || c.ExcludesPods {
		selector[naming.LabelManagedBy] = naming.ManagedBy
	}
	if c.Lifecycle().Mirrors() {
		// No pod has it: clients wait until the cluster has all that the source has.
		selector[v1alpha1.AnnotationMirrors] = "ended"
	}
	if c.BlocksClients {
		selector[naming.LabelAwaitsAuth] = "true"
	}
	if naming.IsDrill(c) {
		// The Service leads to no pod, so that no client writes to a cluster that is deleted after the drill. A cluster cannot have this name.
		selector[v1alpha1.LabelDrillOf] = "no_cluster"
	}
	return selector
}

func servicePort(name string, port int32) corev1.ServicePort {
	return corev1.ServicePort{Name: name, Port: port, TargetPort: intstr.FromString(name), Protocol: corev1.ProtocolTCP}
}
