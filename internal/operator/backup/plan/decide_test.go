package plan

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

var now = time.Date(2026, 3, 1, 3, 15, 0, 0, time.UTC)

// longestWait is when the reconciler requeues at the latest.
const longestWait = 10 * time.Minute

// world is a small Kubernetes around Decide: what is decided happens, and agents end as a test wants.
type world struct {
	Observation
	// started counts the agents that were started.
	started map[task.Kind]int
	gone    bool
	events  []string
}

func newWorld(change func(*Observation)) *world {
	w := &world{started: map[task.Kind]int{}, Observation: Observation{
		Now: now, Name: "nightly", Generation: 1, Verify: true, Path: "default/demo/1b4e/nightly-0", Agents: map[task.Kind]reporting.Job{},
	}}
	if change != nil {
		change(&w.Observation)
	}
	return w
}

// step decides once, and lets it happen.
func (w *world) step() Decision {
	d := Decide(w.Observation)
	w.Now = w.Now.Add(min(max(d.RequeueAfter, time.Second), longestWait))
	for _, e := range d.Events {
		w.events = append(w.events, e.Reason)
	}
	w.Recorded = d.Report
	for _, action := range d.Actions {
		switch a := action.(type) {
		case AddFinalizer:
			w.HasFinalizer = true
		case RemoveFinalizer:
			w.HasFinalizer, w.gone = false, w.Deleting
		case AgentStep:
			delete(w.Agents, a.Kind)
			if a.JobStep == reporting.StartJob {
				w.started[a.Kind]++
				w.Agents[a.Kind] = reporting.Job{Exists: true}
			}
		}
	}
	return d
}

// settle steps until nothing is done any more.
func (w *world) settle(t *testing.T) Decision {
	t.Helper()
	for range 50 {
		before := fmt.Sprintf("%+v %+v", w.Recorded, w.Agents)
		d := w.step()
		if tried := w.Recorded.Condition(v1alpha1.ConditionVerified); w.Recorded.Phase == v1alpha1.BackupPhaseCompleted && slices.Contains([]reporting.Reason{v1alpha1.ReasonNotComplete, v1alpha1.ReasonAgentRuns}, tried.Reason) {
			t.Errorf("it is completed, and whether it is good is not known yet: %+v", tried)
		}
		if w.gone || len(d.Actions) == 0 && before == fmt.Sprintf("%+v %+v", w.Recorded, w.Agents) {
			return d
		}
	}
	t.Fatalf("it goes on for ever: %+v", w.Recorded)
	return Decision{}
}

func (w *world) ends(kind task.Kind, agent reporting.Job) {
	agent.Exists, agent.Ended, agent.EndedAt = true, true, w.Now
	agent.UID = types.UID(fmt.Sprint(kind, w.started[kind]))
	w.Agents[kind] = agent
}

func (w *world) is(t *testing.T, phase v1alpha1.BackupPhase, complete, verified reporting.ConditionStatus, words ...string) {
	t.Helper()
	c, v := w.Recorded.Condition(v1alpha1.ConditionComplete), w.Recorded.Condition(v1alpha1.ConditionVerified)
	if w.Recorded.Phase != phase || c.Status != complete || v.Status != verified {
		t.Errorf("phase %s, complete %+v, verified %+v; want %s, %s, %s", w.Recorded.Phase, c, v, phase, complete, verified)
	}
	for _, word := range words {
		if !strings.Contains(c.Message+"\n"+v.Message, word) {
			t.Errorf("neither %q nor %q has %q", c.Message, v.Message, word)
		}
	}
}

var stored = &task.Stored{Ended: now, Member: "demo-1", Version: "3.6.18", Revision: 42, Keys: 7, Size: 3 << 20, StoredSize: 1 << 20}

// taken is a backup that is complete, and about to be tried out if that is wanted.
func taken(t *testing.T, change func(*Observation)) *world {
	t.Helper()
	w := newWorld(change)
	w.settle(t)
	kind := task.Backup
	if w.Adopted {
		kind = task.Inspect
	}
	w.ends(kind, reporting.Job{Result: task.Result{Backup: stored}})
	w.settle(t)
	return w
}

func TestABackupIsMadeAndTriedOut(t *testing.T) {
	w := newWorld(nil)
	if d := w.step(); !reflect.DeepEqual(d.Actions, []Action{AddFinalizer{}}) || w.Recorded.Path != "" {
		t.Fatalf("first of all the object is held: %+v", d)
	}
	if d := w.step(); !reflect.DeepEqual(d.Actions, []Action{AgentStep{reporting.StartJob, task.Backup}}) ||
		d.Report.Path != w.Path || !reporting.TimeOf(d.Report.StartedAt).Equal(reporting.TimeOf(w.Recorded.StartedAt)) {
		t.Fatalf("where it will be is recorded before anything is there: %+v", d)
	}
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseRunning, reporting.False, reporting.Unknown)
	w.ends(task.Backup, reporting.Job{Result: task.Result{Backup: stored}})
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseVerifying, reporting.True, reporting.Unknown, "Backed up 7 keys at revision 42 from member demo-1 (etcd 3.6.18): 3 MiB, stored as 1 MiB")
	if _, there := w.Agents[task.Backup]; there {
		t.Error("the first agent is left")
	}
	w.ends(task.Verify, reporting.Job{Result: task.Result{Trial: &task.Verified{Took: 2 * time.Second}}})
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseCompleted, reporting.True, reporting.True, "in 2s", "key count match")
	if len(w.Agents) > 0 || w.started[task.Backup] != 1 || w.started[task.Verify] != 1 {
		t.Errorf("agents %+v, started %v", w.Agents, w.started)
	}
	if d := w.step(); d.RequeueAfter != 0 || !reflect.DeepEqual(d.Report, w.Recorded) {
		t.Errorf("there is nothing to wait for: %+v", d)
	}
	if want := "[AgentRuns Stored AgentRuns Restored]"; fmt.Sprint(w.events) != want {
		t.Errorf("events %v, want %s", w.events, want)
	}
}

// An archiver does not ask whether an EtcdBackup stands for what it removes.
func TestABackupOfAnArchive(t *testing.T) {
	taken(t, func(o *Observation) { o.Adopted, o.OfArchive = true, true }).is(t, v1alpha1.BackupPhaseVerifying, reporting.True, reporting.Unknown, "a continuous archive, which deletes it")
}

// kubectl replace takes the finalizer away. A backup stays what it is, also if its cluster is gone by then.
func TestAFinalizerThatIsTakenAway(t *testing.T) {
	w := taken(t, func(o *Observation) { o.Verify = false })
	before := w.Recorded
	w.HasFinalizer, w.ClusterProblem = false, reporting.Problem{Reason: "ClusterNotFound", Message: "it does not exist"}
	if w.settle(t); !w.HasFinalizer || w.started[task.Backup] != 1 || !reflect.DeepEqual(w.Recorded, before) {
		t.Errorf("held %v, started %v, %+v, want %+v", w.HasFinalizer, w.started, w.Recorded, before)
	}
}

func TestWaitsBeforeABackup(t *testing.T) {
	cluster, store := reporting.Problem{Reason: "ClusterUnavailable", Message: "no voter"}, reporting.Problem{Reason: "StoreMissing", Message: "no Secret"}
	for name, c := range map[string]struct {
		change func(*Observation)
		says   string
	}{
		"for the cluster":        {func(o *Observation) { o.ClusterProblem = cluster }, "no voter"},
		"for the store":          {func(o *Observation) { o.StoreProblem = store }, "no Secret"},
		"for the store, adopted": {func(o *Observation) { o.StoreProblem, o.Adopted = store, true }, "no Secret"},
		"for a name": {func(o *Observation) { o.Agents[task.Backup] = reporting.Job{Exists: true, Foreign: true} },
			"Job nightly-backup exists and does not belong to this backup"},
	} {
		w := newWorld(c.change)
		d := w.settle(t)
		w.is(t, v1alpha1.BackupPhasePending, reporting.False, reporting.Unknown, c.says)
		if d.RequeueAfter == 0 || len(w.started) > 0 || w.Recorded.Path != "" {
			t.Errorf("%s: %+v, started %v", name, d, w.started)
		}
		w.ClusterProblem, w.StoreProblem = reporting.Problem{}, reporting.Problem{}
		delete(w.Agents, task.Backup)
		w.settle(t)
		w.is(t, v1alpha1.BackupPhaseRunning, reporting.False, reporting.Unknown)
	}
	// A backup that is in the store already needs no cluster.
	w := newWorld(func(o *Observation) { o.ClusterProblem, o.Adopted = cluster, true })
	w.settle(t)
	if w.started[task.Inspect] != 1 || w.started[task.Backup] != 0 {
		t.Errorf("started %v", w.started)
	}
}

func TestABackupThatFails(t *testing.T) {
	w := newWorld(nil)
	w.settle(t)
	w.Agents[task.Backup] = reporting.Job{Exists: true, Message: "the bucket is away"}
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseRunning, reporting.False, reporting.Unknown, "the bucket is away")
	w.ends(task.Backup, reporting.Job{Failed: true, Message: "the bucket is still away"})
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseFailed, reporting.False, reporting.Unknown, "the bucket is still away")
	delete(w.Agents, task.Backup)
	w.settle(t)
	if w.started[task.Backup] != 1 {
		t.Error("a backup that has failed is not made after all: it would be of another moment")
	}
}

// A backup that was begun, and has to wait for its cluster, may miss the Secret of a store that the cluster has left. It holds up no others.
func TestABackupInAStoreThatWasLeft(t *testing.T) {
	for left, phase := range map[bool]v1alpha1.BackupPhase{true: v1alpha1.BackupPhaseFailed, false: v1alpha1.BackupPhasePending} {
		w := newWorld(nil)
		w.settle(t)
		delete(w.Agents, task.Backup)
		w.StoreLeft, w.StoreProblem = left, reporting.Problem{Reason: "StoreMissing", Message: "Secret s3 does not exist"}
		w.settle(t)
		w.is(t, phase, reporting.False, reporting.Unknown, "Secret s3 does not exist")
	}
}

// A backup that failed before anything was written can be deleted without its store, which may never have been there.
func TestABackupOfWhichNothingIsStored(t *testing.T) {
	for unstored, started := range map[bool]int{true: 0, false: 1} {
		w := newWorld(nil)
		w.settle(t)
		w.ends(task.Backup, reporting.Job{Failed: true, Unstored: unstored, Message: "there is no such bucket"})
		w.settle(t)
		w.is(t, v1alpha1.BackupPhaseFailed, reporting.False, reporting.Unknown, "there is no such bucket")
		w.Deleting = true
		if w.settle(t); w.gone != unstored || w.started[task.Delete] != started {
			t.Errorf("unstored %v: gone %v, started %v", unstored, w.gone, w.started)
		}
	}
}

// An agent that finds no member to ask does not try until it has failed for good: the backup is made when the cluster can be backed up again. One that
// works goes on.
func TestABackupWaitsForItsCluster(t *testing.T) {
	w := newWorld(nil)
	w.settle(t)
	w.ClusterProblem = reporting.Problem{Reason: v1alpha1.ReasonClusterUnavailable, Message: "no voter"}
	w.Agents[task.Backup] = reporting.Job{Exists: true, Running: true}
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseRunning, reporting.False, reporting.Unknown)
	w.Agents[task.Backup] = reporting.Job{Exists: true, Unstored: true, Message: "no member can be asked"}
	w.settle(t)
	w.is(t, v1alpha1.BackupPhasePending, reporting.False, reporting.Unknown, "no voter")
	if len(w.Agents) > 0 || w.started[task.Backup] != 1 || !w.Recorded.StartedAt.IsZero() || w.Recorded.Path != "" {
		t.Errorf("agents %+v, started %v at %s, to be at %q", w.Agents, w.started, reporting.TimeOf(w.Recorded.StartedAt), w.Recorded.Path)
	}
	w.ClusterProblem = reporting.Problem{}
	before := w.Now
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseRunning, reporting.False, reporting.Unknown)
	if w.started[task.Backup] != 2 || reporting.TimeOf(w.Recorded.StartedAt).Before(before) {
		t.Errorf("started %v at %s", w.started, reporting.TimeOf(w.Recorded.StartedAt))
	}
}

// The operator was stopped before it could remove that agent, and the cluster serves again. Where the backup is has to be recorded before anything is there: nobody
// could restore it without its cluster, or delete it.
func TestAnAgentThatWasToGo(t *testing.T) {
	w := newWorld(nil)
	w.settle(t)
	w.ClusterProblem = reporting.Problem{Reason: v1alpha1.ReasonClusterUnavailable, Message: "no voter"}
	left := reporting.Job{Exists: true, Unstored: true, Message: "no member can be asked"}
	w.Agents[task.Backup] = left
	w.step()
	w.Agents[task.Backup], w.ClusterProblem = left, reporting.Problem{}
	w.settle(t)
	w.ends(task.Backup, reporting.Job{Result: task.Result{Backup: stored}})
	w.settle(t)
	if w.is(t, v1alpha1.BackupPhaseVerifying, reporting.True, reporting.Unknown); w.Recorded.Path != w.Path {
		t.Errorf("it is at %q, not at %q", w.Recorded.Path, w.Path)
	}
}

// An agent that could not reach the cluster may reach the one that was made anew, whose data is not what was to be backed up.
func TestABackupOfAClusterThatWasMadeAnew(t *testing.T) {
	for _, there := range []bool{true, false} {
		w := newWorld(nil)
		w.settle(t)
		w.Replaced = true
		if !there {
			delete(w.Agents, task.Backup) // As when its node was lost.
		}
		w.settle(t)
		w.is(t, v1alpha1.BackupPhaseFailed, reporting.False, reporting.Unknown, "the EtcdCluster was recreated after the backup started: create another")
		if len(w.Agents) > 0 || w.started[task.Backup] != 1 {
			t.Errorf("agents %+v, started %v", w.Agents, w.started)
		}
	}
}

// If the result of an agent is lost with its pod, another agent is started.
func TestAResultThatIsLost(t *testing.T) {
	w := newWorld(nil)
	w.settle(t)
	w.ends(task.Backup, reporting.Job{})
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseRunning, reporting.False, reporting.Unknown)
	w.ends(task.Backup, reporting.Job{Result: task.Result{Backup: stored}})
	w.settle(t)
	w.ends(task.Verify, reporting.Job{})
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseVerifying, reporting.True, reporting.Unknown)
	if w.started[task.Backup] != 2 || w.started[task.Verify] != 2 {
		t.Errorf("started %v", w.started)
	}
}

func TestTrials(t *testing.T) {
	for name, c := range map[string]struct {
		change   func(*Observation)
		agent    *reporting.Job
		verified reporting.ConditionStatus
		reason   reporting.Reason
	}{
		"not wanted":        {change: func(o *Observation) { o.Verify = false }, verified: reporting.Unknown, reason: v1alpha1.ReasonNotWanted},
		"no key":            {change: func(o *Observation) { o.Encrypted = true }, verified: reporting.Unknown, reason: v1alpha1.ReasonIdentityMissing},
		"a key":             {change: func(o *Observation) { o.Encrypted, o.Readable = true, true }, agent: &reporting.Job{Result: task.Result{Trial: &task.Verified{Took: 1}}}, verified: reporting.True, reason: v1alpha1.ReasonRestored},
		"of what is there":  {change: func(o *Observation) { o.Adopted = true }, agent: &reporting.Job{Result: task.Result{Trial: &task.Verified{Took: 1}}}, verified: reporting.True, reason: v1alpha1.ReasonRestored},
		"it is not that":    {agent: &reporting.Job{Failed: true, Result: task.Result{Differs: true}, Message: "a bit is wrong"}, verified: reporting.False, reason: v1alpha1.ReasonContentDiffers},
		"it could not be":   {agent: &reporting.Job{Failed: true, Message: "no room"}, verified: reporting.Unknown, reason: v1alpha1.ReasonTrialFailed},
		"the name is taken": {change: func(o *Observation) { o.Agents[task.Verify] = reporting.Job{Exists: true, Foreign: true} }, verified: reporting.Unknown, reason: v1alpha1.ReasonNameTaken},
	} {
		t.Run(name, func(t *testing.T) {
			w := taken(t, c.change)
			if c.agent != nil {
				w.ends(task.Verify, *c.agent)
				w.settle(t)
			}
			w.is(t, v1alpha1.BackupPhaseCompleted, reporting.True, c.verified)
			if got := w.Recorded.Condition(v1alpha1.ConditionVerified).Reason; got != c.reason {
				t.Errorf("the reason is %s, want %s", got, c.reason)
			}
			before := fmt.Sprint(w.started)
			if w.settle(t); fmt.Sprint(w.started) != before {
				t.Errorf("then started %v, before %s", w.started, before)
			}
		})
	}
}

// A backup of a member whose data was found to be wrong is not called good, whatever the trial says or has said: that compares it with what that member had. It
// stays so when nobody remembers the member any more.
func TestADoubtfulBackup(t *testing.T) {
	const doubt = "it was taken from member demo-1"
	for name, c := range map[string]struct {
		trial    *reporting.Job
		verified reporting.ConditionStatus
		reason   reporting.Reason
	}{
		"it was verified":        {&reporting.Job{Result: task.Result{Trial: &task.Verified{Took: 1}}}, reporting.Unknown, v1alpha1.ReasonMemberWasWrong},
		"it is being tried":      {nil, reporting.Unknown, v1alpha1.ReasonMemberWasWrong},
		"it could not be":        {&reporting.Job{Failed: true}, reporting.Unknown, v1alpha1.ReasonMemberWasWrong},
		"it was known to be bad": {&reporting.Job{Failed: true, Result: task.Result{Differs: true}}, reporting.False, v1alpha1.ReasonContentDiffers},
	} {
		w := taken(t, nil)
		if c.trial != nil {
			w.ends(task.Verify, *c.trial)
			w.settle(t)
		}
		w.Doubt = doubt
		w.settle(t)
		w.is(t, v1alpha1.BackupPhaseCompleted, reporting.True, c.verified)
		w.Doubt = ""
		w.Superseded = true // Until then, a failed Job waits to expire.
		w.Generation++
		if d := w.settle(t); w.Recorded.Condition(v1alpha1.ConditionVerified).Reason != c.reason || w.started[task.Verify] != 1 || d.RequeueAfter != 0 {
			t.Errorf("%s: it is %+v, tried %d times", name, w.Recorded.Condition(v1alpha1.ConditionVerified), w.started[task.Verify])
		}
		if trouble := w.Recorded.Trouble(); c.reason == v1alpha1.ReasonMemberWasWrong && (trouble.Message != doubt || w.events[len(w.events)-1] != v1alpha1.ReasonMemberWasWrong) {
			t.Errorf("%s: people are told %v, and the schedule %+v", name, w.events, trouble)
		}
	}
}

// A trial that failed is repeated when the spec has changed. One that found a difference, or none, is not.
func TestATrialIsRepeatedForAnotherSpec(t *testing.T) {
	for name, c := range map[string]struct {
		agent reporting.Job
		again int
	}{
		"not tried": {reporting.Job{Failed: true}, 2}, "differs": {reporting.Job{Failed: true, Result: task.Result{Differs: true}}, 1}, "verified": {reporting.Job{Result: task.Result{Trial: &task.Verified{Took: 1}}}, 1},
	} {
		w := taken(t, nil)
		w.ends(task.Verify, c.agent)
		w.settle(t)
		w.Generation++
		w.settle(t)
		if w.started[task.Verify] != c.again {
			t.Errorf("%s: tried %d times, want %d", name, w.started[task.Verify], c.again)
		}
	}
	w := taken(t, func(o *Observation) { o.Verify = false })
	w.Verify = true
	w.Generation++
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseVerifying, reporting.True, reporting.Unknown)
}

func TestDeletion(t *testing.T) {
	complete := func(t *testing.T) *world {
		w := taken(t, func(o *Observation) { o.Verify = false })
		w.Deleting, w.DeletingSince = true, w.Now
		return w
	}
	t.Run("with its data", func(t *testing.T) {
		w := complete(t)
		w.settle(t)
		w.is(t, v1alpha1.BackupPhaseDeleting, reporting.True, reporting.Unknown)
		if w.gone || w.started[task.Delete] != 1 {
			t.Fatalf("gone %v, started %v", w.gone, w.started)
		}
		w.ends(task.Delete, reporting.Job{})
		if w.settle(t); !w.gone {
			t.Error("it stays")
		}
	})
	t.Run("its data stays", func(t *testing.T) {
		w := complete(t)
		w.KeepData = true
		if w.settle(t); !w.gone || w.started[task.Delete] != 0 {
			t.Errorf("gone %v, started %v", w.gone, w.started)
		}
	})
	t.Run("nothing was ever written", func(t *testing.T) {
		w := newWorld(func(o *Observation) { o.StoreProblem = reporting.Problem{Reason: "StoreMissing", Message: "none"} })
		w.settle(t)
		w.Deleting = true
		if w.settle(t); !w.gone || w.started[task.Delete] != 0 {
			t.Errorf("gone %v, started %v", w.gone, w.started)
		}
	})
	t.Run("while an agent runs", func(t *testing.T) {
		w := newWorld(nil)
		w.settle(t)
		w.Deleting = true
		if d := w.step(); !reflect.DeepEqual(d.Actions, []Action{AgentStep{reporting.RemoveJob, task.Backup}}) {
			t.Fatalf("the agent is ended first: %+v", d.Actions)
		}
		w.Agents[task.Backup] = reporting.Job{Exists: true, Terminating: true}
		if w.settle(t); w.started[task.Delete] != 0 {
			t.Error("data is removed while an agent may still write")
		}
		delete(w.Agents, task.Backup)
		if w.settle(t); w.started[task.Delete] != 1 || w.gone {
			t.Errorf("started %v, gone %v", w.started, w.gone)
		}
	})
	t.Run("the store is away", func(t *testing.T) {
		w := complete(t)
		w.settle(t)
		w.ends(task.Delete, reporting.Job{Failed: true, Message: "the bucket is away"})
		w.step()
		w.is(t, v1alpha1.BackupPhaseDeleting, reporting.True, reporting.Unknown, "the bucket is away; to keep the data in the store, set spec.deletionPolicy to Retain")
		for range 20 {
			w.step()
		}
		if w.started[task.Delete] != 2 || w.gone {
			t.Errorf("started %v, gone %v", w.started, w.gone)
		}
		w.KeepData = true
		if w.settle(t); !w.gone {
			t.Error("it stays although its data may")
		}
	})
	t.Run("the store is gone for good", func(t *testing.T) {
		w := complete(t)
		for w.Now.Sub(w.DeletingSince) < 24*time.Hour {
			if w.Agents[task.Delete].Exists && !w.Agents[task.Delete].Ended {
				w.ends(task.Delete, reporting.Job{Failed: true, Message: "the bucket is away"})
			}
			w.step()
		}
		if w.started[task.Delete] < 24 || w.started[task.Delete] > 32 {
			t.Errorf("within a day %d agents are started", w.started[task.Delete])
		}
	})
	t.Run("the store keeps it", func(t *testing.T) {
		w := complete(t)
		w.settle(t)
		w.ends(task.Delete, reporting.Job{Failed: true, Result: task.Result{Retained: true}, Message: "it is kept until May"})
		for w.Now.Sub(w.DeletingSince) < 23*time.Hour {
			w.step()
		}
		w.is(t, v1alpha1.BackupPhaseDeleting, reporting.True, reporting.Unknown, "it is kept until May; the operator retries daily; to keep the data")
		if w.started[task.Delete] != 1 {
			t.Errorf("within a day %d agents are started", w.started[task.Delete])
		}
		for w.Now.Sub(w.DeletingSince) < 25*time.Hour {
			w.step()
		}
		if w.started[task.Delete] != 2 {
			t.Errorf("a day later %d agents are started", w.started[task.Delete])
		}
	})
	t.Run("its Secret is gone", func(t *testing.T) {
		w := complete(t)
		w.StoreProblem = reporting.Problem{Reason: "StoreMissing", Message: "no Secret"}
		w.settle(t)
		w.is(t, v1alpha1.BackupPhaseDeleting, reporting.True, reporting.Unknown, "no Secret; to keep")
	})
	t.Run("while a restore reads it", func(t *testing.T) {
		for _, keeps := range []bool{false, true} { // Without the object, the restore would not find its data either.
			w := complete(t)
			w.ReadBy, w.KeepData = "undo", keeps
			if d := w.settle(t); w.gone || w.started[task.Delete] != 0 || d.RequeueAfter == 0 {
				t.Errorf("gone %v, started %v", w.gone, w.started)
			}
			w.is(t, v1alpha1.BackupPhaseDeleting, reporting.True, reporting.Unknown, "Waiting for EtcdRestore undo to finish reading")
			w.ReadBy = ""
			if w.settle(t); w.gone != keeps || w.started[task.Delete] != 1 && !keeps {
				t.Errorf("afterwards gone %v, started %v", w.gone, w.started)
			}
		}
	})
	t.Run("with its namespace", func(t *testing.T) {
		w := complete(t)
		w.ReadBy = "undo"
		w.NamespaceTerminating, w.StoreProblem = true, reporting.Problem{Reason: "StoreMissing", Message: "no Secret"}
		if w.settle(t); !w.gone || w.started[task.Delete] != 0 || w.events[len(w.events)-1] != v1alpha1.ReasonDataStays {
			t.Errorf("gone %v, started %v, events %v", w.gone, w.started, w.events)
		}
	})
	t.Run("of what was never held", func(t *testing.T) {
		w := newWorld(func(o *Observation) { o.Deleting = true })
		if d := w.step(); len(d.Actions) > 0 || len(d.Events) > 0 {
			t.Errorf("%+v", d)
		}
	})
}
