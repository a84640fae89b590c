package kube

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// KeepOutOfMesh keeps an agent out of Istio's ambient mesh, unless the members of its cluster are in it.
func KeepOutOfMesh(ctx context.Context, from client.Reader, namespace string, template *corev1.PodTemplateSpec) {
	var members corev1.PodList
	// If the pods cannot be listed, the default applies.
	_ = from.List(ctx, &members, client.InNamespace(namespace), client.MatchingLabels{v1alpha1.LabelCluster: template.Labels[v1alpha1.LabelAgentOf]})
	if !resources.AnyInMesh(members.Items) {
		resources.KeepOutOfMesh(template)
	}
}
