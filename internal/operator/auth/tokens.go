package auth

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// TokenKeys is the state of a cluster's JWT signing keys. It is empty with simple tokens.
type TokenKeys struct {
	state.Tokens
	// Secret is nil if it does not exist or belongs to something else.
	Secret *corev1.Secret
	// Needed are the stored keys that are current or still mounted by a member.
	Needed map[string][]byte
	// next is the name of the key for pod templates.
	next string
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
	if !c.WantsJWT(members) {
		return keys, nil
	}
	if keys.Secret, keys.Problem, err = ReadAuthSecret(ctx, live, c, c.TokenKeySecretName()); err != nil {
		return keys, err
	}
	var stored map[string][]byte
	if keys.Secret != nil {
		stored = keys.Secret.Data
	}
	current, mounted := c.CurrentTokenKey(stored), resources.TokenKeysOf(members)
	keys.Needed = map[string][]byte{}
	for name, key := range stored {
		if name == current || slices.Contains(mounted, name) {
			keys.Needed[name] = key
		}
	}
	if keys.Problem.IsZero() && (current == "" || len(keys.Needed) < len(stored) || !metav1.IsControlledBy(keys.Secret, c.EtcdCluster)) {
		keys.SecretDue = c.TokenKeySecretName()
	}
	// Until the new key is stored, members keep their pod templates.
	if keys.next = current; current == "" && len(mounted) > 0 {
		keys.next = mounted[0]
	}
	keys.JWT, keys.AwaitsFirstKey = true, current == "" && len(members) == 0
	return keys, nil
}
