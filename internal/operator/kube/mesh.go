package kube

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// KeepOutOfMesh keeps an agent out of Istio's ambient mesh if the members of its cluster are kept out.
func KeepOutOfMesh(ctx context.Context, from client.Reader, namespace string, template *corev1.PodTemplateSpec) {
	name := template.Labels[v1alpha1.LabelAgentOf]
	cluster := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{}}
	pods, sets, pvcs := &corev1.PodList{}, &appsv1.StatefulSetList{}, &corev1.PersistentVolumeClaimList{}
	// The cluster may be gone, and a user of the plugin may not be allowed to list everything. The rest then decides.
	_ = from.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, cluster.EtcdCluster)
	for _, list := range []client.ObjectList{pods, sets, pvcs} {
		_ = from.List(ctx, list, client.InNamespace(namespace), client.MatchingLabels{v1alpha1.LabelCluster: name})
	}
	if cluster.MeshMode(pods.Items, sets.Items, pvcs.Items) != v1alpha1.MeshInherited {
		resources.KeepOutOfMesh(template)
	}
}
