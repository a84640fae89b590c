package observe_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// outOfService is a node whose machine somebody has said to be off.
func outOfService(n *corev1.Node) *corev1.Node {
	n = n.DeepCopy()
	n.Spec.Taints = []corev1.Taint{{Key: corev1.TaintNodeOutOfService, Effect: corev1.TaintEffectNoExecute}}
	return n
}

// survives is a restore that is to go on with the data of a member.
func survives(r *v1alpha1.EtcdRestore) {
	r.Spec.BackupRef, r.Spec.Survivor = v1alpha1.BackupReference{}, &v1alpha1.SurvivorSource{Member: "demo-0", AcceptDamage: true}
}

// Only a node that does not exist, or is said to be off, takes its volumes with it for certain. Of one that does not answer nobody knows.
func TestPlacesOfMembers(t *testing.T) {
	away := node("n1", corev1.ConditionUnknown, since)
	onNode := volume("demo-0", in(corev1.LabelHostname, "n1"))
	for name, c := range map[string]struct {
		node  *corev1.Node
		bound bool
		want  restoreplan.Place
	}{
		"the node is there":             {node("n1", corev1.ConditionTrue, since), true, restoreplan.Place{}},
		"it does not exist":             {nil, true, restoreplan.Place{Lost: "its volume is on node n1, which does not exist, or is said to be out of service", Adrift: true}},
		"it is said to be off":          {outOfService(away), true, restoreplan.Place{Lost: "its volume is on node n1, which does not exist, or is said to be out of service", Adrift: true}},
		"it does not answer":            {away, true, restoreplan.Place{Silent: "n1"}},
		"only the pod is there":         {away, false, restoreplan.Place{Silent: "n1"}},
		"the pod's node does not exist": {nil, false, restoreplan.Place{}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSituation()
			if c.node != nil {
				s.add(c.node)
			}
			if c.bound {
				s.add(onNode)
			} else {
				s.add(volume("demo-0"))
			}
			pod := s.unready("demo-0", "n1")
			pod.DeletionTimestamp, pod.Finalizers = &metav1.Time{Time: now.Add(-time.Minute)}, []string{"x"}
			s.add(s.claim("demo-0"), pod, s.pod("demo-4"))
			s.cluster.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-0"}}
			o := s.add(s.cluster).restore(t, aRestore(survives))
			c.want.Overdue = true
			if got := o.Places["demo-0"]; got != c.want {
				t.Errorf("%+v, want %+v", got, c.want)
			}
			if o.Cluster.NewName != "demo-1" || o.Cluster.ReadyPods != 1 || *o.Survivor != (restoreplan.SurvivorWanted{Member: "demo-0", AcceptDamage: true}) {
				t.Errorf("%+v", o.Observation)
			}
		})
	}
	// The volume of a zone is reached from the next node there, whatever has become of the last one. That of a machine is not.
	labels := map[string]string{corev1.LabelTopologyZone: "a", "driver.example/node": "n1"}
	for where, want := range map[string]restoreplan.Place{
		corev1.LabelTopologyZone: {Silent: "n1", Removed: true},
		"driver.example/node":    {Lost: "its volume is on node n1, which does not exist, or is said to be out of service", Adrift: true, Removed: true},
	} {
		s := newSituation()
		removed := s.claim("demo-0")
		removed.Annotations[render.AnnotationRemoved] = render.Removed
		s.add(labeled(outOfService(away), labels), removed, volume("demo-0", in(where, labels[where])))
		if got := s.add(s.cluster).restore(t, aRestore(survives)).Places["demo-0"]; got != want {
			t.Errorf("%s: %+v, want %+v", where, got, want)
		}
	}
	// One of the two nodes that reach it may come back.
	s := newSituation()
	s.add(outOfService(node("n2", corev1.ConditionUnknown, since.Add(time.Minute))), away, s.claim("demo-0"), volume("demo-0", in(corev1.LabelHostname, "n1"), in(corev1.LabelHostname, "n2")))
	if got := s.add(s.cluster).restore(t, aRestore(survives)).Places["demo-0"]; got != (restoreplan.Place{Silent: "n2"}) {
		t.Errorf("%+v", got)
	}

	s = newSituation()
	lost, deleted := s.claim("demo-2"), s.claim("demo-1")
	lost.Status.Phase, s.cluster.Status.NextOrdinal = corev1.ClaimLost, 7
	deleted.DeletionTimestamp, deleted.Finalizers = new(metav1.NewTime(now)), []string{"kubernetes.io/pvc-protection"}
	stopped := s.claim("demo-3") // Something else holds this claim.
	stopped.DeletionTimestamp, stopped.Finalizers = deleted.DeletionTimestamp, []string{"x"}
	o := s.add(lost, deleted, stopped, s.pod("demo-1"), s.cluster).restore(t, aRestore(survives))
	if !strings.Contains(o.Places["demo-2"].Lost, "claim data-demo-2-0 has lost its volume") || o.Places["demo-1"] != (restoreplan.Place{Doomed: true}) ||
		o.Places["demo-3"] != (restoreplan.Place{}) || o.Cluster.NewName != "demo-7" {
		t.Errorf("%+v", o.Observation)
	}
}

// Members are stopped if no node is silent: a node that could not be read may be.
func TestPlacesOnUnknownNodes(t *testing.T) {
	s := newSituation()
	s.add(node("n1", corev1.ConditionTrue, since), s.claim("demo-0"), volume("demo-0", in(corev1.LabelHostname, "n1")), s.cluster)
	try := func(what string) {
		if places, _, err := s.observer(t).Places(t.Context(), s.render()); err == nil || !strings.Contains(err.Error(), "on fire") {
			t.Errorf("without %s the places are %+v, %v", what, places, err)
		}
	}
	s.breaks(&corev1.PersistentVolume{}, errOnFire)
	try("the volume")
	s.breaks(&corev1.NodeList{}, errOnFire)
	try("the nodes")
}

// Whether a majority serves is asked before members are stopped to go on with one of them, and not after.
func TestWhetherAMajorityServes(t *testing.T) {
	s := newSituation()
	s.lists()
	s.cluster.Status.Conditions = []metav1.Condition{{Type: state.Available, Status: metav1.ConditionFalse, Reason: string(state.ReasonQuorumLost), LastTransitionTime: metav1.NewTime(since)}}
	s.add(s.cluster)
	for phase, want := range map[v1alpha1.RestorePhase]bool{"": true, restoreplan.Pending: true, restoreplan.Stopping: true, restoreplan.Filling: false} {
		c := s.restore(t, aRestore(survives, func(r *v1alpha1.EtcdRestore) { r.Status.Phase = phase })).Cluster
		if c.QuorumAnswers != want || !c.QuorumLost || !c.LostSince.Equal(since) {
			t.Errorf("in %q: %+v", phase, c)
		}
	}
}
