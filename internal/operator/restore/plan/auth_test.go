package plan

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestRaftIndex_RisesWithSimpleTokensOnly(t *testing.T) {
	for _, simple := range []bool{true, false} {
		w := newWorld(t, func(o *Observation) {
			o.Cluster.Auth.SimpleTokens, o.Bump, o.Completion = simple, 1_000_000_000, Manual
		})
		began := w.Now.UnixMicro()
		w.settle()
		restored := w.Recorded.RaftIndex
		w.Completion = RollBackNow
		w.ends(v1alpha1.RestorePhaseRolledBack, before)
		if rolledBack := w.Recorded.RaftIndex; simple && (restored < began || rolledBack <= restored) || !simple && restored+rolledBack != 0 {
			t.Errorf("simple tokens: %t; the index is %d after the restore and %d after the rollback", simple, restored, rolledBack)
		}
	}
}

func TestProtectedData_WaitsForTheAuthMode(t *testing.T) {
	for phase, w := range map[v1alpha1.RestorePhase]*world{
		v1alpha1.RestorePhaseChecking: newWorld(t, nil), v1alpha1.RestorePhaseFilling: newCluster(t),
	} {
		w.refusesProtected = true
		w.settle()
		for range 10 {
			d := w.step()
			c := d.Report.Condition()
			if d.Report.Phase != phase || len(d.Actions) > 0 || w.Cluster.StoppedFor != "" || w.Cluster.PinnedFor != "" ||
				c.Reason != v1alpha1.ReasonRestoreBlocked || !strings.Contains(c.Message, "auth: {mode: Enabled") {
				t.Fatalf("want a wait in %s, got %s, %+v, %+v", phase, d.Report.Phase, c, d.Actions)
			}
		}
		w.Cluster.Auth.Mode = v1alpha1.AuthEnabled
		w.ends(v1alpha1.RestorePhaseCompleted, after)
	}
}

func TestAuthRevision_StaysInARollbackIfNoTokenWasRevoked(t *testing.T) {
	for _, c := range []struct {
		atStop, atRollback int64
		raised             bool
	}{{7, 7, false}, {7, 8, true}, {7, 0, true}, {0, 0, true}} {
		w := newWorld(t, func(o *Observation) { o.Bump, o.Completion, o.Cluster.Auth.Revision = 1_000_000_000, Manual, c.atStop })
		w.settle()
		w.Cluster.Auth.Revision, w.Completion = c.atRollback, RollBackNow
		w.ends(v1alpha1.RestorePhaseRolledBack, before)
		if r := w.Recorded; r.EarlierAuthRevision != c.atStop || (r.AuthRevision != 0) != c.raised {
			t.Errorf("%+v: recorded %d, and raised to %d", c, r.EarlierAuthRevision, r.AuthRevision)
		}
	}
}

func TestAuthRevision_RisesWithEachRestoreAndRollback(t *testing.T) {
	first := newCluster(t)
	began := first.Now.UnixMicro()
	if first.settle(); first.Recorded.AuthRevision < began {
		t.Errorf("a new cluster gets %d, want at least %d", first.Recorded.AuthRevision, began)
	}
	w := newWorld(t, func(o *Observation) { o.Bump, o.Completion = 1_000_000_000, Manual })
	w.settle()
	restored := w.Recorded.AuthRevision
	unfrozen := w.Observation
	unfrozen.Recorded.EarlierRevision, unfrozen.Completion = 0, RollBackNow
	if got := Decide(unfrozen).Report.AuthRevision; got != 0 {
		t.Errorf("a rollback of members that were not frozen gets %d", got)
	}
	w.Completion = RollBackNow
	w.ends(v1alpha1.RestorePhaseRolledBack, before)
	if rolledBack := w.Recorded.AuthRevision; restored < began || rolledBack <= restored {
		t.Errorf("got %d after the restore and %d after the rollback", restored, rolledBack)
	}
}
