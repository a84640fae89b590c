package migration_test

import (
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

func TestSource_TriesTheSamePasswordsAsAgents(t *testing.T) {
	for inSecret, passwords := range map[string][]string{
		"secret":   {"secret"},
		"secret\n": {"secret", "secret\n"},
		" ":        {" "},
	} {
		cluster := controllertest.Demo()
		cluster.Spec.Migration = &v1alpha1.MigrationSpec{}
		cluster.Spec.Migration.Source.Endpoints = []v1alpha1.EtcdEndpoint{"http://old.default.svc:2379"}
		cluster.Spec.Migration.Source.CredentialsSecret = &v1alpha1.SecretName{Name: "old-root"}
		s := controllertest.NewSituation(t, cluster, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: cluster.Namespace, Name: "old-root"},
			Data:       map[string][]byte{"username": []byte("root\n"), "password": []byte(inSecret)},
		})
		reader := migration.Reader{Reader: &kube.Reader{Cache: s, Live: s, Now: time.Now}}
		source, err := reader.Source(t.Context(), resources.Cluster{EtcdCluster: cluster})
		if err != nil || len(source.Endpoints) != 1 {
			t.Fatalf("got %+v, %v", source, err)
		}
		var want []etcd.UserPassword
		for _, password := range passwords {
			want = append(want, etcd.UserPassword{User: "root", Password: password})
		}
		if got := source.Endpoints[0].Login.Users; !slices.Equal(got, want) {
			t.Errorf("got the logins %q, want %q", got, want)
		}
	}
}
