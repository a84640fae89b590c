package plan

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// kubectl replace takes away the note that says where the data comes from. The restore puts it back, but not while another one has pinned the spec.
func TestANoteThatIsLost(t *testing.T) {
	for pinnedFor, want := range map[string]bool{"": true, "another": false} {
		o := Observation{Name: "undo", Recorded: Report{Phase: v1alpha1.RestorePhaseCompleted}, Cluster: Cluster{Exists: true, LacksOrigin: true, PinnedFor: pinnedFor}}
		if notes := slices.ContainsFunc(Decide(o).Actions, func(a Action) bool { return a == CommitRestore{} }); notes != want {
			t.Errorf("pinned for %q: %t", pinnedFor, notes)
		}
	}
}

// One agent finds out which revision is the latest; another one does if the result of the first is lost.
func TestLatest(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Cluster.AwaitsFirstData, o.Cluster.ClusterID = true, "" })
	w.CheckWanted = true
	for range 10 {
		w.step()
		if agent, there := w.Agents[AgentKey{Kind: Check}]; there && agent.Ended {
			agent.Checked = nil
			w.Agents[AgentKey{Kind: Check}] = agent
			break
		}
	}
	if d := w.step(); len(w.Agents) > 0 || len(d.Actions) != 1 || w.Recorded.Phase != v1alpha1.RestorePhaseChecking {
		t.Errorf("%+v, %+v", d.Actions, w.Agents)
	}
	w.target = 41
	w.ends(v1alpha1.RestorePhaseCompleted, after)
	if w.Recorded.TargetRevision != 41 || len(w.Agents) > 0 {
		t.Errorf("%+v, %+v", w.Recorded, w.Agents)
	}
}

func TestInPlace(t *testing.T) {
	w := newWorld(t, nil)
	w.ends(v1alpha1.RestorePhaseCompleted, after, "7 keys at revision 42")
	if want := "[Pending Checking BackingUp Stopping Filling Starting Comparing Restored Confirming Completed]"; fmt.Sprint(w.phases) != want {
		t.Errorf("%v, want %s", w.phases, want)
	}
	if says := w.said(v1alpha1.RestorePhaseFilling, "0 of 3 volumes restored (verifying the backup took 14s); "); !says {
		t.Errorf("it is not told how long it may take: %v", w.messages)
	}
	if len(w.aside) > 0 || len(w.Agents) > 0 || !w.running || w.Recorded.EarlierClusterID != before || w.Recorded.ClusterID != after {
		t.Errorf("aside %v, agents %v, %+v", w.aside, w.Agents, w.Recorded)
	}
}

// Whatever fails before the data was compared, the cluster has what it had.
func TestFailures(t *testing.T) {
	for kind, trouble := range map[Kind]string{Fill: "the bucket is away", Compare: "it has other keys"} {
		w := newWorld(t, nil)
		w.fails[kind], w.differs = trouble, true
		w.ends(v1alpha1.RestorePhaseRolledBack, before, trouble, "rolled back to the previous data")
		if !w.running || w.Cluster.ClusterID != before {
			t.Errorf("%s: %+v", kind, w.Cluster)
		}
	}
	w := newWorld(t, func(o *Observation) {
		o.Cluster.AwaitsFirstData, o.Cluster.ClusterID, o.Cluster.Serves, o.SafetyWanted = true, "", false, false
	})
	w.fails[Fill] = "the bucket is away"
	w.ends(v1alpha1.RestorePhaseFailed, "", "the bucket is away — the cluster is waiting for its initial data")
	if w.Cluster.Restored != "" || w.running {
		t.Errorf("a cluster without data runs: %+v", w.Cluster)
	}
	// An agent that cannot roll back, or delete, is started again.
	for _, c := range []struct {
		kind       Kind
		completion Completion
		phase      v1alpha1.RestorePhase
	}{{RollBack, RollBackNow, v1alpha1.RestorePhaseRollingBack}, {Confirm, Automatic, v1alpha1.RestorePhaseConfirming}} {
		w := newWorld(t, func(o *Observation) { o.Completion = Manual })
		w.ends(v1alpha1.RestorePhaseRestored, after)
		w.fails[c.kind] = "the node is away"
		w.Completion = c.completion
		told := false
		for range 20 {
			told = strings.Contains(w.step().Report.Condition().Message, "the node is away") || told
		}
		if w.Recorded.Phase != c.phase || !told {
			t.Errorf("%s: %+v", c.kind, w.Recorded)
		}
		delete(w.fails, c.kind)
		want := map[Kind]string{RollBack: before, Confirm: after}[c.kind]
		w.ends(map[Kind]v1alpha1.RestorePhase{RollBack: v1alpha1.RestorePhaseRolledBack, Confirm: v1alpha1.RestorePhaseCompleted}[c.kind], want)
	}
}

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

// It takes the annotations of the EtcdCluster away, too. As long as a restore can be rolled back, they are put back.
func TestNotesThatAreTakenAway(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Completion = Manual })
	w.ends(v1alpha1.RestorePhaseRestored, after)
	w.Cluster.Restored, w.Cluster.PinnedFor = "", ""
	if w.do(w.onlyAction()); w.Cluster.Restored != after || w.Cluster.PinnedFor != w.Name {
		t.Errorf("%+v", w.Cluster)
	}
	w.Completion = RollBackNow
	w.ends(v1alpha1.RestorePhaseRolledBack, before)
}

// The same while a person has yet to decide about data that differs, or about a member that would be missed. No member is stopped for it, and what clients have
// written since is not given up.
func TestNotesThatAreTakenAwayWhileItWaits(t *testing.T) {
	replaced := func(w *world) Decision {
		w.Cluster.Restored, w.Cluster.PinnedFor = "", ""
		return Decide(w.Observation)
	}
	back := []Action{ResumeCluster{ClusterID: after, KeepPinned: true}}
	w := newWorld(t, func(o *Observation) { o.Completion = Manual })
	w.fails[Compare], w.differs = "it has other keys", true
	w.ends(v1alpha1.RestorePhaseComparing, after)
	if d := replaced(w); d.Report.Phase != v1alpha1.RestorePhaseComparing || !slices.Equal(d.Actions, back) {
		t.Errorf("data that differs: %+v", d)
	}
	w = newWorld(t, func(o *Observation) { o.Completion = Manual })
	w.ends(v1alpha1.RestorePhaseRestored, after)
	w.Completion, w.Places = RollBackNow, map[string]Place{"demo-1": {Doomed: true}, "demo-2": {Doomed: true}}
	w.ends(v1alpha1.RestorePhaseRollingBack, after)
	if d := replaced(w); d.Report.Phase != v1alpha1.RestorePhaseRollingBack || !slices.Equal(d.Actions, back) {
		t.Errorf("a member whose data would go: %+v", d)
	}
	for _, phase := range []v1alpha1.RestorePhase{v1alpha1.RestorePhaseComparing, v1alpha1.RestorePhaseRestored} {
		w = lost(t, func(o *Observation) { o.Completion = Manual })
		for w.Recorded.Phase != phase {
			w.step()
		}
		w.Deleting = true
		if d := replaced(w); d.Report.Phase == v1alpha1.RestorePhaseRollingBack {
			t.Errorf("a survivor whose EtcdRestore is deleted in %s: %+v", phase, d)
		}
	}
}

// A trial ends while volumes are filled, and shows that the backup is not what the cluster had. What the cluster has instead is not given up for it.
func TestABackupThatIsWrongAfterAll(t *testing.T) {
	const verdict = "EtcdBackup good is not what the cluster had"
	for _, completion := range []Completion{Automatic, Manual} {
		w := newWorld(t, func(o *Observation) { o.Completion = completion })
		for w.Recorded.Phase != v1alpha1.RestorePhaseFilling {
			w.step()
		}
		w.Refused, w.BackupDiffers = reporting.Problem{Reason: v1alpha1.ReasonRefused, Message: verdict}, verdict
		if completion == Manual {
			w.ends(v1alpha1.RestorePhaseComparing, after, verdict+" — set spec.completion to RollBack, or to Confirm to keep the data")
			w.Completion = ConfirmNow
			w.ends(v1alpha1.RestorePhaseCompleted, after)
			continue
		}
		w.ends(v1alpha1.RestorePhaseRolledBack, before, verdict)
	}
}

// TestNotOver: what to do about a restore that is in the way depends on how far it is.
func TestNotOver(t *testing.T) {
	for phase, want := range map[v1alpha1.RestorePhase]string{
		"":                               "EtcdRestore undo of EtcdCluster demo is in progress (Pending): wait for it, or delete it",
		v1alpha1.RestorePhaseFilling:     "EtcdRestore undo of EtcdCluster demo is in progress (Filling): wait for it, or delete it",
		v1alpha1.RestorePhaseRestored:    "EtcdRestore undo of EtcdCluster demo is in progress (Restored): run kubectl etcd restore confirm undo --namespace default, or kubectl etcd restore rollback undo --namespace default",
		v1alpha1.RestorePhaseRollingBack: "EtcdRestore undo of EtcdCluster demo is in progress (RollingBack): wait for it",
	} {
		restore := &v1alpha1.EtcdRestore{}
		restore.Namespace, restore.Name, restore.Spec.ClusterRef.Name, restore.Status.Phase = "default", "undo", "demo", phase
		if got := NotOver(restore); got != want {
			t.Errorf("%q: %s", phase, got)
		}
	}
}

// If somebody lets the members start in the midst of it, the restore stops them again before it moves anything.
func TestAClusterThatIsLetGo(t *testing.T) {
	w := newWorld(t, nil)
	for w.Recorded.Phase != v1alpha1.RestorePhaseFilling {
		w.step()
	}
	w.Cluster.StoppedFor = ""
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}

// While volumes are given other data, in either direction, their claims do not say whose they have.
func TestClaimsSayNothingMeanwhile(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Completion = Manual })
	check := func() {
		t.Helper()
		for range 60 {
			for _, action := range w.step().Actions {
				start, is := action.(StartAgent)
				if mark := w.Claims[start.Member].ClusterID; is && (start.Kind == Fill || start.Kind == RollBack) && mark != state.Unsettled {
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
				switch action.(type) {
				case RemoveFinalizer, RemoveAgent:
					w.do(action)
				default:
					t.Errorf("in %s: %T is done to another cluster", phase, action)
				}
			}
		}
		if w.Recorded.Phase != v1alpha1.RestorePhaseFailed || w.HasFinalizer || !strings.Contains(w.Recorded.Condition().Message, "The EtcdCluster was recreated: create another EtcdRestore for it") {
			t.Errorf("in %s: %+v", phase, w.Recorded)
		}
	}
}

// If one node has the backup, all volumes are made there, and people have to know.
func TestMembersThatCameToOneNode(t *testing.T) {
	w := newCluster(t)
	w.OneNodeClaim = "backups"
	w.ends(v1alpha1.RestorePhaseCompleted, after, "all members may be on one node because PVC backups is not ReadWriteMany")
}

// How much was read is that of all agents of the phase. It stays while none is heard, and goes with the phase.
func TestHowFarItIs(t *testing.T) {
	check, fill := AgentKey{Kind: Check}, func(i int) AgentKey { return AgentKey{Fill, i} }
	runs := func(read int64) reporting.Job {
		return reporting.Job{Exists: true, Progress: task.Progress{Read: read, Total: 100}}
	}
	silent, done := reporting.Job{Exists: true}, reporting.Job{Exists: true, Ended: true, Result: task.Result{Filled: &task.Filled{ClusterID: after}}}
	for name, c := range map[string]struct {
		phase       v1alpha1.RestorePhase
		agents      map[AgentKey]reporting.Job
		read, total int64
	}{
		"checking":             {v1alpha1.RestorePhaseChecking, map[AgentKey]reporting.Job{check: runs(30)}, 30, 300},
		"not heard":            {v1alpha1.RestorePhaseChecking, map[AgentKey]reporting.Job{check: silent}, 7, 300},
		"filling":              {v1alpha1.RestorePhaseFilling, map[AgentKey]reporting.Job{check: done, fill(0): runs(30), fill(1): runs(50), fill(2): silent}, 80, 300},
		"one is filled":        {v1alpha1.RestorePhaseFilling, map[AgentKey]reporting.Job{fill(0): done, fill(1): runs(50), fill(2): runs(60)}, 210, 300},
		"one has failed":       {v1alpha1.RestorePhaseFilling, map[AgentKey]reporting.Job{fill(0): {Exists: true, Ended: true, Failed: true}, fill(1): runs(50)}, 0, 0},
		"nothing is read then": {v1alpha1.RestorePhaseStarting, map[AgentKey]reporting.Job{fill(0): runs(30)}, 0, 0},
		"a phase ends": {v1alpha1.RestorePhaseChecking, map[AgentKey]reporting.Job{
			check: {Exists: true, Ended: true, Result: task.Result{Checked: &task.Checked{}}}, {Check, 1}: {Exists: true, Ended: true, Result: task.Result{Checked: &task.Checked{}}}, {Check, 2}: {Exists: true, Ended: true, Result: task.Result{Checked: &task.Checked{}}},
		}, 0, 0},
	} {
		w := newWorld(t, nil)
		w.HasFinalizer, w.Recorded.Phase, w.Recorded.Members = true, c.phase, w.Cluster.Members
		w.Recorded.Progress = &v1alpha1.RestoreProgress{Read: *reporting.InBytes(7), Total: *reporting.InBytes(300)}
		w.Cluster.StoppedFor, w.Cluster.Stopped, w.Recorded.EarlierClusterID, w.Agents = w.Name, true, before, c.agents
		for member := range w.Claims {
			w.Claims[member] = Claim{ClusterID: state.Unsettled}
		}
		r := Decide(w.Observation).Report
		if p := ptr.Deref(r.Progress, v1alpha1.RestoreProgress{}); p.Read.Value() != c.read || p.Total.Value() != c.total {
			t.Errorf("%s: in %s %d of %d are read, want %d of %d", name, r.Phase, p.Read.Value(), p.Total.Value(), c.read, c.total)
		}
		// People see what the last look has found.
		if w.Recorded = r; c.total > 0 {
			want := fmt.Sprintf(" (%d%% read; verifying the backup took 14s)", c.read*10/c.total*10)
			if said := Decide(w.Observation).Report.Condition().Message; !strings.Contains(said, want) {
				t.Errorf("%s: %q lacks %q", name, said, want)
			}
		}
	}
}

// TestAgentsThatAreMadeAgain: an agent that cannot be scheduled follows the spec as soon as somebody has mended that. One that works comes to its end.
func TestAgentsThatAreMadeAgain(t *testing.T) {
	w := newWorld(t, nil)
	for w.Recorded.Phase != v1alpha1.RestorePhaseFilling || !w.Agents[AgentKey{Fill, 0}].Exists {
		w.step()
	}
	w.settleCluster()
	done := w.Agents[AgentKey{Fill, 2}]
	done.Outdated = true
	w.Agents = map[AgentKey]reporting.Job{
		{Fill, 0}: {Exists: true, Outdated: true, Message: "cannot be scheduled"}, {Fill, 1}: {Exists: true, Outdated: true, Running: true}, {Fill, 2}: done,
	}
	if removal := w.onlyAction(); removal != (RemoveAgent{AgentKey{Fill, 0}}) {
		t.Errorf("%+v", removal)
	}
}

// TestMembersBeginWithTheSameBase: a base that only one agent has found to be damaged gives its member the same keys, and other leases.
func TestMembersBeginWithTheSameBase(t *testing.T) {
	for other, phase := range map[string]v1alpha1.RestorePhase{"base-2": v1alpha1.RestorePhaseStarting, "base-1": v1alpha1.RestorePhaseRollingBack} {
		w := newWorld(t, nil)
		w.HasFinalizer, w.Recorded.Phase, w.Recorded.Members = true, v1alpha1.RestorePhaseFilling, w.Cluster.Members
		w.Cluster.StoppedFor, w.Cluster.Stopped, w.Recorded.EarlierClusterID = w.Name, true, before
		for i, member := range w.Cluster.Members {
			w.Claims[member] = Claim{ClusterID: state.Unsettled}
			w.Agents[AgentKey{Fill, i}] = reporting.Job{Exists: true, Ended: true, Result: task.Result{Filled: &task.Filled{ClusterID: after, Content: task.Content{Revision: 42, Keys: 7, Digest: "d"}, Base: "base-2"}}}
		}
		w.Agents[AgentKey{Fill, 1}].Filled.Base = other
		if r := Decide(w.Observation).Report; r.Phase != phase {
			t.Errorf("a member began with %s, and the others with base-2: the restore is %s, want %s (%+v)", other, r.Phase, phase, r)
		}
	}
}
