package upgrade

import (
	"cmp"
	"encoding/json"
	"maps"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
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
	// Ambient reports that the namespace is in Istio's ambient mesh.
	Ambient bool
	// Settled has the objects of the running cluster. Stopped has them after the release stopped it for the event, and is nil if
	// the cluster still runs at the upgrade.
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
const restart, wakeUp, recreation, restore = "restart", "wake-up", "recreation", "restore"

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

// annotate runs the operator on stored objects, with a change of the cluster's annotations.
func annotate(stored objects, hour int, change func(annotations map[string]string)) (objects, *preview.Preview) {
	cluster := stored.cluster()
	cluster.Spec = withDefaults(cluster.Spec)
	if cluster.Annotations == nil {
		cluster.Annotations = map[string]string{}
	}
	change(cluster.Annotations)
	before := cluster.DeepCopy()
	before.Status.ClusterID = cmp.Or(cluster.Annotations[naming.AnnotationRestoredClusterID], before.Status.ClusterID)
	return stored.simulate(before, cluster, hour)
}

// finishRestore changes a stopped cluster as the restore controller does once the volumes have the new data.
func finishRestore(stopped objects, hour int) (objects, *preview.Preview) {
	const id = "decaf"
	restored := maps.Clone(stopped)
	for _, pvc := range all[corev1.PersistentVolumeClaim](stopped) {
		if pvc.Annotations[naming.AnnotationClusterID] != "" && pvc.Annotations[naming.AnnotationRemoved] == "" {
			pvc.Annotations[naming.AnnotationClusterID] = id
			restored["PersistentVolumeClaim/"+pvc.Name] = must(json.Marshal(pvc))
		}
	}
	restored, result := annotate(restored, hour, func(annotations map[string]string) {
		annotations[naming.AnnotationRestoredClusterID] = id
		delete(annotations, v1alpha1.AnnotationRestore)
	})
	// A simulation lists the Services as they were at its start, and with passwords the operator waits to see them changed.
	for i := 1; i <= 2 && !meta.IsStatusConditionTrue(restored.cluster().Status.Conditions, v1alpha1.ConditionReady); i++ {
		restored, result = reconcile(restored, hour+i, nil)
	}
	return restored, result
}

const labelDataplaneMode, annotationRedirection = "istio.io/dataplane-mode", "ambient.istio.io/redirection"

// enroll annotates the pods in an ambient namespace as Istio's CNI agent does, except for those that opt out.
func (c *clusterCase) enroll(o objects) objects {
	enrolled := maps.Clone(o)
	for _, pod := range all[corev1.Pod](o) {
		if c.Ambient && pod.Labels[labelDataplaneMode] != "none" {
			metav1.SetMetaDataAnnotation(&pod.ObjectMeta, annotationRedirection, "enabled")
			enrolled["Pod/"+pod.Name] = must(json.Marshal(pod))
		}
	}
	return enrolled
}

// prepare creates the cluster and fills its database. It reports whether the cluster settles.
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
	settled, result := c.enroll(created).simulate(cluster, cluster, 1)
	c.Settled = c.enroll(settled)
	return result.Settled
}

// stop returns the objects of a running cluster after the first half of the event.
func (c *clusterCase) stop(running objects, hour int) objects {
	stopped := running
	switch c.Event {
	case wakeUp:
		stopped, _ = reconcile(running, hour, func(spec *v1alpha1.EtcdClusterSpec) { spec.Size = new(int32(0)) })
	case recreation:
		stopped = running.withoutCluster()
	case restore:
		stopped, _ = annotate(running, hour, func(annotations map[string]string) { annotations[v1alpha1.AnnotationRestore] = "undo" })
	}
	return stopped
}

// run starts the operator of this checkout on the recorded objects.
func (c *clusterCase) run() (before, after facts) {
	settled, result := reconcile(c.Settled, 3, nil)
	settled = c.enroll(settled)
	before = settled.describe(result)
	for _, step := range result.Steps {
		if !step.Detail {
			before["step/"+step.Name] = step.Text
		}
	}
	running, stopped := c.Settled.cluster(), c.Stopped
	if stopped == nil {
		running, stopped = settled.cluster(), c.stop(settled, 4)
	}
	var started objects
	switch c.Event {
	case restart:
		started, result = reconcile(settled, 5, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.PodTemplate.Metadata.Annotations = map[string]v1alpha1.AnnotationValue{"example.com/restarted": "now"}
		})
	case wakeUp:
		started, result = reconcile(stopped, 5, func(spec *v1alpha1.EtcdClusterSpec) { spec.Size = running.Spec.Size })
	case recreation:
		started, result = stopped.simulate(running, newCluster("second", c.Manifest), 5)
	case restore:
		started, result = finishRestore(stopped, 5)
	}
	return before, c.enroll(started).describe(result)
}
