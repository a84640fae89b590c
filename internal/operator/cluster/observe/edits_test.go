package observe_test

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestPodFromEditedTemplate_IsOutdated(t *testing.T) {
	variable := func(name string) func(*corev1.Pod) {
		return func(pod *corev1.Pod) { pod.Spec.Containers[0].Env = []corev1.EnvVar{{Name: name, Value: "true"}} }
	}
	selector := func(pod *corev1.Pod) { pod.Spec.NodeSelector = map[string]string{"disk": "none"} }
	for name, test := range map[string]struct {
		edit     func(*corev1.Pod)
		revision string
		outdated bool
	}{
		"an etcd variable":                      {variable("ETCD_FORCE_NEW_CLUSTER"), "edited", true},
		"an etcd variable from admission":       {variable("ETCD_LOG_LEVEL"), "newest", false},
		"a harmless etcd variable":              {variable("ETCD_LOG_LEVEL"), "edited", true},
		"another variable":                      {variable("HTTP_PROXY"), "edited", false},
		"the flag":                              {func(pod *corev1.Pod) { pod.Spec.Containers[0].Args = []string{"--force-new-cluster"} }, "edited", true},
		"a node selector that a node satisfies": {selector, "edited", false},
		"a node selector that no node satisfies": {func(pod *corev1.Pod) {
			selector(pod)
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable}}
		}, "edited", true},
	} {
		s := readertest.NewSituation()
		set, pod := s.Workload(t, "demo-0"), s.Pod("demo-0")
		set.Status.UpdateRevision, pod.Labels[appsv1.ControllerRevisionHashLabelKey] = "newest", test.revision
		test.edit(pod)
		observed := s.Add(set, pod).Member(t, "demo-0").Pod
		if (observed.MemberHash == "") != test.outdated || observed.Mutated != (test.revision == "newest") {
			t.Errorf("%s: the pod has the hash %q, and is mutated: %t", name, observed.MemberHash, observed.Mutated)
		}
	}
}
