package migrate

import (
	"strings"
	"testing"

	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// The permanent policy of this cluster, db-migration-ingress, also has "-migration" in its name.
func TestCleanUp_NamesTheTemporaryPolicyUnderGitOps(t *testing.T) {
	var out strings.Builder
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{
		Name: "db-migration", Annotations: map[string]string{"argocd.argoproj.io/tracking-id": "shop"},
	}}
	(&stageChange{cluster: cluster, out: &out}).cleanUp(t.Context(), true)
	if want := "NetworkPolicy db-migration-migration "; !strings.Contains(out.String(), want) {
		t.Errorf("got %q, want it to contain %q", out.String(), want)
	}
}

func TestCleanUp_NamesSpecMigrationOnlyWhileItExists(t *testing.T) {
	for _, migration := range []*v1alpha1.MigrationSpec{{}, nil} {
		var out strings.Builder
		cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Name: "db", Annotations: map[string]string{"argocd.argoproj.io/tracking-id": "shop"}}}
		cluster.Spec.Migration = migration
		(&stageChange{cluster: cluster, out: &out}).cleanUp(t.Context(), false)
		if strings.Contains(out.String(), "spec.migration") != (migration != nil) || !strings.Contains(out.String(), "NetworkPolicy db-migration ") {
			t.Errorf("with spec.migration %v, got %q", migration, out.String())
		}
	}
}

func TestConfirmCompleted_DeletesTheTemporaryPolicyOnlyIfItIsReplaced(t *testing.T) {
	for mode, remaining := range map[v1alpha1.NetworkPolicyMode]int{v1alpha1.NetworkPolicyEnabled: 2, v1alpha1.NetworkPolicyDisabled: 3} {
		cluster, builder := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "db"}}, fake.NewClientBuilder()
		cluster.Spec.Security.NetworkPolicy.Mode = mode
		for _, name := range []string{"db", "db-ingress", "db-migration"} {
			builder.WithObjects(&networkingv1.NetworkPolicy{
				ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name, Labels: map[string]string{labelCreatedFor: "db"}},
			})
		}
		var out strings.Builder
		k, policies := &cli.Client{Client: builder.Build(), Namespace: "shop"}, &networkingv1.NetworkPolicyList{}
		(&stageChange{k, cluster, cli.Waiting{Enabled: true}, &out}).confirmCompleted(t.Context())
		if err := k.List(t.Context(), policies); err != nil || len(policies.Items) != remaining || strings.Contains(out.String(), "spec.migration") {
			t.Errorf("%s: %d policies remain, want %d: %v\n%s", mode, len(policies.Items), remaining, err, &out)
		}
	}
}
