package execute_test

import (
	"errors"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

// TestCompact: the member is asked that was decided on. That it fails keeps no member from being mended.
func TestCompact(t *testing.T) {
	s, l := executortest.NewServer(t), executortest.Three()
	compact := plan.Compact{Revision: 7, Via: "demo-0"}
	if _, err := s.Do(l, compact); err != nil || !slices.Equal(l.Asked, []string{"Compact http://10.0.0.1:2379 7"}) {
		t.Errorf("%v, asked %q", err, l.Asked)
	}
	l.Fails = "Compact http://10.0.0.1:2379 7"
	if ended, err := s.Do(l, compact, plan.MoveLeader{From: "demo-0", ToID: "b"}); !errors.Is(err, executortest.ErrBroken) || !slices.Equal(ended, []string{"Compact failed", "MoveLeader done"}) {
		t.Errorf("%v, %v", ended, err)
	}
}

// TestEndDefragmentation: the annotation goes, once, and nothing else. A pod that was made since is another one.
func TestEndDefragmentation(t *testing.T) {
	defragments := executortest.Pod("demo-0")
	defragments.Annotations = map[string]string{naming.AnnotationDefragments: "1", "test/other": "stays"}
	end := plan.EndDefragmentation{Member: "demo-0", PodUID: "pod-of-demo-0"}
	s := executortest.NewServer(t, defragments)
	for range 2 {
		if _, err := s.Do(executortest.Three(), end); err != nil {
			t.Fatal(err)
		}
	}
	got := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-0-0"}}
	s.Exists(t, got)
	if len(got.Annotations) != 1 || got.Annotations["test/other"] != "stays" || !slices.Equal(s.Writes, []string{"patch demo-0-0"}) {
		t.Errorf("annotations %v, written %v", got.Annotations, s.Writes)
	}
	again := defragments.DeepCopy()
	again.UID = "made-again"
	for name, objects := range map[string][]client.Object{"again": {again}, "gone": nil} {
		s := executortest.NewServer(t, objects...)
		if _, err := s.Do(executortest.Three(), end); !executortest.IsStale(err) || len(s.Writes) > 0 {
			t.Errorf("%s: %v, written %v", name, err, s.Writes)
		}
	}
}

func TestDefragmentMember_RefusesAPodThatHasChanged(t *testing.T) {
	step := plan.DefragmentMember{Member: "demo-0", PodUID: "pod-of-demo-0", Drained: true}
	for name, annotations := range map[string]map[string]string{
		"it is in the client Service": {naming.AnnotationDefragments: "1"},
		"its defragmentation is over": {naming.AnnotationExcluded: naming.ExcludedForDefragmentation},
	} {
		pod, members := executortest.Pod("demo-0"), executortest.Three()
		pod.Annotations = annotations
		if _, err := executortest.NewServer(t, pod).Do(members, step); !executortest.IsStale(err) || len(members.Asked) > 0 {
			t.Errorf("%s: %v, calls %q", name, err, members.Asked)
		}
	}
}
