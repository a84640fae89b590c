package plan

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// It can be rolled back, by the spec at each of its steps until it is confirmed. A deletion does that only until the restored data serves.
func TestRollBackAtEveryStep(t *testing.T) {
	for _, how := range []string{"by the spec", "by deletion"} {
		for n := range 30 {
			w := newWorld(t, func(o *Observation) { o.Completion = Manual })
			for range n {
				w.step()
			}
			phase := w.Recorded.Phase
			if how == "by deletion" {
				if w.Deleting = true; w.Cluster.Restored == after && w.Cluster.StoppedFor == "" {
					w.awaitsDecision()
					w.Completion = RollBackNow
				}
			} else {
				w.Completion = RollBackNow
			}
			w.settle()
			for member, data := range w.volumes {
				if data != before {
					t.Errorf("%s after %d steps, in %s: the volume of %s has the data of %s", how, n, phase, member, data)
				}
			}
			if !w.running || w.Cluster.ClusterID != before || how == "by deletion" && !w.gone {
				t.Errorf("%s after %d steps, in %s: %+v, gone %v", how, n, phase, w.Cluster, w.gone)
			}
		}
	}
}

// awaitsDecision checks that a deleted EtcdRestore leaves the restored data in place, and names both commands.
func (w *world) awaitsDecision() {
	w.Helper()
	w.ends(v1alpha1.RestorePhaseRestored, after, "The deletion waits", w.choices())
	if stalled := reporting.FindCondition(w.Recorded.Conditions, v1alpha1.ConditionStalled); w.gone || !w.running || stalled.Type == "" {
		w.Errorf("the EtcdRestore is gone: %t, members run: %t, conditions: %+v", w.gone, w.running, w.Recorded.Conditions)
	}
}

// Whoever applies a file that was saved after an earlier restore puts the notes of that one back. The cluster is given back what it had all the same.
func TestRollBackWithTheNotesOfAnEarlierRestore(t *testing.T) {
	for n := range 14 {
		w := newWorld(t, func(o *Observation) { o.Completion, o.Cluster.Restored = Manual, before })
		w.ends(v1alpha1.RestorePhaseRestored, after)
		w.Completion = RollBackNow
		for range n {
			w.step()
		}
		w.Cluster.Restored = before
		w.decideNow()
		w.decideNow() // By then it is to stop the members again, if they run.
		w.ends(v1alpha1.RestorePhaseRolledBack, before)
		for member, claim := range w.Claims {
			if claim.ClusterID != before {
				t.Errorf("after %d steps the claims of %s say %q", n, member, claim.ClusterID)
			}
		}
	}
	w := lost(t, func(o *Observation) { o.Completion = Manual })
	w.ends(v1alpha1.RestorePhaseRestored, after)
	w.Cluster.Restored, w.Cluster.PinnedFor, w.Deleting = "cccc", "", true
	if d := Decide(w.Observation); d.Report.Phase == v1alpha1.RestorePhaseRollingBack {
		t.Errorf("a survivor whose EtcdRestore is deleted: %+v", d)
	}
}
