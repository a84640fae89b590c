package plan_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/keys/plan"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

var steps = map[reporting.JobStep]string{
	reporting.KeepJob: "keep", reporting.StartJob: "start",
	reporting.RemoveJob: "delete", reporting.AbandonJob: "abandon",
}

func TestDecide(t *testing.T) {
	type observation = plan.Observation
	now := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	in := func(phase v1alpha1.RestorePhase) restoreplan.Report {
		return restoreplan.Report{Phase: phase, ClusterID: "c1", StartedAt: reporting.TimeTo(now.Add(-time.Hour))}
	}
	running := reporting.Job{Exists: true, Running: true}
	stopping := reporting.Job{Exists: true, Terminating: true}
	failed := reporting.Job{Exists: true, Ended: true, Failed: true, EndedAt: now, Message: "no space"}
	done := reporting.Job{Exists: true, Ended: true, Result: task.Result{Keys: &task.KeyOutcome{Created: 2, Conflicts: 1}}}
	for name, test := range map[string]struct {
		observation
		want string
	}{
		"starts":                      {observation{}, "Writing Restoring: start, keep; Reconciling"},
		"waits for the cluster":       {observation{Waiting: "unavailable"}, "Pending Waiting: keep, keep; Reconciling"},
		"refuses a copy":              {observation{Refused: "a copy"}, "Failed Refused: keep, keep; Stalled"},
		"recreates a deleted Job":     {observation{Recorded: in(v1alpha1.RestorePhaseWriting)}, "Writing Restoring: start, keep; Reconciling"},
		"reports a rejected Job":      {observation{Recorded: in(v1alpha1.RestorePhaseWriting), Rejected: "quota"}, "Writing RestoreBlocked: start, keep; Stalled"},
		"starts nothing in a restore": {observation{Recorded: in(v1alpha1.RestorePhaseWriting), Waiting: "stopped"}, "Writing Waiting: keep, keep; Reconciling"},
		"records before it deletes":   {observation{Recorded: in(v1alpha1.RestorePhaseWriting), Restore: done}, "Completed Completed: keep, keep; Ready"},
		"fails":                       {observation{Recorded: in(v1alpha1.RestorePhaseWriting), Restore: failed}, "Failed RestoreFailed: keep, keep; Stalled"},
		"cleans up":                   {observation{Recorded: in(v1alpha1.RestorePhaseCompleted), Restore: done}, "Completed : delete, keep; "},
		"never runs again":            {observation{Recorded: in(v1alpha1.RestorePhaseCompleted)}, "Completed : keep, keep; "},
		"has nothing to undo":         {observation{RollBack: true}, "RolledBack RolledBack: keep, keep; Ready"},
		"does not undo a dry run":     {observation{Recorded: in(v1alpha1.RestorePhaseCompleted), RollBack: true, DryRun: true}, "RolledBack RolledBack: keep, keep; Ready"},
		"stops before it undoes":      {observation{Recorded: in(v1alpha1.RestorePhaseWriting), RollBack: true, Restore: running}, "RollingBack RollingBack: delete, keep; Reconciling"},
		"waits for the pod":           {observation{Recorded: in(v1alpha1.RestorePhaseRollingBack), RollBack: true, Restore: stopping}, "RollingBack RollingBack: keep, keep; Reconciling"},
		"undoes a failed restore":     {observation{Recorded: in(v1alpha1.RestorePhaseFailed), RollBack: true}, "RollingBack RollingBack: keep, start; Reconciling"},
		"finishes an undo":            {observation{RollBack: true, Recorded: in(v1alpha1.RestorePhaseRollingBack), Undo: done}, "RolledBack RolledBack: keep, keep; Ready"},
		"keeps a failed undo":         {observation{Recorded: in(v1alpha1.RestorePhaseRollingBack), RollBack: true, Undo: failed}, "RollingBack RestoreFailed: keep, keep; Stalled"},
	} {
		test.Now, test.ClusterID = now, "c1"
		d, readiness := plan.Decide(test.observation), ""
		for _, c := range reporting.ReadinessOf(d.Report.Conditions) {
			if c.Status == reporting.True {
				readiness = c.Type
			}
		}
		if got := fmt.Sprintf("%s %s: %s, %s; %s", d.Report.Phase, d.Report.Condition().Reason, steps[d.Restore], steps[d.Undo], readiness); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestDecide_ReportsProgressWithFewStatusWrites(t *testing.T) {
	for _, rollBack := range []bool{false, true} {
		start := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
		o := plan.Observation{RollBack: rollBack}
		o.Recorded = restoreplan.Report{Phase: v1alpha1.RestorePhaseWriting, ClusterID: "c1", StartedAt: reporting.TimeTo(start)}
		agent, message := &o.Restore, "Restoring keys while the cluster stays available"
		if rollBack {
			agent, message = &o.Undo, "Undoing the writes of the restore"
		}
		var written []string
		for tick := range int64(90) {
			o.Now, *agent = start.Add(time.Duration(tick)*time.Second/10), reporting.Job{Exists: true, Running: true}
			if tick%2 == 0 { // Every other query fails.
				agent.Progress = task.Progress{Read: tick, Total: 90}
			}
			d := plan.Decide(o)
			if !reflect.DeepEqual(d.Report, o.Recorded) {
				written = append(written, strings.TrimPrefix(d.Report.Condition().Message, message))
			}
			if o.Recorded = d.Report; d.RequeueAfter != 3*time.Second {
				t.Fatalf("the next query is after %s", d.RequeueAfter)
			}
		}
		want := []string{" (0 of 90 keys written)", " (30 of 90 keys written)", " (60 of 90 keys written)"}
		if !slices.Equal(written, want) {
			t.Errorf("rollback %t: wrote %q, want %q", rollBack, written, want)
		}
	}
}

func TestOvertakenRestore_EndsWithoutARollback(t *testing.T) {
	failed := reporting.Job{Exists: true, Ended: true, Failed: true, Message: "connection refused"}
	o := plan.Observation{
		Now:       time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC),
		Recorded:  restoreplan.Report{Phase: v1alpha1.RestorePhaseWriting, ClusterID: "c1"},
		Restore:   failed,
		ClusterID: "c1",
		Replacing: true,
		Waiting:   "another restore is in progress",
	}
	expect := func(o plan.Observation, phase v1alpha1.RestorePhase, advisesRollback bool) plan.Decision {
		t.Helper()
		d := plan.Decide(o)
		message := d.Report.Condition().Message
		advises := strings.Contains(message, "restore rollback")
		if d.Report.Phase != phase || advises != advisesRollback || d.Undo == reporting.StartJob {
			t.Errorf("got %s, %q and the step %q for the undo Job; want %s", d.Report.Phase, message, d.Undo, phase)
		}
		return d
	}
	expect(o, v1alpha1.RestorePhaseWriting, false)

	o.Replacing = false
	o.Waiting = ""
	expect(o, v1alpha1.RestorePhaseFailed, true) // The other restore was rolled back.

	o.ClusterID = "c2"
	o.Recorded = expect(o, v1alpha1.RestorePhaseFailed, false).Report

	o.RollBack = true
	o.Recorded = expect(o, v1alpha1.RestorePhaseFailed, false).Report
	o.Now = o.Now.Add(time.Hour)
	if later := plan.Decide(o).Report; !reflect.DeepEqual(later, o.Recorded) {
		t.Errorf("the status changes from %+v to %+v", o.Recorded, later)
	}

	o.Recorded.Phase = v1alpha1.RestorePhaseRollingBack
	o.Undo = failed
	if d := expect(o, v1alpha1.RestorePhaseFailed, false); d.Undo != reporting.RemoveJob {
		t.Error("the undo Job stays")
	}
}

func TestFinishedRestore_DeletesItsJobWithoutAnEvent(t *testing.T) {
	o := plan.Observation{
		Recorded:  restoreplan.Report{Phase: v1alpha1.RestorePhaseWriting, ClusterID: "c1"},
		Restore:   reporting.Job{Exists: true, Ended: true, Failed: true},
		ClusterID: "c2",
	}
	last := plan.Decide(o)
	if !last.Report.Phase.Finished() {
		t.Fatalf("the phase is %s", last.Report.Phase)
	}
	o.Recorded = last.Report
	if d := plan.Decide(o); d.Restore != reporting.RemoveJob || d.RequeueAfter != 0 {
		t.Errorf("the step is %q, and the next reconcile is after %s", d.Restore, d.RequeueAfter)
	}
}
