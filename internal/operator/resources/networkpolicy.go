package resources

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// Operator is what members have to know of the operator: its own pods, which they let in, and where its images are.
type Operator struct {
	// Namespace is where they are; empty if the operator does not run in a pod.
	Namespace string
	// Labels are those that they have; without any, all pods of the namespace are meant.
	Labels map[string]string
	// Registry has etcd's images for clusters that name no other; empty if that is etcd's own.
	Registry string
	// Image is the image of the agents. It may be empty.
	Image string
}

// isolated is whether a NetworkPolicy says who may connect.
func (c Cluster) isolated() bool {
	return c.Spec.Security.NetworkPolicy.Mode == v1alpha1.NetworkPolicyEnabled
}

// networkPolicy lets members connect to each other, the operator to where it looks at certificates and talks to etcd, agents to where
// they get their snapshots, and others as the spec says. It limits only who may connect to
// members. They themselves connect to each other and to DNS only, and the policies of the namespace decide about that.
func (c Cluster) networkPolicy() *networkingv1.NetworkPolicy {
	members := networkingv1.NetworkPolicyPeer{PodSelector: &metav1.LabelSelector{MatchLabels: c.Names().Selector()}}
	always := []networkingv1.NetworkPolicyPeer{members}
	if c.Operator.Namespace != "" {
		always = append(always, networkingv1.NetworkPolicyPeer{
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: c.Operator.Namespace}},
			PodSelector:       &metav1.LabelSelector{MatchLabels: maps.Clone(c.Operator.Labels)},
		})
	}
	rules := []networkingv1.NetworkPolicyIngressRule{
		{From: always, Ports: policyPorts(naming.PeerPort)},
		{From: []networkingv1.NetworkPolicyPeer{members}, Ports: policyPorts(PlainPeerPort)},
	}
	agents := networkingv1.NetworkPolicyPeer{PodSelector: &metav1.LabelSelector{MatchLabels: map[string]string{v1alpha1.LabelAgentOf: c.Name}}}
	rules = append(rules, admit(naming.ClientPort, c.Spec.Security.NetworkPolicy.Clients, append(always, agents)...)...)
	rules = append(rules, admit(naming.MetricsPort, c.Spec.Security.NetworkPolicy.Metrics)...)
	if c.Lifecycle().Migrating() {
		rules = append(rules, c.admitSource(members))
	}
	return &networkingv1.NetworkPolicy{
		TypeMeta:   metav1.TypeMeta{APIVersion: "networking.k8s.io/v1", Kind: "NetworkPolicy"},
		ObjectMeta: c.Names().Meta(c.Name, c.Names().Labels()),
		Spec: networkingv1.NetworkPolicySpec{
			PodSelector: metav1.LabelSelector{MatchLabels: c.Names().Selector()},
			PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeIngress},
			Ingress:     rules,
		},
	}
}

// admitSource returns the rule for the members of a migration's source. If no selector identifies them, it opens the
// peer ports: their addresses can change or be translated, and blocking them could cost the quorum.
func (c Cluster) admitSource(members networkingv1.NetworkPolicyPeer) networkingv1.NetworkPolicyIngressRule {
	if c.SourcePods == nil {
		return networkingv1.NetworkPolicyIngressRule{Ports: append(policyPorts(naming.PeerPort), policyPorts(PlainPeerPort)...)}
	}
	// It has no ports, because members that share a service mesh with the source are reached through its tunnel.
	return networkingv1.NetworkPolicyIngressRule{From: []networkingv1.NetworkPolicyPeer{{PodSelector: c.SourcePods}, members}}
}

// admit is the rule that lets peers connect to a port, beside those who always may. To Kubernetes a rule that names nobody lets
// in everybody: it is what anyone gets, and there is none if nobody may.
func admit(port int, peers []v1alpha1.NetworkPeer, always ...networkingv1.NetworkPolicyPeer) (rules []networkingv1.NetworkPolicyIngressRule) {
	if peers == nil { // Unlike an empty list, an unset one allows all pods in the namespace.
		peers = []v1alpha1.NetworkPeer{{PodSelector: &v1alpha1.LabelSelector{}}}
	}
	rule := networkingv1.NetworkPolicyIngressRule{From: slices.Clone(always), Ports: policyPorts(port)}
	for _, peer := range peers {
		if peer.Anyone != nil {
			return append(rules, networkingv1.NetworkPolicyIngressRule{Ports: rule.Ports})
		}
		rule.From = append(rule.From, policyPeer(peer))
	}
	if len(rule.From) > 0 {
		rules = append(rules, rule)
	}
	return rules
}

func policyPeer(peer v1alpha1.NetworkPeer) networkingv1.NetworkPolicyPeer {
	made := networkingv1.NetworkPolicyPeer{
		PodSelector: labelSelector(peer.PodSelector), NamespaceSelector: labelSelector(peer.NamespaceSelector),
	}
	if peer.IPBlock != nil {
		made.IPBlock = &networkingv1.IPBlock{CIDR: peer.IPBlock.CIDR, Except: peer.IPBlock.Except}
	}
	return made
}

func labelSelector(want *v1alpha1.LabelSelector) *metav1.LabelSelector {
	if want == nil {
		return nil
	}
	selector := &metav1.LabelSelector{MatchLabels: naming.Plain(want.MatchLabels)}
	for _, requirement := range want.MatchExpressions {
		made := metav1.LabelSelectorRequirement{Key: requirement.Key, Operator: requirement.Operator}
		for _, value := range requirement.Values {
			made.Values = append(made.Values, string(value))
		}
		selector.MatchExpressions = append(selector.MatchExpressions, made)
	}
	return selector
}

func policyPorts(number int) []networkingv1.NetworkPolicyPort {
	return []networkingv1.NetworkPolicyPort{{Protocol: ptr.To(corev1.ProtocolTCP), Port: ptr.To(intstr.FromInt(number))}}
}
