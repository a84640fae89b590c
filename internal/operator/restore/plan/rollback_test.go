package plan

import (
	"strings"
	"testing"
	"time"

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
	w.ends(v1alpha1.RestorePhaseRestored, after, "The deletion waits", confirmOrRollBack(w.Namespace, w.Name))
	if stalled := reporting.FindCondition(w.Recorded.Conditions, v1alpha1.ConditionStalled); w.gone || !w.running || stalled.Type == "" {
		w.Errorf("the EtcdRestore is gone: %t, members run: %t, conditions: %+v", w.gone, w.running, w.Recorded.Conditions)
	}
}

func TestDeletion_LetsAnAutomaticRestoreCompleteOnceItsDataServes(t *testing.T) {
	for _, phase := range []v1alpha1.RestorePhase{v1alpha1.RestorePhaseStarting, v1alpha1.RestorePhaseComparing} {
		w := newWorld(t, nil)
		for w.Recorded.Phase != phase || w.Cluster.StoppedFor != "" {
			w.step()
		}
		w.Deleting = true
		if w.ends(v1alpha1.RestorePhaseCompleted, after); !w.gone {
			t.Errorf("in %s, the EtcdRestore stays", phase)
		}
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

// An operator may end, or be refused, right before it tells the members to stop. If the restore is rolled back then, they run on.
func TestARollBackBeforeMembersStop(t *testing.T) {
	w := newWorld(t, nil)
	for w.Recorded.StoppedAt.IsZero() {
		w.step()
	}
	w.Cluster.StoppedFor, w.Cluster.PinnedFor, w.Completion = "", "", RollBackNow
	for !w.Recorded.Phase.Finished() {
		if w.step(); w.Cluster.StoppedFor != "" {
			t.Fatalf("the members are stopped in %s: %s", w.Recorded.Phase, w.Recorded.Condition().Message)
		}
	}
	w.ends(v1alpha1.RestorePhaseRolledBack, before, "rolled back to the previous data")
}

// One that is to be rolled back waits for who holds the cluster.
func TestRollBackWaitsForAnotherRestore(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Completion = Manual })
	w.ends(v1alpha1.RestorePhaseRestored, after)
	w.Cluster.StoppedFor, w.Completion = "other", RollBackNow
	for range 5 {
		w.step()
	}
	if started := w.Agents[AgentKey{RollBack, 0}].Exists; w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || started || !strings.Contains(w.Recorded.Condition().Message, "EtcdRestore other is in progress") {
		t.Errorf("%+v, agents %v", w.Recorded, w.Agents)
	}
	w.Cluster.StoppedFor = ""
	w.ends(v1alpha1.RestorePhaseRolledBack, before)
}

func TestDeletion_CancelsARestoreUntilAMemberHasRun(t *testing.T) {
	for _, c := range []struct {
		neverRan    bool
		startingFor time.Duration
		want        v1alpha1.RestorePhase
	}{
		{true, time.Minute, v1alpha1.RestorePhaseRollingBack},
		{true, time.Second, v1alpha1.RestorePhaseStarting}, // A member is about to start.
		{false, time.Minute, v1alpha1.RestorePhaseStarting},
	} {
		w := newWorld(t, func(o *Observation) { o.Bump = 1_000_000_000 })
		for w.Cluster.Restored != after {
			w.step()
		}
		w.Now = w.Recorded.ProgressedAt.Add(c.startingFor)
		w.Deleting, w.Cluster.NeverRan, w.Cluster.Available = true, c.neverRan, false
		if r := Decide(w.Observation).Report; r.Phase != c.want || r.Phase == v1alpha1.RestorePhaseRollingBack && r.LeasesExpiredAt != nil {
			t.Errorf("%+v: got %+v", c, r)
		}
	}
}
