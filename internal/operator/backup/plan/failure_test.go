package plan

import (
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const denied = "access is denied"

// afterFailure returns a backup whose agent has just failed.
func afterFailure(t *testing.T, kind task.Kind) *world {
	t.Helper()
	w := newWorld(func(o *Observation) { o.Adopted = kind == task.Inspect })
	if kind == task.Verify || kind == task.Delete {
		w = taken(t, func(o *Observation) { o.Verify = kind == task.Verify })
	}
	w.Deleting, w.DeletingSince = kind == task.Delete, w.Now
	w.settle(t)
	w.ends(kind, reporting.Job{Failed: true, Message: denied, Hash: "first"})
	w.step()
	return w
}

// runFor follows the requeues for a duration.
func (w *world) runFor(t *testing.T, span time.Duration) {
	t.Helper()
	for end := w.Now.Add(span); w.Now.Before(end); {
		if w.step().RequeueAfter == 0 {
			return
		}
	}
}

func TestFailedJob_IsRemovedAfterALaterSuccessOrADay(t *testing.T) {
	for _, kind := range []task.Kind{task.Backup, task.Inspect, task.Verify} {
		for _, superseded := range []bool{false, true} {
			w := afterFailure(t, kind)
			w.runFor(t, 23*time.Hour)
			if !w.Agents[kind].Exists {
				t.Errorf("%s: the Job is removed while its failure is current", kind)
			}
			if w.Superseded = superseded; superseded {
				w.step()
			} else {
				w.runFor(t, 2*time.Hour)
			}
			if w.Agents[kind].Exists {
				t.Errorf("%s, superseded %t: the Job stays", kind, superseded)
			}
			w.settle(t)
			if w.Recorded.Trouble().Message != denied || w.started[kind] != 1 {
				t.Errorf("%s: afterwards, it reports %+v and has started %v", kind, w.Recorded.Trouble(), w.started)
			}
		}
	}
}

func TestFailedVerification_IsRetriedForOtherSettingsWithoutItsJob(t *testing.T) {
	w := afterFailure(t, task.Verify)
	w.runFor(t, 25*time.Hour)
	if failure := w.Recorded.Failure(task.Verify); len(w.Agents) > 0 || failure == nil || failure.AgentHash != "first" {
		t.Fatalf("the Jobs are %+v, and the record is %+v", w.Agents, failure)
	}
	w.FailureOutdated, w.OtherTrial = true, true
	if d := w.settle(t); w.started[task.Verify] != 1 || d.RequeueAfter != betweenTrials {
		t.Errorf("beside another verification, it has started %v and requeues after %s", w.started, d.RequeueAfter)
	}
	w.OtherTrial = false
	w.settle(t)
	w.ends(task.Verify, reporting.Job{Result: task.Result{Trial: &task.Verified{Took: time.Second}}})
	w.settle(t)
	w.is(t, v1alpha1.BackupPhaseCompleted, reporting.True, reporting.True)
	if w.started[task.Verify] != 2 || w.Recorded.LastFailure != nil {
		t.Errorf("it has started %v, and the record is %+v", w.started, w.Recorded.LastFailure)
	}
}

func TestFailedVerification_OfAnEarlierReleaseIsRecordedBeforeItsJobGoes(t *testing.T) {
	w := afterFailure(t, task.Verify)
	w.Recorded.LastFailure = nil
	w.Superseded = true
	w.step()
	if failure := w.Recorded.Failure(task.Verify); len(w.Agents) > 0 || failure == nil || failure.AgentHash != "first" {
		t.Errorf("the Jobs are %+v, and the record is %+v", w.Agents, failure)
	}
}

func TestFailedDeletion_KeepsItsCauseButNoJob(t *testing.T) {
	w := afterFailure(t, task.Delete)
	if len(w.Agents) > 0 {
		t.Errorf("the Jobs are %+v", w.Agents)
	}
	// The cache still has the Job, but its pods are gone.
	w.ends(task.Delete, reporting.Job{Failed: true, Message: "Job has reached the specified backoff limit"})
	w.events = nil
	for w.started[task.Delete] < 2 || w.Now.Sub(w.DeletingSince) < 10*time.Minute {
		w.step()
		c := w.Recorded.Condition(v1alpha1.ConditionComplete)
		if c.Reason != v1alpha1.ReasonDeletionFailed || !strings.HasPrefix(c.Message, denied+"; to keep") {
			t.Fatalf("after %d attempts, Complete is %+v", w.started[task.Delete], c)
		}
	}
	w.ends(task.Delete, reporting.Job{})
	if w.settle(t); !w.gone || len(w.events) > 0 {
		t.Errorf("after a successful retry: gone %t, events %v", w.gone, w.events)
	}
}

func TestFailedDeletion_WaitsForOtherDeletions(t *testing.T) {
	w := afterFailure(t, task.Delete)
	w.OtherDeletions, w.FailureOutdated = concurrentRetries, true
	if w.runFor(t, 2*time.Hour); w.started[task.Delete] != 1 {
		t.Errorf("beside %d other deletions, it has started %v", w.OtherDeletions, w.started)
	}
	w.OtherDeletions--
	if w.step(); w.started[task.Delete] != 2 {
		t.Errorf("beside %d other deletions, it has started %v", w.OtherDeletions, w.started)
	}
}

func TestDeletion_FailsIfItsAgentNeverStarts(t *testing.T) {
	w := taken(t, func(o *Observation) { o.Verify = false })
	w.Deleting, w.DeletingSince = true, w.Now
	w.Agents[task.Delete] = reporting.Job{Exists: true, Since: w.Now, Message: quota}
	w.runFor(t, startLimit+time.Minute)
	c := w.Recorded.Condition(v1alpha1.ConditionComplete)
	if len(w.Agents) > 0 || c.Reason != v1alpha1.ReasonDeletionFailed || !strings.Contains(c.Message, quota) {
		t.Errorf("the Jobs are %+v, and Complete is %+v", w.Agents, c)
	}
}
