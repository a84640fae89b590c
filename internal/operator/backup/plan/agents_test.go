package plan

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const quota = "Job nightly-backup cannot create a pod: exceeded quota: small"

// begun is a backup whose agent was just made.
func begun(t *testing.T, change func(*Observation)) *world {
	t.Helper()
	w := newWorld(change)
	w.settle(t)
	w.Agents[task.Backup] = reporting.Job{Exists: true, Since: w.Now}
	return w
}

// People are told within a minute why an agent does not run, once, and when it does.
func TestAnAgentThatDoesNotRun(t *testing.T) {
	w := begun(t, nil)
	blocked := w.Agents[task.Backup]
	blocked.Message = quota
	w.Agents[task.Backup] = blocked
	for range 12 {
		w.step()
	}
	said := w.Recorded.Condition(v1alpha1.ConditionComplete)
	if said.Reason != v1alpha1.ReasonAgentBlocked || said.Message != quota || w.Recorded.Trouble().Message != quota || w.Now.Sub(blocked.Since) > time.Minute {
		t.Errorf("after %s it says %+v", w.Now.Sub(blocked.Since), said)
	}
	// As long as only another try runs, they are told why the last one failed, which was the same.
	w.Agents[task.Backup] = reporting.Job{Exists: true, Since: blocked.Since, ChangedAt: w.Now, Running: true, Message: quota}
	w.settle(t)
	w.Agents[task.Backup] = reporting.Job{Exists: true, Since: blocked.Since, ChangedAt: w.Now, Running: true}
	w.settle(t)
	if said := w.Recorded.Condition(v1alpha1.ConditionComplete); said.Reason != v1alpha1.ReasonAgentRuns || !w.Recorded.Trouble().IsZero() {
		t.Errorf("while it runs it says %+v", said)
	}
	if told := strings.Join(w.events, " "); told != "AgentRuns AgentBlocked AgentRuns" {
		t.Errorf("people are told %s", told)
	}
}

// No agent holds a schedule up for ever. One that works has more time for more data.
func TestAnAgentIsGivenUp(t *testing.T) {
	const hour = time.Hour
	for name, c := range map[string]struct {
		agent reporting.Job
		size  int64
		after time.Duration
		says  string
	}{
		"it is refused, and may not be soon":  {reporting.Job{Message: quota}, 0, hour - time.Second, ""},
		"it is refused":                       {reporting.Job{Message: quota}, 0, hour, "no agent started within 1h0m0s: " + quota},
		"it works":                            {reporting.Job{Running: true}, 0, 19 * hour, ""},
		"it hangs":                            {reporting.Job{Running: true}, 0, 20 * hour, "timed out after 20h0m0s"},
		"it hangs over little":                {reporting.Job{Running: true}, 1 << 30, 2 * hour, "timed out after 1h17m4s"},
		"it works on much":                    {reporting.Job{Running: true}, 8 << 30, 2 * hour, ""},
		"it has worked, and tries once more":  {reporting.Job{Message: "the store is away", ChangedAt: now.Add(9 * hour)}, 0, 9*hour + time.Minute, ""},
		"its node has no room, as it seems":   {reporting.Job{Message: "no disk", Evictions: 2}, 0, time.Minute, ""},
		"no node has room":                    {reporting.Job{Message: "no disk", Evictions: 3}, 0, time.Minute, "evicted 3 times: no disk"},
		"it has ended, and its Job is slower": {reporting.Job{Ended: true, Result: task.Result{Backup: stored}}, 0, 99 * hour, ""},
	} {
		t.Run(name, func(t *testing.T) {
			c.agent.Exists, c.agent.Since = true, now
			w := newWorld(func(o *Observation) {
				o.HasFinalizer, o.Size, o.Agents[task.Backup], o.Recorded.StartedAt, o.Recorded.Path = true, c.size, c.agent, reporting.TimeTo(now), o.Path
			})
			w.Now = now.Add(c.after)
			d := w.step()
			if failed := w.Recorded.Phase == v1alpha1.BackupPhaseFailed; failed != (c.says != "") || !strings.Contains(w.Recorded.Condition(v1alpha1.ConditionComplete).Message, c.says) {
				t.Errorf("it says %+v", w.Recorded)
			}
			if c.says != "" && !reflect.DeepEqual(d.Actions, []Action{AgentStep{reporting.RemoveJob, task.Backup}}) {
				t.Errorf("it does %+v", d.Actions)
			}
			// The same for a trial, which says nothing of the backup.
			if c.agent.Ended {
				return
			}
			w = taken(t, func(o *Observation) { o.Size = c.size })
			begun := w.Recorded.Condition(v1alpha1.ConditionComplete).LastTransitionTime.Time
			c.agent.Since, c.agent.ChangedAt = begun, c.agent.ChangedAt.Add(begun.Sub(now))
			w.Agents[task.Verify], w.Now = c.agent, begun.Add(c.after)
			w.step()
			if tried := w.Recorded.Condition(v1alpha1.ConditionVerified); (tried.Reason == v1alpha1.ReasonTrialFailed) != (c.says != "") || tried.Status != reporting.Unknown {
				t.Errorf("the trial is %+v", tried)
			}
		})
	}
}

// An operator whose clock is ahead of the others gives up no agent that has just begun.
func TestAClockThatIsAhead(t *testing.T) {
	w := begun(t, nil)
	w.Agents[task.Backup] = reporting.Job{Exists: true, Since: w.Now.AddDate(0, 0, -1)}
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseRunning, reporting.False, reporting.Unknown)
	w.ends(task.Backup, reporting.Job{Result: task.Result{Backup: stored}})
	w.settle(t)
	w.Agents[task.Verify] = reporting.Job{Exists: true, Since: w.Now.AddDate(0, 0, -1)}
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseVerifying, reporting.True, reporting.Unknown)
}

// An operator whose clock was ahead when it began a backup gives up its agent as others do. Until then the schedule makes no other.
func TestAClockThatWasAhead(t *testing.T) {
	w := begun(t, nil)
	w.Recorded.StartedAt = reporting.TimeTo(w.Now.AddDate(1, 0, 0))
	w.Agents[task.Backup] = reporting.Job{Exists: true, Since: w.Now.Add(-time.Hour), Message: quota}
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseFailed, reporting.False, reporting.Unknown, "no agent started within 1h0m0s")
}

// The clock of the operator that takes over may be a little behind that of the one before. That makes an agent no older which has just begun, although the API
// server's clock is behind both.
func TestClocksOfTwoOperators(t *testing.T) {
	w := begun(t, nil)
	w.Recorded.StartedAt = reporting.TimeTo(w.Now.Add(30 * time.Second))
	w.Agents[task.Backup] = reporting.Job{Exists: true, Since: w.Now.Add(-2 * time.Hour)}
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseRunning, reporting.False, reporting.Unknown)
}

// An operator that could not remove an agent that it has given up does so later.
func TestAnAgentThatWasGivenUpGoes(t *testing.T) {
	w := begun(t, nil)
	w.Recorded.Phase = v1alpha1.BackupPhaseFailed
	if d := w.settle(t); len(w.Agents) > 0 || d.RequeueAfter != 0 {
		t.Errorf("there are %+v, and it is looked again after %s", w.Agents, d.RequeueAfter)
	}
	w.ends(task.Backup, reporting.Job{Failed: true, Message: "no"})
	if w.settle(t); len(w.Agents) != 1 {
		t.Error("one that has failed is not there to be looked at")
	}
}

// A change of the agent section takes effect at once, but for an agent that works.
func TestAnAgentWithAnOutdatedPod(t *testing.T) {
	w := begun(t, nil)
	w.Agents[task.Backup] = reporting.Job{Exists: true, Since: w.Now, Outdated: true, Running: true}
	if w.settle(t); w.started[task.Backup] != 1 {
		t.Error("one that works is ended")
	}
	w.Agents[task.Backup] = reporting.Job{Exists: true, Since: w.Now, Outdated: true, Message: quota}
	if w.settle(t); w.started[task.Backup] != 2 {
		t.Errorf("started %v", w.started)
	}
	w.ends(task.Backup, reporting.Job{Result: task.Result{Backup: stored}})
	w.settle(t)
	w.ends(task.Verify, reporting.Job{Failed: true, Message: "out of memory"})
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseCompleted, reporting.True, reporting.Unknown, "out of memory")
	w.ends(task.Verify, reporting.Job{Failed: true, Message: "out of memory", Outdated: true})
	if w.settle(t); w.started[task.Verify] != 2 {
		t.Errorf("started %v", w.started)
	}
}

// All trials that failed are repeated when the agent section is changed or the operator upgraded, but not at the same time.
func TestTrialsAreRepeatedOneByOne(t *testing.T) {
	w := taken(t, nil)
	w.ends(task.Verify, reporting.Job{Failed: true, Message: "no room"})
	w.settle(t)
	w.ends(task.Verify, reporting.Job{Failed: true, Message: "no room", Outdated: true})
	w.OtherTrial = true
	if d := w.settle(t); w.started[task.Verify] != 1 || d.RequeueAfter != betweenTrials {
		t.Errorf("beside another one started %v, and it is looked again after %s", w.started, d.RequeueAfter)
	}
	w.OtherTrial = false
	if w.settle(t); w.started[task.Verify] != 2 {
		t.Errorf("started %v", w.started)
	}
}

// An agent on a node that is lost never ends. Another one takes its place, in each phase.
func TestAnAgentWhoseNodeIsLost(t *testing.T) {
	w := begun(t, nil)
	lost := reporting.Job{Exists: true, Since: w.Now, LostOn: "node-1", Terminating: true}
	w.Agents[task.Backup] = lost
	if d := w.step(); !reflect.DeepEqual(d.Actions, []Action{AgentStep{reporting.AbandonJob, task.Backup}}) {
		t.Fatalf("it does %+v", d.Actions)
	}
	w.settle(t)
	w.ends(task.Backup, reporting.Job{Result: task.Result{Backup: stored}})
	w.settle(t)
	w.Agents[task.Verify] = lost
	w.settle(t)
	w.Deleting, w.Agents[task.Verify] = true, lost
	w.settle(t)
	w.Agents[task.Delete] = lost
	w.settle(t)
	if w.started[task.Backup] != 2 || w.started[task.Verify] != 2 || w.started[task.Delete] != 2 {
		t.Errorf("started %v", w.started)
	}
}

func TestRefusedAgent_IsReportedOnceUntilItsJobExists(t *testing.T) {
	const refusal = "a policy denied the request"
	for kind, w := range map[task.Kind]*world{
		task.Backup: newWorld(func(o *Observation) { o.HasFinalizer = true }),
		task.Verify: taken(t, nil),
		task.Delete: taken(t, func(o *Observation) { o.Verify = false }),
	} {
		w.Deleting = kind == task.Delete
		w.events = nil
		// The operator restarts before the last attempt, and has forgotten the refusal.
		for _, w.Refused = range []string{refusal, refusal, ""} {
			delete(w.Agents, kind)
			if d := w.step(); !reflect.DeepEqual(d.Actions, []Action{AgentStep{reporting.StartJob, kind}}) {
				t.Fatalf("%s: the actions are %+v", kind, d.Actions)
			}
			if ready := w.Recorded.Condition(v1alpha1.ConditionReady); !strings.HasPrefix(ready.Message, refusal) {
				t.Errorf("%s: Ready is %+v", kind, ready)
			}
		}
		if !slices.Equal(w.events, []string{v1alpha1.ReasonAgentBlocked}) {
			t.Errorf("%s: the events are %v", kind, w.events)
		}
		w.settle(t)
		if ready := w.Recorded.Condition(v1alpha1.ConditionReady); ready.Reason == v1alpha1.ReasonAgentBlocked {
			t.Errorf("%s: with a Job, Ready is %+v", kind, ready)
		}
	}
}

// Data that another EtcdBackup stands for stays, or that would say what is no longer so.
func TestSharedDataStays(t *testing.T) {
	w := taken(t, func(o *Observation) { o.Verify = false })
	w.Deleting, w.SharedBy = true, "adopted"
	if w.settle(t); !w.gone || w.started[task.Delete] != 0 || w.events[len(w.events)-1] != v1alpha1.ReasonDataStays {
		t.Errorf("gone %v, started %v, told %v", w.gone, w.started, w.events)
	}
}

func TestVerification_WaitsForARecovery(t *testing.T) {
	w := taken(t, func(o *Observation) { o.Recovering = true })
	if w.settle(t); w.started[task.Verify] != 0 {
		t.Errorf("started %v during the recovery", w.started)
	}
	w.Recovering = false
	if w.settle(t); w.started[task.Verify] != 1 {
		t.Errorf("started %v after the recovery", w.started)
	}
}
