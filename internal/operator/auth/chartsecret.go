package auth

import (
	"context"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// Parents of Bitnami's chart read the root password from the cluster chart's Secret. It has auth.rbac.rootPassword, or
// else a copy that the operator writes.
const (
	// chartCopyAnnotation is "true" if the chart's Secret is a copy. The operator writes no other.
	chartCopyAnnotation = "etcd-cluster/generated"
	chartPasswordKey    = "etcd-root-password" //nolint:gosec // It is a name.
)

// chartSecret selects the password in the chart's Secret. Its name is empty if the cluster has no such Secret.
func chartSecret(c resources.Cluster) v1alpha1.AuthPasswordSecret {
	name := c.Annotations[naming.AnnotationChartSecret]
	if name == c.Names().DefaultRootSecret() {
		name = ""
	}
	return v1alpha1.AuthPasswordSecret{Name: name, Key: chartPasswordKey}
}

// HasChartSecret reports whether spec.security.auth.rootSecret is the Secret of the cluster chart.
func HasChartSecret(c resources.Cluster) bool { return c.Names().RootPassword() == chartSecret(c) }

// isCopy reports whether the operator may write the chart's Secret, which is nil if it is missing.
func isCopy(secret *corev1.Secret) bool {
	return secret == nil || secret.Annotations[chartCopyAnnotation] == "true"
}

// writeChartSecret copies the root password into the chart's Secret.
func writeChartSecret(ctx context.Context, w *kube.Writer, c resources.Cluster, secrets rootSecrets) error {
	// Helm changes the EtcdCluster before it deletes this Secret, and would not adopt one that is created afterwards.
	latest := &v1alpha1.EtcdCluster{}
	if err := w.Live.Get(ctx, client.ObjectKeyFromObject(c.EtcdCluster), latest); err != nil {
		return fmt.Errorf("reading EtcdCluster %s: %w", c.Name, err)
	}
	name := chartSecret(c).Name
	if latest.Annotations[naming.AnnotationChartSecret] != name || !secrets.chartIsDue(c) {
		return &kube.StaleError{What: "Secret " + name + " needs no copy of the root password"}
	}
	secret := secrets.chart.DeepCopy()
	if secret == nil {
		secret = &corev1.Secret{Type: corev1.SecretTypeOpaque, ObjectMeta: c.Names().Meta(name, c.Names().KeptLabels())}
	}
	metav1.SetMetaDataAnnotation(&secret.ObjectMeta, chartCopyAnnotation, "true")
	data := map[string][]byte{}
	maps.Copy(data, secret.Data)
	data[chartPasswordKey] = []byte(secrets.password.text)
	secret.Data = data
	secrets.password.recordOn(secret)
	if err := w.WriteSecret(ctx, secret, secrets.chart); err != nil {
		return err
	}
	return disown(ctx, w, secret)
}

// disown removes the operator from the field managers of the data in a Secret that it has just written. Otherwise
// Helm 4 would report a conflict when the user sets auth.rbac.rootPassword.
func disown(ctx context.Context, w *kube.Writer, secret *corev1.Secret) error {
	for i := range secret.ManagedFields {
		if secret.ManagedFields[i].Manager == naming.FieldManager {
			// The API server stops recording the managers of an object that has none.
			secret.ManagedFields[i].FieldsV1 = metav1.NewFieldsV1(`{"f:type":{}}`)
		}
	}
	return w.Patch(ctx, secret, secret)
}
