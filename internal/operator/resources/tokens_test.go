package resources_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

func TestTokenSetting_UsesConfiguredTTL(t *testing.T) {
	for configured, want := range map[v1alpha1.ConfigValue]string{"": "31536000s", "0": "31536000s", "600": "600s"} {
		c := resourcetest.Plain()
		c.TokenKey = "v0-abc"
		if configured != "" {
			c.Spec.Config = map[string]v1alpha1.ConfigValue{"auth-token-ttl": configured}
		}
		got := c.Objects()[0].(*corev1.ConfigMap).Data["ETCD_AUTH_TOKEN"]
		if want := "jwt,sign-method=HS256,priv-key=/var/lib/etcd-token-key/key,ttl=" + want; got != want {
			t.Errorf("auth-token-ttl %q: got %q, want %q", configured, got, want)
		}
	}
}
