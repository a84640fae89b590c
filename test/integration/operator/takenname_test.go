//go:build integration

package operator

import (
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestReplacement_SkipsTheNameOfANeighbor(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	l := s.live(3)
	neighbor := &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "demo-3"},
		Spec:       corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}}},
	}
	s.create(neighbor)
	victim := s.follower()
	s.loseVolume(victim)
	s.replaced(victim)
	if names := l.finish(); len(names) != 3 || !slices.Contains(names, "demo-4") {
		t.Errorf("the members are %v, want demo-4 among three", names)
	}
	after := &corev1.Service{}
	s.get(neighbor.Name, after)
	if after.ResourceVersion != neighbor.ResourceVersion {
		t.Errorf("the neighbor's Service has changed: %+v", after)
	}
}
