package observe_test

import (
	"context"
	"errors"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// TestNodeOfAPod: only a node that is certain to be away counts as gone.
func TestNodeOfAPod(t *testing.T) {
	for name, test := range map[string]struct {
		node *corev1.Node
		want state.Node
	}{
		"was deleted":               {nil, state.Node{Name: "n1", Gone: true}},
		"it is ready":               {readertest.Node("n1", corev1.ConditionTrue, readertest.Since), state.Node{Name: "n1"}},
		"it is not ready":           {readertest.Node("n1", corev1.ConditionFalse, readertest.Since), state.Node{Name: "n1", Gone: true, Since: readertest.Since}},
		"nothing is heard of it":    {readertest.Node("n1", corev1.ConditionUnknown, readertest.Since), state.Node{Name: "n1", Gone: true, Since: readertest.Since}},
		"it has not said a word":    {readertest.Node("n1", "", readertest.Since), state.Node{Name: "n1"}},
		"another one is not ready":  {readertest.Node("n2", corev1.ConditionFalse, readertest.Since), state.Node{Name: "n1", Gone: true}},
		"it was ready at the start": {readertest.Node("n1", corev1.ConditionTrue, time.Time{}), state.Node{Name: "n1"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation()
			if test.node != nil {
				s.Add(test.node)
			}
			got := s.Add(s.Unready("demo-0", "n1")).Member(t, "demo-0").Node
			if got.Name != test.want.Name || got.Gone != test.want.Gone || !got.Since.Equal(test.want.Since) {
				t.Errorf("%+v, want %+v", got, test.want)
			}
		})
	}
}

// TestNodesThatAreNotLookedAt: who is ready has its node; what cannot be read is there.
func TestNodesThatAreNotLookedAt(t *testing.T) {
	s := readertest.NewSituation()
	ready := s.Pod("demo-0")
	ready.Spec.NodeName = "n1"
	if got := s.Add(ready).Member(t, "demo-0").Node; got != (state.Node{}) {
		t.Errorf("of a pod that is ready: %+v", got)
	}
	s = readertest.NewSituation()
	s.Breaks(&corev1.NodeList{}, readertest.ErrOnFire)
	if got := s.Add(s.Unready("demo-0", "n1")).Member(t, "demo-0").Node; got != (state.Node{Name: "n1"}) {
		t.Errorf("that cannot be read: %+v", got)
	}
}

// TestNodeOfAVolume: a pod that waits for a node may be bound to one that is gone by its volume.
func TestNodeOfAVolume(t *testing.T) {
	later := readertest.Since.Add(time.Minute)
	away, alsoAway, back := readertest.Node("n1", corev1.ConditionFalse, readertest.Since), readertest.Node("n2", corev1.ConditionUnknown, later), readertest.Node("n2", corev1.ConditionTrue, readertest.Since)
	for name, test := range map[string]struct {
		objects []client.Object
		want    state.Node
	}{
		"its only node is gone":                      {[]client.Object{readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n1")), away}, state.Node{Name: "n1", Gone: true, Since: readertest.Since}},
		"and was deleted":                            {[]client.Object{readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n1"))}, state.Node{Name: "n1", Gone: true}},
		"its only node is there":                     {[]client.Object{readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n2")), back}, state.Node{}},
		"one of two is there":                        {[]client.Object{readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n1", "n2")), away, back}, state.Node{}},
		"one of two ways is left":                    {[]client.Object{readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n1"), readertest.In(corev1.LabelHostname, "n2")), away, back}, state.Node{}},
		"both are gone":                              {[]client.Object{readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n1", "n2")), away, alsoAway}, state.Node{Name: "n2", Gone: true, Since: later}},
		"and the other way round":                    {[]client.Object{readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n2", "n1")), away, alsoAway}, state.Node{Name: "n2", Gone: true, Since: later}},
		"it can be reached from a zone":              {[]client.Object{readertest.Volume("demo-0", readertest.In(corev1.LabelTopologyZone, "a")), away}, state.Node{}},
		"or from a zone":                             {[]client.Object{readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n1"), readertest.In(corev1.LabelTopologyZone, "a")), away}, state.Node{}},
		"its node is called otherwise than its host": {[]client.Object{readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "h1")), readertest.Labeled(readertest.Node("n1", corev1.ConditionTrue, readertest.Since), map[string]string{corev1.LabelHostname: "h1"})}, state.Node{}},
		"and is gone":                                {[]client.Object{readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "h1")), readertest.Labeled(away, map[string]string{corev1.LabelHostname: "h1"})}, state.Node{Name: "n1", Gone: true, Since: readertest.Since}},
		"another node is called as its host":         {[]client.Object{readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n2")), readertest.Labeled(back, map[string]string{corev1.LabelHostname: "h2"})}, state.Node{Name: "n2", Gone: true}},
		"a driver has a label of its own":            {[]client.Object{readertest.Volume("demo-0", readertest.In("driver.example/node", "d1")), readertest.Labeled(away, map[string]string{"driver.example/node": "d1"})}, state.Node{Name: "n1", Gone: true, Since: readertest.Since}},
		"and nobody knows if it may come back":       {[]client.Object{readertest.Volume("demo-0", readertest.In("driver.example/rack", "d1"))}, state.Node{}},
		"it can be reached everywhere":               {[]client.Object{readertest.Volume("demo-0"), away}, state.Node{}},
		"nobody knows from where":                    {[]client.Object{away}, state.Node{}},
		"another member's is gone":                   {[]client.Object{readertest.Volume("demo-1", readertest.In(corev1.LabelHostname, "n1")), readertest.Volume("demo-0"), away}, state.Node{}},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation(test.objects...)
			s.Add(s.Unready("demo-0", ""), s.Claim("demo-0"), s.Claim("demo-1"))
			got := s.Member(t, "demo-0").Node
			if got.Name != test.want.Name || got.Gone != test.want.Gone || !got.Since.Equal(test.want.Since) {
				t.Errorf("%+v, want %+v", got, test.want)
			}
		})
	}
	// The volume of the log binds the pod just as well; a claim that waits for its volume does not.
	s := readertest.NewSituation(readertest.Volume("log", readertest.In(corev1.LabelHostname, "n1")))
	log := s.LogClaim("demo-0")
	log.Spec.VolumeName = "pv-log"
	s.Add(s.Unready("demo-0", ""), s.PendingClaim("demo-0", nil), log)
	if got := s.Member(t, "demo-0").Node; !got.Gone || got.Name != "n1" {
		t.Errorf("%+v", got)
	}
	s.Breaks(&corev1.PersistentVolume{}, readertest.ErrOnFire)
	if got := s.Member(t, "demo-0").Node; got.Gone {
		t.Errorf("although the volume cannot be read: %+v", got)
	}
}

// TestNodeLocalVolume_AnyTopologyKey: a volume is lost with its node whatever the driver calls the topology key, and never with a zone or a rack.
func TestNodeLocalVolume_AnyTopologyKey(t *testing.T) {
	const nodeName, nodeID, machine, zone = "openebs.io/nodename", "openebs.io/nodeid", "csi.example/machine", "topology.gke.io/zone"
	ready := func(name, key, value string) client.Object {
		return readertest.Labeled(readertest.Node(name, corev1.ConditionTrue, readertest.Since), map[string]string{key: value})
	}
	off := func(key, value string) client.Object {
		n := readertest.Labeled(readertest.Node("n1", corev1.ConditionUnknown, readertest.Since), map[string]string{key: value})
		n.Spec.Taints = []corev1.Taint{{Key: corev1.TaintNodeOutOfService, Effect: corev1.TaintEffectNoExecute}}
		return n
	}
	inZoneOnNode := corev1.NodeSelectorTerm{MatchExpressions: append(readertest.In(zone, "a").MatchExpressions, readertest.In(nodeName, "n1").MatchExpressions...)}
	for name, test := range map[string]struct {
		affinity corev1.NodeSelectorTerm
		nodes    []client.Object
		want     state.Node
	}{
		"deleted node, by name":          {readertest.In(nodeName, "n1"), []client.Object{ready("n2", nodeName, "n2")}, state.Node{Name: "n1", Gone: true}},
		"deleted node, by ID":            {readertest.In(nodeID, "id-1"), []client.Object{ready("n2", nodeID, "id-2")}, state.Node{Name: "id-1", Gone: true}},
		"deleted last node":              {readertest.In("topology.topolvm.io/node", "n1"), nil, state.Node{Name: "n1", Gone: true}},
		"deleted node, by unknown key":   {readertest.In(machine, "n1"), []client.Object{ready("n2", machine, "n2")}, state.Node{Name: "n1", Gone: true}},
		"deleted node, and its zone":     {inZoneOnNode, []client.Object{ready("n2", zone, "a")}, state.Node{Name: "n1", Gone: true}},
		"node out of service, by ID":     {readertest.In(nodeID, "id-1"), []client.Object{off(nodeID, "id-1")}, state.Node{Name: "n1", Gone: true, Since: readertest.Since, OutOfService: true}},
		"node is back, driver is not":    {readertest.In(nodeName, "n1"), []client.Object{readertest.Node("n1", corev1.ConditionTrue, readertest.Since)}, state.Node{}},
		"another node took over the ID":  {readertest.In(nodeID, "id-1"), []client.Object{ready("n9", nodeID, "id-1")}, state.Node{}},
		"nodes share values of the key":  {readertest.In(nodeID, "id-1"), []client.Object{ready("n2", nodeID, "id-2"), ready("n3", nodeID, "id-2")}, state.Node{}},
		"empty zone, one node per zone":  {readertest.In(zone, "a"), []client.Object{ready("n2", zone, "b"), ready("n3", zone, "c")}, state.Node{}},
		"zone's only node is turned off": {readertest.In(zone, "a"), []client.Object{off(zone, "a")}, state.Node{Name: "n1", Gone: true, Since: readertest.Since}},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation(test.nodes...)
			got := s.Add(readertest.Volume("demo-0", test.affinity), s.Unready("demo-0", ""), s.Claim("demo-0")).Member(t, "demo-0").Node
			if got.Name != test.want.Name || got.Gone != test.want.Gone || !got.Since.Equal(test.want.Since) || got.OutOfService != test.want.OutOfService {
				t.Errorf("%+v, want %+v", got, test.want)
			}
		})
	}
}

// TestReachIsRemembered: where a volume can be reached from is asked of the API server once. Only before a node is said to be gone it is asked again:
// somebody may have put the disk into another machine, and have made the volume again under its name.
func TestReachIsRemembered(t *testing.T) {
	moved := readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n1"))
	s := readertest.NewSituation(moved, readertest.Node("n1", corev1.ConditionTrue, readertest.Since), readertest.Node("n2", corev1.ConditionTrue, readertest.Since))
	s.Add(s.Unready("demo-0", ""), s.Claim("demo-0"))
	reads := 0
	s.Refuses = func(asked any) error {
		if _, ok := asked.(*corev1.PersistentVolume); ok {
			reads++
		}
		return nil
	}
	api := s.Client(t)
	o := observe.Reader{Reader: &kube.Reader{Cache: api, Live: api, Domain: "cluster.local", Now: func() time.Time { return readertest.Now }}, Etcd: &s.Etcd}
	isGone := func() bool {
		t.Helper()
		got, err := o.Observe(context.Background(), s.Cluster)
		if err != nil {
			t.Fatal(err)
		}
		return got.Members[0].Node.Gone
	}
	for range 3 {
		if isGone() {
			t.Error("its node is there, and said to be gone")
		}
	}
	if reads != 1 {
		t.Errorf("%d reads", reads)
	}
	if err := api.Delete(t.Context(), readertest.Node("n1", "", readertest.Since)); err != nil {
		t.Fatal(err)
	}
	if !isGone() {
		t.Error("its node was deleted, and is not said to be gone")
	}
	if err := errors.Join(api.Delete(t.Context(), moved.DeepCopy()), api.Create(t.Context(), readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n2")))); err != nil {
		t.Fatal(err)
	}
	if isGone() {
		t.Error("the disk was moved, and is said to be on the node that is gone")
	}
}
