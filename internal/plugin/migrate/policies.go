package migrate

import (
	"context"
	"net/netip"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// Suffixes of the NetworkPolicies in the printed manifest.
const (
	// sourcePolicySuffix is for the policy that admits the new members to the source.
	sourcePolicySuffix = "-migration"
	// permanentPolicySuffix is for a copy of rules that the cluster's own policy cannot express.
	permanentPolicySuffix = "-ingress"
)

// otherPolicyKinds also select pods by label. The plugin does not evaluate them.
var otherPolicyKinds = []schema.GroupVersionKind{
	{Group: "cilium.io", Version: "v2", Kind: "CiliumNetworkPolicy"},
	{Group: "crd.projectcalico.org", Version: "v1", Kind: "NetworkPolicy"},
	{Group: "security.istio.io", Version: "v1", Kind: "AuthorizationPolicy"},
}

// keepNetworkAccess gives the new members the source's ingress limits, and reports every other change of access.
func (s *source) keepNetworkAccess(ctx context.Context) error {
	cluster := s.plan.Cluster
	n, err := readNetwork(ctx, s, cluster, &s.set.Spec.Template)
	if err != nil {
		return err
	}
	s.openSource(n)
	existing := &v1alpha1.EtcdCluster{}
	if s.Get(ctx, client.ObjectKeyFromObject(cluster), existing) == nil && !n.hasPolicy(permanentPolicySuffix) {
		cluster.Spec.Security.NetworkPolicy = existing.Spec.Security.NetworkPolicy
		s.plan.Findings = append(s.plan.Findings, n.lostLimit(existing)...) // A repeated run adds no policy to a cluster.
	} else {
		s.limitMembers(n)
	}
	egress := n.isolating(n.members, networkingv1.PolicyTypeEgress)
	if names := policyNames(append(n.isolating(n.members, networkingv1.PolicyTypeIngress), egress...)); names != "" {
		s.note("NetworkPolicy %s also isolates the new members. Allow their connections with the source, each other, the operator and your clients.", names)
	}
	limiting := slices.DeleteFunc(n.isolating(n.source, networkingv1.PolicyTypeEgress), func(p networkingv1.NetworkPolicy) bool {
		return slices.ContainsFunc(p.Spec.Egress, func(r networkingv1.NetworkPolicyEgressRule) bool { return len(r.To)+len(r.Ports) == 0 })
	})
	if len(limiting) > 0 && len(egress) == 0 {
		s.note("NetworkPolicy %s limits the source's egress. The new members have no such limit; select them by %s=%s to add one.",
			policyNames(limiting), v1alpha1.LabelCluster, cluster.Name)
	}
	s.plan.Findings = append(s.plan.Findings, n.blockedClients()...)
	if n.onlyLocal {
		s.note("You may not list the policies of other namespaces. If one limits a client's egress, allow pods with %s=%s before you confirm.",
			v1alpha1.LabelCluster, cluster.Name)
	}
	for _, kind := range otherPolicyKinds {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind)
		_ = s.List(ctx, list, client.InNamespace(s.Namespace)) // Most clusters lack these kinds.
		for _, policy := range list.Items {
			s.note("%s %s was not evaluated. Where it selects the source, also select %s=%s.", kind.GroupKind(), policy.GetName(), v1alpha1.LabelCluster, cluster.Name)
		}
	}
	return nil
}

func (s *source) addPolicy(suffix string, spec networkingv1.NetworkPolicySpec) (name string) {
	cluster := s.plan.Cluster.Name
	s.plan.Policies = append(s.plan.Policies, &networkingv1.NetworkPolicy{
		TypeMeta:   metav1.TypeMeta{APIVersion: "networking.k8s.io/v1", Kind: "NetworkPolicy"},
		ObjectMeta: metav1.ObjectMeta{Namespace: s.Namespace, Name: cluster + suffix, Labels: map[string]string{labelCreatedFor: cluster}},
		Spec:       spec,
	})
	return cluster + suffix
}

// ownPeers returns the pods that must reach every member.
func (s *source) ownPeers() (members, agents, operator networkingv1.NetworkPolicyPeer) {
	members.PodSelector = &metav1.LabelSelector{MatchLabels: naming.Of(s.plan.Cluster).Selector()}
	agents.PodSelector = &metav1.LabelSelector{MatchLabels: map[string]string{v1alpha1.LabelAgentOf: s.plan.Cluster.Name}}
	operator.PodSelector, operator.NamespaceSelector = &metav1.LabelSelector{MatchLabels: cli.OperatorLabels}, &metav1.LabelSelector{}
	if s.OperatorNamespace != "" {
		operator.NamespaceSelector.MatchLabels = map[string]string{corev1.LabelMetadataName: s.OperatorNamespace}
	}
	return members, agents, operator
}

// openSource adds rules for each direction in which the source's pods are isolated. Rules for another direction would isolate them.
func (s *source) openSource(n *network) {
	members, agents, operator := s.ownPeers()
	spec := networkingv1.NetworkPolicySpec{PodSelector: *s.set.Spec.Selector}
	ingress, egress := n.isolating(n.source, networkingv1.PolicyTypeIngress), n.isolating(n.source, networkingv1.PolicyTypeEgress)
	if len(egress) > 0 {
		spec.PolicyTypes = append(spec.PolicyTypes, networkingv1.PolicyTypeEgress)
		spec.Egress = []networkingv1.NetworkPolicyEgressRule{{To: []networkingv1.NetworkPolicyPeer{members}}}
	}
	if len(ingress) > 0 {
		spec.PolicyTypes = append(spec.PolicyTypes, networkingv1.PolicyTypeIngress)
		spec.Ingress = []networkingv1.NetworkPolicyIngressRule{{From: []networkingv1.NetworkPolicyPeer{members, agents, operator}}}
	}
	if len(spec.PolicyTypes) > 0 {
		s.note("NetworkPolicy %s isolates the source. NetworkPolicy %s admits the new members and the operator until the migration has completed.",
			policyNames(append(ingress, egress...)), s.addPolicy(sourcePolicySuffix, spec))
	}
	if len(ingress) > 0 && s.OperatorNamespace == "" {
		s.note("The operator's namespace was not found, so the printed policies admit pods with its labels from all namespaces. Narrow their namespaceSelector.")
	}
}

// limitMembers admits to the new members what the source's policies admit to the source.
func (s *source) limitMembers(n *network) {
	policies := n.isolating(n.source, networkingv1.PolicyTypeIngress)
	limited := n.limitsSource(n.clientPort) || n.limitsSource(s.port("listen-peer-urls", naming.PeerPort))
	if len(policies) == 0 || !limited && len(n.isolating(n.members, networkingv1.PolicyTypeIngress)) == 0 {
		return
	}
	clientRules := n.missingRules(n.clientPort, naming.ClientPort)
	metricsRules := n.missingRules(s.port("listen-metrics-urls", n.clientPort), naming.MetricsPort)
	onlySource := func(p networkingv1.NetworkPolicy) bool { return !n.members.selectedBy(&p.Spec.PodSelector) }
	if len(clientRules) == 0 && !slices.ContainsFunc(policies, onlySource) {
		return // The same policies already limit the new members.
	}
	clients, clientsFit := asPeers(clientRules)
	metrics, metricsFit := asPeers(metricsRules)
	if clientsFit && metricsFit && !s.mayBeInMesh(n) {
		s.plan.Cluster.Spec.Security.NetworkPolicy = v1alpha1.NetworkPolicySpec{Mode: v1alpha1.NetworkPolicyEnabled, Clients: clients, Metrics: metrics}
		s.note("spec.security.networkPolicy keeps the limits of NetworkPolicy %s for clients and metrics.", policyNames(policies))
		return
	}
	members, agents, operator := s.ownPeers()
	own := []networkingv1.NetworkPolicyPeer{{PodSelector: s.set.Spec.Selector}, operator, members, agents}
	spec := networkingv1.NetworkPolicySpec{
		PodSelector: *members.PodSelector, PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeIngress},
		Ingress: []networkingv1.NetworkPolicyIngressRule{{From: own}},
	}
	for _, policy := range policies {
		if onlySource(policy) {
			spec.Ingress = append(spec.Ingress, policy.Spec.Ingress...)
		}
	}
	spec.Ingress = slices.Concat(spec.Ingress, clientRules, metricsRules)
	s.note("spec.security.networkPolicy cannot express NetworkPolicy %s, or would block a service mesh. NetworkPolicy %s copies the rules for the new members: check it, and keep it.",
		policyNames(policies), s.addPolicy(permanentPolicySuffix, spec))
}

// mayBeInMesh reports whether the source is in an ambient mesh or has an injected sidecar. Both may tunnel through other ports.
func (s *source) mayBeInMesh(n *network) bool {
	template := &s.set.Spec.Template.Spec
	return resources.AnyInMesh(n.source) || slices.ContainsFunc(n.source, func(pod corev1.Pod) bool {
		return len(pod.Spec.Containers)+len(pod.Spec.InitContainers) > len(template.Containers)+len(template.InitContainers)
	})
}

// missingRules returns the ingress rules for a port of the source, changed to the new members' port. It omits rules
// that already apply to the new members, so that a later change of such a rule still takes effect.
func (n *network) missingRules(sourcePort, memberPort int) (rules []networkingv1.NetworkPolicyIngressRule) {
	for _, policy := range n.isolating(n.source, networkingv1.PolicyTypeIngress) {
		for _, rule := range policy.Spec.Ingress {
			applies := n.members.selectedBy(&policy.Spec.PodSelector) && n.members.hasPortIn(rule.Ports, memberPort)
			if n.source.hasPortIn(rule.Ports, sourcePort) && !applies {
				rule.Ports = []networkingv1.NetworkPolicyPort{{Port: new(intstr.FromInt(memberPort))}}
				rules = append(rules, rule)
			}
		}
	}
	return rules
}

// Limits of the CRD for spec.security.networkPolicy.
const maxPeerItems, maxSelectorTerms = 16, 8

// asPeers converts rules for spec.security.networkPolicy, and reports whether the CRD accepts the result. The list is
// never nil, because that would admit the whole namespace.
func asPeers(rules []networkingv1.NetworkPolicyIngressRule) (peers []v1alpha1.NetworkPeer, fit bool) {
	peers, fit = []v1alpha1.NetworkPeer{}, true
	for _, rule := range rules {
		if len(rule.From) == 0 {
			return []v1alpha1.NetworkPeer{{Anyone: &v1alpha1.Anyone{}}}, true
		}
		for _, from := range rule.From {
			var peer v1alpha1.NetworkPeer
			fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&from)
			fit = fit && err == nil && runtime.DefaultUnstructuredConverter.FromUnstructured(fields, &peer) == nil &&
				selectorFits(from.PodSelector) && selectorFits(from.NamespaceSelector) && blockFits(from.IPBlock)
			if !slices.ContainsFunc(peers, func(p v1alpha1.NetworkPeer) bool { return reflect.DeepEqual(p, peer) }) {
				peers = append(peers, peer)
			}
		}
	}
	return peers, fit && len(peers) <= maxPeerItems
}

func selectorFits(selector *metav1.LabelSelector) bool {
	return selector == nil || max(len(selector.MatchLabels), len(selector.MatchExpressions)) <= maxSelectorTerms &&
		!slices.ContainsFunc(selector.MatchExpressions, func(r metav1.LabelSelectorRequirement) bool { return len(r.Values) > maxPeerItems })
}

func blockFits(block *networkingv1.IPBlock) bool {
	return block == nil || len(block.Except) <= maxPeerItems && !slices.ContainsFunc(append([]string{block.CIDR}, block.Except...), func(cidr string) bool {
		prefix, err := netip.ParsePrefix(cidr)
		return err != nil || prefix.Masked().String() != cidr
	})
}
