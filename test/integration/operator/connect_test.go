//go:build integration

package operator

import (
	"fmt"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestConnect_AccessEndsWithTheCA(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	cluster := s.running(1, secured, retain)
	s.sealed()
	app := env.NewNamespace(t)
	s.kubectlEtcd("connect", "demo", "--from", app, "--image", "unused:1", "--apply")
	name := "demo-client-tls-for-" + app

	s.delete(cluster)
	s.eventually("the member stops", patience, s.hasNoPods)
	s.running(1, secured, retain)
	role := &rbacv1.Role{}
	binding := &rbacv1.RoleBinding{}
	s.get(name, binding)
	s.eventually("the Role outlives the first EtcdCluster", patience, func() error {
		s.get(name, role)
		if len(role.OwnerReferences) > 1 {
			return fmt.Errorf("it has the owners %v", role.OwnerReferences)
		}
		return nil
	})

	s.paste(s.fromManual("storage.md", "Delete and recreate a cluster", "kubectl delete"))
	s.gone(role)
	s.gone(binding)
}

// Printed objects have no owner, like those of earlier releases.
func TestRetirement_EndsConnectionsWithoutAnOwner(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	app := env.NewNamespace(t)
	for _, name := range []string{"demo", "demo2"} {
		cluster := s.demo(1, secured, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Security.NetworkPolicy.Mode = v1alpha1.NetworkPolicyEnabled
			spec.Security.Auth.Mode = v1alpha1.AuthEnabled
			spec.Security.Auth.Users = []v1alpha1.AuthUser{{Name: "client"}, {Name: "web"}, withPassword("app")}
		})
		cluster.ObjectMeta = metav1.ObjectMeta{Namespace: s.namespace, Name: name}
		s.create(cluster)
		for _, user := range []string{"client", "web", "app"} {
			printed := s.kubectlEtcd("connect", name, "--from", app, "--image", "unused:1", "--etcd-user", user)
			inClusterNamespace, _, _ := strings.Cut(printed, "apiVersion: v1\nkind: ServiceAccount")
			s.paste("kubectl apply --filename - <<'EOF'\n" + inClusterNamespace + "EOF")
		}
	}
	s.retire()
	left := s.paste("kubectl get roles,rolebindings,networkpolicies --output name")
	if strings.Contains(left, "/demo-") || strings.Count(left, "/demo2-") != 7 {
		t.Errorf("want only the 7 objects of demo2, got:\n%s", left)
	}
}
