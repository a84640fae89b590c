package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// NetworkPolicySpec restricts connections to the members. It requires a network plugin that enforces NetworkPolicies.
//
// +kubebuilder:validation:XValidation:rule=`has(self.mode) || !has(oldSelf.mode) || oldSelf.mode != 'Enabled'`,message=`the NetworkPolicy is enabled: add "mode: Enabled" to spec.security.networkPolicy to keep it, or "mode: Disabled" to remove it`,fieldPath=".mode",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.mode) || (!has(self.clients) || oldSelf.hasValue() && has(oldSelf.value().clients) && oldSelf.value().clients == self.clients) && (!has(self.metrics) || oldSelf.hasValue() && has(oldSelf.value().metrics) && oldSelf.value().metrics == self.metrics)`,message=`spec.security.networkPolicy.clients and spec.security.networkPolicy.metrics need a mode: add "mode: Enabled" to spec.security.networkPolicy, or "mode: Disabled" to allow all sources`,fieldPath=".mode",reason=FieldValueRequired,optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule=`has(self.clients) || !has(oldSelf.clients) || !has(self.mode) || self.mode != 'Enabled' || !has(oldSelf.mode) || oldSelf.mode != 'Enabled' || size(oldSelf.clients) == 1 && has(oldSelf.clients[0].podSelector) && !has(oldSelf.clients[0].namespaceSelector) && !has(oldSelf.clients[0].podSelector.matchLabels) && !has(oldSelf.clients[0].podSelector.matchExpressions)`,message=`the policy has a list of clients: keep it, or add "clients: [{podSelector: {}}]" to spec.security.networkPolicy to allow all pods in the namespace`,fieldPath=".clients",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.metrics) || !has(oldSelf.metrics) || !has(self.mode) || self.mode != 'Enabled' || !has(oldSelf.mode) || oldSelf.mode != 'Enabled' || size(oldSelf.metrics) == 1 && has(oldSelf.metrics[0].podSelector) && !has(oldSelf.metrics[0].namespaceSelector) && !has(oldSelf.metrics[0].podSelector.matchLabels) && !has(oldSelf.metrics[0].podSelector.matchExpressions)`,message=`the policy has a list of metrics: keep it, or add "metrics: [{podSelector: {}}]" to spec.security.networkPolicy to allow all pods in the namespace`,fieldPath=".metrics",reason=FieldValueRequired
type NetworkPolicySpec struct {
	// Mode is Disabled or Enabled. Enabled creates a NetworkPolicy that allows only the members, the operator, its agents and the
	// peers listed below. Unset means Disabled, but it must be set together with clients or metrics, and cannot be removed while
	// it is Enabled.
	// +optional
	Mode NetworkPolicyMode `json:"mode,omitempty"`

	// Clients may connect to port 2379. Defaults to all pods in the cluster's namespace. An empty list allows no clients.
	// +kubebuilder:validation:MaxItems=16
	// +listType=atomic
	// +optional
	Clients []NetworkPeer `json:"clients,omitzero"`

	// Metrics may connect to port 2381, which serves metrics and health checks but no data. Defaults to all pods in the cluster's
	// namespace. An empty list allows only the kubelet. Entries have the fields of clients.
	// +kubebuilder:validation:MaxItems=16
	// +listType=atomic
	// +optional
	Metrics []NetworkPeer `json:"metrics,omitzero"`
}

// NetworkPolicyMode enables or disables the NetworkPolicy.
//
// +kubebuilder:validation:Enum=Disabled;Enabled
type NetworkPolicyMode string

// Modes of the NetworkPolicy.
const (
	NetworkPolicyDisabled NetworkPolicyMode = "Disabled"
	NetworkPolicyEnabled  NetworkPolicyMode = "Enabled"
)

// NetworkPeer is a source of allowed connections: pods or IP blocks as in a NetworkPolicy, or all sources.
//
// +kubebuilder:validation:XValidation:rule=`[has(self.podSelector) || has(self.namespaceSelector), has(self.ipBlock), has(self.anyone)].filter(x, x).size() == 1`,message="an entry must have podSelector, namespaceSelector or both, or ipBlock alone, or anyone alone; {podSelector: {}} allows all pods in the namespace, {anyone: {}} all sources"
type NetworkPeer struct {
	// PodSelector selects pods by label; {} selects all. Without namespaceSelector, it applies to the cluster's namespace. Pods
	// with hostNetwork never match, because they use their node's address.
	// +optional
	PodSelector *LabelSelector `json:"podSelector,omitempty"`

	// NamespaceSelector selects namespaces by their labels; {} selects all. Every namespace has its name as the label
	// kubernetes.io/metadata.name.
	// +optional
	NamespaceSelector *LabelSelector `json:"namespaceSelector,omitempty"`

	// IPBlock selects addresses outside the pod network, such as virtual machines.
	// +optional
	IPBlock *IPBlock `json:"ipBlock,omitempty"`

	// Anyone, written as {}, allows connections from all sources.
	// +optional
	Anyone *Anyone `json:"anyone,omitempty"`
}

// Anyone allows connections from all sources.
type Anyone struct{}

// LabelSelector matches objects that have all these labels and meet all these requirements; {} matches all.
type LabelSelector struct {
	// MatchLabels are labels with their values.
	// +kubebuilder:validation:MaxProperties=8
	// +kubebuilder:validation:XValidation:rule=`self.all(k, k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && k.indexOf('/') <= 253)`,message="matchLabels keys must be label names: [prefix/]name, with up to 63 letters, digits, -, _ and . in the name"
	// +optional
	MatchLabels map[string]LabelValue `json:"matchLabels,omitempty"`

	// MatchExpressions are requirements of labels.
	// +kubebuilder:validation:MaxItems=8
	// +listType=atomic
	// +optional
	MatchExpressions []LabelRequirement `json:"matchExpressions,omitempty"`
}

// LabelRequirement is a requirement of one label.
//
// +kubebuilder:validation:XValidation:rule=`(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)`,message="matchExpressions must have values with the operators In and NotIn, and none with Exists and DoesNotExist"
type LabelRequirement struct {
	// Key is the label's name.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=317
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && self.indexOf('/') <= 253`,message="a key of matchExpressions must be a label name: [prefix/]name, with up to 63 letters, digits, -, _ and . in the name"
	// +required
	Key string `json:"key"`

	// Operator is In, NotIn, Exists or DoesNotExist.
	// +kubebuilder:validation:Enum=In;NotIn;Exists;DoesNotExist
	// +required
	Operator metav1.LabelSelectorOperator `json:"operator"`

	// Values that the label must have (In) or must not have (NotIn).
	// +kubebuilder:validation:MaxItems=16
	// +listType=atomic
	// +optional
	Values []LabelValue `json:"values,omitempty"`
}

// IPBlock is a block of addresses.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.except) || !isCIDR(self.cidr) || self.except.all(e, !isCIDR(e) || cidr(self.cidr).containsIP(cidr(e).ip()) && cidr(e).prefixLength() > cidr(self.cidr).prefixLength())`,messageExpression=`'except must be blocks within %s, and smaller; not all of %s are'.format([self.cidr, self.except])`,fieldPath=".except"
type IPBlock struct {
	// CIDR is the block, e.g. 192.0.2.0/24 or 2001:db8::/32.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=43
	// +kubebuilder:validation:XValidation:rule=`isCIDR(self) && string(cidr(self).masked()) == self`,message="cidr must be a block of addresses in its shortest form, with nothing after the prefix, e.g. 192.0.2.0/24 or 2001:db8::/32"
	// +required
	CIDR string `json:"cidr"`

	// Except lists blocks within cidr to exclude.
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=43
	// +kubebuilder:validation:XValidation:rule=`self.all(e, isCIDR(e) && string(cidr(e).masked()) == e)`,messageExpression=`'except must be blocks of addresses in their shortest form, with nothing after the prefix, e.g. 192.0.2.0/24; %s are not'.format([self.filter(e, !(isCIDR(e) && string(cidr(e).masked()) == e))])`
	// +listType=atomic
	// +optional
	Except []string `json:"except,omitempty"`
}
