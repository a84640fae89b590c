package auth

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Without Helm's lookup function, the cluster chart would render another root password at each sync. It therefore lets
// the operator generate the password, in the Secret and key that parents of Bitnami's chart read.
const (
	// chartSecretAnnotation on an EtcdCluster names that Secret.
	chartSecretAnnotation = "etcd-cluster/generated-secret" //nolint:gosec // It is a name.
	// chartGeneratedAnnotation marks the Secret itself.
	chartGeneratedAnnotation = "etcd-cluster/generated"
	chartPasswordKey         = "etcd-root-password" //nolint:gosec // It is a name.
)

// HasChartSecret reports whether the cluster chart leaves the password in spec.security.auth.rootSecret to the operator.
func HasChartSecret(c resources.Cluster) bool {
	root := c.Names().RootPassword()
	return root.Key == chartPasswordKey && root.Name == c.Annotations[chartSecretAnnotation]
}

// chartSecretDue reports whether the Secret is missing, or is the empty one that the chart renders.
func chartSecretDue(secret *corev1.Secret) bool {
	return secret == nil || len(secret.Data) == 0 && secret.Annotations[chartGeneratedAnnotation] == "true"
}

// checkChartSecret records whether the root Secret, which has been read, needs a password or has a generated one.
func (a *State) checkChartSecret(c resources.Cluster) {
	name := c.Names().RootPassword().Name
	switch secret := a.secrets[name]; {
	case !HasChartSecret(c):
	case a.Wanted && chartSecretDue(secret):
		a.SecretsDue = append(a.SecretsDue, name)
	case a.Passwords[state.RootUser] != "" && isGenerated(secret, chartPasswordKey):
		a.GeneratedRoot = name
	}
}

// writeChartSecret generates the password. The Secret has no owner, because the PVCs may outlive the cluster.
func writeChartSecret(ctx context.Context, w *kube.Writer, c resources.Cluster, name string) error {
	before := &corev1.Secret{}
	exists, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: c.Namespace, Name: name}, before)
	data := map[string][]byte{chartPasswordKey: []byte(randomSecret())}
	switch {
	case err != nil:
		return err
	case !exists:
		return w.Create(ctx, &corev1.Secret{Type: corev1.SecretTypeOpaque, Data: data, ObjectMeta: metav1.ObjectMeta{
			Namespace: c.Namespace, Name: name, Labels: c.Names().KeptLabels(),
			Annotations: map[string]string{chartGeneratedAnnotation: "true"},
		}})
	case !chartSecretDue(before):
		return &kube.StaleError{What: "Secret " + name + " is already up to date"}
	}
	filled := before.DeepCopy()
	filled.Data = data
	return w.Patch(ctx, before, filled)
}
