package upgrade

import (
	"encoding/json"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/preview"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/specs"
)

// epoch is when all clusters are created, so that their certificates never expire.
var epoch = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

var key = client.ObjectKey{Namespace: "default", Name: "demo"}

// clusterCase is a generated cluster, and what a release did with it.
type clusterCase struct {
	// Manifest is the spec as the user wrote it.
	Manifest json.RawMessage
	Database int64
	Event    string
	// Settled has the objects of the running cluster. Stopped has them after a hibernation or deletion.
	Settled, Stopped objects
	// Before and After describe the cluster before and after the event.
	Before, After facts
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// convert copies a value through JSON.
func convert[T any](from any) (to T) {
	check(json.Unmarshal(must(json.Marshal(from)), &to))
	return to
}

var schema = sync.OnceValue(func() *specs.Node { return must(specs.Load("../../config/crd/bases/etcd.etcd.io_etcdclusters.yaml")) })

// withDefaults returns a spec as the API server does with the CRD of this checkout.
func withDefaults(spec any) v1alpha1.EtcdClusterSpec {
	fields := convert[map[string]any](spec)
	schema().Default(fields)
	return convert[v1alpha1.EtcdClusterSpec](fields)
}

func newCluster(uid types.UID, manifest json.RawMessage) *v1alpha1.EtcdCluster {
	return &v1alpha1.EtcdCluster{
		ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name, UID: uid, Generation: 1}, Spec: withDefaults(manifest),
	}
}

// The events after which members start with newly generated settings.
const restart, wakeUp, recreation = "restart", "wake-up", "recreation"

// reconcile runs the operator on stored objects, with a change of the spec.
func reconcile(stored objects, hour int, change func(*v1alpha1.EtcdClusterSpec)) (objects, *preview.Preview) {
	before := stored.cluster()
	before.Spec = withDefaults(before.Spec)
	cluster := before.DeepCopy()
	if change != nil {
		cluster.Generation++
		change(&cluster.Spec)
	}
	return stored.simulate(before, cluster, hour)
}

// prepare creates the cluster, fills its database, and stops it if the event needs that. It reports whether the cluster settles.
func (c *clusterCase) prepare() bool {
	created, result := objects{}.simulate(nil, newCluster("first", c.Manifest), 0)
	if !result.Settled || !result.Serves {
		return false
	}
	cluster := created.cluster()
	for i := range cluster.Status.Members {
		size := resource.NewQuantity(c.Database, resource.BinarySI)
		cluster.Status.Members[i].DBSize, cluster.Status.Members[i].DBSizeInUse = size, size
	}
	c.Settled, result = created.simulate(cluster, cluster, 1)
	switch c.Event {
	case wakeUp:
		c.Stopped, _ = reconcile(c.Settled, 2, func(spec *v1alpha1.EtcdClusterSpec) { spec.Size = new(int32(0)) })
	case recreation:
		c.Stopped = c.Settled.withoutCluster()
	}
	return result.Settled
}

// run starts the operator of this checkout on the recorded objects.
func (c *clusterCase) run() (before, after facts) {
	settled, result := reconcile(c.Settled, 3, nil)
	before = settled.describe(result)
	for _, step := range result.Steps {
		if !step.Detail {
			before["step/"+step.Name] = step.Text
		}
	}
	for _, set := range all[appsv1.StatefulSet](settled) {
		before["template/"+set.Name] = naming.Hash(set.Spec.Template)
	}
	var started objects
	switch running := c.Settled.cluster(); c.Event {
	case restart:
		started, result = reconcile(settled, 4, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.PodTemplate.Metadata.Annotations = map[string]v1alpha1.AnnotationValue{"example.com/restarted": "now"}
		})
	case wakeUp:
		started, result = reconcile(c.Stopped, 4, func(spec *v1alpha1.EtcdClusterSpec) { spec.Size = running.Spec.Size })
	case recreation:
		started, result = c.Stopped.simulate(running, newCluster("second", c.Manifest), 4)
	}
	return before, started.describe(result)
}
