package resources

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// etcd reads its JWT signing key only at startup. A key's name in the Secret is derived from its content, and a pod mounts one key by
// name. A new key therefore changes the member hash, and a pod cannot start with a stale key from the kubelet's cache.
const (
	signingKeyVolume = "etcd-token-key"
	signingKeyMount  = "/var/lib/etcd-token-key"
	signingKeyFile   = "key"
)

// defaultTokenTTL is one year, in seconds. Unlike a simple token, a JWT expires even while it is in use, and some clients do not log
// in again in time: Patroni 3.0 demotes its primary. With etcd's default that would happen every five minutes.
const defaultTokenTTL = "31536000"

// TokenKeySecret builds the Secret with the given JWT signing keys.
func (c Cluster) TokenKeySecret(keys map[string][]byte) *corev1.Secret {
	return &corev1.Secret{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: c.Names().Meta(c.Names().TokenKeySecretName(), c.Names().Labels()),
		Type:       corev1.SecretTypeOpaque,
		Data:       keys,
	}
}

// TokenKeyName is the name under which a signing key is stored for the key version in the spec. The name of a user's key ends in a dot and its
// signing method.
func (c Cluster) TokenKeyName(key []byte) string {
	tokens := c.Spec.Security.Auth.Tokens
	name := fmt.Sprintf("v%d-%s", tokens.KeyVersion, naming.Hash(key))
	if given := tokens.SigningKey; given != nil {
		name += "-" + naming.Hash(given) + "." + given.Method
	}
	return name
}

// TokenMethod is the method with which members sign JWTs. It is empty with simple tokens.
func (c Settings) TokenMethod() string {
	if c.TokenKey == "" {
		return ""
	}
	return TokenMethodOf(c.TokenKey)
}

// TokenMethodOf returns the signing method of the key with a name.
func TokenMethodOf(name string) string {
	_, method, _ := strings.Cut(name, ".")
	return cmp.Or(method, "HS256")
}

// CurrentTokenKey returns the name of the stored key for the key version in the spec, or "" if there is none.
func (c Cluster) CurrentTokenKey(keys map[string][]byte) string {
	tokens, copied := c.Spec.Security.Auth.Tokens, ""
	for _, name := range slices.Sorted(maps.Keys(keys)) {
		switch wanted := c.TokenKeyName(keys[name]); {
		case name == wanted:
			return name
		case tokens.SigningKey == nil && strings.HasPrefix(name, wanted+"-"):
			copied = name // A manifest that no longer names the user's key does not replace it with a generated one.
		}
	}
	return copied
}

// WantsJWT reports whether members should issue JWTs, given the specs of their pods and pod templates. If the token type is unset,
// existing members keep theirs, so that neither an operator upgrade nor enabling authentication restarts them. Existing data
// keeps the type that is remembered for it.
func (c Cluster) WantsJWT(members []corev1.PodSpec, remembered v1alpha1.AuthTokenType) bool {
	auth := c.Spec.Security.Auth
	switch {
	case auth.Tokens.Type != "":
		return auth.Tokens.Type == v1alpha1.AuthTokenJWT
	case auth.Tokens.SigningKey != nil:
		return true
	case len(members) > 0:
		return len(TokenKeysOf(members)) > 0
	case remembered != "":
		return remembered == v1alpha1.AuthTokenJWT
	case c.Spec.Migration != nil:
		return false // The source would reject tokens that are signed with a generated key.
	}
	return c.WantsAuth() || len(auth.Users) > 0
}

// TokenKeysOf returns the names of the signing keys that the pods mount.
func TokenKeysOf(pods []corev1.PodSpec) (names []string) {
	for _, pod := range pods {
		for _, volume := range pod.Volumes {
			if from := volume.Secret; volume.Name == signingKeyVolume && from != nil && len(from.Items) == 1 {
				names = append(names, from.Items[0].Key)
			}
		}
	}
	return names
}

// tokenSetting is the value of etcd's auth-token flag. Every member both signs and verifies, so an asymmetric key would only add
// CPU time to each request. etcd itself applies auth-token-ttl only to simple tokens.
func (c Settings) tokenSetting() string {
	ttl := cmp.Or(strings.TrimLeft(string(c.Spec.Config["auth-token-ttl"]), "0"), defaultTokenTTL)
	return fmt.Sprintf("jwt,sign-method=%s,priv-key=%s/%s,ttl=%ss", c.TokenMethod(), signingKeyMount, signingKeyFile, ttl)
}

// tokenKeyVolumes returns the volume with the signing key and its mount, or nothing with simple tokens.
func (c Settings) tokenKeyVolumes() ([]corev1.Volume, []corev1.VolumeMount) {
	if c.TokenKey == "" {
		return nil, nil
	}
	source := &corev1.SecretVolumeSource{
		SecretName: c.TokenKeySecretName(), Items: []corev1.KeyToPath{{Key: c.TokenKey, Path: signingKeyFile}}, DefaultMode: ptr.To[int32](0o440),
	}
	return []corev1.Volume{{Name: signingKeyVolume, VolumeSource: corev1.VolumeSource{Secret: source}}},
		[]corev1.VolumeMount{{Name: signingKeyVolume, MountPath: signingKeyMount, ReadOnly: true}}
}
