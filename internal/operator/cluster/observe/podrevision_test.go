package observe_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// revised is a member whose template has changed since its pod was created, in a way that needs no restart.
type revised struct {
	*readertest.Situation
	set *appsv1.StatefulSet
	pod *corev1.Pod
}

func newRevised(t *testing.T) revised {
	t.Helper()
	s := readertest.NewSituation()
	r := revised{s, s.Workload(t, "demo-0"), s.Pod("demo-0")}
	r.set.Status.UpdateRevision = "second"
	r.pod.Labels[appsv1.ControllerRevisionHashLabelKey] = "first"
	r.pod.Annotations = maps.Clone(r.set.Spec.Template.Annotations)
	r.pod.OwnerReferences[0].UID = r.set.UID
	r.pod.CreationTimestamp = metav1.NewTime(readertest.Now.Add(-time.Hour))
	return r
}

func (r revised) requestRestart(in time.Duration) {
	r.set.Spec.Template.Annotations["kubectl.kubernetes.io/restartedAt"] = readertest.Now.Add(in).Format(time.RFC3339)
}

func (r revised) changeTemplate() {
	r.set.Spec.Template.Annotations[naming.AnnotationMemberHash] = "next"
}

func (r revised) failToPull() {
	readertest.SetContainer(r.pod, waiting("ImagePullBackOff", "no such host"))
}

func (r revised) editPod() {
	r.pod.Spec.Containers[0].Env = []corev1.EnvVar{{Name: "ETCD_LOG_LEVEL", Value: "debug"}}
}

func (r revised) editTemplate() {
	r.set.Spec.Template.Spec.HostNetwork = true
	r.set.ManagedFields = []metav1.ManagedFieldsEntry{{
		Manager: "kubectl-edit", Operation: metav1.ManagedFieldsOperationUpdate,
		APIVersion: "apps/v1", FieldsType: "FieldsV1",
		FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:template":{"f:spec":{"f:hostNetwork":{}}}}}`),
	}}
}

func (r revised) deferResize(reason string) {
	r.pod.Status.Conditions = append(r.pod.Status.Conditions,
		corev1.PodCondition{Type: corev1.PodResizePending, Status: corev1.ConditionTrue, Reason: reason})
}

func TestMarkUpdated_OnlyIfNoRestartIsNeeded(t *testing.T) {
	for name, test := range map[string]struct {
		change func(revised)
		marked bool
	}{
		"up to date":             {func(revised) {}, true},
		"a rolling update waits": {func(r revised) { r.Cluster.Spec.Version = "3.6.99" }, true},
		"a fulfilled restart":    {func(r revised) { r.requestRestart(-2 * time.Hour) }, true},

		"a new template":             {revised.changeTemplate, false},
		"a requested restart":        {func(r revised) { r.requestRestart(-time.Minute) }, false},
		"a restart by a clock ahead": {func(r revised) { r.requestRestart(time.Minute) }, false},
		"a reverted edit":            {revised.editPod, false},
		"an image that is missing":   {revised.failToPull, false},
		"an infeasible resize":       {func(r revised) { r.deferResize(corev1.PodReasonInfeasible) }, false},
		"a pod without annotations":  {func(r revised) { r.pod.Annotations = nil }, false},
		"an unobserved template":     {func(r revised) { r.set.Generation++ }, false},
		"an earlier StatefulSet":     {func(r revised) { r.pod.OwnerReferences[0].UID = "earlier" }, false},
	} {
		r := newRevised(t)
		test.change(r)
		planned := slices.ContainsFunc(r.Add(r.set, r.pod).Observe(t).Objects, func(o state.Object) bool {
			return o.Kind == "Pod" && o.State == state.Drifted
		})
		observe.MarkUpdated(r.Render(), r.pod, r.set, readertest.Now)
		marked := r.pod.Labels[appsv1.ControllerRevisionHashLabelKey] == "second"
		if planned != test.marked || marked != test.marked {
			t.Errorf("%s: planned %t, marked %t, want %t", name, planned, marked, test.marked)
		}
	}
}

func TestMarkUpdated_IgnoresAnEditedTemplate(t *testing.T) {
	r := newRevised(t)
	r.editTemplate()
	observe.MarkUpdated(r.Render(), r.pod, r.set, readertest.Now)
	if label := r.pod.Labels[appsv1.ControllerRevisionHashLabelKey]; label != "first" {
		t.Errorf("the pod is labeled %q", label)
	}
}

func TestMarkUpdated_HidesNoLaterChange(t *testing.T) {
	for name, change := range map[string]func(revised){
		"a requested restart":      func(r revised) { r.requestRestart(-time.Minute) },
		"a reverted edit":          revised.editPod,
		"an image that is missing": revised.failToPull,
	} {
		r := newRevised(t)
		for _, revision := range []string{"second", "third"} {
			r.set.Status.UpdateRevision = revision
			observe.MarkUpdated(r.Render(), r.pod, r.set, readertest.Now)
			label := r.pod.Labels[appsv1.ControllerRevisionHashLabelKey]
			if from := r.pod.Annotations[naming.AnnotationCreatedFrom]; label != revision || from != "first" {
				t.Errorf("%s: the pod is labeled %q and was created from %q", name, label, from)
			}
		}
		change(r)
		if r.Add(r.set, r.pod).Member(t, "demo-0").Pod.MemberHash == r.Render().MemberHash() {
			t.Errorf("%s: the pod counts as up to date", name)
		}
	}
}
