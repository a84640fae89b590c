package plan

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// decideNow decides once, and has that done. Nothing else happens.
func (w *world) decideNow() {
	w.Helper()
	d := Decide(w.Observation)
	w.Recorded = d.Report
	for _, action := range d.Actions {
		w.do(action)
	}
}

// Somebody lets the members start while they are to stop. Then they have as long to stop as the first time.
func TestMembersThatAreStoppedTwice(t *testing.T) {
	w := newWorld(t, nil)
	for w.Cluster.StoppedFor == "" {
		w.step()
	}
	w.Cluster.Stopped = false
	w.decides(idleLimit - time.Minute)
	w.Cluster.StoppedFor = ""
	w.decideNow()
	if waited := w.decides(time.Hour); w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || waited < idleLimit {
		t.Errorf("it is rolled back %s after the members were stopped again: %+v", waited, w.Recorded)
	}
}

// One volume is filled and the others are not, when members run, or may run, once more: all volumes are given the same revision all the same.
func TestFillingThatIsInterrupted(t *testing.T) {
	for name, interrupt := range map[string]func(*Cluster){
		"a StatefulSet changes":           func(c *Cluster) { c.Stopped = false },
		"somebody lets the members start": func(c *Cluster) { c.StoppedFor, c.Stopped = "", false },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, func(o *Observation) { o.Bump = 1_000_000_000 })
			for !w.Agents[AgentKey{Fill, 0}].Ended {
				w.step()
			}
			w.Agents[AgentKey{Fill, 1}], w.Agents[AgentKey{Fill, 2}] = reporting.Job{Exists: true, Running: true}, reporting.Job{Exists: true, Running: true}
			w.Now = w.Now.Add(2 * idleLimit)
			raised := w.Recorded.RaisedTo
			interrupt(&w.Cluster)
			w.decideNow()
			w.ends(v1alpha1.RestorePhaseCompleted, after)
			if w.Recorded.RaisedTo != raised || w.Recorded.Revision != raised {
				t.Errorf("volumes were filled with revision %d before, and with %d after: %+v", raised, w.Recorded.RaisedTo, w.Recorded)
			}
		})
	}
}

// Members that do not stop keep a restore from filling volumes for a while only, also if they ran once more in between.
func TestMembersThatDoNotStopAgain(t *testing.T) {
	w := stuck(t, v1alpha1.RestorePhaseFilling, Fill, reporting.Job{Running: true, Progress: task.Progress{Read: 10, Total: 100}})
	w.Cluster.StoppedFor, w.Cluster.Stopped = "", false
	w.decideNow()
	if waited := w.decides(2 * time.Hour); w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || waited < idleLimit || waited > idleLimit+time.Minute {
		t.Errorf("after %s: %+v", waited, w.Recorded)
	}
}

// A member that was being removed when all were told to stop is filled only if it is a member still when they have.
func TestAMemberThatGoesWhileAllStop(t *testing.T) {
	w := newWorld(t, nil)
	for w.Cluster.StoppedFor == "" {
		w.step()
	}
	w.Cluster.Members = w.Cluster.Members[:2]
	delete(w.volumes, "demo-2")
	w.ends(v1alpha1.RestorePhaseCompleted, after)
	if !slices.Equal(w.Recorded.Members, []string{"demo-0", "demo-1"}) {
		t.Errorf("filled are %v", w.Recorded.Members)
	}
}

// A cluster that is paused in the midst of it neither stops nor starts members, and says nothing of that in Available.
func TestAClusterThatIsPausedMeanwhile(t *testing.T) {
	for phase, cluster := range map[v1alpha1.RestorePhase]Cluster{
		v1alpha1.RestorePhaseStopping: {StoppedFor: "undo"}, v1alpha1.RestorePhaseFilling: {StoppedFor: "undo"}, v1alpha1.RestorePhaseStarting: {Restored: after, PinnedFor: "undo"}, v1alpha1.RestorePhaseRollingBack: {StoppedFor: "undo", Restored: after},
	} {
		o := Observation{Name: "undo", HasFinalizer: true, Now: time.Unix(1_800_000_000, 0), Cluster: cluster}
		o.Cluster.Exists, o.Cluster.Paused, o.Cluster.Message = true, true, "3 of 3 members serve"
		o.Recorded = Report{Phase: phase, EarlierClusterID: before, ClusterID: after, StoppedAt: reporting.TimeTo(o.Now)}
		if said := Decide(o).Report.Condition().Message; !strings.Contains(said, "spec.paused of the EtcdCluster is true: set it to false") {
			t.Errorf("%s: %s", phase, said)
		}
	}
}

// While a restore waits until a pod has ended, its status names that pod: a person may have to look why it goes on.
func TestWhoHasNotStopped(t *testing.T) {
	for _, phase := range []v1alpha1.RestorePhase{v1alpha1.RestorePhaseStopping, v1alpha1.RestorePhaseRollingBack} {
		o := Observation{Name: "undo", HasFinalizer: true, Cluster: Cluster{Exists: true, StoppedFor: "undo", Running: "remaining: demo-1-0", Message: "3 of 3 members serve"}}
		o.Recorded = Report{Phase: phase, EarlierClusterID: before, ClusterID: after}
		if said := Decide(o).Report.Condition().Message; said != "Waiting for all members to stop: remaining: demo-1-0" {
			t.Errorf("%s: %s", phase, said)
		}
	}
}
