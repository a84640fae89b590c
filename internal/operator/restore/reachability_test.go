package restore_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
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
	away := readertest.Node("n1", corev1.ConditionUnknown, readertest.Since)
	onNode := readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n1"))
	for name, c := range map[string]struct {
		node  *corev1.Node
		bound bool
		want  restoreplan.Place
	}{
		"the node is there":             {readertest.Node("n1", corev1.ConditionTrue, readertest.Since), true, restoreplan.Place{}},
		"it does not exist":             {nil, true, restoreplan.Place{Lost: "its volume is on node n1, which is deleted or tainted out-of-service", Adrift: true}},
		"it is said to be off":          {outOfService(away), true, restoreplan.Place{Lost: "its volume is on node n1, which is deleted or tainted out-of-service", Adrift: true}},
		"it does not answer":            {away, true, restoreplan.Place{Silent: "n1"}},
		"only the pod is there":         {away, false, restoreplan.Place{Silent: "n1"}},
		"the pod's node does not exist": {nil, false, restoreplan.Place{}},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation()
			if c.node != nil {
				s.Add(c.node)
			}
			if c.bound {
				s.Add(onNode)
			} else {
				s.Add(readertest.Volume("demo-0"))
			}
			pod := s.Unready("demo-0", "n1")
			pod.DeletionTimestamp, pod.Finalizers = &metav1.Time{Time: readertest.Now.Add(-time.Minute)}, []string{"x"}
			s.Add(s.Claim("demo-0"), pod, s.Pod("demo-4"))
			s.Cluster.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-0"}}
			o := s.Add(s.Cluster).Restore(t, readertest.ARestore(survives))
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
		"driver.example/node":    {Lost: "its volume is on node n1, which is deleted or tainted out-of-service", Adrift: true, Removed: true},
	} {
		s := readertest.NewSituation()
		removed := s.Claim("demo-0")
		removed.Annotations[naming.AnnotationRemoved] = naming.Removed
		s.Add(readertest.Labeled(outOfService(away), labels), removed, readertest.Volume("demo-0", readertest.In(where, labels[where])))
		if got := s.Add(s.Cluster).Restore(t, readertest.ARestore(survives)).Places["demo-0"]; got != want {
			t.Errorf("%s: %+v, want %+v", where, got, want)
		}
	}
	// One of the two nodes that reach it may come back.
	s := readertest.NewSituation()
	s.Add(outOfService(readertest.Node("n2", corev1.ConditionUnknown, readertest.Since.Add(time.Minute))), away, s.Claim("demo-0"), readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n1"), readertest.In(corev1.LabelHostname, "n2")))
	if got := s.Add(s.Cluster).Restore(t, readertest.ARestore(survives)).Places["demo-0"]; got != (restoreplan.Place{Silent: "n2"}) {
		t.Errorf("%+v", got)
	}

	s = readertest.NewSituation()
	lost, deleted := s.Claim("demo-2"), s.Claim("demo-1")
	lost.Status.Phase, s.Cluster.Status.NextOrdinal = corev1.ClaimLost, 7
	deleted.DeletionTimestamp, deleted.Finalizers = new(metav1.NewTime(readertest.Now)), []string{"kubernetes.io/pvc-protection"}
	stopped := s.Claim("demo-3") // Something else holds this claim.
	stopped.DeletionTimestamp, stopped.Finalizers = deleted.DeletionTimestamp, []string{"x"}
	o := s.Add(lost, deleted, stopped, s.Pod("demo-1"), s.Cluster).Restore(t, readertest.ARestore(survives))
	if !strings.Contains(o.Places["demo-2"].Lost, "PVC data-demo-2-0 has lost its volume") || o.Places["demo-1"] != (restoreplan.Place{Doomed: true}) ||
		o.Places["demo-3"] != (restoreplan.Place{}) || o.Cluster.NewName != "demo-7" {
		t.Errorf("%+v", o.Observation)
	}
}

// Members are stopped if no node is silent: a node that could not be read may be.
func TestPlacesOnUnknownNodes(t *testing.T) {
	s := readertest.NewSituation()
	s.Add(readertest.Node("n1", corev1.ConditionTrue, readertest.Since), s.Claim("demo-0"), readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n1")), s.Cluster)
	try := func(what string) {
		if places, _, err := s.RestoreReader(t).Places(t.Context(), s.Render()); err == nil || !strings.Contains(err.Error(), "on fire") {
			t.Errorf("without %s the places are %+v, %v", what, places, err)
		}
	}
	s.Breaks(&corev1.PersistentVolume{}, readertest.ErrOnFire)
	try("the volume")
	s.Breaks(&corev1.NodeList{}, readertest.ErrOnFire)
	try("the nodes")
}

// Whether a majority serves is asked before members are stopped to go on with one of them, and not after.
func TestWhetherAMajorityServes(t *testing.T) {
	s := readertest.NewSituation()
	s.Lists()
	s.Cluster.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAvailable, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonQuorumLost, LastTransitionTime: metav1.NewTime(readertest.Since)}}
	s.Add(s.Cluster)
	for phase, want := range map[v1alpha1.RestorePhase]bool{"": true, v1alpha1.RestorePhasePending: true, v1alpha1.RestorePhaseStopping: true, v1alpha1.RestorePhaseFilling: false} {
		c := s.Restore(t, readertest.ARestore(survives, func(r *v1alpha1.EtcdRestore) { r.Status.Phase = phase })).Cluster
		if c.QuorumAnswers != want || !c.QuorumLost || !c.LostSince.Equal(readertest.Since) {
			t.Errorf("in %q: %+v", phase, c)
		}
	}
}
