package tls

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// TestSecretsAreRemembered: for ten seconds, of a cluster that is looked at again soon and whose certificates are as they should be.
func TestSecretsAreRemembered(t *testing.T) {
	changing := certificates.Plane{Plane: state.Plane{Trust: state.TrustExact, HasNext: true}}
	for name, c := range map[string]struct {
		condition reporting.Condition
		planes    []certificates.Plane
		after     time.Duration
		want      bool
	}{
		"it is being changed":            {reporting.Condition{Type: v1alpha1.ConditionProgressing, Status: reporting.True}, nil, 9 * time.Second, true},
		"its members do not answer":      {reporting.Condition{Type: v1alpha1.ConditionDegraded, Status: reporting.True}, nil, 9 * time.Second, true},
		"they have not for long":         {reporting.Condition{Type: v1alpha1.ConditionDegraded, Status: reporting.True}, nil, 10 * time.Second, false},
		"its certificates are changed":   {reporting.Condition{Type: v1alpha1.ConditionDegraded, Status: reporting.True}, []certificates.Plane{changing}, time.Second, false},
		"all is well":                    {reporting.Condition{Type: v1alpha1.ConditionDegraded, Status: reporting.False}, nil, time.Second, false},
		"nothing is known of it for now": {reporting.Condition{}, nil, time.Second, false},
	} {
		now := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
		o, cluster := &Reader{Reader: &kube.Reader{Now: func() time.Time { return now }}, Memory: &Memory{}}, resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{}}
		reader := o.certificates(cluster)
		o.remember(reader, state.Report{Conditions: []reporting.Condition{c.condition}}, c.planes)
		now = now.Add(c.after)
		if got := o.certificates(cluster) == reader; got != c.want {
			t.Errorf("%s: its Secrets are remembered: %v", name, got)
		}
	}
}

// answersTogether is an API server that answers once all have asked.
type answersTogether struct {
	client.Reader
	owner   metav1.Object
	waiting sync.WaitGroup
}

func (a *answersTogether) Get(_ context.Context, key client.ObjectKey, object client.Object, _ ...client.GetOption) error {
	a.waiting.Done()
	a.waiting.Wait()
	object.SetName(key.Name)
	object.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(a.owner, v1alpha1.GroupVersion.WithKind("EtcdCluster"))})
	return nil
}

// TestSecretsAreReadAtOnce: all of a cluster's Secrets are asked for before the first answer, and each is remembered. Go ends a program that writes a map
// twice at the same time.
func TestSecretsAreReadAtOnce(t *testing.T) {
	cluster := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", UID: types.UID("1")}}}
	names := make([]string, 2000)
	for i := range names {
		names[i] = fmt.Sprint("secret-", i)
	}
	server := &answersTogether{owner: cluster}
	server.waiting.Add(len(names))
	reader := (&Reader{Reader: &kube.Reader{Live: server, Now: time.Now}, Memory: &Memory{}}).certificates(cluster)
	for range 2 { // The second time nobody asks the API server, which would panic.
		secrets, err := ReadSecrets(t.Context(), reader, cluster, names)
		if err != nil || len(secrets) != len(names) {
			t.Fatalf("%d of %d Secrets were read: %v", len(secrets), len(names), err)
		}
	}
}
