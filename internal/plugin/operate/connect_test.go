package operate

import (
	"fmt"
	"strings"
	"testing"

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
