package auth

import (
	"cmp"
	"context"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// The cluster chart's root password is in two Secrets: the chart's, which the spec names and parents of Bitnami's chart read, and
// <cluster>-root. The operator keeps a generated one equal in both. It also generates the password if the chart cannot, as under Argo CD.
const (
	// chartGeneratedAnnotation marks a Secret whose password is not in the values. The operator writes no other.
	chartGeneratedAnnotation = "etcd-cluster/generated"
	// chartPasswordKey has the password in the chart's Secret. In <cluster>-root it has the last one that both had, which shows the side that changed.
	chartPasswordKey = "etcd-root-password" //nolint:gosec // It is a name.
	// givenKey in <cluster>-root has the password from the values. The earlier one is kept for a rollback.
	givenKey = "from-values"
	// provisionalPrefix marks a password that Helm has generated for a cluster that may get existing data.
	provisionalPrefix = "provisional-"
)

// HasChartSecret reports whether spec.security.auth.rootSecret is the Secret of the cluster chart.
func HasChartSecret(c resources.Cluster) bool {
	root := c.Names().RootPassword()
	return root.Key == chartPasswordKey && root.Name == c.Annotations[naming.AnnotationChartSecret]
}

// currentKey returns the key of the password in one of the operator's own Secrets. Only a rollback of the chart returns to the one before givenKey.
func currentKey(c resources.Cluster, secret *corev1.Secret) string {
	if valueOf(secret, givenKey) != "" && c.Annotations[naming.AnnotationChartSecret] == "" {
		return givenKey
	}
	return KeyPassword
}

// chartSecrets are the two Secrets. Each is nil if it does not exist, and root also if it belongs to another object.
type chartSecrets struct {
	chart, root *corev1.Secret
	rootIsTaken bool
}

func readChartSecrets(ctx context.Context, live client.Reader, c resources.Cluster, chart *corev1.Secret) (chartSecrets, error) {
	root, problem, err := ReadAuthSecret(ctx, live, c, c.Names().DefaultRootSecret())
	return chartSecrets{chart, root, !problem.IsZero()}, err
}

func valueOf(secret *corev1.Secret, key string) string {
	if secret == nil {
		return ""
	}
	return string(secret.Data[key])
}

// isGiven reports whether the chart's Secret has a password from the values.
func (s chartSecrets) isGiven() bool {
	return s.chart != nil && s.chart.Annotations[chartGeneratedAnnotation] != "true"
}

// wanted returns the password that both Secrets should have, or "" for a new one, and whether they need a write.
func (s chartSecrets) wanted(c resources.Cluster) (password string, due bool) {
	inChart, inRoot, last, given := valueOf(s.chart, chartPasswordKey), Password(s.root), valueOf(s.root, chartPasswordKey), valueOf(s.root, givenKey)
	switch {
	case inChart == "" && !s.isGiven():
		// Helm would refuse to adopt a Secret of the operator. Its next upgrade creates the Secret again.
		return cmp.Or(given, inRoot), s.chart != nil || !isHelmRelease(c)
	case s.rootIsTaken, !usable([]byte(inChart)):
		return "", false
	case s.isGiven():
		return inChart, given != inChart || metav1.IsControlledBy(s.root, c.EtcdCluster) != OwnsAuthSecrets(c)
	case inRoot == inChart:
		return inChart, last != inChart || AuthSecretDue(c, s.root)
	case inRoot == "", given == inChart:
		return inChart, true
	case given != "" && isEdited(s.root, givenKey) && !isEdited(s.chart, chartPasswordKey):
		return given, true // A saved Secret has been applied.
	case inChart == last, last != "" && isEdited(s.root, KeyPassword) && !isEdited(s.chart, chartPasswordKey):
		return inRoot, true // The user's change also outlasts a rollback to a revision with the earlier password.
	}
	// If they were never equal, either may have the only copy of the data's password.
	return inChart, last != "" || !s.isGenerated()
}

func isHelmRelease(c resources.Cluster) bool { return c.Annotations["meta.helm.sh/release-name"] != "" }

// isEdited reports whether another field manager than the operator or Helm has written a password.
func isEdited(secret *corev1.Secret, key string) bool {
	return isWrittenBy(secret, key, func(manager string) bool { return manager != naming.FieldManager && !strings.Contains(manager, "helm") })
}

// isGenerated reports whether the password must not replace one that the data has, because the user has chosen it in neither Secret.
func (s chartSecrets) isGenerated() bool {
	password := valueOf(s.chart, chartPasswordKey)
	chosenInRoot := Password(s.root) == password && password != "" && !isGenerated(s.root, KeyPassword)
	return strings.HasPrefix(password, provisionalPrefix) || password != "" && isGenerated(s.chart, chartPasswordKey) && !chosenInRoot
}

// checkChartSecret records whether the root Secret, which has been read, needs a write or has a generated password.
func (a *State) checkChartSecret(ctx context.Context, live client.Reader, c resources.Cluster) error {
	name := c.Names().RootPassword().Name
	secrets, err := readChartSecrets(ctx, live, c, a.secrets[name])
	if password, due := secrets.wanted(c); due && a.Wanted {
		if a.SecretsDue = append(a.SecretsDue, name); password != "" {
			a.OwnersDue = append(a.OwnersDue, name)
		}
	}
	if secrets.isGenerated() {
		a.GeneratedRoot = name
	}
	return err
}

// writeChartSecrets gives both Secrets the same password. The chart's Secret has no owner, because the PVCs may outlive the cluster.
func writeChartSecrets(ctx context.Context, w *kube.Writer, c resources.Cluster, name string) error {
	chart := &corev1.Secret{}
	exists, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: c.Namespace, Name: name}, chart)
	if err != nil {
		return err
	} else if !exists {
		chart = nil
	}
	secrets, err := readChartSecrets(ctx, w.Live, c, chart)
	password, due := secrets.wanted(c)
	password = cmp.Or(password, randomSecret())
	data := map[string][]byte{chartPasswordKey: []byte(password)}
	switch {
	case err != nil:
	case !due:
		err = &kube.StaleError{What: "Secret " + name + " is already up to date"}
	case !exists:
		err = w.Create(ctx, &corev1.Secret{Type: corev1.SecretTypeOpaque, Data: data, ObjectMeta: metav1.ObjectMeta{
			Namespace: c.Namespace, Name: name, Labels: c.Names().KeptLabels(),
			Annotations: map[string]string{chartGeneratedAnnotation: "true"},
		}})
	case valueOf(chart, chartPasswordKey) != password:
		filled := chart.DeepCopy()
		filled.Data = data
		if err = w.Patch(ctx, chart, filled); err == nil && isHelmRelease(c) {
			err = disown(ctx, w, filled) // Helm 4 would refuse to change a field that the operator owns.
		}
	}
	if err != nil || secrets.rootIsTaken {
		return err
	}
	root := AuthSecret(c, c.Names().DefaultRootSecret(), password)
	root.Data[chartPasswordKey] = data[chartPasswordKey]
	if !secrets.isGiven() {
		return w.WriteSecret(ctx, root, secrets.root)
	}
	root.Data[givenKey] = []byte(password)
	if earlier := Password(secrets.root); earlier != "" {
		root.Data[KeyPassword], root.Data[chartPasswordKey] = []byte(earlier), secrets.root.Data[chartPasswordKey]
	}
	if err := w.WriteSecret(ctx, root, secrets.root); err != nil {
		return err
	}
	return disown(ctx, w, root) // After a rollback, the earlier password must replace this one, which a generated one would not.
}

// disown removes the operator from the field managers of the data in a Secret that it has just written.
func disown(ctx context.Context, w *kube.Writer, secret *corev1.Secret) error {
	for i := range secret.ManagedFields {
		if secret.ManagedFields[i].Manager == naming.FieldManager {
			// The API server stops recording the managers of an object that has none.
			secret.ManagedFields[i].FieldsV1 = metav1.NewFieldsV1(`{"f:type":{}}`)
		}
	}
	return w.Patch(ctx, secret, secret)
}
