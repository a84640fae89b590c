package jobs_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

// A sidecar does not end by itself. Its pod goes once the agent has failed for some time, and not if it has done its task: what it found out is in the
// pod.
func TestAgentsWithSidecars(t *testing.T) {
	for name, c := range map[string]struct {
		code  int32
		ago   time.Duration
		phase corev1.PodPhase
		goes  bool
	}{
		"it has failed":                       {1, time.Minute, corev1.PodRunning, true},
		"it has failed a moment ago":          {1, time.Second, corev1.PodRunning, false},
		"it has done its task":                {0, time.Minute, corev1.PodRunning, false},
		"it has failed, and there is nothing": {1, time.Minute, corev1.PodFailed, false},
	} {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", UID: "p1"}}
		pod.Spec.RestartPolicy, pod.Status.Phase = corev1.RestartPolicyNever, c.phase
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: jobs.AgentContainer, State: corev1.ContainerState{
			Terminated: &corev1.ContainerStateTerminated{ExitCode: c.code, FinishedAt: metav1.NewTime(controllertest.Noon.Add(-c.ago))},
		}}}
		s := controllertest.NewSituation(t, pod)
		s.Controller = jobs.PodReconciler{Frame: s.Frame}
		result, err := s.Reconcile()
		if gone := !s.Has("demo", &corev1.Pod{}); err != nil || gone != c.goes || (result.RequeueAfter > 0) != (c.ago < 15*time.Second) {
			t.Errorf("%s: gone %v, looked again after %s, %v", name, gone, result.RequeueAfter, err)
		}
	}
}

// If the API server refuses the Job of an agent, the EtcdBackup says so in its words.
func TestAnAgentThatMayNotBeMade(t *testing.T) {
	cluster := controllertest.Demo()
	cluster.Status.ClusterID, cluster.Status.Members = "c1", []v1alpha1.MemberStatus{{Name: "demo-0", Role: "leader", Healthy: true}}
	backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", UID: "b1", Finalizers: []string{naming.Finalizer}}}
	backup.Spec.ClusterRef.Name = "demo"
	backup.Spec.Store = &v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}}
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "backups"}}
	s := controllertest.NewSituation(t, cluster, backup, claim)
	s.Controller = backupctrl.NewReconciler(s.Frame, controllertest.Agents)
	s.FailOn("create", "demo-backup", apierrors.NewForbidden(schema.GroupResource{Group: "batch", Resource: "jobs"}, "demo-backup", errors.New("a policy denied the request")))
	_, _ = s.Reconcile() // The retry reports the refusal.
	for n := range 3 {
		if _, err := s.Reconcile(); !apierrors.IsForbidden(err) {
			t.Fatalf("it is %v", err)
		}
		if err := s.Get(t.Context(), controllertest.Request.NamespacedName, backup); err != nil {
			t.Fatal(err)
		}
		said := backup.Status.Conditions[0]
		if said.Reason != v1alpha1.ReasonAgentBlocked || !strings.Contains(said.Message, "a policy denied the request") {
			t.Errorf("it says %+v", said)
		}
		if told := strings.Count(s.Told(), "a policy denied the request"); told != map[bool]int{true: 1}[n == 0] {
			t.Errorf("round %d tells it %d times", n, told)
		}
	}
}
