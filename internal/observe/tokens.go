package observe

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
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
func ReadTokenKeys(ctx context.Context, live client.Reader, c render.Cluster) (TokenKeys, error) {
	members, err := memberPodSpecs(ctx, live, c)
	if err != nil {
		return TokenKeys{}, err
	}
	return readTokenKeys(ctx, live, c, members)
}

func readTokenKeys(ctx context.Context, live client.Reader, c render.Cluster, members []corev1.PodSpec) (keys TokenKeys, err error) {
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
	current, mounted := c.CurrentTokenKey(stored), render.TokenKeysOf(members)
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

// memberPodSpecs reads the specs of the members' pod templates and pods.
func memberPodSpecs(ctx context.Context, reader client.Reader, c render.Cluster) ([]corev1.PodSpec, error) {
	workloads, err := Workloads(ctx, reader, c)
	if err != nil {
		return nil, err
	}
	pods, err := Pods(ctx, reader, c)
	return clusterObjects{workloads: workloads, pods: pods}.podSpecs(c), err
}

// podSpecs returns the specs of the members' pod templates and pods.
func (h clusterObjects) podSpecs(c render.Cluster) (specs []corev1.PodSpec) {
	for i := range h.workloads {
		if isMember(c, h.workloads[i].Name) {
			specs = append(specs, h.workloads[i].Spec.Template.Spec)
		}
	}
	for i := range h.pods {
		if IsMemberPod(c, &h.pods[i]) {
			specs = append(specs, h.pods[i].Spec)
		}
	}
	return specs
}

// usesSimpleTokens reports whether clients of the cluster get simple tokens when they log in.
func (o *Observer) usesSimpleTokens(ctx context.Context, c render.Cluster) (bool, error) {
	if !c.WantsAuth() {
		return false, nil
	}
	members, err := memberPodSpecs(ctx, o.Live, c)
	return !c.WantsJWT(members), err
}
