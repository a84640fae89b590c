package operate

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestConnect_FollowsTheSpec(t *testing.T) {
	demo, plain := plugintest.ClusterOf("demo", 3), plugintest.ClusterOf("plain", 3)
	demo.Spec.Security.TLS.Client.Mode, plain.Spec.Security.TLS.Client.Mode = v1alpha1.ClientTLSRequired, v1alpha1.ClientTLSDisabled
	demo.Spec.Security.Auth.Mode, plain.Spec.Security.NetworkPolicy.Mode = "Enabled", v1alpha1.NetworkPolicyEnabled
	demo.Spec.Security.Auth.Users = []v1alpha1.AuthUser{{Name: "web"}, {Name: "app", PasswordSecret: &v1alpha1.AuthPasswordSecret{}}}
	k := plugintest.ClientWith(t, demo, plain)
	for _, test := range []struct{ arguments, has, lacks string }{
		{"demo --from shop --etcd-user web", "--from=default/demo-user-web-tls", "NetworkPolicy"},
		{"demo --from shop --etcd-user web --limits cpu=1", `"limits":{"cpu":"1"`, "200m"},
		{"demo --from shop --etcd-user app --secret-name etcd", "--from=default/demo-login-tls, --namespace=shop, --to=etcd", "demo-user"},
		{"plain --from 123", `kubernetes.io/metadata.name: "123"`, "Deployment"},
		{"demo --from shop", "--etcd-user", "kind:"},
		{"demo --from default", "directly", "kind:"},
		{"demo --from a}", "--from is", "kind:"},
		{"demo --from shop --secret-name a,b", "--secret-name is", "kind:"},
	} {
		output, err := run(t, k, "connect --image operator:1 "+test.arguments)
		if output = fmt.Sprint(output, err); !strings.Contains(output, test.has) || strings.Contains(output, test.lacks) {
			t.Errorf("%s: want %q and no %q in:\n%s", test.arguments, test.has, test.lacks, output)
		}
	}
}

func TestConnect_OnlyAGeneratedCAOwnsTheAccess(t *testing.T) {
	own := &v1alpha1.ClientCertificateSource{CA: &v1alpha1.CertificateSecret{Name: "own"}}
	for name, test := range map[string]struct {
		source         *v1alpha1.ClientCertificateSource
		secret, flags  string
		owners         int
		outputContains string
	}{
		"generated":       {secret: "demo-client-ca", flags: " --apply", owners: 2},
		"the user's":      {source: own, secret: "demo-client-ca", flags: " --apply"},
		"not created yet": {secret: "other", flags: " --apply", outputContains: "will outlive"},
		"printed for Git": {secret: "demo-client-ca"},
	} {
		demo := plugintest.ClusterOf("demo", 3)
		demo.Spec.Security.TLS.Client.Source = test.source
		ca := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: test.secret, UID: "1"}}
		k := plugintest.ClientWith(t, demo, ca)
		output, err := run(t, k, "connect demo --image operator:1 --from shop"+test.flags)
		if err != nil || !strings.Contains(output, test.outputContains) || strings.Contains(output, "ownerReferences") {
			t.Errorf("%s: got %v:\n%s", name, err, output)
		}
		role := &rbacv1.Role{}
		err = k.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "demo-client-tls-for-shop"}, role)
		if (err == nil) != (test.flags != "") || len(role.OwnerReferences) != test.owners {
			t.Errorf("%s: the Role has the owners %v, want %d: %v", name, role.OwnerReferences, test.owners, err)
		}
	}
}
