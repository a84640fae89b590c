package observe

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

const meshLabel = "istio.io/dataplane-mode"

func meshMeta(mode string, annotations map[string]string) metav1.ObjectMeta {
	labels := map[string]string{v1alpha1.LabelCluster: "demo", meshLabel: mode}
	return metav1.ObjectMeta{Namespace: "default", Name: "demo", Labels: labels, Annotations: annotations}
}

func meshPod(mode, redirection string, ready corev1.ConditionStatus) inventory.Objects {
	return inventory.Objects{Pods: []corev1.Pod{{
		ObjectMeta: meshMeta(mode, map[string]string{"ambient.istio.io/redirection": redirection}),
		Status:     corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}}},
	}}}
}

func meshStopped(mode string) inventory.Objects {
	set := appsv1.StatefulSet{ObjectMeta: meshMeta("", nil)}
	set.Spec.Template.ObjectMeta = meshMeta(mode, nil)
	return inventory.Objects{Workloads: []appsv1.StatefulSet{set}}
}

func meshPVC(owner, record string) inventory.Objects {
	return inventory.Objects{Claims: []corev1.PersistentVolumeClaim{{ObjectMeta: meshMeta("", map[string]string{
		naming.AnnotationOwnerUID: owner, naming.AnnotationClusterID: "1", naming.AnnotationRecord: record,
	})}}}
}

func TestMeshMode_NeverChangesUnasked(t *testing.T) {
	const in, out, ready = v1alpha1.MeshInherited, v1alpha1.MeshExcluded, corev1.ConditionTrue
	types := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{scheme.AddToScheme, v1alpha1.AddToScheme} {
		if err := add(types); err != nil {
			t.Fatal(err)
		}
	}
	for name, test := range map[string]struct {
		held           inventory.Objects
		recorded, want v1alpha1.MeshMode
	}{
		"a new cluster":                   {},
		"initial data":                    {held: meshPVC("uid", "")},
		"in the mesh":                     {held: meshPod("", "enabled", ready), want: in},
		"outside the mesh":                {held: meshPod("", "", ready), want: out},
		"the namespace joins":             {held: meshPod("", "enabled", ready), recorded: out, want: in},
		"the mesh breaks the members":     {held: meshPod("", "enabled", corev1.ConditionFalse), recorded: out, want: out},
		"Istio is down":                   {held: meshPod("", "", ready), recorded: in, want: in},
		"the user takes it out":           {held: meshPod("none", "", ready), recorded: in, want: out},
		"stopped in the mesh":             {held: meshStopped(""), recorded: in, want: in},
		"stopped outside the mesh":        {held: meshStopped(""), recorded: out, want: out},
		"stopped before the label":        {held: meshStopped(""), want: in},
		"stopped with the label":          {held: meshStopped("none")},
		"recreated from the mesh":         {held: meshPVC("earlier", `{"sizing":"Budget","inheritsMesh":true}`), want: in},
		"recreated from outside the mesh": {held: meshPVC("earlier", `{"sizing":"Budget"}`)},
		"recreated from before the label": {held: meshPVC("earlier", `{"nextOrdinal":3}`)},
	} {
		cluster := &v1alpha1.EtcdCluster{ObjectMeta: meshMeta("", nil)}
		cluster.UID, cluster.Status.AmbientMesh = "uid", test.recorded
		if got := meshMode(resources.Cluster{EtcdCluster: cluster}, test.held, state.SourceStatefulSet{}); got != test.want {
			t.Errorf("%s: the mode is %q, want %q", name, got, test.want)
		}
		api := fake.NewClientBuilder().WithScheme(types).WithObjects(cluster).WithLists(
			&corev1.PodList{Items: test.held.Pods}, &appsv1.StatefulSetList{Items: test.held.Workloads},
			&corev1.PersistentVolumeClaimList{Items: test.held.Claims},
		).Build()
		agent := &corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{v1alpha1.LabelAgentOf: "demo"}}}
		if kube.KeepOutOfMesh(t.Context(), api, "default", agent); (agent.Labels[meshLabel] == "") != (test.want == in) {
			t.Errorf("%s: an agent has the labels %v, and its members the mode %q", name, agent.Labels, test.want)
		}
	}
}

func TestMeshMode_FollowsTheSourceOfAMigration(t *testing.T) {
	for policy, want := range map[v1alpha1.NetworkPolicyMode]v1alpha1.MeshMode{
		"": v1alpha1.MeshInherited, v1alpha1.NetworkPolicyEnabled: "",
	} {
		c := resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{}}
		c.Spec.Security.NetworkPolicy.Mode = policy
		if got := meshMode(c, inventory.Objects{}, state.SourceStatefulSet{InMesh: true}); got != want {
			t.Errorf("with the NetworkPolicy mode %q, the mode is %q, want %q", policy, got, want)
		}
	}
}
