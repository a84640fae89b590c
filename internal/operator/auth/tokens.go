package auth

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/rsa"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/keyutil"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// TokenKeys is the state of a cluster's JWT signing keys. It is empty with simple tokens.
type TokenKeys struct {
	state.Tokens
	// Secret is nil if it does not exist or belongs to something else.
	Secret *corev1.Secret
	// Needed are the stored keys that are current or still mounted by a member.
	Needed map[string][]byte
	// Given is the key in spec.security.auth.tokens.signingKey, if it has not been copied yet.
	Given []byte
	// current is the name of the stored key that matches the spec, if any. next is the key for pod templates.
	current, next string
	history       keyHistory
	// mounted are the names of the keys in the members' pods and pod templates.
	mounted []string
	// fromSpec reports whether the spec names a signing key, which only the user can replace.
	fromSpec bool
	// retained reports whether the Secret has no owner on purpose.
	retained bool
}

// ReadTokenKeys reads the signing keys and the members that use them, without a cache.
func ReadTokenKeys(ctx context.Context, live client.Reader, c resources.Cluster) (TokenKeys, error) {
	members, err := inventory.MemberPodSpecs(ctx, live, c)
	if err != nil {
		return TokenKeys{}, err
	}
	return readTokenKeys(ctx, live, c, members)
}

func readTokenKeys(ctx context.Context, live client.Reader, c resources.Cluster, members []corev1.PodSpec) (keys TokenKeys, err error) {
	mounted := resources.TokenKeysOf(members)
	if keys.JWT, err = inventory.WantsJWT(ctx, live, c, members); err != nil || !keys.JWT && len(mounted) == 0 {
		return keys, err
	}
	if keys.Secret, keys.Problem, err = ReadAuthSecret(ctx, live, c, c.Names().TokenKeySecretName()); err != nil {
		return keys, err
	}
	stored, err := keys.readStored(ctx, live, c, len(members) > 0)
	if err != nil {
		return keys, err
	}
	current := keys.history.currentKey(c, stored)
	keys.current, keys.fromSpec = current, c.Spec.Security.Auth.Tokens.SigningKey != nil
	keys.Needed, keys.mounted = map[string][]byte{}, mounted
	for name, key := range stored {
		if name == current || slices.Contains(mounted, name) {
			keys.Needed[name] = key
		}
	}
	if keys.Problem.IsZero() && current == "" {
		if keys.Given, keys.Problem, err = readSigningKey(ctx, live, c); err != nil {
			return keys, err
		}
	}
	if keys.Problem.IsZero() && keys.mustBeWritten(c, len(stored)) {
		keys.SecretDue = c.Names().TokenKeySecretName()
	}
	if !keys.JWT { // The key is only kept for the members that have yet to switch to simple tokens.
		return keys, nil
	}
	// Until the new key is stored, members keep their pod templates.
	if keys.next = current; current == "" && len(mounted) > 0 {
		keys.next = mounted[0]
	}
	keys.AwaitsFirstKey = current == "" && len(members) == 0
	return keys, nil
}

// mustBeWritten reports whether the Secret with this many keys lacks one, has an unused one, or has the wrong owner.
func (k *TokenKeys) mustBeWritten(c resources.Cluster, stored int) bool {
	return k.current == "" || len(k.lost(k.current)) > 0 || len(k.Needed) < stored ||
		!k.retained && !metav1.IsControlledBy(k.Secret, c.EtcdCluster)
}

// readStored returns the keys in the Secret, and records its history and whether it is retained.
// Retained keys count only together with their
// data, because a new database must not accept the tokens of an earlier one.
func (k *TokenKeys) readStored(ctx context.Context, live client.Reader, c resources.Cluster, hasMembers bool) (map[string][]byte, error) {
	if k.Secret == nil {
		return nil, nil
	}
	if c.IsRetained(k.Secret) && !hasMembers {
		if pvcs, err := inventory.Claims(ctx, live, c); err != nil || !inventory.HaveData(pvcs) {
			return nil, err
		}
	}
	k.retained = c.IsRetained(k.Secret) && c.RetainsSecret(k.Secret.Name)
	k.history = parseKeyHistory(k.Secret.Annotations[naming.AnnotationKeyHistory])
	return k.Secret.Data, nil
}

// lost returns the names of the mounted keys that the Secret lacks, and that the current key can stand in for. Pods then
// start with that key, without waiting for a rolling update.
func (k *TokenKeys) lost(current string) []string {
	return slices.DeleteFunc(slices.Clone(k.mounted), func(name string) bool {
		return len(k.Needed[name]) > 0 || !fitsMethod(k.Needed[current], resources.TokenMethodOf(name))
	})
}

// isOutdated reports whether a running pod has started with other tokens than the next one gets.
func (k *TokenKeys) isOutdated(pod *corev1.Pod, started time.Time) bool {
	mounted := resources.TokenKeysOf([]corev1.PodSpec{pod.Spec})
	switch {
	case len(mounted) == 0 || !k.JWT:
		return k.JWT || len(mounted) > 0
	case k.current == "" || mounted[0] == k.current:
		return false
	}
	// A process that is older than the Secret has read the key that was lost.
	return !bytes.Equal(k.Needed[mounted[0]], k.Needed[k.current]) || started.Before(k.Secret.CreationTimestamp.Time)
}

// readSigningKey reads the user's signing key, if the spec names one. etcd would not start with a key that it cannot parse.
func readSigningKey(ctx context.Context, live client.Reader, c resources.Cluster) ([]byte, reporting.Problem, error) {
	given, secret := c.Spec.Security.Auth.Tokens.SigningKey, &corev1.Secret{}
	if given == nil {
		return nil, reporting.Problem{}, nil
	}
	exists, err := kube.Read(ctx, live, client.ObjectKey{Namespace: c.Namespace, Name: given.Name}, secret)
	key, fault := secret.Data[given.Key], ""
	switch {
	case err != nil:
		return nil, reporting.Problem{}, err
	case !exists:
		fault = "does not exist"
	case !fitsMethod(key, given.Method):
		fault = fmt.Sprintf("has no private key for %s in the key %s", given.Method, given.Key)
	default:
		return key, reporting.Problem{}, nil
	}
	return nil, reporting.Problem{Reason: v1alpha1.ReasonSecretMissing, Message: fmt.Sprintf("Secret %s in spec.security.auth.tokens.signingKey %s", given.Name, fault)}, nil
}

func fitsMethod(key []byte, method string) bool {
	parsed, _ := keyutil.ParsePrivateKeyPEM(key) // HMAC keys are not PEM.
	switch parsed := parsed.(type) {
	case *rsa.PrivateKey:
		return !strings.HasPrefix(method, "ES")
	case *ecdsa.PrivateKey:
		return method == map[int]string{256: "ES256", 384: "ES384", 521: "ES512"}[parsed.Params().BitSize]
	}
	return len(key) > 0 && strings.HasPrefix(method, "HS")
}
