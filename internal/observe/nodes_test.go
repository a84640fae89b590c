package observe_test

import (
	"context"
	"errors"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
)

// since is when a node changed its mind.
var since = now.Add(-time.Hour).Truncate(time.Second)

// node is a node, ready or not by what its condition says; without a word it has no such condition.
func node(name string, ready corev1.ConditionStatus, at time.Time) *corev1.Node {
	n := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{corev1.LabelHostname: name}}}
	n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeDiskPressure, Status: corev1.ConditionFalse}}
	if ready != "" {
		n.Status.Conditions = append(n.Status.Conditions, corev1.NodeCondition{Type: corev1.NodeReady, Status: ready, LastTransitionTime: metav1.NewTime(at)})
	}
	return n
}

// volume is what a claim is bound to; it can be reached from nodes that one of the terms fits.
func volume(member string, terms ...corev1.NodeSelectorTerm) *corev1.PersistentVolume {
	v := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: "pv-" + member}}
	if len(terms) > 0 {
		v.Spec.NodeAffinity = &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: terms}}
	}
	return v
}

// labeled is a node with other labels than its name.
func labeled(n *corev1.Node, labels map[string]string) *corev1.Node {
	n = n.DeepCopy()
	n.Labels = labels
	return n
}

// in asks of a node that a label has one of some values.
func in(label string, values ...string) corev1.NodeSelectorTerm {
	return corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: label, Operator: corev1.NodeSelectorOpIn, Values: values}}}
}

// unready is the pod of a member that is not ready, on a node or waiting for one.
func (s *situation) unready(name, on string) *corev1.Pod {
	pod := s.pod(name)
	pod.Spec.NodeName = on
	pod.Status.Conditions[0].Status = corev1.ConditionFalse
	return pod
}

// TestNodeOfAPod: only a node that is certain to be away counts as gone.
func TestNodeOfAPod(t *testing.T) {
	for name, test := range map[string]struct {
		node *corev1.Node
		want state.Node
	}{
		"it was deleted":            {nil, state.Node{Name: "n1", Gone: true}},
		"it is ready":               {node("n1", corev1.ConditionTrue, since), state.Node{Name: "n1"}},
		"it is not ready":           {node("n1", corev1.ConditionFalse, since), state.Node{Name: "n1", Gone: true, Since: since}},
		"nothing is heard of it":    {node("n1", corev1.ConditionUnknown, since), state.Node{Name: "n1", Gone: true, Since: since}},
		"it has not said a word":    {node("n1", "", since), state.Node{Name: "n1"}},
		"another one is not ready":  {node("n2", corev1.ConditionFalse, since), state.Node{Name: "n1", Gone: true}},
		"it was ready at the start": {node("n1", corev1.ConditionTrue, time.Time{}), state.Node{Name: "n1"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSituation()
			if test.node != nil {
				s.add(test.node)
			}
			got := s.add(s.unready("demo-0", "n1")).member(t, "demo-0").Node
			if got.Name != test.want.Name || got.Gone != test.want.Gone || !got.Since.Equal(test.want.Since) {
				t.Errorf("%+v, want %+v", got, test.want)
			}
		})
	}
}

// TestNodesThatAreNotLookedAt: who is ready has its node; what cannot be read is there.
func TestNodesThatAreNotLookedAt(t *testing.T) {
	s := newSituation()
	ready := s.pod("demo-0")
	ready.Spec.NodeName = "n1"
	if got := s.add(ready).member(t, "demo-0").Node; got != (state.Node{}) {
		t.Errorf("of a pod that is ready: %+v", got)
	}
	s = newSituation()
	s.breaks(&corev1.NodeList{}, errOnFire)
	if got := s.add(s.unready("demo-0", "n1")).member(t, "demo-0").Node; got != (state.Node{Name: "n1"}) {
		t.Errorf("that cannot be read: %+v", got)
	}
}

// TestNodeOfAVolume: a pod that waits for a node may be bound to one that is gone by its volume.
func TestNodeOfAVolume(t *testing.T) {
	later := since.Add(time.Minute)
	away, alsoAway, back := node("n1", corev1.ConditionFalse, since), node("n2", corev1.ConditionUnknown, later), node("n2", corev1.ConditionTrue, since)
	for name, test := range map[string]struct {
		objects []client.Object
		want    state.Node
	}{
		"its only node is gone":                      {[]client.Object{volume("demo-0", in(corev1.LabelHostname, "n1")), away}, state.Node{Name: "n1", Gone: true, Since: since}},
		"and was deleted":                            {[]client.Object{volume("demo-0", in(corev1.LabelHostname, "n1"))}, state.Node{Name: "n1", Gone: true}},
		"its only node is there":                     {[]client.Object{volume("demo-0", in(corev1.LabelHostname, "n2")), back}, state.Node{}},
		"one of two is there":                        {[]client.Object{volume("demo-0", in(corev1.LabelHostname, "n1", "n2")), away, back}, state.Node{}},
		"one of two ways is left":                    {[]client.Object{volume("demo-0", in(corev1.LabelHostname, "n1"), in(corev1.LabelHostname, "n2")), away, back}, state.Node{}},
		"both are gone":                              {[]client.Object{volume("demo-0", in(corev1.LabelHostname, "n1", "n2")), away, alsoAway}, state.Node{Name: "n2", Gone: true, Since: later}},
		"and the other way round":                    {[]client.Object{volume("demo-0", in(corev1.LabelHostname, "n2", "n1")), away, alsoAway}, state.Node{Name: "n2", Gone: true, Since: later}},
		"it can be reached from a zone":              {[]client.Object{volume("demo-0", in(corev1.LabelTopologyZone, "a")), away}, state.Node{}},
		"or from a zone":                             {[]client.Object{volume("demo-0", in(corev1.LabelHostname, "n1"), in(corev1.LabelTopologyZone, "a")), away}, state.Node{}},
		"its node is called otherwise than its host": {[]client.Object{volume("demo-0", in(corev1.LabelHostname, "h1")), labeled(node("n1", corev1.ConditionTrue, since), map[string]string{corev1.LabelHostname: "h1"})}, state.Node{}},
		"and is gone":                                {[]client.Object{volume("demo-0", in(corev1.LabelHostname, "h1")), labeled(away, map[string]string{corev1.LabelHostname: "h1"})}, state.Node{Name: "n1", Gone: true, Since: since}},
		"another node is called as its host":         {[]client.Object{volume("demo-0", in(corev1.LabelHostname, "n2")), labeled(back, map[string]string{corev1.LabelHostname: "h2"})}, state.Node{Name: "n2", Gone: true}},
		"a driver has a label of its own":            {[]client.Object{volume("demo-0", in("driver.example/node", "d1")), labeled(away, map[string]string{"driver.example/node": "d1"})}, state.Node{Name: "n1", Gone: true, Since: since}},
		"and nobody knows if it may come back":       {[]client.Object{volume("demo-0", in("driver.example/rack", "d1"))}, state.Node{}},
		"it can be reached everywhere":               {[]client.Object{volume("demo-0"), away}, state.Node{}},
		"nobody knows from where":                    {[]client.Object{away}, state.Node{}},
		"another member's is gone":                   {[]client.Object{volume("demo-1", in(corev1.LabelHostname, "n1")), volume("demo-0"), away}, state.Node{}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSituation(test.objects...)
			s.add(s.unready("demo-0", ""), s.claim("demo-0"), s.claim("demo-1"))
			got := s.member(t, "demo-0").Node
			if got.Name != test.want.Name || got.Gone != test.want.Gone || !got.Since.Equal(test.want.Since) {
				t.Errorf("%+v, want %+v", got, test.want)
			}
		})
	}
	// The volume of the log binds the pod just as well; a claim that waits for its volume does not.
	s := newSituation(volume("log", in(corev1.LabelHostname, "n1")))
	log := s.logClaim("demo-0")
	log.Spec.VolumeName = "pv-log"
	s.add(s.unready("demo-0", ""), s.pendingClaim("demo-0", nil), log)
	if got := s.member(t, "demo-0").Node; !got.Gone || got.Name != "n1" {
		t.Errorf("%+v", got)
	}
	s.breaks(&corev1.PersistentVolume{}, errOnFire)
	if got := s.member(t, "demo-0").Node; got.Gone {
		t.Errorf("although the volume cannot be read: %+v", got)
	}
}

// TestNodeLocalVolume_AnyTopologyKey: a volume is lost with its node whatever the driver calls the topology key, and never with a zone or a rack.
func TestNodeLocalVolume_AnyTopologyKey(t *testing.T) {
	const nodeName, nodeID, machine, zone = "openebs.io/nodename", "openebs.io/nodeid", "csi.example/machine", "topology.gke.io/zone"
	ready := func(name, key, value string) client.Object {
		return labeled(node(name, corev1.ConditionTrue, since), map[string]string{key: value})
	}
	off := func(key, value string) client.Object {
		n := labeled(node("n1", corev1.ConditionUnknown, since), map[string]string{key: value})
		n.Spec.Taints = []corev1.Taint{{Key: corev1.TaintNodeOutOfService, Effect: corev1.TaintEffectNoExecute}}
		return n
	}
	inZoneOnNode := corev1.NodeSelectorTerm{MatchExpressions: append(in(zone, "a").MatchExpressions, in(nodeName, "n1").MatchExpressions...)}
	for name, test := range map[string]struct {
		affinity corev1.NodeSelectorTerm
		nodes    []client.Object
		want     state.Node
	}{
		"deleted node, by name":          {in(nodeName, "n1"), []client.Object{ready("n2", nodeName, "n2")}, state.Node{Name: "n1", Gone: true}},
		"deleted node, by ID":            {in(nodeID, "id-1"), []client.Object{ready("n2", nodeID, "id-2")}, state.Node{Name: "id-1", Gone: true}},
		"deleted last node":              {in("topology.topolvm.io/node", "n1"), nil, state.Node{Name: "n1", Gone: true}},
		"deleted node, by unknown key":   {in(machine, "n1"), []client.Object{ready("n2", machine, "n2")}, state.Node{Name: "n1", Gone: true}},
		"deleted node, and its zone":     {inZoneOnNode, []client.Object{ready("n2", zone, "a")}, state.Node{Name: "n1", Gone: true}},
		"node out of service, by ID":     {in(nodeID, "id-1"), []client.Object{off(nodeID, "id-1")}, state.Node{Name: "n1", Gone: true, Since: since, OutOfService: true}},
		"node is back, driver is not":    {in(nodeName, "n1"), []client.Object{node("n1", corev1.ConditionTrue, since)}, state.Node{}},
		"another node took over the ID":  {in(nodeID, "id-1"), []client.Object{ready("n9", nodeID, "id-1")}, state.Node{}},
		"nodes share values of the key":  {in(nodeID, "id-1"), []client.Object{ready("n2", nodeID, "id-2"), ready("n3", nodeID, "id-2")}, state.Node{}},
		"empty zone, one node per zone":  {in(zone, "a"), []client.Object{ready("n2", zone, "b"), ready("n3", zone, "c")}, state.Node{}},
		"zone's only node is turned off": {in(zone, "a"), []client.Object{off(zone, "a")}, state.Node{Name: "n1", Gone: true, Since: since}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSituation(test.nodes...)
			got := s.add(volume("demo-0", test.affinity), s.unready("demo-0", ""), s.claim("demo-0")).member(t, "demo-0").Node
			if got.Name != test.want.Name || got.Gone != test.want.Gone || !got.Since.Equal(test.want.Since) || got.OutOfService != test.want.OutOfService {
				t.Errorf("%+v, want %+v", got, test.want)
			}
		})
	}
}

// TestReachIsRemembered: where a volume can be reached from is asked of the API server once. Only before a node is said to be gone it is asked again:
// somebody may have put the disk into another machine, and have made the volume again under its name.
func TestReachIsRemembered(t *testing.T) {
	moved := volume("demo-0", in(corev1.LabelHostname, "n1"))
	s := newSituation(moved, node("n1", corev1.ConditionTrue, since), node("n2", corev1.ConditionTrue, since))
	s.add(s.unready("demo-0", ""), s.claim("demo-0"))
	reads := 0
	s.refuses = func(asked any) error {
		if _, ok := asked.(*corev1.PersistentVolume); ok {
			reads++
		}
		return nil
	}
	api := s.client(t)
	o := observe.Observer{Cache: api, Live: api, Etcd: &s.etcd, Domain: "cluster.local", Now: func() time.Time { return now }}
	isGone := func() bool {
		t.Helper()
		got, err := o.Observe(context.Background(), s.cluster)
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
	if err := api.Delete(t.Context(), node("n1", "", since)); err != nil {
		t.Fatal(err)
	}
	if !isGone() {
		t.Error("its node was deleted, and is not said to be gone")
	}
	if err := errors.Join(api.Delete(t.Context(), moved.DeepCopy()), api.Create(t.Context(), volume("demo-0", in(corev1.LabelHostname, "n2")))); err != nil {
		t.Fatal(err)
	}
	if isGone() {
		t.Error("the disk was moved, and is said to be on the node that is gone")
	}
}
