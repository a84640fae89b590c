package resources_test

import (
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

func TestCurrentTokenKey_KeepsAUsersKeyUntilTheNextVersion(t *testing.T) {
	c, key := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{}}, []byte("key")
	tokens := &c.Spec.Security.Auth.Tokens
	if err := yaml.UnmarshalStrict([]byte("signingKey: {name: jwt, key: key, method: RS256}"), tokens); err != nil {
		t.Fatal(err)
	}
	name := c.TokenKeyName(key)
	if tokens.SigningKey = nil; c.CurrentTokenKey(map[string][]byte{name: key}) != name {
		t.Error("a manifest without signingKey replaces the key")
	}
	if tokens.KeyVersion++; c.CurrentTokenKey(map[string][]byte{name: key}) != "" {
		t.Error("a new keyVersion keeps the key")
	}
}
