package plan

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

const cordoned = "node a is cordoned"

func (w *world) expectBlocked(phase v1alpha1.RestorePhase) {
	w.Helper()
	w.settle()
	condition := w.Recorded.Condition()
	if !w.running || w.Recorded.Phase != phase || condition.Reason != v1alpha1.ReasonRestoreBlocked ||
		!strings.Contains(condition.Message, cordoned) || !strings.Contains(condition.Message, v1alpha1.AnnotationSkipPreflight) {
		w.Fatalf("members run: %t, report: %+v", w.running, w.Recorded)
	}
	unchecked := w.Observation
	unchecked.Preflight = ""
	if !unchecked.NeedsPreflight(Decide(unchecked)) {
		w.Error("the check is not requested again")
	}
}

func TestPreflight_BlocksRestoreAndRollback(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Completion, o.Preflight = Manual, cordoned })
	w.expectBlocked(v1alpha1.RestorePhaseStopping)
	w.Preflight = ""
	w.ends(v1alpha1.RestorePhaseRestored, after)

	w.Completion, w.Preflight = RollBackNow, cordoned
	w.expectBlocked(v1alpha1.RestorePhaseRollingBack)
	w.Preflight = ""
	w.ends(v1alpha1.RestorePhaseRolledBack, before)
}

func TestPreflight_DoesNotDelayQuorumRecovery(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.SafetyWanted, o.Preflight = false, cordoned })
	w.noQuorum = true
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}

func TestPreflight_BlockedRestoreCanBeCanceled(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Preflight = cordoned })
	w.expectBlocked(v1alpha1.RestorePhaseStopping)
	w.Deleting = true
	if w.settle(); !w.gone || !w.running {
		t.Errorf("deleted: %t, members run: %t, report: %+v", w.gone, w.running, w.Recorded)
	}
}
