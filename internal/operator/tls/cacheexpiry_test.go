package tls_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

// silent is an etcd of which no member answers.
type silent struct{ migration.Etcd }

func (silent) Observe(context.Context, []etcd.Endpoint) state.Etcd { return state.Etcd{} }

func (silent) Statuses(context.Context, []etcd.Endpoint) []state.MemberStatus { return nil }

func (silent) ReadAuth(context.Context, string, etcd.AuthQuestion) (state.AuthStore, error) {
	return state.AuthStore{}, nil
}

func (silent) Hashes(context.Context, []etcd.Endpoint, int64) ([]state.DataHash, error) {
	return nil, nil
}

func (m silent) Digests(ctx context.Context, endpoints []etcd.Endpoint, _ task.Memory) ([]state.DataHash, error) {
	return m.Hashes(ctx, endpoints, 0)
}

func (silent) Compacted(context.Context, etcd.Endpoint, int64) (bool, error) { return false, nil }

func (silent) Peers(context.Context, etcd.Endpoint) ([]string, error) { return nil, nil }

func (silent) Followers(context.Context, etcd.Endpoint) ([]string, error) { return nil, nil }

func (silent) Metrics(context.Context, etcd.Endpoint) (etcd.Metrics, error) {
	return etcd.Metrics{}, errors.New("it does not say")
}

func (silent) LargestPrefixes(context.Context, string, task.Memory) ([]v1alpha1.KeyPrefix, error) {
	return nil, nil
}

// A cluster that is being changed is looked at many times a second: its Secrets are read once in ten seconds then, but each time while
// anything about them has to be changed.
func TestSecretsOfAClusterInMotion(t *testing.T) {
	o := secured()
	s := executortest.NewServer(t, o.Desired.DeepCopy())
	var reads atomic.Int32 // Many are read at once.
	s.Fail = func(verb string, object client.Object) error {
		if _, secret := object.(*corev1.Secret); secret && verb == "get" {
			reads.Add(1)
		}
		return nil
	}
	now := noon
	observer := observe.Reader{Reader: &kube.Reader{Cache: s, Live: s, Domain: "cluster.local", Now: func() time.Time { return now }}, Etcd: silent{}}
	cluster := o.Desired.EtcdCluster
	progressing := func(status metav1.ConditionStatus) {
		cluster.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionProgressing, Status: status}}
	}
	look := func(what string, wantReads bool) {
		t.Helper()
		reads.Store(0)
		if _, err := observer.Observe(t.Context(), cluster); err != nil {
			t.Fatal(err)
		}
		if read := reads.Load(); (read > 0) != wantReads {
			t.Errorf("%s: %d Secrets were read", what, read)
		}
	}
	progressing(metav1.ConditionTrue)
	look("nothing has been made", true)
	look("nothing has been made yet", true)
	settle(t, s, o, state.PlaneClient)
	settle(t, s, o, state.PlanePeer)
	look("all has been made", true)
	look("at once again", false)
	now = now.Add(9 * time.Second)
	look("9 s later", false)
	now = now.Add(time.Second)
	look("10 s later", true)
	cluster.Spec.Security.TLS.Client.DNSNames = append(cluster.Spec.Security.TLS.Client.DNSNames, "etcd.example.com")
	cluster.Generation++
	look("a name is asked for that no certificate has", false)
	look("which has to be made", true)
	settle(t, s, o, state.PlaneClient)
	look("it has been made", true)
	look("at once again", false)
	progressing(metav1.ConditionFalse)
	look("the last look of many", false)
	look("the cluster is at rest", true)
}

// TestARoundThatFailsRemembersNoHalf: if only one plane could be read, the next look reads the other one. Without it, members would be restarted to trust
// nobody there.
func TestARoundThatFailsRemembersNoHalf(t *testing.T) {
	o := secured()
	s := executortest.NewServer(t, o.Desired.DeepCopy())
	observer := observe.Reader{Reader: &kube.Reader{Cache: s, Live: s, Domain: "cluster.local", Now: func() time.Time { return noon }}, Etcd: silent{}}
	cluster := o.Desired.EtcdCluster
	cluster.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionProgressing, Status: metav1.ConditionTrue}}
	settle(t, s, o, state.PlaneClient)
	settle(t, s, o, state.PlanePeer)
	if _, err := observer.Observe(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	cluster.Spec.Security.TLS.Peer.Source = &v1alpha1.PeerCertificateSource{Secrets: &v1alpha1.PeerCertificateSecrets{Member: v1alpha1.CertificateSecret{Name: "given"}}}
	cluster.Generation++
	s.Fail = func(verb string, object client.Object) error {
		if _, secret := object.(*corev1.Secret); secret && verb == "get" {
			return executortest.ErrBroken
		}
		return nil
	}
	if _, err := observer.Observe(t.Context(), cluster); !errors.Is(err, executortest.ErrBroken) {
		t.Fatalf("a Secret cannot be read, and the error is %v", err)
	}
	s.Fail = nil
	seen, err := observer.Observe(t.Context(), cluster)
	if err != nil || len(seen.Planes) != 2 || seen.Desired.Trust[state.PlanePeer] == "" {
		t.Errorf("there are %d planes, and members trust %q: %v", len(seen.Planes), seen.Desired.Trust[state.PlanePeer], err)
	}
}
