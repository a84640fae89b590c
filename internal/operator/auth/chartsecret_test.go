package auth_test

import (
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

const chartKey = "etcd-root-password"

// useChartSecret names the Secret shop as the cluster chart does without lookup.
func useChartSecret(cluster *v1alpha1.EtcdCluster) {
	metav1.SetMetaDataAnnotation(&cluster.ObjectMeta, "etcd-cluster/generated-secret", "shop")
	cluster.Spec.Security.Auth.RootSecret = &v1alpha1.AuthSecret{Name: "shop", Key: chartKey}
}

// chartSecret returns that Secret. If there is a password, the field manager has written it.
func chartSecret(password, manager string) *corev1.Secret {
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: "shop", Annotations: map[string]string{"etcd-cluster/generated": "true"},
	}}
	if password != "" {
		secret.Data = map[string][]byte{chartKey: []byte(password)}
		secret.ManagedFields = []metav1.ManagedFieldsEntry{{
			Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: "v1", FieldsType: "FieldsV1",
			FieldsV1: metav1.NewFieldsV1(`{"f:data":{"f:` + chartKey + `":{}}}`),
		}}
	}
	return secret
}

func TestChartSecret_IsDueOnlyWithoutAPassword(t *testing.T) {
	for name, c := range map[string]struct {
		secret                  *corev1.Secret
		unasked, due, generated bool
	}{
		"missing":                  {due: true},
		"empty":                    {secret: chartSecret("", ""), due: true},
		"from an earlier chart":    {secret: chartSecret("old", "argocd-controller")},
		"from the operator":        {secret: chartSecret("new", naming.FieldManager), generated: true},
		"empty, but not marked":    {secret: &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "shop"}}},
		"missing, and is a user's": {unasked: true},
	} {
		s := asking(t)
		useChartSecret(s.Cluster)
		if c.unasked {
			clear(s.Cluster.Annotations)
		}
		objects := fake.NewClientBuilder().WithReturnManagedFields()
		if c.secret != nil {
			objects.WithObjects(c.secret)
		}
		reader := auth.Reader{Reader: &kube.Reader{Live: objects.Build(), Now: time.Now}, Memory: &auth.Memory{}}
		a, err := reader.Read(t.Context(), s.Render(), inventory.Objects{}, state.Report{})
		if err != nil {
			t.Fatal(err)
		}
		if slices.Contains(a.SecretsDue, "shop") != c.due || (a.GeneratedRoot == "shop") != c.generated {
			t.Errorf("%s: due are %v, and the generated one is %q", name, a.SecretsDue, a.GeneratedRoot)
		}
	}
}

func TestChartSecret_IsWrittenOnce(t *testing.T) {
	for _, rendered := range []bool{false, true} {
		s, o := executortest.NewServer(t), executortest.Observed()
		useChartSecret(o.Desired.EtcdCluster)
		if rendered {
			if err := s.Create(t.Context(), chartSecret("", "")); err != nil {
				t.Fatal(err)
			}
		}
		if err := as(s, o, executortest.Three(), authplan.WriteAuthSecret{Name: "shop"}); err != nil {
			t.Fatal(err)
		}
		first := authSecret(t, s, "shop")
		if len(first.Data[chartKey]) < 40 || len(first.OwnerReferences) > 0 || first.Annotations["etcd-cluster/generated"] != "true" {
			t.Errorf("rendered %v: got a password of %d bytes, and %+v", rendered, len(first.Data[chartKey]), first.ObjectMeta)
		}
		err := as(s, o, executortest.Three(), authplan.WriteAuthSecret{Name: "shop"})
		if !executortest.IsStale(err) || !slices.Equal(authSecret(t, s, "shop").Data[chartKey], first.Data[chartKey]) {
			t.Errorf("rendered %v: the password was written again: %v", rendered, err)
		}
	}
}
