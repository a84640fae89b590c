package plan

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// kubectl replace takes the finalizer away. The restore goes on where it is, whatever its phase.
func TestAFinalizerThatIsTakenAway(t *testing.T) {
	undisturbed := newWorld(t, nil)
	undisturbed.ends(v1alpha1.RestorePhaseCompleted, after)
	for n := range 30 {
		w := newWorld(t, nil)
		for range n {
			w.step()
		}
		w.HasFinalizer = false
		if w.ends(v1alpha1.RestorePhaseCompleted, after); !slices.Equal(w.phases, undisturbed.phases) {
			t.Errorf("after %d steps: %v, want %v", n, w.phases, undisturbed.phases)
		}
	}
}

// While volumes are given other data, in either direction, their claims do not say whose they have.
func TestClaimsSayNothingMeanwhile(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Completion = Manual })
	check := func() {
		t.Helper()
		for range 60 {
			for _, action := range w.step().Actions {
				start, _ := action.(AgentStep)
				changes := start.JobStep == reporting.StartJob && (start.Kind == Fill || start.Kind == RollBack)
				if mark := w.Claims[start.Member].ClusterID; changes && mark != state.Unsettled {
					t.Errorf("%s begins at the volume of %s, whose claim says %q", start.Kind, start.Member, mark)
				}
			}
		}
	}
	check()
	w.Completion = RollBackNow
	check()
	w.ends(v1alpha1.RestorePhaseRolledBack, before, "rolled back to the previous data; writes after 2026-03-01T03")
}

// The EtcdCluster is deleted and made again, at each step: the new one is none of the restore's.
func TestAnotherCluster(t *testing.T) {
	for n := range 30 {
		w := newWorld(t, func(o *Observation) { o.Completion, o.Cluster.UID = Manual, "first" })
		for i := range n {
			if i == 20 {
				w.Completion = RollBackNow
			}
			w.step()
		}
		phase := w.Recorded.Phase
		if phase == "" || phase == v1alpha1.RestorePhasePending || phase.Finished() {
			continue
		}
		w.Cluster.UID, w.Cluster.StoppedFor, w.Cluster.Restored, w.Cluster.ClusterID = "second", "", "", "cccc"
		for range 5 {
			d := Decide(w.Observation)
			w.Recorded = d.Report
			for _, action := range d.Actions {
				if verb, _ := describeAction(action); verb != "RemoveFinalizer" && verb != "RemoveAgent" {
					t.Errorf("in %s: %s is done to another cluster", phase, verb)
					continue
				}
				w.do(action)
			}
		}
		if w.Recorded.Phase != v1alpha1.RestorePhaseFailed || w.HasFinalizer || !strings.Contains(w.Recorded.Condition().Message, "The EtcdCluster was recreated: create another EtcdRestore for it") {
			t.Errorf("in %s: %+v", phase, w.Recorded)
		}
	}
}
