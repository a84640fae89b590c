package plan

import (
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// If the API server refuses a step, the EtcdRestore repeats its words until the restore gets on. If the operator rolls back for that, the verdict has them, too.
func TestAStepThatIsRefused(t *testing.T) {
	const refusal = `making Job default/undo-fill-0: jobs.batch is forbidden: exceeded quota: small`
	for _, phase := range []v1alpha1.RestorePhase{v1alpha1.RestorePhaseChecking, v1alpha1.RestorePhaseFilling} {
		w := newWorld(t, nil)
		for w.Recorded.Phase != phase {
			w.step()
		}
		w.Refusal = refusal
		for range 3 {
			w.decides(20 * time.Second)
			if c := w.Recorded.Condition(); c.Reason != v1alpha1.ReasonRestoreBlocked || strings.Count(c.Message, refusal) != 1 {
				t.Errorf("in %s it says %+v", phase, c)
			}
		}
		if phase == v1alpha1.RestorePhaseChecking {
			w.Refusal = ""
			w.ends(v1alpha1.RestorePhaseCompleted, after)
			if strings.Contains(w.Recorded.Condition().Message, refusal) {
				t.Errorf("it still says %+v", w.Recorded.Condition())
			}
			continue
		}
		if w.decides(time.Hour); w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || strings.Count(w.Recorded.Verdict, refusal) != 1 {
			t.Errorf("it is judged: %+v", w.Recorded)
		}
		if w.decides(20 * time.Second); w.Recorded.Condition().Reason != v1alpha1.ReasonRollingBack {
			t.Errorf("while it is rolled back it says %+v", w.Recorded.Condition())
		}
		w.Refusal = ""
		w.ends(v1alpha1.RestorePhaseRolledBack, before, refusal)
	}
	w := newWorld(t, nil)
	for !w.Recorded.Phase.Finished() {
		w.step()
	}
	w.Refusal = refusal
	if said := Decide(w.Observation).Report.Condition(); strings.Contains(said.Message, refusal) {
		t.Errorf("a restore that is over says %+v", said)
	}
}

// When spec.bootstrap is changed before the first member runs, the data that was brought does not count, and the EtcdRestore can go for another one.
func TestAnotherBootstrapBeforeTheFirstMember(t *testing.T) {
	w := newCluster(t)
	for w.Cluster.Restored == "" {
		w.step()
	}
	w.Cluster.AwaitsFirstData, w.Cluster.Restored = true, ""
	w.Deleting = true
	w.ends(v1alpha1.RestorePhaseFailed, after, "the cluster is waiting for its initial data")
	if !w.gone {
		t.Error("the EtcdRestore stays")
	}
}
