package resources

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// DistinctLabelsOf returns [Cluster.DistinctLabels]. Policies such as Gatekeeper's K8sUniqueServiceSelector need them.
// A label that a scheduled pod lacks is omitted, so that no Service loses an endpoint.
func (c Cluster) DistinctLabelsOf(pods []corev1.Pod) map[string]string {
	labels := map[string]string{naming.LabelInstance: c.Name}
	if c.MemberPodsApart {
		labels[naming.LabelApp] = naming.AppMember
	}
	maps.DeleteFunc(labels, func(key, value string) bool {
		return slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return pod.Spec.NodeName != "" && pod.Labels[key] != value })
	})
	return labels
}

func (c Cluster) withDistinct(selector map[string]string, keys ...string) map[string]string {
	for _, key := range keys {
		if value, usable := c.DistinctLabels[key]; usable {
			selector[key] = value
		}
	}
	return selector
}

// AliasSelector selects the same pods as [Cluster.ClientSelector]. It is unique for the first two aliases that are not headless.
func (c Cluster) AliasSelector(name string) map[string]string {
	aliases := c.Spec.Services.Aliases
	if i := slices.IndexFunc(aliases, func(a v1alpha1.ServiceAlias) bool { return len(a.Hostnames) == 0 }); i >= 0 && aliases[i].Name == name {
		return c.withDistinct(c.ClientSelector(), naming.LabelApp)
	}
	return c.withDistinct(c.ClientSelector(), naming.LabelApp, naming.LabelInstance)
}
