package plan

import (
	"fmt"
	"slices"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Claims that were just made or marked let the restore go on at once: nothing else has to happen, and clients wait.
func TestClaimsHoldNobodyUp(t *testing.T) {
	w, seen := newWorld(t, func(o *Observation) { o.Cluster.AwaitsFirstData, o.Cluster.ClusterID = true, "" }), 0
	for range 20 {
		d := w.step()
		for _, action := range d.Actions {
			switch action.(type) {
			case MakeClaims, MarkClaims:
				if seen++; d.RequeueAfter != immediately {
					t.Errorf("%s: %T, and the next round is in %s", d.Report.Phase, action, d.RequeueAfter)
				}
			}
		}
	}
	if seen != 6 {
		t.Errorf("claims were made or marked %d times, want 3 times each", seen)
	}
}

func TestANewCluster(t *testing.T) {
	w := newWorld(t, func(o *Observation) {
		o.Cluster.AwaitsFirstData, o.Cluster.ClusterID, o.Cluster.Serves, o.SafetyWanted = true, "", false, false
	})
	w.ends(v1alpha1.RestorePhaseCompleted, after)
	if want := "[Pending Filling Starting Comparing Restored Confirming Completed]"; fmt.Sprint(w.phases) != want {
		t.Errorf("%v, want %s", w.phases, want)
	}
}

// A new cluster with other data than its backup's does not run, whatever becomes of the agent that has found it out, until somebody says
// what is to become of it.
func TestANewClusterWithOtherData(t *testing.T) {
	const verdict = "it has other keys"
	withheld := func(t *testing.T) *world {
		w := newCluster(t)
		w.fails[Compare], w.differs = verdict, true
		w.ends(v1alpha1.RestorePhaseComparing, after, verdict+" — all members are stopped. To restore the volumes again, set spec.completion to RollBack or delete this object. To keep the data, set it to Confirm")
		delete(w.Agents, AgentKey{Kind: Compare})
		delete(w.fails, Compare)
		w.ends(v1alpha1.RestorePhaseComparing, after, verdict)
		if w.running || w.Cluster.StoppedFor != w.Name || w.Recorded.Condition().Reason != v1alpha1.ReasonRestoreFailed || len(w.Agents) > 0 {
			t.Errorf("it runs: %v; %+v, agents %v", w.running, w.Recorded, w.Agents)
		}
		return w
	}
	t.Run("it is confirmed", func(t *testing.T) {
		w := withheld(t)
		w.Completion = ConfirmNow
		w.ends(v1alpha1.RestorePhaseCompleted, after)
		if !w.running {
			t.Error("no member runs")
		}
	})
	for how, say := range map[string]func(w *world){
		"it is rolled back": func(w *world) { w.Completion = RollBackNow },
		"it is deleted":     func(w *world) { w.Deleting = true },
	} {
		t.Run(how, func(t *testing.T) {
			w := withheld(t)
			say(w)
			w.ends(v1alpha1.RestorePhaseFailed, after, " — the cluster is waiting for its initial data")
			if w.running || !w.Cluster.AwaitsFirstData || w.Cluster.Restored != state.Unsettled || w.Deleting != w.gone {
				t.Errorf("it runs: %v; %+v, gone %v", w.running, w.Cluster, w.gone)
			}
			for member, claim := range w.Claims {
				if claim.ClusterID != state.Unsettled {
					t.Errorf("the claim of %s says %q", member, claim.ClusterID)
				}
			}
			// The next one fills the volumes again. The data that it finds there is none to go back to.
			next := newCluster(t)
			next.Cluster, next.Claims, next.Name = w.Cluster, w.Claims, "next"
			for member := range next.volumes {
				next.volumes[member] = "bad"
			}
			next.ends(v1alpha1.RestorePhaseCompleted, after)
			if next.Recorded.EarlierClusterID != "" || next.aside["demo-0"] != "" {
				t.Errorf("%+v, aside %v", next.Recorded, next.aside)
			}
		})
	}
}

// A new cluster that runs may have what clients have written: it goes on, although its EtcdRestore is deleted, and so does the comparison.
func TestADeletionWhileANewClusterRuns(t *testing.T) {
	for _, phase := range []v1alpha1.RestorePhase{v1alpha1.RestorePhaseStarting, v1alpha1.RestorePhaseComparing, v1alpha1.RestorePhaseRestored} {
		w := newCluster(t)
		for w.Recorded.Phase != phase {
			w.step()
		}
		for w.Cluster.Restored == "" {
			w.step()
		}
		w.settleCluster()
		w.Deleting = true
		w.ends(v1alpha1.RestorePhaseCompleted, after)
		if !w.running || !w.gone || w.Cluster.Restored != after {
			t.Errorf("in %s: it runs: %v; %+v, gone %v", phase, w.running, w.Cluster, w.gone)
		}
	}
	w := newCluster(t)
	for w.Recorded.Phase != v1alpha1.RestorePhaseFilling {
		w.step()
	}
	w.Deleting = true
	w.ends(v1alpha1.RestorePhaseFailed, "")
}

func TestInitialData_RecreatesOutdatedPVCs(t *testing.T) {
	w := newCluster(t)
	w.Claims["demo-1"] = Claim{Unbound: true, Outdated: true}
	deleted := false
	for range 5 {
		deleted = slices.Contains(w.step().Actions, Action(DeleteOutdatedPVCs{"demo-1"})) || deleted
	}
	if w.ends(v1alpha1.RestorePhaseCompleted, after); !deleted {
		t.Error("the PVC was not deleted")
	}
}

func TestInitialData_WaitsForTheDeferredVerification(t *testing.T) {
	w := newCluster(t)
	w.BackupVerifying = true
	w.ends(v1alpha1.RestorePhaseComparing, after, "waiting for the verification")
	w.BackupVerifying = false
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}
