package inventory_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
)

func TestObservePod_NamesWhatKeepsItFromBeingReady(t *testing.T) {
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	waiting := func(reason string) corev1.ContainerState {
		return corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason}}
	}
	crash := func(p *corev1.Pod) {
		p.Status.InitContainerStatuses[1] = corev1.ContainerStatus{Name: "exporter", RestartCount: 3, State: waiting("CrashLoopBackOff")}
	}
	inject := func(state corev1.ContainerState) func(*corev1.Pod) {
		return func(p *corev1.Pod) {
			p.Status.ContainerStatuses = append(p.Status.ContainerStatuses, corev1.ContainerStatus{Name: "proxy", State: state})
		}
	}
	gate := func(p *corev1.Pod) {
		p.Spec.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: "example.com/lb"}}
	}
	changed := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		change func(*corev1.Pod)
		cause  string
		failed bool
	}{
		"crashing sidecar":  {crash, "container exporter keeps exiting. Run: kubectl logs demo-0-0", true},
		"missing image":     {inject(waiting("ImagePullBackOff")), "container proxy cannot start", true},
		"readiness probe":   {inject(running), "container proxy is not ready", false},
		"readiness gate":    {gate, "readiness gate example.com/lb", false},
		"several causes":    {func(p *corev1.Pod) { crash(p); inject(running)(p); gate(p) }, "container exporter", true},
		"no cause":          {func(*corev1.Pod) {}, "", false},
		"terminating pod":   {func(p *corev1.Pod) { crash(p); p.DeletionTimestamp = &metav1.Time{Time: changed} }, "", false},
		"etcd is not ready": {func(p *corev1.Pod) { crash(p); p.Status.ContainerStatuses[0].Ready = false }, "", false},
	} {
		pod := &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Name: "demo-0-0", Namespace: "shop"},
			Spec: corev1.PodSpec{
				InitContainers: []corev1.Container{{Name: "init"}, {Name: "exporter", RestartPolicy: new(corev1.ContainerRestartPolicyAlways)}},
				Containers:     []corev1.Container{{Name: "etcd"}},
			},
			Status: corev1.PodStatus{
				Conditions: []corev1.PodCondition{
					{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: metav1.NewTime(changed.Add(-time.Hour))},
					{Type: corev1.ContainersReady, LastTransitionTime: metav1.NewTime(changed)},
				},
				InitContainerStatuses: []corev1.ContainerStatus{{Name: "init", RestartCount: 1}, {Name: "exporter", Ready: true, State: running}},
				ContainerStatuses:     []corev1.ContainerStatus{{Name: "etcd", Ready: true, State: running}},
			},
		}
		c.change(pod)
		seen := inventory.ObservePod(pod)
		got := seen.Unready
		if !strings.HasPrefix(got.Cause, c.cause) || (got.Cause == "") != (c.cause == "") || got.Failed != c.failed {
			t.Errorf("%s: got %+v, want %q, failed %t", name, got, c.cause, c.failed)
		}
		if !seen.Problem.IsZero() || c.cause != "" && !got.Since.Equal(changed) {
			t.Errorf("%s: problem %+v, since %s", name, seen.Problem, got.Since)
		}
	}
}
