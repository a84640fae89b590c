package migrate

import (
	"errors"
	"io"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func TestApplyAll_CorrectsCredentialsUntilAMemberHasJoined(t *testing.T) {
	for clusterID, want := range map[string]string{"": "right", "c1": "wrong"} {
		objects := func(value string) (*corev1.Secret, *v1alpha1.EtcdCluster) {
			name := metav1.ObjectMeta{Namespace: "shop", Name: "demo", Labels: map[string]string{labelCreatedFor: "demo"}}
			cluster := &v1alpha1.EtcdCluster{ObjectMeta: name, Status: v1alpha1.EtcdClusterStatus{ClusterID: clusterID}}
			cluster.Spec.Security.Auth.RootSecret = &v1alpha1.AuthSecret{Name: value}
			return &corev1.Secret{ObjectMeta: name, Data: map[string][]byte{"password": []byte(value)}}, cluster
		}
		secret, cluster := objects("right")
		k := &cli.Client{Namespace: "shop", Client: fake.NewClientBuilder().WithScheme(kinds.Scheme()).WithObjects(objects("wrong")).Build()}
		key := client.ObjectKeyFromObject(cluster)
		err := applyAll(t.Context(), k, "demo", []client.Object{secret, cluster}, io.Discard)
		if err := errors.Join(err, k.Get(t.Context(), key, secret), k.Get(t.Context(), key, cluster)); err != nil {
			t.Fatal(err)
		}
		if password, name := string(secret.Data["password"]), cluster.Spec.Security.Auth.RootSecret.Name; password != want || name != want {
			t.Errorf("with the cluster ID %q, the password is %s and the Secret is %s, want %s", clusterID, password, name, want)
		}
	}
}
