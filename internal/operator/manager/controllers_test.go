package manager

import (
	"context"
	"io"
	"net"
	"net/http"
	"os"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
)

// TestCacheHoldsOurs: of the kinds that everybody uses only what bears our label is watched.
func TestCacheHoldsOurs(t *testing.T) {
	options := CacheOptions(nil)
	var kinds []string
	for object, selected := range options.ByObject {
		gvks, _, err := clientgoscheme.Scheme.ObjectKinds(object)
		if err != nil {
			t.Fatal(err)
		}
		kinds = append(kinds, gvks[0].Kind)
		ours := labels.Set{v1alpha1.LabelCluster: "demo"}
		if gvks[0].Kind == "Job" || gvks[0].Kind == "Deployment" {
			ours = labels.Set{naming.LabelAgentFor: "nightly"}
		}
		if selected.Label.Matches(labels.Set{"app": "other"}) || !selected.Label.Matches(ours) {
			t.Errorf("%s: selected by %s", gvks[0].Kind, selected.Label)
		}
	}
	slices.Sort(kinds)
	if want := []string{"ConfigMap", "Deployment", "Job", "NetworkPolicy", "PersistentVolumeClaim", "Pod", "PodDisruptionBudget", "Service", "StatefulSet"}; !slices.Equal(kinds, want) {
		t.Errorf("%v, want %v", kinds, want)
	}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{ManagedFields: []metav1.ManagedFieldsEntry{{Manager: "x"}}}}
	if kept, err := options.DefaultTransform(pod); err != nil || len(kept.(client.Object).GetManagedFields()) > 0 {
		t.Errorf("managed fields are kept: %v", err)
	}
	if options.DefaultNamespaces != nil {
		t.Errorf("without a choice all namespaces are meant: %v", options.DefaultNamespaces)
	}
	if two := CacheOptions([]string{"a", "b"}).DefaultNamespaces; len(two) != 2 {
		t.Errorf("%v", two)
	}
}

func TestClusterOfAnObject(t *testing.T) {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-0-0", Labels: map[string]string{v1alpha1.LabelCluster: "demo"}}}
	want := []ctrl.Request{{NamespacedName: client.ObjectKey{Namespace: "default", Name: "demo"}}}
	if got := reconcile.ByLabel(v1alpha1.LabelCluster)(context.Background(), pod); !slices.Equal(got, want) {
		t.Errorf("%v", got)
	}
}

// TestWatchedChanges: the begin of a deletion changes no generation where there are finalizers of others.
func TestWatchedChanges(t *testing.T) {
	before, after := &corev1.Pod{}, &corev1.Pod{}
	update := event.UpdateEvent{ObjectOld: before, ObjectNew: after}
	if reconcile.DeletionChanged().Update(update) {
		t.Error("nothing has changed")
	}
	after.DeletionTimestamp = &metav1.Time{Time: time.Now()}
	if !reconcile.DeletionChanged().Update(update) {
		t.Error("the deletion has begun")
	}
}

// TestAFinalizerThatIsTakenAway: kubectl replace changes no generation if the spec is the same. The finalizer has to be back before the object is deleted.
func TestAFinalizerThatIsTakenAway(t *testing.T) {
	before := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Generation: 1, Finalizers: []string{naming.Finalizer}}}
	for _, taken := range []bool{false, true} {
		after := before.DeepCopy()
		if after.Labels = map[string]string{"team": "a"}; taken {
			after.Finalizers = nil
		}
		if reconcile.FinalizerChanges().Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after}) != taken {
			t.Errorf("taken away: %v", taken)
		}
	}
}

// TestNews: what etcd tells becomes a reconciliation.
func TestNews(t *testing.T) {
	n := &reconcile.Notifier{}
	n.Notify(reconcile.KeyOf("default/demo")) // Nobody listens yet.
	queue := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[ctrl.Request]())
	defer queue.ShutDown()
	if err := n.Start(context.Background(), queue); err != nil {
		t.Fatal(err)
	}
	n.Notify(reconcile.KeyOf("default/demo"))
	if got, _ := queue.Get(); got.Namespace != "default" || got.Name != "demo" || queue.Len() != 0 {
		t.Errorf("%v", got)
	}
}

func TestEverythingIsClosed(t *testing.T) {
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = listener.Close() }()
	watches := func() int {
		stacks := make([]byte, 1<<22)
		return strings.Count(string(stacks[:runtime.Stack(stacks, true)]), "etcd.(*Watcher).follow(")
	}
	pool, before, address := etcd.NewPool(), watches(), "http://"+listener.Addr().String()
	watcher := etcd.NewWatcher(pool, func(string) {})
	watcher.Watch("default/demo", []etcd.Endpoint{{Member: "demo-0", Address: address}})
	_ = listener.SetDeadline(time.Now().Add(time.Minute))
	connection, err := listener.Accept()
	if err != nil || watches() != before+1 {
		t.Fatalf("the member is not watched: %v", err)
	}
	defer func() { _ = connection.Close() }()
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if err := (closer{watcher, pool}).Start(ctx); err != nil {
		t.Error(err)
	}
	if left := watches() - before; left != 0 {
		t.Errorf("%d watches are still running", left)
	}
	_ = connection.SetDeadline(time.Now().Add(time.Minute))
	if _, err := io.Copy(io.Discard, connection); os.IsTimeout(err) {
		t.Error("the connection is still open")
	}
	if err := pool.Compact(t.Context(), address, 1); err == nil || !strings.Contains(err.Error(), "is stopping") {
		t.Errorf("a request through the closed pool returned %v", err)
	}
}

// addedTo is a manager that remembers what was added to it.
type addedTo struct {
	ctrl.Manager
	all []manager.Runnable
}

func (m *addedTo) Add(runnable manager.Runnable) error {
	m.all = append(m.all, runnable)
	return m.Manager.Add(runnable)
}

// reconcilers are those of the controllers that were added.
func (m *addedTo) reconcilers() (all []reconcile.Reconciler) {
	for _, runnable := range m.all {
		if added := reflect.Indirect(reflect.ValueOf(runnable)); added.Kind() == reflect.Struct {
			if do := added.FieldByName("Do"); do.IsValid() && do.CanInterface() {
				if reconciler, is := do.Interface().(reconcile.Reconciler); is {
					all = append(all, reconciler)
				}
			}
		}
	}
	return all
}

// TestAdd checks that the controllers can be added without an API server.
func TestAdd(t *testing.T) {
	scheme := kinds.Scheme()
	mgr, err := ctrl.NewManager(&rest.Config{Host: "http://127.0.0.1:1"}, ctrl.Options{
		Scheme: scheme, Cache: CacheOptions(nil), Metrics: metricsserver.Options{BindAddress: "0"},
		MapperProvider: func(*rest.Config, *http.Client) (meta.RESTMapper, error) {
			return testrestmapper.TestOnlyStaticRESTMapper(scheme), nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	added := &addedTo{Manager: mgr}
	if err := Add(added, Options{Domain: "cluster.local", Concurrency: 1}); err != nil {
		t.Error(err)
	}
	if controllers := added.reconcilers(); len(controllers) != 15 {
		t.Errorf("added %d controllers, want 15", len(controllers))
	}
	if err := Add(mgr, Options{}); err == nil {
		t.Error("two of them would work on the same clusters")
	}
}

// An agent starts a round of the object that it works for when its pod has ended, and not before.
func TestAgentsThatEnd(t *testing.T) {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "nightly-backup-x", Labels: map[string]string{naming.LabelAgentFor: "nightly"}}}
	contains := func(state corev1.ContainerState) corev1.PodStatus {
		return corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{{Name: jobs.AgentContainer, State: state}}}
	}
	for name, c := range map[string]struct {
		status corev1.PodStatus
		ended  bool
	}{
		"waits":                          {corev1.PodStatus{Phase: corev1.PodPending}, false},
		"runs":                           {contains(corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}), false},
		"has ended, and its pod not yet": {contains(corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{}}), true},
		"was evicted before it started":  {corev1.PodStatus{Phase: corev1.PodFailed}, true},
	} {
		if pod.Status = c.status; jobs.AgentEnded(pod) != c.ended {
			t.Errorf("an agent that %s has ended: %t", name, !c.ended)
		}
	}
	want := []ctrl.Request{{NamespacedName: client.ObjectKey{Namespace: "default", Name: "nightly"}}}
	if got := reconcile.ByLabel(naming.LabelAgentFor)(context.Background(), pod); !slices.Equal(got, want) {
		t.Errorf("%v", got)
	}
}
