package execute_test

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/execute"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

// TestEviction: whom the others can spare the API server is asked for, so that no drain takes another one at that moment. With a
// resource version that is outdated it would count the pod as evicted for two minutes.
func TestEviction(t *testing.T) {
	s := executortest.NewServer(t, executortest.Ready(executortest.Pod("demo-0")), executortest.Pod("demo-1"), executortest.Pod("demo-2"))
	if _, err := s.Do(executortest.Three(), restartZero); err != nil {
		t.Fatal(err)
	}
	p := s.Preconditions["evicted demo-0-0"]
	if s.Exists(t, executortest.Pod("demo-0")) || p.UID == nil || *p.UID != "pod-of-demo-0" || p.ResourceVersion != nil || !slices.Equal(s.Writes, []string{"eviction demo-0-0"}) {
		t.Errorf("preconditions %+v, writes %v", p, s.Writes)
	}
}

// A crashing sidecar makes a pod unready although etcd is healthy. Without a PDB, nothing else stops the rolling update.
func TestRestart_WithoutPDBWaitsForReadyPods(t *testing.T) {
	o := executortest.Observed()
	o.Desired.Spec.PodDisruptionBudget.Mode = v1alpha1.PodDisruptionBudgetDisabled
	ready := func(member string) *corev1.Pod { return executortest.Ready(executortest.Pod(member)) }

	s := executortest.NewServer(t, ready("demo-0"), ready("demo-1"), executortest.Pod("demo-2"))
	if _, err := s.DoFor(o, executortest.Three(), restartZero); !kube.IsRetryable(err) || len(s.Writes) > 0 {
		t.Errorf("with an unready pod: error %v, writes %v", err, s.Writes)
	}
	s = executortest.NewServer(t, ready("demo-0"), ready("demo-1"), ready("demo-2"))
	if _, err := s.DoFor(o, executortest.Three(), restartZero); err != nil || s.Exists(t, executortest.Pod("demo-0")) {
		t.Errorf("with all pods ready: error %v, writes %v", err, s.Writes)
	}
}

// TestWhoIsNotReadyIsNotEvicted: if probes fail everywhere, no budget allows anything, also not the restarts that mend it. What others have to do meanwhile
// etcd has said.
func TestWhoIsNotReadyIsNotEvicted(t *testing.T) {
	s := executortest.NewServer(t, executortest.Pod("demo-0"), executortest.Pod("demo-1"), executortest.Pod("demo-2"))
	if _, err := s.Do(executortest.Three(), restartZero); err != nil || !slices.Equal(s.Writes, []string{"delete demo-0-0"}) {
		t.Errorf("%v, writes %v", err, s.Writes)
	}
}

// TestNothingToSpare: who has no vote, or runs alone, is in no budget's way.
func TestNothingToSpare(t *testing.T) {
	learner, alone := executortest.Three(), executortest.Three()
	learner.Live.List.Members[0].Learner = true
	alone.Live.List.Members, alone.Live.Statuses = alone.Live.List.Members[:1], alone.Live.Statuses[:1]
	for name, l := range map[string]*executortest.Members{"a learner": learner, "the only one": alone} {
		s := executortest.NewServer(t, executortest.Pod("demo-0"), executortest.Pod("demo-1"), executortest.Pod("demo-2"))
		if _, err := s.Do(l, plan.RestartMember{Member: "demo-0", PodUID: "pod-of-demo-0"}); err != nil || !slices.Equal(s.Writes, []string{"delete demo-0-0"}) {
			t.Errorf("%s: %v, writes %v", name, err, s.Writes)
		}
	}
}

// TestEvictionThatIsToWait: the client of Kubernetes waits by itself when the API server says when to ask again, which others would have
// to wait for as well.
func TestEvictionThatIsToWait(t *testing.T) {
	t.Parallel()
	asked := make(chan struct{}, 10)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		asked <- struct{}{}
		answer := apierrors.NewTooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", 10)
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Retry-After", "10")
		w.WriteHeader(http.StatusTooManyRequests)
		_ = json.NewEncoder(w).Encode(answer.Status())
	}))
	t.Cleanup(server.Close)
	s, actor := evictingAt(t, server)
	began := time.Now()
	err := actor.Do(context.Background(), executortest.Observed(), []state.Action{restartZero}, func(state.Action, error) {})
	if took := time.Since(began); !kube.IsPostponed(err) || len(asked) == 0 || took > 9*time.Second || !s.Exists(t, executortest.Pod("demo-0")) {
		t.Errorf("after %s and %d questions: %v", took, len(asked), err)
	}
}

// A canceled eviction can use up the PDB without deleting the pod.
func TestEviction_WaitsForASlowAPIServer(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		time.Sleep(4 * time.Second)
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write([]byte(`{"apiVersion": "v1", "kind": "Status", "status": "Success"}`))
	}))
	defer server.Close()
	_, actor := evictingAt(t, server)
	if err := actor.Do(t.Context(), executortest.Observed(), []state.Action{restartZero}, func(state.Action, error) {}); err != nil {
		t.Error(err)
	}
}

// evictingAt returns an executor that sends its evictions to an HTTP server.
func evictingAt(t *testing.T, server *httptest.Server) (*executortest.Server, execute.Executor) {
	t.Helper()
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(corev1.SchemeGroupVersion.WithKind("Pod"), meta.RESTScopeNamespace)
	busy, err := client.New(&rest.Config{Host: server.URL}, client.Options{Scheme: clientgoscheme.Scheme, Mapper: mapper})
	if err != nil {
		t.Fatal(err)
	}
	s := executortest.NewServer(t, executortest.Ready(executortest.Pod("demo-0")), executortest.Pod("demo-1"), executortest.Pod("demo-2"))
	return s, execute.Executor{Writer: &kube.Writer{Client: evictsBy{s, busy}, Live: s}, Etcd: executortest.Three()}
}

// evictsBy is a client that asks another one for evictions.
type evictsBy struct {
	client.Client
	other client.Client
}

func (e evictsBy) SubResource(name string) client.SubResourceClient { return e.other.SubResource(name) }

// TestEvictionThatFails: what a budget does not allow is put off, and said. Where no budget can be asked the pod is deleted.
func TestEvictionThatFails(t *testing.T) {
	budget := apierrors.NewTooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", 0)
	budget.ErrStatus.Details.Causes = []metav1.StatusCause{{Type: policyv1.DisruptionBudgetCause, Message: "The disruption budget demo needs 2 healthy pods and has 2 currently"}}
	several := apierrors.FromObject(&metav1.Status{Status: metav1.StatusFailure, Code: 500, Message: "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."})
	for name, test := range map[string]struct {
		answer  error
		says    string
		putOff  bool
		remains bool
	}{
		"a budget does not allow it": {budget, "RestartMember: cannot evict pod default/demo-0-0 yet: Cannot evict pod as it would violate the pod's disruption budget. The disruption budget demo needs 2 healthy pods and has 2 currently", true, true},
		"it is gone":                 {apierrors.NewNotFound(corev1.Resource("pods"), "demo-0-0"), "", false, true},
		"it has several budgets":     {several, "", false, false},
		"the API server fails":       {apierrors.NewInternalError(errors.New("etcd is slow")), "RestartMember: evicting pod default/demo-0-0: Internal error occurred: etcd is slow", false, true},
		"it is forbidden":            {apierrors.NewForbidden(corev1.Resource("pods"), "demo-0-0", errors.New("no")), `RestartMember: evicting pod default/demo-0-0: pods "demo-0-0" is forbidden: no`, false, true},
	} {
		s := executortest.NewServer(t, executortest.Ready(executortest.Pod("demo-0")), executortest.Pod("demo-1"), executortest.Pod("demo-2"))
		s.Fail = func(verb string, _ client.Object) error {
			if verb == "eviction" {
				return test.answer
			}
			return nil
		}
		said := ""
		_, err := s.Do(executortest.Three(), restartZero)
		if err != nil {
			said = err.Error()
		}
		if said != test.says || kube.IsPostponed(err) != test.putOff || s.Exists(t, executortest.Pod("demo-0")) != test.remains {
			t.Errorf("%s: put off %t, %q", name, kube.IsPostponed(err), said)
		}
	}
}
