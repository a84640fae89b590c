package tls

import (
	"context"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// certificateReader reads what there is of a cluster's certificates. A cluster that is being changed is looked at many times a second, and one whose
// members do not answer every few seconds. Each has up to ten Secrets, which cannot be watched: the operator may only read them by name. So it remembers
// those that it has written itself for [readSecretsEvery], as long as nothing about them has to be changed. Before they are written they are read anew.
type certificateReader struct {
	// Reader reads from the API server.
	client.Reader
	cache  client.Reader
	owner  resources.Cluster
	readAt time.Time
	// mutex guards the Secrets, of which many are read at once.
	mutex   sync.Mutex
	secrets map[client.ObjectKey]*corev1.Secret
	// planes are what has become of them, for the cluster as it was then.
	planes  []certificates.Plane
	cluster secured
}

// secured is what decides about the certificates of a cluster beside its Secrets.
type secured struct {
	generation  int64
	annotations map[string]string
	aliases     []v1alpha1.ServiceAliasStatus
	peersBoth   bool
	usages      map[state.PlaneName]certificates.Usage
}

// Get implements client.Reader.
func (r *certificateReader) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	switch object := object.(type) {
	case *corev1.ConfigMap:
		// ConfigMaps with trusted authorities are named by their content, and so never change: a copy in the cache is right.
		if err := r.cache.Get(ctx, key, object, options...); !apierrors.IsNotFound(err) {
			return err
		}
	case *corev1.Secret:
		if known := r.secret(key); known != nil {
			known.DeepCopyInto(object)
			return nil
		}
		err := r.Reader.Get(ctx, key, object, options...)
		if err == nil && object.DeletionTimestamp == nil && (metav1.IsControlledBy(object, r.owner) || r.owner.IsRetained(object)) {
			r.mutex.Lock()
			defer r.mutex.Unlock()
			r.secrets[key] = object.DeepCopy()
		}
		return err
	}
	return r.Reader.Get(ctx, key, object, options...)
}

// secret is a Secret that is remembered, or nil.
func (r *certificateReader) secret(key client.ObjectKey) *corev1.Secret {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	return r.secrets[key]
}

// certificates is the reader for a cluster: the one of the last look, or a new one.
func (r *Reader) certificates(c resources.Cluster) *certificateReader {
	if reader := r.Memory.secrets.Load(); reader != nil && r.Now().Sub(reader.readAt).Abs() < kube.ReadSecretsEvery {
		return reader
	}
	return &certificateReader{Reader: r.Live, cache: r.Cache, owner: c, readAt: r.Now(), secrets: map[client.ObjectKey]*corev1.Secret{}}
}

// remember keeps a reader for the next look, if that is soon: if the cluster is being changed, or in trouble, and its certificates are not.
func (r *Reader) remember(reader *certificateReader, recorded state.Report, planes []certificates.Plane) {
	soon := slices.ContainsFunc(recorded.Conditions, func(condition reporting.Condition) bool {
		waits := recorded.Rollout != nil && recorded.Rollout.Phase != v1alpha1.RolloutActive
		return (condition.Type == v1alpha1.ConditionProgressing && !waits || condition.Type == v1alpha1.ConditionDegraded) && condition.Status == reporting.True
	})
	cached := &r.Memory.secrets
	if !soon || slices.ContainsFunc(planes, func(p certificates.Plane) bool { return !p.IsSettled() }) {
		cached.Store(nil)
	} else if cached.Swap(reader) != reader {
		// It takes about as much memory as the rest of the cluster, and the next reconcile may be minutes away.
		time.AfterFunc(kube.ReadSecretsEvery, func() { cached.CompareAndSwap(reader, nil) })
	}
}
