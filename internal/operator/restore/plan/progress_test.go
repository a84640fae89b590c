package plan

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// stuck is a world in which agents of a kind do not get on, as they are.
func stuck(t *testing.T, phase v1alpha1.RestorePhase, kind Kind, as reporting.Job) *world {
	t.Helper()
	w := newWorld(t, nil)
	for w.Recorded.Phase != phase {
		w.step()
	}
	as.Exists = true
	for i := range w.Cluster.Members {
		w.Agents[AgentKey{kind, i}] = as
	}
	return w
}

// decides goes on for a time, in which nothing happens, until the phase is another one.
func (w *world) decides(span time.Duration) (waited time.Duration) {
	for phase := w.Recorded.Phase; waited < span && w.Recorded.Phase == phase; waited += 10 * time.Second {
		w.Now = w.Now.Add(10 * time.Second)
		d := Decide(w.Observation)
		w.Recorded = d.Report
		w.messages = append(w.messages, fmt.Sprint(d.Report.Condition().Reason, " ", d.Report.Condition().Message))
		for _, action := range d.Actions {
			if mark, is := action.(MarkClaims); is {
				w.do(mark)
			}
		}
	}
	return waited
}

// A cluster that is stopped does not wait for ever for what its volumes are to have.
func TestFillingThatDoesNotGetOn(t *testing.T) {
	for name, c := range map[string]struct {
		as    reporting.Job
		after time.Duration
	}{
		"no pod":         {reporting.Job{Message: "exceeded quota"}, idleLimit},
		"it reads not":   {reporting.Job{Running: true, Progress: task.Progress{Read: 10, Total: 100}}, idleLimit},
		"it has read":    {reporting.Job{Running: true, Progress: task.Progress{Read: 100, Total: 100}}, silenceLimit},
		"it tells not":   {reporting.Job{Running: true}, silenceLimit},
		"some are ready": {reporting.Job{Ended: true, Result: task.Result{Filled: &task.Filled{ClusterID: after}}}, idleLimit},
	} {
		w := stuck(t, v1alpha1.RestorePhaseFilling, Fill, c.as)
		if c.as.Ended {
			w.Agents[AgentKey{Fill, 1}] = reporting.Job{Exists: true, Message: "cannot be scheduled"}
			w.Agents[AgentKey{Fill, 2}] = w.Agents[AgentKey{Fill, 1}]
		}
		waited := w.decides(2 * time.Hour)
		if w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || waited < c.after || waited > c.after+time.Minute {
			t.Errorf("%s: after %s %+v", name, waited, w.Recorded)
		}
		if blocked := strings.Contains(strings.Join(w.messages, "\n"), v1alpha1.ReasonRestoreBlocked); blocked != !c.as.Running {
			t.Errorf("%s: told that it is blocked: %v", name, blocked)
		}
		w.ends(v1alpha1.RestorePhaseRolledBack, before, "made no progress for "+c.after.String())
	}
	// As long as something is read, and if there is nothing to go back to, it goes on.
	w := stuck(t, v1alpha1.RestorePhaseFilling, Fill, reporting.Job{Running: true, Progress: task.Progress{Total: 100}})
	for n := range int64(50) {
		w.Agents[AgentKey{Fill, 0}] = reporting.Job{Exists: true, Running: true, Progress: task.Progress{Read: n, Total: 100}}
		w.decides(5 * time.Minute)
	}
	if w.Recorded.Phase != v1alpha1.RestorePhaseFilling {
		t.Errorf("%+v", w.Recorded)
	}
	w = newCluster(t)
	for w.Recorded.Phase != v1alpha1.RestorePhaseFilling {
		w.step()
	}
	for i, member := range w.Cluster.Members {
		w.Claims[member], w.Agents[AgentKey{Fill, i}] = Claim{}, reporting.Job{Exists: true, Message: "exceeded quota"}
	}
	if w.decides(3 * time.Hour); w.Recorded.Phase != v1alpha1.RestorePhaseFilling || w.Recorded.Condition().Reason != v1alpha1.ReasonRestoreBlocked {
		t.Errorf("%+v", w.Recorded)
	}
}

// Members that do not stop, as on a node that is gone, keep the others from serving for a while only.
func TestMembersThatDoNotStop(t *testing.T) {
	w := newWorld(t, nil)
	for w.Cluster.StoppedFor == "" {
		w.step()
	}
	w.Cluster.Stopped = false
	if waited := w.decides(time.Hour); w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || waited < idleLimit {
		t.Errorf("after %s: %+v", waited, w.Recorded)
	}
	// None has to have stopped for the others to go on.
	for w.Recorded.Phase != v1alpha1.RestorePhaseRolledBack {
		w.Cluster.Stopped = false
		d := Decide(w.Observation)
		w.Recorded = d.Report
		for _, action := range d.Actions {
			w.do(action)
		}
	}
	w.ends(v1alpha1.RestorePhaseRolledBack, before, "the members did not stop within 10m0s")
}

// A clock that is set back, or that of a node which is ahead, keeps nobody waiting.
func TestClocksThatDiffer(t *testing.T) {
	back := map[string]func(*world){
		"the operator's": func(w *world) { w.Now = w.Now.Add(-5 * time.Hour) },
		"a node's": func(w *world) {
			agent := w.Agents[AgentKey{Fill, 0}]
			agent.ChangedAt = w.Now.Add(5 * time.Hour)
			w.Agents[AgentKey{Fill, 0}] = agent
		},
	}
	for clock, set := range back {
		w := stuck(t, v1alpha1.RestorePhaseFilling, Fill, reporting.Job{Running: true, Progress: task.Progress{Read: 10, Total: 100}})
		w.decideNow()
		set(w)
		if waited := w.decides(2 * time.Hour); w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || waited > idleLimit+time.Minute {
			t.Errorf("%s: after %s %+v", clock, waited, w.Recorded)
		}
	}
	w := newWorld(t, nil)
	for w.Cluster.StoppedFor == "" {
		w.step()
	}
	w.Cluster.Stopped, w.Now = false, w.Now.Add(-5*time.Hour)
	if waited := w.decides(2 * time.Hour); w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || waited > idleLimit+time.Minute {
		t.Errorf("members that do not stop: after %s %+v", waited, w.Recorded)
	}
	w = lost(t, func(o *Observation) { o.LeaveBehind = []string{"demo-1", "demo-2"} })
	for w.Recorded.ForgottenAt.IsZero() {
		w.step()
	}
	w.Now = w.Now.Add(-5 * time.Hour)
	began := w.Now
	if w.ends(v1alpha1.RestorePhaseCompleted, after); w.resumed.Sub(began) > 2*time.Minute {
		t.Errorf("the members start after %s", w.resumed.Sub(began))
	}
}

// While no operator runs, agents go on, and nobody stops members. The next one gives them their time, and so does one whose clock was put forward.
func TestAnOperatorThatWasAway(t *testing.T) {
	away := func(w *world) {
		w.Now = w.Now.Add(5 * time.Hour)
		w.WatchedSince = w.Now
	}
	w := stuck(t, v1alpha1.RestorePhaseFilling, Fill, reporting.Job{Running: true, Progress: task.Progress{Read: 10, Total: 100}})
	w.decideNow()
	away(w)
	if waited := w.decides(2 * time.Hour); w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || waited < idleLimit || waited > idleLimit+time.Minute {
		t.Errorf("agents that do not get on: after %s %+v", waited, w.Recorded)
	}
	w = newWorld(t, nil)
	for w.Cluster.StoppedFor == "" {
		w.step()
	}
	w.Cluster.Stopped = false
	away(w)
	if waited := w.decides(2 * time.Hour); w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack || waited < idleLimit || waited > idleLimit+time.Minute {
		t.Errorf("members that do not stop: after %s %+v", waited, w.Recorded)
	}
	w = lost(t, func(o *Observation) { o.LeaveBehind = []string{"demo-1", "demo-2"} })
	for w.Recorded.ForgottenAt.IsZero() {
		w.step()
	}
	away(w)
	began := w.Now
	for w.Recorded.Phase == v1alpha1.RestorePhaseFilling {
		w.step()
	}
	if w.ends(v1alpha1.RestorePhaseCompleted, after); w.resumed.Sub(began) < namesLast {
		t.Errorf("the members start after %s", w.resumed.Sub(began))
	}
	w = compacted(newWorld(t, nil))
	away(w)
	began = w.Now
	for w.Recorded.Phase == v1alpha1.RestorePhaseComparing {
		w.step()
	}
	if waited := w.Now.Sub(began); waited < etcdCompares {
		t.Errorf("the status may not say yet whether members differ: after %s %+v", waited, w.Recorded)
	}
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}

// An agent that only reads may be on a node that does not answer any more. Another one takes its place, so that the restore gets on.
func TestAnAgentOnALostNode(t *testing.T) {
	for phase, key := range map[v1alpha1.RestorePhase]AgentKey{v1alpha1.RestorePhaseChecking: {Check, 1}, v1alpha1.RestorePhaseComparing: {Compare, 0}} {
		w := newWorld(t, nil)
		for w.Recorded.Phase != phase {
			w.step()
		}
		w.dead = map[AgentKey]string{key: "node-1"}
		w.Agents[key] = reporting.Job{Exists: true, LostOn: "node-1"}
		w.ends(v1alpha1.RestorePhaseCompleted, after)
	}
}

// While volumes are not given back what they had, no member runs. The EtcdCluster tells people of it only if the restore says that it is blocked.
func TestARollBackThatIsHeldUp(t *testing.T) {
	w := newWorld(t, func(o *Observation) { o.Completion = Manual })
	w.ends(v1alpha1.RestorePhaseRestored, after)
	w.Completion, w.fails[RollBack] = RollBackNow, "exceeded quota"
	began := w.Now
	for w.Recorded.Condition().Reason != v1alpha1.ReasonRestoreBlocked && w.Now.Sub(began) < time.Hour {
		w.step()
	}
	if waited := w.Now.Sub(began); waited < rollBackLimit || waited > rollBackLimit+time.Minute || w.Recorded.Phase != v1alpha1.RestorePhaseRollingBack {
		t.Errorf("after %s it is %+v", waited, w.Recorded)
	}
	delete(w.fails, RollBack)
	w.ends(v1alpha1.RestorePhaseRolledBack, before)
}

// Members may not start with what they were given. People are told how to get the cluster back.
func TestMembersThatDoNotStart(t *testing.T) {
	for advice, earlier := range map[string]string{"set spec.completion to RollBack": before, "": ""} {
		o := Observation{Name: "undo", HasFinalizer: true, Now: time.Unix(1_800_000_000, 0), Cluster: Cluster{Exists: true, Restored: after, PinnedFor: "undo", Message: "no quorum"}}
		o.Recorded = Report{Phase: v1alpha1.RestorePhaseStarting, EarlierClusterID: earlier, ClusterID: after, ProgressedAt: reporting.TimeTo(o.Now)}
		for _, told := range []bool{false, true} {
			d := Decide(o)
			if said := d.Report.Condition().Message; !strings.Contains(said, "no quorum") || strings.Contains(said, "RollBack") != (told && advice != "") {
				t.Errorf("had data: %v, after ten minutes: %v, it says %q", earlier != "", told, said)
			}
			o.Recorded, o.Now = d.Report, o.Now.Add(idleLimit)
		}
	}
}

// A node dies under an agent that checks, and the member that was there is replaced. The restore goes on with those that there are by then.
func TestAMemberThatIsReplacedDuringTheCheck(t *testing.T) {
	key := AgentKey{Check, 1}
	w := newWorld(t, nil)
	w.dead = map[AgentKey]string{key: "node-1"}
	for !w.Agents[key].Exists {
		w.step()
	}
	w.Cluster.Members[1] = "demo-3"
	w.volumes["demo-3"], w.Claims["demo-3"] = before, Claim{ClusterID: before}
	delete(w.volumes, "demo-1")
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}

// A restore that could not begin for long does not surprise those who use the cluster. One that serves nobody waits on.
func TestACheckThatDoesNotGetOn(t *testing.T) {
	w := stuck(t, v1alpha1.RestorePhaseChecking, Check, reporting.Job{Message: "exceeded quota"})
	w.decides(2 * silenceLimit)
	w.ends(v1alpha1.RestorePhaseFailed, before, "Timed out after 1h0m0s before stopping any member; no data was changed. Fix", "exceeded quota")
	w = stuck(t, v1alpha1.RestorePhaseChecking, Check, reporting.Job{Message: "exceeded quota"})
	w.Cluster.Available, w.Cluster.QuorumLost = false, true
	if w.decides(2 * silenceLimit); w.Recorded.Phase != v1alpha1.RestorePhaseChecking {
		t.Errorf("%+v", w.Recorded)
	}
}

// Nor does one that was checked, and that something keeps from stopping the members: what clients write meanwhile is in no safety backup.
func TestAStopThatWaits(t *testing.T) {
	for name, c := range map[string]struct {
		phase v1alpha1.RestorePhase
		wait  func(*world)
	}{
		"the cluster is paused":       {v1alpha1.RestorePhaseStopping, func(w *world) { w.Cluster.Paused = true }},
		"a claim is being deleted":    {v1alpha1.RestorePhaseStopping, func(w *world) { w.Places = map[string]Place{"demo-0": {Doomed: true}, "demo-1": {Doomed: true}} }},
		"a policy refuses to hold it": {v1alpha1.RestorePhaseStopping, func(w *world) { w.Refusal = "denied by a policy" }},
		"the store lacks its Secret":  {v1alpha1.RestorePhaseBackingUp, func(w *world) { w.Safety.Exists, w.Safety.Waits = true, true }},
		"the backup lacks a Secret": {v1alpha1.RestorePhaseBackingUp, func(w *world) {
			w.Backup = reporting.Problem{Reason: v1alpha1.ReasonWaiting, Message: "Secret s3 does not exist"}
		}},
	} {
		begins := func() *world {
			w := newWorld(t, nil)
			for w.Recorded.Phase != c.phase {
				w.step()
			}
			c.wait(w)
			return w
		}
		w := begins()
		if waited := w.decides(72 * time.Hour); w.Recorded.Phase != v1alpha1.RestorePhaseFailed || waited < silenceLimit || waited > silenceLimit+time.Minute {
			t.Errorf("%s: after %s %+v", name, waited, w.Recorded)
		}
		w.ends(v1alpha1.RestorePhaseFailed, before, "Timed out after 1h0m0s before stopping any member; no data was changed. Fix")
		w = begins()
		w.decides(silenceLimit - time.Minute)
		w.Cluster.Paused, w.Places, w.Refusal, w.Safety, w.Backup = false, nil, "", Safety{Name: "undo-safety"}, reporting.Problem{}
		w.ends(v1alpha1.RestorePhaseCompleted, after)
	}
}

// A problem that would keep one volume from being filled shows before any member stops.
func TestACheckOnEachNode(t *testing.T) {
	w := stuck(t, v1alpha1.RestorePhaseChecking, Check, reporting.Job{Ended: true, Result: task.Result{Checked: &task.Checked{Target: 7}}})
	w.Agents[AgentKey{Check, 2}] = reporting.Job{Exists: true, Message: "pod undo-check-2-x cannot be scheduled"}
	if w.decides(silenceLimit - time.Minute); w.Recorded.Phase != v1alpha1.RestorePhaseChecking || w.Recorded.Condition().Reason != v1alpha1.ReasonRestoreBlocked || !strings.Contains(w.Recorded.Condition().Message, "cannot be scheduled") {
		t.Errorf("%+v", w.Recorded)
	}
	// All are given what all can have.
	w.Agents[AgentKey{Check, 2}] = reporting.Job{Exists: true, Ended: true, Result: task.Result{Checked: &task.Checked{Target: 5}}}
	w.ends(v1alpha1.RestorePhaseCompleted, after)
	if w.Recorded.TargetRevision != 5 {
		t.Errorf("%+v", w.Recorded)
	}
	// One has looked before anything was archived that the others have found.
	w = stuck(t, v1alpha1.RestorePhaseChecking, Check, reporting.Job{Ended: true, Result: task.Result{Checked: &task.Checked{Target: 7}}})
	w.Agents[AgentKey{Check, 0}] = reporting.Job{Exists: true, Ended: true, Result: task.Result{Checked: &task.Checked{}}}
	if w.ends(v1alpha1.RestorePhaseCompleted, after); w.Recorded.TargetRevision != 7 {
		t.Errorf("%+v", w.Recorded)
	}
	w = stuck(t, v1alpha1.RestorePhaseChecking, Check, reporting.Job{Ended: true, Result: task.Result{Checked: &task.Checked{}}})
	w.Agents[AgentKey{Check, 1}] = reporting.Job{Exists: true, Ended: true, Failed: true, Message: "there is no room"}
	w.ends(v1alpha1.RestorePhaseFailed, before, "No data was changed: there is no room (demo-1)")
	if w.Cluster.StoppedFor != "" || !w.running {
		t.Errorf("%+v", w.Cluster)
	}
	// A member that has joined meanwhile is looked at as well.
	w = stuck(t, v1alpha1.RestorePhaseChecking, Check, reporting.Job{Ended: true, Result: task.Result{Checked: &task.Checked{}}})
	w.Cluster.Members = append(w.Cluster.Members, "demo-3")
	w.volumes["demo-3"], w.Claims["demo-3"] = before, Claim{ClusterID: before}
	for w.Recorded.Phase == v1alpha1.RestorePhaseChecking {
		w.step()
	}
	if agent := w.Agents[AgentKey{Check, 3}]; !agent.Ended {
		t.Errorf("%+v", w.Agents)
	}
	w.ends(v1alpha1.RestorePhaseCompleted, after)
}

func TestFill_AcceptsMembersThatStoppedAtDifferentRevisions(t *testing.T) {
	w := stuck(t, v1alpha1.RestorePhaseFilling, Fill, reporting.Job{Running: true})
	for i := range w.Recorded.Members {
		result := task.Result{Filled: &task.Filled{ClusterID: after, Earlier: int64(40 + i)}}
		w.Agents[AgentKey{Fill, i}] = reporting.Job{Exists: true, Ended: true, Result: result}
	}
	if r := Decide(w.Observation).Report; r.Verdict != "" || r.EarlierRevision != 0 {
		t.Errorf("phase %s, verdict %q, earlier revision %d", r.Phase, r.Verdict, r.EarlierRevision)
	}
}
