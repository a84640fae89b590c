package preview

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestPlay_ScaleInKeepsAllZones(t *testing.T) {
	for name, test := range map[string]struct {
		hidesNodes, restarts bool
		unhealthy            []int
		removed, note        string
	}{
		"alone":                  {removed: "demo-3 demo-1"},
		"after a rolling update": {restarts: true, removed: "demo-3 demo-0"},
		"without the nodes":      {hidesNodes: true, removed: "demo-4 demo-3", note: "zones are unknown"},
		"health comes first":     {unhealthy: []int{4}, removed: "demo-4 demo-3", note: "Zone a has 2 of 3 members"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			live, before := nothing(t), &v1alpha1.EtcdCluster{}
			created := played(t, live, nil, demo(func(s *spec) { s.Size = new(int32(5)) }))
			must(created.Get(t.Context(), created.name, before))
			for n, zone := range []string{"a", "a", "b", "b", "c"} {
				pod := &corev1.Pod{}
				must(created.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: fmt.Sprintf("demo-%d-0", n)}, pod))
				pod.Spec.NodeName = fmt.Sprint("node-", n)
				must(created.Update(t.Context(), pod))
				if !test.hidesNodes {
					must(live.Create(t.Context(), &corev1.Node{
						ObjectMeta: metav1.ObjectMeta{Name: pod.Spec.NodeName, Labels: map[string]string{corev1.LabelTopologyZone: zone}},
					}))
				}
			}
			for _, n := range test.unhealthy {
				before.Status.Members[n].Healthy, before.Status.Members[n].Message = false, "it is unreachable"
			}
			created.live = live // This drops the cached list of nodes.
			p, err := Play(t.Context(), created.kubernetes, before, change(before, func(s *spec) {
				if s.Size = new(int32(3)); test.restarts {
					s.Version = "3.6.15"
				}
			}))
			must(err)
			var removed []string
			for _, match := range regexp.MustCompile(`Removed member (\S+)`).FindAllStringSubmatch(p.told(), -1) {
				removed = append(removed, match[1])
			}
			notes := strings.Join(p.Assumed, "\n")
			if strings.Join(removed, " ") != test.removed || !strings.Contains(notes, test.note) || test.note == "" && notes != "" {
				t.Errorf("removed %v with the notes %q, want %s and %q", removed, notes, test.removed, test.note)
			}
		})
	}
}
