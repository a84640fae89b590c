package plan

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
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

func TestAuth(t *testing.T) {
	type change = func(*Observation)
	mode := func(mode v1alpha1.AuthMode) change { return func(o *Observation) { o.Cluster.Auth.Mode = mode } }
	own := func(o *Observation) { o.OwnData = true }
	lost := func(o *Observation) { o.Cluster.Available = false }
	first := func(o *Observation) {
		o.Cluster.AwaitsFirstData, o.Cluster.Available, o.Recorded.Phase = true, false, v1alpha1.RestorePhaseFilling
	}
	drill := func(o *Observation) { o.Drill = true }
	withTLS := func(o *Observation) { o.Cluster.Auth.ClientTLS = true }
	for name, c := range map[string]struct {
		changes []change
		want    task.Auth
	}{
		"no mode":                       {nil, task.Auth{Refuse: true}},
		"enabled":                       {[]change{mode(v1alpha1.AuthEnabled)}, task.Auth{}},
		"disabled":                      {[]change{mode(v1alpha1.AuthDisabled)}, task.Auth{Disable: true}},
		"own data":                      {[]change{mode(v1alpha1.AuthEnabled), own}, task.Auth{KeptRevision: 7}},
		"no mode, enforced":             {[]change{func(o *Observation) { o.Cluster.Auth.Revision = 7 }}, task.Auth{}},
		"no mode, open, own data":       {[]change{own}, task.Auth{Refuse: true, KeptRevision: 7}},
		"no mode, no quorum, own data":  {[]change{lost, own}, task.Auth{KeptRevision: 7}},
		"no mode, no quorum, a copy":    {[]change{lost}, task.Auth{Refuse: true}},
		"no mode, members have stopped": {[]change{lost, func(o *Observation) { o.Recorded.Phase = v1alpha1.RestorePhaseFilling }}, task.Auth{}},
		"no mode, a survivor":           {[]change{func(o *Observation) { o.Survivor = &SurvivorWanted{} }}, task.Auth{}},
		"no mode, a clone":              {[]change{first, withTLS}, task.Auth{Refuse: true}},
		"a drill with TLS":              {[]change{first, drill, withTLS}, task.Auth{}},
		"a drill without TLS":           {[]change{first, drill}, task.Auth{Refuse: true}},
	} {
		o := Observation{Cluster: Cluster{Available: true}, Recorded: Report{Phase: v1alpha1.RestorePhaseChecking, EarlierAuthRevision: 7}}
		for _, change := range c.changes {
			change(&o)
		}
		if got := o.Auth(); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}
