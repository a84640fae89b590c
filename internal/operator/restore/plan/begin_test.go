package plan

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

func TestWhatIsWaitedForAndRefused(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Observation)
		phase  v1alpha1.RestorePhase
		says   string
	}{
		"no cluster":             {func(o *Observation) { o.Cluster = Cluster{} }, v1alpha1.RestorePhasePending, "does not exist"},
		"nobody asked for it":    {func(o *Observation) { o.Unasked = "it is a copy" }, v1alpha1.RestorePhaseFailed, "No data was changed: it is a copy"},
		"a cluster that goes":    {func(o *Observation) { o.Cluster.Deleting = true }, v1alpha1.RestorePhaseFailed, "is being deleted"},
		"in memory":              {func(o *Observation) { o.Cluster.InMemory = true }, v1alpha1.RestorePhaseFailed, "spec.storage.medium Disk"},
		"a backup not complete":  {func(o *Observation) { o.Backup = reporting.Problem{Reason: "x", Message: "The backup is not complete"} }, v1alpha1.RestorePhasePending, "The backup is not complete"},
		"a backup that is wrong": {func(o *Observation) { o.Refused = reporting.Problem{Reason: "x", Message: "choose another one"} }, v1alpha1.RestorePhaseFailed, "choose another one"},
		"another restore":        {func(o *Observation) { o.Cluster.StoppedFor = "other" }, v1alpha1.RestorePhasePending, "EtcdRestore other is in progress"},
		"one that comes first":   {func(o *Observation) { o.BlockedBy = reporting.Problem{Reason: "x", Message: "the other is not over"} }, v1alpha1.RestorePhasePending, "the other is not over"},
		"other data on its way":  {func(o *Observation) { o.Cluster.Restored = after }, v1alpha1.RestorePhasePending, "does not reflect an earlier restore yet"},
		"paused":                 {func(o *Observation) { o.Cluster.Paused = true }, v1alpha1.RestorePhasePending, "spec.paused"},
		"not formed":             {func(o *Observation) { o.Cluster.ClusterID = "" }, v1alpha1.RestorePhasePending, "spec.bootstrap"},
		"data that would go":     {func(o *Observation) { o.Places = map[string]Place{"demo-0": {Doomed: true}, "demo-2": {Doomed: true}} }, v1alpha1.RestorePhasePending, "a rollback would be impossible; replace these members with the annotation etcd.etcd.io/replace-members on"},
		"no members":             {func(o *Observation) { o.Cluster.Members = nil }, v1alpha1.RestorePhasePending, "spec.size"},
		"rolled back at once":    {func(o *Observation) { o.Completion = RollBackNow }, v1alpha1.RestorePhaseFailed, "before the restore started"},
		"a safety backup fails": {func(o *Observation) {
			o.CheckWanted, o.Safety.Exists, o.Safety.Failed, o.Safety.Message = false, true, true, "no room"
		}, v1alpha1.RestorePhaseFailed, "no room"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, c.change)
			held := w.Cluster.StoppedFor
			for range 5 {
				d := Decide(w.Observation)
				w.Recorded = d.Report
				for _, action := range d.Actions {
					switch action.(type) {
					case AddFinalizer, RemoveFinalizer:
						w.do(action)
					default:
						t.Errorf("%T is done", action)
					}
				}
			}
			if w.Recorded.Phase != c.phase || !strings.Contains(w.Recorded.Condition().Message, c.says) || w.Cluster.StoppedFor != held {
				t.Errorf("%s: %s", w.Recorded.Phase, w.Recorded.Condition().Message)
			}
		})
	}
	// A backup that cannot be restored shows while the cluster serves.
	for name, change := range map[string]func(*world){
		"No data was changed: it is damaged":               func(w *world) { w.fails[Check] = "it is damaged" },
		"No data was changed: Job undo-check-0 exists and": func(w *world) { w.Agents[AgentKey{Kind: Check}] = reporting.Job{Exists: true, Foreign: true} },
	} {
		w := newWorld(t, nil)
		change(w)
		w.ends(v1alpha1.RestorePhaseFailed, before, name)
		if want := "[Pending Checking Failed]"; fmt.Sprint(w.phases) != want || !w.running {
			t.Errorf("%v, want %s", w.phases, want)
		}
	}
	// Without a quorum there is no safety backup, and without one no restore, unless it is waived.
	w := newWorld(t, func(o *Observation) { o.SafetyWanted = false })
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}

// The restore stops the cluster as it is by then: a member that has joined since the restore began is given the data as well, and a cluster that
// another restore has given other data is left alone.
func TestAClusterThatChangesUntilItIsHeld(t *testing.T) {
	until := func(phase v1alpha1.RestorePhase) *world {
		w := newWorld(t, nil)
		for w.Recorded.Phase != phase {
			w.step()
		}
		return w
	}
	w := until(v1alpha1.RestorePhaseStopping)
	w.Cluster.Members = append(w.Cluster.Members, "demo-3")
	w.volumes["demo-3"], w.Claims["demo-3"] = before, Claim{ClusterID: before}
	w.ends(v1alpha1.RestorePhaseCompleted, after)

	const others = "cccc"
	w = until(v1alpha1.RestorePhaseBackingUp)
	w.Cluster.ClusterID = others
	for _, member := range w.Cluster.Members {
		w.volumes[member], w.Claims[member] = others, Claim{ClusterID: others}
	}
	w.ends(v1alpha1.RestorePhaseFailed, others, "No data was changed", "started. Create it again")
}

// The cluster does not stop for a backup that cannot be restored any more, as when a trial has shown meanwhile that it is not what the cluster had.
func TestABackupThatIsLostMeanwhile(t *testing.T) {
	lost := reporting.Problem{Reason: v1alpha1.ReasonWaiting, Message: "EtcdBackup good does not exist"}
	for _, phase := range []v1alpha1.RestorePhase{v1alpha1.RestorePhaseChecking, v1alpha1.RestorePhaseBackingUp, v1alpha1.RestorePhaseStopping} {
		until := func() *world {
			w := newWorld(t, nil)
			for w.Recorded.Phase != phase {
				w.step()
			}
			return w
		}
		w := until()
		w.Refused = reporting.Problem{Reason: v1alpha1.ReasonRefused, Message: "EtcdBackup good is not what the cluster had"}
		w.ends(v1alpha1.RestorePhaseFailed, before, "No data was changed: EtcdBackup good is not what the cluster had")
		if !w.running || w.said(v1alpha1.RestorePhaseFilling, "") {
			t.Errorf("in %s: %v", phase, w.phases)
		}
		w = until()
		w.Backup = lost
		if w.ends(phase, before, lost.Message); !w.running {
			t.Errorf("in %s the members are stopped", phase)
		}
		w.Backup = reporting.Problem{}
		w.ends(v1alpha1.RestorePhaseCompleted, after)
	}
	// No agent can begin without it. So the cluster is given back what it had, once that has lasted.
	w := newWorld(t, nil)
	for w.Recorded.Phase != v1alpha1.RestorePhaseFilling {
		w.step()
	}
	w.Backup = lost
	for d := w.step(); w.Recorded.Phase == v1alpha1.RestorePhaseFilling; d = w.step() {
		for _, action := range d.Actions {
			if _, starts := action.(StartAgent); starts {
				t.Fatalf("%+v, without a backup", action)
			}
		}
	}
	w.ends(v1alpha1.RestorePhaseRolledBack, before, lost.Message)
}

// Members come and go until they have been stopped. Those are filled that there are then.
func TestMembersThatCome(t *testing.T) {
	w := newWorld(t, nil)
	for w.Recorded.Phase != v1alpha1.RestorePhaseStopping {
		w.step()
	}
	w.Cluster.Members = append(w.Cluster.Members, "demo-3")
	w.volumes["demo-3"], w.Claims["demo-3"] = before, Claim{ClusterID: before}
	w.ends(v1alpha1.RestorePhaseCompleted, after)
	if len(w.Recorded.Members) != 4 {
		t.Errorf("filled are %v", w.Recorded.Members)
	}
}

// A status that is not about the data that the cluster has by now says neither what it has, nor who its members are.
func TestAStatusOfBefore(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Cluster.Restored = "cccc" })
	w.HasFinalizer = true
	if d := Decide(w.Observation); d.Report.Phase != v1alpha1.RestorePhasePending || !strings.Contains(d.Report.Condition().Message, "status") {
		t.Errorf("%s: %s", d.Report.Phase, d.Report.Condition().Message)
	}
}

// Two begin at once, and one holds the cluster first. The other one would be rolled back to what is no longer there.
func TestAnotherRestoreWasFirst(t *testing.T) {
	w := newWorld(t, nil)
	for w.Recorded.Phase != v1alpha1.RestorePhaseStopping {
		w.step()
	}
	w.Cluster.StoppedFor = "other"
	w.step()
	if w.Recorded.Phase != v1alpha1.RestorePhaseStopping || !strings.Contains(w.Recorded.Condition().Message, "Waiting for EtcdRestore other, which has stopped the cluster") {
		t.Errorf("%+v", w.Recorded)
	}
	w.Cluster.StoppedFor, w.Cluster.Restored = "", "cccc"
	for _, member := range w.Cluster.Members {
		w.volumes[member], w.Claims[member] = "cccc", Claim{ClusterID: "cccc"}
	}
	w.ends(v1alpha1.RestorePhaseFailed, "cccc", "No data was changed", "started. Create it again")
}

func TestRestore_ReportsLostWritesBeforeConfirmation(t *testing.T) {
	for name, c := range map[string]struct {
		revision, target int64
		want             string
	}{
		"an older backup":          {90, 0, "writes are lost: member demo-2 had revision 100, but the restored data ends at revision 90"},
		"an archive that has less": {0, 97, "writes are lost: member demo-2 had revision 100, but the restored data ends at revision 97"},
		"an archive that has all":  {0, 100, ""},
		"a point in time":          {0, 0, "writes may be lost: member demo-2 had revision 100, and the restored data may end earlier"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, func(o *Observation) {
				o.Completion, o.SafetyWanted, o.Reach = Manual, false, Reach{Revision: c.revision, Survivor: "demo-2", SurvivorRevision: 100}
			})
			w.target = c.target
			w.settle()
			if r := w.Recorded; r.Phase != v1alpha1.RestorePhaseRestored || r.Loss != c.want || !strings.Contains(r.Condition().Message, c.want) || c.want != "" && !w.said(v1alpha1.RestorePhaseStopping, "Stopping the members; "+c.want) {
				t.Errorf("phase %s, loss %q, message %q; want the loss %q", r.Phase, r.Loss, r.Condition().Message, c.want)
			}
		})
	}
}
