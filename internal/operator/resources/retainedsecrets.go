package resources

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// RetainsSecret reports whether a Secret has a generated CA or a signing key that must outlive the EtcdCluster together
// with the PVCs, so that the certificates and tokens of clients stay valid for that data.
func (c Cluster) RetainsSecret(name string) bool {
	isCA := func(plane state.PlaneName) bool {
		return name == c.Names().AuthoritySecret(plane) && !c.TLS().hasSource(plane) && c.TLS().GivenCA(plane) == ""
	}
	storage := c.Spec.Storage
	keepsData := storage.Retention.WhenDeleted == v1alpha1.RetentionRetain && storage.Medium != v1alpha1.StorageMediumMemory
	return keepsData && (isCA(state.PlaneClient) || isCA(state.PlanePeer) || name == c.Names().TokenKeySecretName())
}

// MustRetain reports whether a Secret would be deleted with the EtcdCluster, although there is data that needs it.
func (c Cluster) MustRetain(secret *corev1.Secret) bool {
	return secret != nil && c.Status.ClusterID != "" && c.RetainsSecret(secret.Name) && metav1.IsControlledBy(secret, c.EtcdCluster)
}

// IsRetained reports whether this cluster, or an earlier one with its name, has retained a Secret.
func (c Cluster) IsRetained(secret *corev1.Secret) bool {
	return secret != nil && c.IsOrphan(secret) && secret.Annotations[naming.AnnotationRetained] != ""
}

// Retain removes the cluster's owner reference from a Secret, and the label by which Argo CD would prune it.
func (c Cluster) Retain(secret *corev1.Secret) {
	secret.OwnerReferences = slices.DeleteFunc(slices.Clone(secret.OwnerReferences), func(owner metav1.OwnerReference) bool { return owner.UID == c.UID })
	maps.DeleteFunc(secret.Labels, func(key, value string) bool { return key == naming.LabelInstance && value == c.Name })
	metav1.SetMetaDataAnnotation(&secret.ObjectMeta, naming.AnnotationRetained, "true")
}
