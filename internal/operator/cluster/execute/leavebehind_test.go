package execute_test

import (
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/execute"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

// A pod is deleted by force only if its node was to have stopped it long ago, and no other one can come in its place.
func TestPodsThatAreAbandoned(t *testing.T) {
	now := time.Now()
	for name, c := range map[string]struct {
		change func(cluster *v1alpha1.EtcdCluster, set *appsv1.StatefulSet, pod *corev1.Pod)
		says   string
	}{
		"it was to have stopped":  {func(*v1alpha1.EtcdCluster, *appsv1.StatefulSet, *corev1.Pod) {}, ""},
		"its StatefulSet is gone": {func(_ *v1alpha1.EtcdCluster, set *appsv1.StatefulSet, _ *corev1.Pod) { set.Name = "demo-7" }, ""},
		"it may still stop": {func(_ *v1alpha1.EtcdCluster, _ *appsv1.StatefulSet, pod *corev1.Pod) {
			pod.DeletionTimestamp = &metav1.Time{Time: now.Add(-20 * time.Second)}
		}, "still within its grace period"},
		"another would come": {func(_ *v1alpha1.EtcdCluster, set *appsv1.StatefulSet, _ *corev1.Pod) {
			set.Spec.Replicas = new(int32(1))
		}, "is not scaled to zero"},
		"the cluster is let go": {func(cluster *v1alpha1.EtcdCluster, _ *appsv1.StatefulSet, _ *corev1.Pod) { cluster.Annotations = nil }, "is not stopped for this restore"},
		"it is somebody else's": {func(_ *v1alpha1.EtcdCluster, _ *appsv1.StatefulSet, pod *corev1.Pod) { pod.OwnerReferences = nil }, "pod demo-1-0 was recreated, or is still within its grace period"},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := executortest.Held()
			set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-1"}}
			set.Spec.Replicas = new(int32(0))
			pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
				Namespace: "default", Name: "demo-1-0", UID: "p1", Finalizers: []string{"x"}, DeletionTimestamp: &metav1.Time{Time: now.Add(-time.Minute)},
				OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "StatefulSet", Name: "demo-1", Controller: new(true)}},
			}}
			c.change(cluster, set, pod)
			s := executortest.NewServer(t, executortest.ARestore(), cluster, set, pod)
			o := s.ObserveRestore(t)
			o.Now = now
			err := s.Restore(o, restoreplan.AbandonPod{Member: "demo-1"})
			if deleted := len(s.Writes) > 0; deleted != (c.says == "") || !deleted && (!executortest.IsStale(err) || !strings.Contains(err.Error(), c.says)) || deleted && err != nil {
				t.Errorf("%v, %v", s.Writes, err)
			}
		})
	}
	s := executortest.NewServer(t, executortest.ARestore(), executortest.Held())
	if err := s.Restore(s.ObserveRestore(t), restoreplan.AbandonPod{Member: "demo-1"}); !executortest.IsStale(err) {
		t.Errorf("one that is gone: %v", err)
	}
}

// The claims of a member that is left behind say so, and keep what they said of its data. As long as they do, it never runs, whatever was decided by a cache
// that does not show that yet.
func TestAMemberThatIsLeftBehind(t *testing.T) {
	marked, unmarked := executortest.Claim(naming.ClaimName(naming.DataVolume, "demo-1")), executortest.Claim(naming.ClaimName(naming.DataVolume, "demo-2"))
	marked.Annotations = map[string]string{naming.AnnotationClusterID: "c1", naming.AnnotationVersion: "3.6.18"}
	unmarked.Annotations = nil
	restore := executortest.ARestore()
	restore.Status.EarlierClusterID = "c0"
	s := executortest.NewServer(t, restore, marked, unmarked)
	notes := func(member string) map[string]string {
		t.Helper()
		live := &corev1.PersistentVolumeClaim{}
		s.Read(t, naming.ClaimName(naming.DataVolume, member), live)
		return live.Annotations
	}
	if err := s.Restore(s.ObserveRestore(t), restoreplan.LeaveClaims{Member: "demo-1"}, restoreplan.LeaveClaims{Member: "demo-2"}); err != nil {
		t.Fatal(err)
	}
	for member, id := range map[string]string{"demo-1": "c1", "demo-2": "c0"} {
		if got := notes(member); got[naming.AnnotationRemoved] != naming.Removed || got[naming.AnnotationClusterID] != id {
			t.Errorf("the claim of %s says %v", member, got)
		}
	}
	runs := func() error {
		o := executortest.Observed()
		cluster := &v1alpha1.EtcdCluster{}
		s.Read(t, "demo", cluster)
		cluster.Annotations = map[string]string{naming.AnnotationRestoredClusterID: "c2"}
		if err := s.Update(t.Context(), cluster); err != nil {
			t.Fatal(err)
		}
		o.Desired.EtcdCluster = cluster
		return (&execute.Executor{Writer: &kube.Writer{Client: s, Live: s}}).Do(t.Context(), o, []state.Action{plan.ApplyMember{Member: "demo-1", Start: state.StartSealed}}, func(state.Action, error) {})
	}
	if err := runs(); !executortest.IsStale(err) || !strings.Contains(err.Error(), "a restore excluded member demo-1, according to PVC") {
		t.Errorf("it runs: %v", err)
	}
	if err := s.Restore(s.ObserveRestore(t), restoreplan.TakeBackClaims{Member: "demo-1"}); err != nil || notes("demo-1")[naming.AnnotationRemoved] != "" || notes("demo-1")[naming.AnnotationVersion] != "3.6.18" {
		t.Errorf("%v, %v", notes("demo-1"), err)
	}
	if err := runs(); err != nil {
		t.Errorf("it does not run again: %v", err)
	}
}

// Somebody takes away the note that a restore holds the cluster, as kubectl replace does. No member runs on a volume that may have been filled, beside others that have
// the earlier data.
func TestAMemberWhoseVolumeIsBeingFilled(t *testing.T) {
	filled := executortest.Claim(naming.ClaimName(naming.DataVolume, "demo-0"))
	filled.Annotations = map[string]string{naming.AnnotationClusterID: state.Unsettled}
	s := executortest.NewServer(t, filled, executortest.MadeZero(state.StartSealed))
	starts := executortest.ApplyZero
	starts.Start, starts.MustExist = state.StartSealed, true
	if _, err := s.Do(&executortest.Members{}, starts); !executortest.IsStale(err) || len(s.Writes) > 0 {
		t.Errorf("%v, written: %v", err, s.Writes)
	}
}
