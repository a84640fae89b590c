package v1alpha1

import corev1 "k8s.io/api/core/v1"

// MemberAddresses selects how members are addressed. A cluster on retained PVCs keeps the addresses in its data.
// +kubebuilder:validation:Enum=Services;PodNames
type MemberAddresses string

const (
	// MemberAddressesServices gives each member a ClusterIP Service, which DNS caching does not affect.
	MemberAddressesServices MemberAddresses = "Services"
	// MemberAddressesPodNames uses the DNS names of the pods, and needs no ClusterIP. Each restart can take one DNS TTL longer.
	MemberAddressesPodNames MemberAddresses = "PodNames"
)

// ServicesSpec configures the cluster's Services.
//
// +kubebuilder:validation:XValidation:rule=`(has(self.memberAddresses) && self.memberAddresses == 'PodNames') == (has(oldSelf.memberAddresses) && oldSelf.memberAddresses == 'PodNames')`,message="cannot be changed: restore into a new cluster",fieldPath=".memberAddresses",reason=FieldValueForbidden
type ServicesSpec struct {
	// Client configures the client Service, which routes port 2379 to the ready voters.
	// +kubebuilder:default={}
	// +optional
	Client ClientService `json:"client,omitzero"`

	// Aliases are additional Services for clients, such as those of an etcd that was migrated. The server certificate covers them.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=4
	// +optional
	Aliases []ServiceAlias `json:"aliases,omitempty"`

	// MemberAddresses is Services (default) or PodNames. It is immutable.
	// +optional
	MemberAddresses MemberAddresses `json:"memberAddresses,omitempty"`
}

// ClientService configures the client Service. The fields have the same meaning as in a Service.
//
// +kubebuilder:validation:XValidation:rule=`self.type != 'ClusterIP' || !(has(self.nodePort) || has(self.externalTrafficPolicy))`,message="nodePort and externalTrafficPolicy need the type NodePort or LoadBalancer"
// +kubebuilder:validation:XValidation:rule=`self.type == 'LoadBalancer' || !(has(self.loadBalancerClass) || has(self.loadBalancerSourceRanges) || has(self.allocateLoadBalancerNodePorts))`,message="loadBalancerClass, loadBalancerSourceRanges and allocateLoadBalancerNodePorts need the type LoadBalancer"
// +kubebuilder:validation:XValidation:rule=`!has(self.ipFamilies) || size(self.ipFamilies) < 2 || has(self.ipFamilyPolicy) && self.ipFamilyPolicy != 'SingleStack'`,message="two ipFamilies need the ipFamilyPolicy PreferDualStack or RequireDualStack"
// +kubebuilder:validation:XValidation:rule=`has(self.name) ? has(oldSelf.name) && self.name == oldSelf.name : !has(oldSelf.name)`,message="name cannot be changed: clients would lose their address. To add a name, create your own Service",reason=FieldValueForbidden
type ClientService struct {
	// Name of the Service. Defaults to <cluster>-client. It cannot be changed.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z]([-a-z0-9]*[a-z0-9])?$`
	// +optional
	Name string `json:"name,omitempty"`

	// Type is ClusterIP, NodePort or LoadBalancer.
	// +kubebuilder:default=ClusterIP
	// +kubebuilder:validation:Enum=ClusterIP;NodePort;LoadBalancer
	// +optional
	Type corev1.ServiceType `json:"type,omitempty"`

	// Annotations are added to the Service, e.g. for a cloud's load balancer.
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule=`self.all(k, k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && k.indexOf('/') <= 253)`,messageExpression=`'annotations keys must be annotation names ([prefix/]name with a name of at most 63 letters, digits, -, _ and .), not %s'.format([self.filter(k, !(k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && k.indexOf('/') <= 253))])`
	// +kubebuilder:validation:XValidation:rule=`self.all(k, !(k.startsWith('etcd.etcd.io/')))`,messageExpression=`'annotations must not set %s: names under etcd.etcd.io/ belong to the operator'.format([self.filter(k, k.startsWith('etcd.etcd.io/'))])`
	// +optional
	Annotations map[string]AnnotationValue `json:"annotations,omitempty"`

	// Labels are added to the Service. Some load balancers choose the address by them.
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule=`self.all(k, k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && k.indexOf('/') <= 253 && !(k.startsWith('etcd.etcd.io/') || k in ['app.kubernetes.io/name','app.kubernetes.io/instance','app.kubernetes.io/managed-by']))`,message="labels must have label names as keys: [prefix/]name, with up to 63 letters, digits, -, _ and . in the name, but not etcd.etcd.io/* or app.kubernetes.io/name, instance and managed-by, which the operator sets"
	// +optional
	Labels map[string]LabelValue `json:"labels,omitempty"`

	// LoadBalancerClass selects the load balancer implementation. It cannot be changed while the type is LoadBalancer.
	// +kubebuilder:validation:MaxLength=317
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$`
	// +optional
	LoadBalancerClass *string `json:"loadBalancerClass,omitempty"`

	// LoadBalancerSourceRanges are the CIDRs that may connect to the load balancer, such as 192.0.2.0/24.
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=43
	// +kubebuilder:validation:XValidation:rule=`self.all(r, isCIDR(r))`,message="loadBalancerSourceRanges must be blocks of addresses, e.g. 192.0.2.0/24 or 2001:db8::/32"
	// +listType=atomic
	// +optional
	LoadBalancerSourceRanges []string `json:"loadBalancerSourceRanges,omitempty"`

	// AllocateLoadBalancerNodePorts controls whether node ports are allocated for the load balancer.
	// +optional
	AllocateLoadBalancerNodePorts *bool `json:"allocateLoadBalancerNodePorts,omitempty"`

	// NodePort is the port on every node. If unset, Kubernetes allocates one.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	// +optional
	NodePort *int32 `json:"nodePort,omitempty"`

	// ExternalTrafficPolicy is Cluster, or Local, which routes external clients only to members on the receiving node and preserves
	// their source address.
	// +kubebuilder:validation:Enum=Cluster;Local
	// +optional
	ExternalTrafficPolicy *corev1.ServiceExternalTrafficPolicy `json:"externalTrafficPolicy,omitempty"`

	// TrafficDistribution sets a routing preference, such as PreferClose for members in the client's zone.
	// +kubebuilder:validation:Enum=PreferClose;PreferSameZone;PreferSameNode
	// +optional
	TrafficDistribution *string `json:"trafficDistribution,omitempty"`

	// IPFamilyPolicy is SingleStack, PreferDualStack or RequireDualStack.
	// +kubebuilder:validation:Enum=SingleStack;PreferDualStack;RequireDualStack
	// +optional
	IPFamilyPolicy *corev1.IPFamilyPolicy `json:"ipFamilyPolicy,omitempty"`

	// IPFamilies are IPv4, IPv6 or both. The first cannot be changed once the Service exists.
	// +kubebuilder:validation:MaxItems=2
	// +kubebuilder:validation:items:Enum=IPv4;IPv6
	// +listType=atomic
	// +optional
	IPFamilies []corev1.IPFamily `json:"ipFamilies,omitempty"`
}
