package act_test

import (
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/act"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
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
		}, "may still stop by itself"},
		"another would come": {func(_ *v1alpha1.EtcdCluster, set *appsv1.StatefulSet, _ *corev1.Pod) {
			set.Spec.Replicas = new(int32(1))
		}, "is to have a pod"},
		"the cluster is let go": {func(cluster *v1alpha1.EtcdCluster, _ *appsv1.StatefulSet, _ *corev1.Pod) { cluster.Annotations = nil }, "is not held by this restore"},
		"it is somebody else's": {func(_ *v1alpha1.EtcdCluster, _ *appsv1.StatefulSet, pod *corev1.Pod) { pod.OwnerReferences = nil }, "is another one"},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := held()
			set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-1"}}
			set.Spec.Replicas = new(int32(0))
			pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
				Namespace: "default", Name: "demo-1-0", UID: "p1", Finalizers: []string{"x"}, DeletionTimestamp: &metav1.Time{Time: now.Add(-time.Minute)},
				OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "StatefulSet", Name: "demo-1", Controller: new(true)}},
			}}
			c.change(cluster, set, pod)
			s := newServer(t, aRestore(), cluster, set, pod)
			o := s.observeRestore(t)
			o.Now = now
			err := s.restore(o, restoreplan.AbandonPod{Member: "demo-1"})
			if deleted := len(s.writes) > 0; deleted != (c.says == "") || !deleted && (!isStale(err) || !strings.Contains(err.Error(), c.says)) || deleted && err != nil {
				t.Errorf("%v, %v", s.writes, err)
			}
		})
	}
	s := newServer(t, aRestore(), held())
	if err := s.restore(s.observeRestore(t), restoreplan.AbandonPod{Member: "demo-1"}); !isStale(err) {
		t.Errorf("one that is gone: %v", err)
	}
}

// The claims of a member that is left behind say so, and keep what they said of its data. As long as they do, it never runs, whatever was decided by a cache
// that does not show that yet.
func TestAMemberThatIsLeftBehind(t *testing.T) {
	marked, unmarked := claim(render.ClaimName(render.DataVolume, "demo-1")), claim(render.ClaimName(render.DataVolume, "demo-2"))
	marked.Annotations = map[string]string{render.AnnotationClusterID: "c1", render.AnnotationVersion: "3.6.16"}
	unmarked.Annotations = nil
	restore := aRestore()
	restore.Status.EarlierClusterID = "c0"
	s := newServer(t, restore, marked, unmarked)
	notes := func(member string) map[string]string {
		t.Helper()
		live := &corev1.PersistentVolumeClaim{}
		s.read(t, render.ClaimName(render.DataVolume, member), live)
		return live.Annotations
	}
	if err := s.restore(s.observeRestore(t), restoreplan.LeaveClaims{Member: "demo-1"}, restoreplan.LeaveClaims{Member: "demo-2"}); err != nil {
		t.Fatal(err)
	}
	for member, id := range map[string]string{"demo-1": "c1", "demo-2": "c0"} {
		if got := notes(member); got[render.AnnotationRemoved] != render.Removed || got[render.AnnotationClusterID] != id {
			t.Errorf("the claim of %s says %v", member, got)
		}
	}
	runs := func() error {
		o := observed()
		cluster := &v1alpha1.EtcdCluster{}
		s.read(t, "demo", cluster)
		cluster.Annotations = map[string]string{render.AnnotationRestoredClusterID: "c2"}
		if err := s.Update(t.Context(), cluster); err != nil {
			t.Fatal(err)
		}
		o.Render.EtcdCluster = cluster
		return (&act.Actor{Client: s, Live: s}).Do(t.Context(), o, []state.Action{plan.ApplyMember{Member: "demo-1", Start: state.StartSealed}}, func(state.Action, error) {})
	}
	if err := runs(); !isStale(err) || !strings.Contains(err.Error(), "was left behind by a restore") {
		t.Errorf("it runs: %v", err)
	}
	if err := s.restore(s.observeRestore(t), restoreplan.TakeBackClaims{Member: "demo-1"}); err != nil || notes("demo-1")[render.AnnotationRemoved] != "" || notes("demo-1")[render.AnnotationVersion] != "3.6.16" {
		t.Errorf("%v, %v", notes("demo-1"), err)
	}
	if err := runs(); err != nil {
		t.Errorf("it does not run again: %v", err)
	}
}

// Somebody takes away the note that a restore holds the cluster, as kubectl replace does. No member runs on a volume that may have been filled, beside others that have
// the earlier data.
func TestAMemberWhoseVolumeIsBeingFilled(t *testing.T) {
	filled := claim(render.ClaimName(render.DataVolume, "demo-0"))
	filled.Annotations = map[string]string{render.AnnotationClusterID: state.Unsettled}
	s := newServer(t, filled, madeZero(state.StartSealed))
	starts := applyZero
	starts.Start, starts.MustExist = state.StartSealed, true
	if _, err := s.do(&members{}, starts); !isStale(err) || len(s.writes) > 0 {
		t.Errorf("%v, written: %v", err, s.writes)
	}
}
