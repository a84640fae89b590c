package plan_test

import (
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/keys/plan"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// startedYesterday returns a restore of keys in a phase.
func startedYesterday(phase v1alpha1.RestorePhase, rollBack bool) plan.Observation {
	now := time.Date(2030, 1, 2, 12, 0, 0, 0, time.UTC)
	recorded := restoreplan.Report{Phase: phase, ClusterID: "c1", StartedAt: reporting.TimeTo(now.AddDate(0, 0, -1))}
	return plan.Observation{Now: now, Name: "undo", Recorded: recorded, RollBack: rollBack}
}

func isStalled(d plan.Decision) bool {
	return reporting.FindCondition(d.Report.Conditions, v1alpha1.ConditionStalled).Status == reporting.True
}

func TestLostNode_StallsARestoreWhoseAgentMayWrite(t *testing.T) {
	lost := reporting.Job{Exists: true, Running: true, LostOn: "node-b"}
	writing := startedYesterday(v1alpha1.RestorePhaseWriting, false)
	writing.Restore = lost
	stopping := startedYesterday(v1alpha1.RestorePhaseRollingBack, true)
	stopping.Restore = lost
	stopping.Restore.Terminating = true
	undoing := startedYesterday(v1alpha1.RestorePhaseRollingBack, true)
	undoing.Undo = lost
	for name, o := range map[string]plan.Observation{"writing": writing, "stopping": stopping, "undoing": undoing} {
		d := plan.Decide(o)
		message := d.Report.Condition().Message
		if !isStalled(d) || !strings.Contains(message, "kubectl taint node node-b") {
			t.Errorf("%s: stalled %t, %q", name, isStalled(d), message)
		}
		if d.Restore != reporting.KeepJob || d.Undo != reporting.KeepJob {
			t.Errorf("%s: the steps are %q and %q, although the agent may still write", name, d.Restore, d.Undo)
		}
	}
}

func TestLostNode_HoldsNoAgentThatCannotWrite(t *testing.T) {
	dryRun := startedYesterday(v1alpha1.RestorePhaseWriting, false)
	dryRun.DryRun = true
	dryRun.Restore = reporting.Job{Exists: true, Running: true, LostOn: "node-b"}
	exited := startedYesterday(v1alpha1.RestorePhaseCompleted, true)
	exited.Restore = reporting.Job{Exists: true, Ended: true, Terminating: true, LostOn: "node-b"}
	for name, o := range map[string]plan.Observation{"a dry run": dryRun, "an agent that has exited": exited} {
		if d := plan.Decide(o); d.Restore != reporting.AbandonJob || isStalled(d) {
			t.Errorf("%s: the step is %q, stalled %t", name, d.Restore, isStalled(d))
		}
	}
}

func TestRetriedAgent_IsStalledOnlyWithoutProgress(t *testing.T) {
	for _, phase := range []v1alpha1.RestorePhase{v1alpha1.RestorePhaseWriting, v1alpha1.RestorePhaseCompleted} {
		o := startedYesterday(phase, phase == v1alpha1.RestorePhaseCompleted)
		agent := &o.Restore
		if o.RollBack {
			agent = &o.Undo
		}
		for _, step := range []struct {
			failures int
			written  int64
			stalled  bool
		}{{1, 0, false}, {1, 0, false}, {2, 10, false}, {2, 20, false}, {2, 20, true}, {2, 30, false}} {
			*agent = reporting.Job{
				Exists: true, Running: true, Failures: step.failures, Message: "retrying after a failed attempt: EOF",
				Progress: task.Progress{Read: step.written, Total: min(step.written, 1) * 100},
			}
			d := plan.Decide(o)
			if isStalled(d) != step.stalled {
				t.Errorf("rollback %t, %+v: %+v", o.RollBack, step, d.Report.Condition())
			}
			o.Recorded = d.Report
			o.Now = o.Now.Add(restoreplan.BlockedAfter)
		}
	}
}

func TestRollback_HasItsOwnTimeToStart(t *testing.T) {
	o := startedYesterday(v1alpha1.RestorePhaseCompleted, true)
	o.Recorded = plan.Decide(o).Report
	o.Undo = reporting.Job{Exists: true, Message: "pod undo-undo-x cannot be scheduled"}
	for _, stalled := range []bool{false, true} {
		if d := plan.Decide(o); isStalled(d) != stalled {
			t.Errorf("want stalled %t, got %+v", stalled, d.Report.Condition())
		}
		o.Now = o.Now.Add(restoreplan.BlockedAfter)
	}
}

func TestFailedRollback_IsRetriedWhenItsJobExpires(t *testing.T) {
	o := startedYesterday(v1alpha1.RestorePhaseRollingBack, true)
	o.Undo = reporting.Job{Exists: true, Ended: true, Failed: true, EndedAt: o.Now.AddDate(0, 0, -1), Message: "EOF"}
	if d := plan.Decide(o); d.Undo != reporting.RemoveJob || !strings.Contains(d.Report.Condition().Message, "EOF") {
		t.Errorf("the step is %q, and the condition %+v", d.Undo, d.Report.Condition())
	}
}
