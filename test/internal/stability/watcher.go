// Package stability finds feedback loops in the operator. A test fails if the operator restarts a member more often
// than the test explains, or gives a StatefulSet an earlier pod template again while the spec is unchanged.
//
// Restarts are counted by the operator's events, because a watch does not show who has deleted a pod. An event can be
// lost, which only lowers the count. All objects are in one etcd, so resource versions order the watches.
package stability

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
)

// watchLag is how long a finding waits for a watch that may still deliver its explanation.
const watchLag = 5 * time.Second

// Watcher records what happens to the members in some namespaces.
type Watcher struct {
	mutex   sync.Mutex
	records map[string][]record
}

// Watch records a namespace until the context ends. An empty name selects all namespaces.
func Watch(ctx context.Context, config *rest.Config, namespace string) (*Watcher, error) {
	options := cache.Options{
		Scheme: kinds.Scheme(), DefaultTransform: cache.TransformStripManagedFields(),
		ByObject: map[client.Object]cache.ByObject{
			&corev1.Event{}: {Field: fields.OneTermEqualSelector("reason", restartReason)},
		},
	}
	if namespace != "" {
		options.DefaultNamespaces = map[string]cache.Config{namespace: {}}
	}
	informers, err := cache.New(config, options)
	if err != nil {
		return nil, fmt.Errorf("watching for restarts: %w", err)
	}
	w := &Watcher{records: map[string][]record{}}
	handler := toolscache.ResourceEventHandlerFuncs{
		AddFunc: func(object any) { w.observe(nil, object) }, UpdateFunc: w.observe,
	}
	for _, kind := range []client.Object{
		&v1alpha1.EtcdCluster{}, &appsv1.StatefulSet{}, &corev1.PersistentVolumeClaim{}, &corev1.Event{},
	} {
		informer, err := informers.GetInformer(ctx, kind)
		if err == nil {
			_, err = informer.AddEventHandler(handler)
		}
		if err != nil {
			return nil, fmt.Errorf("watching %T for restarts: %w", kind, err)
		}
	}
	go func() { _ = informers.Start(ctx) }() // It fails only if it was started before.
	starting, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	if !informers.WaitForCacheSync(starting) {
		return nil, fmt.Errorf("watching for restarts: %w", starting.Err())
	}
	return w, nil
}

// observe records an update of an object. before is nil for a new object.
func (w *Watcher) observe(before, after any) {
	object, ok := after.(client.Object)
	if !ok {
		return
	}
	version, _ := strconv.ParseUint(object.GetResourceVersion(), 10, 64)
	records := recordsOf(before, after)
	w.mutex.Lock()
	defer w.mutex.Unlock()
	for _, r := range records {
		r.version = version
		w.records[object.GetNamespace()] = append(w.records[object.GetNamespace()], r)
	}
}

// Check is the check of one test's namespace.
type Check struct {
	t         testing.TB
	watcher   *Watcher
	namespace string
	allowed   exceptions
}

// Check fails the test at its end if a cluster in the namespace was unstable.
func (w *Watcher) Check(t testing.TB, namespace string) *Check {
	c := &Check{t: t, watcher: w, namespace: namespace}
	t.Cleanup(func() {
		findings := c.findings()
		for began := time.Now(); len(findings) > 0 && time.Since(began) < watchLag; findings = c.findings() {
			time.Sleep(watchLag / 50)
		}
		if len(findings) > 0 {
			t.Errorf("members in namespace %s are unstable:\n%s", namespace, strings.Join(findings, "\n"))
		}
		w.mutex.Lock()
		defer w.mutex.Unlock()
		delete(w.records, namespace)
	})
	return c
}

// AllowRestarts declares a cause that no watch shows, and for which the operator may restart each member n more times.
func (c *Check) AllowRestarts(n int, cause string) {
	c.t.Logf("each member may be restarted %d more times: %s", n, cause)
	c.watcher.mutex.Lock()
	defer c.watcher.mutex.Unlock()
	c.allowed.restarts += n
}

// AllowEarlierTemplates declares that each StatefulSet may return to an earlier pod template n times.
func (c *Check) AllowEarlierTemplates(n int, cause string) {
	c.t.Logf("each StatefulSet may return to an earlier pod template %d times: %s", n, cause)
	c.watcher.mutex.Lock()
	defer c.watcher.mutex.Unlock()
	c.allowed.returns += n
}

// Restarts returns how often the operator has restarted a member so far.
func (c *Check) Restarts(member string) int {
	records, _ := c.snapshot()
	return len(slices.DeleteFunc(records, func(r record) bool { return !r.restart || r.member != member }))
}

func (c *Check) findings() []string { return judge(c.snapshot()) }

func (c *Check) snapshot() ([]record, exceptions) {
	c.watcher.mutex.Lock()
	defer c.watcher.mutex.Unlock()
	return slices.Clone(c.watcher.records[c.namespace]), c.allowed
}
