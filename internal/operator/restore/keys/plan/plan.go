// Package plan decides the next step of an EtcdRestore with spec.keys. It does no I/O.
package plan

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// keysRecheck is when a restore of keys looks again at what no event reports, such as a missing Secret.
const keysRecheck = 10 * time.Second

// progressInterval is the time between two updates of the progress. Each write of the status triggers a reconcile,
// which would otherwise find a new count to write.
const progressInterval = 3 * time.Second

// Observation is the state of an EtcdRestore with spec.keys.
type Observation struct {
	// MovedStoreAdvice is appended to messages about reading a backup in the cluster's earlier store.
	MovedStoreAdvice string
	Now              time.Time
	Namespace        kubectl.Namespace
	Name             string
	Generation       int64
	// RollBack reports that the user wants the restore undone, or that undoing it has started.
	DryRun, RollBack bool
	// Request decides whether the restore may start without an approval.
	Request restoreplan.Request
	// Refused is why the restore can never start, and Waiting why no agent can start now.
	Refused, Waiting string
	// Rejected is the API server's error for the last attempt to create a Job.
	Rejected string
	// ClusterID is etcd's current ID of the cluster.
	ClusterID string
	// Replacing reports that a restore of all data is in progress, which may still be rolled back.
	Replacing     bool
	Restore, Undo reporting.Job
	Recorded      restoreplan.Report
}

// Decision is the next step of a restore of keys.
type Decision struct {
	Report        restoreplan.Report
	Events        []reporting.Event
	Restore, Undo reporting.JobStep
	RequeueAfter  time.Duration
}

// Decide plans the next step of a restore of keys. A phase is recorded before its Job starts, and a Job is deleted only after its result is.
func Decide(o Observation) Decision {
	if blocker := o.Request.Approval(); !blocker.IsZero() {
		d := restoreplan.AwaitApproval(blocker, o.Recorded, o.Generation, o.Now)
		return Decision{Report: d.Report, Events: d.Events}
	}
	d := Decision{Report: o.Recorded}
	d.Report.ObservedGeneration = o.Generation
	switch phase := o.Recorded.Phase; {
	case o.RollBack && phase != v1alpha1.RestorePhaseRolledBack:
		o.rollBack(&d)
	case phase.Finished():
		d.Restore, d.Undo = o.removal(o.Restore), o.removal(o.Undo)
	case phase == v1alpha1.RestorePhaseWriting:
		o.write(&d)
	case o.Refused != "":
		o.report(&d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRefused, "No keys were changed: "+o.Refused)
	case o.Waiting != "":
		o.report(&d, v1alpha1.RestorePhasePending, v1alpha1.ReasonWaiting, o.Waiting)
	default:
		d.Report.ClusterID, d.Report.StartedAt = o.ClusterID, reporting.TimeTo(o.Now)
		o.write(&d)
	}
	if !d.Report.Phase.Finished() {
		d.RequeueAfter = cmp.Or(d.RequeueAfter, keysRecheck)
	}
	ready := d.Report.Condition()
	if d.Report.Phase == v1alpha1.RestorePhaseRolledBack {
		ready.Status = reporting.True
	}
	trouble := ready.Reason == v1alpha1.ReasonRefused || ready.Reason == v1alpha1.ReasonRestoreFailed || ready.Reason == v1alpha1.ReasonRestoreBlocked
	d.Report.SetReadiness(o.Now, ready, trouble)
	d.Events = reporting.EventIfNew(d.Report.Condition(), o.Recorded.Condition(), trouble)
	return d
}

const replaced = "the cluster's data was replaced after this restore of keys started"

// isOvertaken reports whether the data that the restore has written to is permanently gone.
func (o Observation) isOvertaken() bool {
	started := o.Recorded.ClusterID
	return !o.Replacing && started != "" && o.ClusterID != "" && o.ClusterID != started
}

func (o Observation) write(d *Decision) {
	switch agent := o.Restore; {
	case agent.Keys != nil && !agent.Failed && o.DryRun:
		d.Report.KeyRestore = (*v1alpha1.KeyRestoreStatus)(agent.Keys)
		o.report(d, v1alpha1.RestorePhaseCompleted, v1alpha1.ReasonCompleted, "Dry run, no keys were changed. Result: "+describeKeys(agent.Keys))
	case agent.Keys != nil && !agent.Failed && !agent.Keys.Matched():
		d.Report.KeyRestore = (*v1alpha1.KeyRestoreStatus)(agent.Keys)
		o.report(d, v1alpha1.RestorePhaseCompleted, v1alpha1.ReasonCompleted, "No keys were changed: "+describeKeys(agent.Keys))
	case agent.Keys != nil && !agent.Failed:
		d.Report.KeyRestore = (*v1alpha1.KeyRestoreStatus)(agent.Keys)
		o.report(d, v1alpha1.RestorePhaseCompleted, v1alpha1.ReasonCompleted, "Restored keys: "+describeKeys(agent.Keys))
	case o.isOvertaken():
		o.report(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRestoreFailed, "Stopped, because "+replaced+
			". To restore the keys into that data, create another EtcdRestore")
	case agent.Ended && o.Replacing:
		// Only the end of that restore shows whether the keys that were written remain.
		o.report(d, v1alpha1.RestorePhaseWriting, v1alpha1.ReasonWaiting, o.Waiting)
	case agent.Ended:
		o.report(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRestoreFailed, fmt.Sprintf("%s. To undo any keys that were written, run: %s", agent.Message, o.Namespace.RollBackRestore(o.Name)))
	default:
		d.Restore = o.run(d, agent, v1alpha1.RestorePhaseWriting, v1alpha1.ReasonRestoring, "Restoring keys while the cluster stays available")
	}
}

func (o Observation) rollBack(d *Decision) {
	if o.Recorded.Phase != v1alpha1.RestorePhaseRollingBack && !o.isOvertaken() {
		d.Report.ProgressedAt = reporting.TimeTo(o.Now)
	}
	switch agent := o.Undo; {
	case o.Recorded.ClusterID == "" || o.DryRun:
		o.report(d, v1alpha1.RestorePhaseRolledBack, v1alpha1.ReasonRolledBack, "Rolled back; no keys had been changed")
	case o.isOvertaken() && (agent.Keys == nil || agent.Failed):
		d.Restore = o.removal(o.Restore)
		d.Undo = o.removal(agent)
		o.report(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRefused, "Not rolled back, because "+replaced)
	case o.Restore.IsOwn():
		// Its pod must be gone, or it could write a key after the undo has passed it.
		d.Restore = o.removal(o.Restore)
		reason, message := v1alpha1.ReasonRollingBack, "Waiting for the restore's pod to stop"
		if o.mayWriteOnLostNode(o.Restore) {
			reason, message = v1alpha1.ReasonRestoreBlocked, message+": "+describeLostNode(o.Restore)
		}
		o.report(d, v1alpha1.RestorePhaseRollingBack, reason, message)
	case agent.Keys != nil && !agent.Failed:
		d.Report.KeyRestore = (*v1alpha1.KeyRestoreStatus)(agent.Keys)
		o.report(d, v1alpha1.RestorePhaseRolledBack, v1alpha1.ReasonRolledBack, "Rolled back: "+describeKeys(agent.Keys))
	case agent.Ended:
		o.report(d, v1alpha1.RestorePhaseRollingBack, v1alpha1.ReasonRestoreFailed, fmt.Sprintf("Rollback failed: %s. To retry, delete the Job %s", agent.Message, JobName(o.Name, true)))
		if agent.ExpiresIn(o.Now) <= 0 {
			d.Undo = o.removal(agent)
		}
	default:
		d.Undo = o.run(d, agent, v1alpha1.RestorePhaseRollingBack, v1alpha1.ReasonRollingBack, "Undoing the writes of the restore")
	}
}

// withProgress appends the count of keys to a message. It repeats the recorded count unless a new one is known and due.
func (o Observation) withProgress(d *Decision, progress task.Progress, message string) string {
	const suffix = " keys written)"
	recorded := message
	if before, _, found := strings.Cut(o.Recorded.Condition().Message, suffix); found && strings.HasPrefix(before, message) {
		recorded = before + suffix
	}
	current := fmt.Sprintf("%s (%d of %d%s", message, progress.Read, progress.Total, suffix)
	if progress.Total == 0 || current == recorded || o.Now.Sub(reporting.TimeOf(o.Recorded.ProgressedAt)) < progressInterval {
		return recorded
	}
	d.Report.ProgressedAt = reporting.TimeTo(o.Now)
	return current
}

func (o Observation) report(d *Decision, phase v1alpha1.RestorePhase, reason reporting.Reason, message string) {
	c := reporting.Condition{Type: v1alpha1.ConditionComplete, Status: reporting.False, Reason: reason, Message: reporting.Brief(message)}
	if phase == v1alpha1.RestorePhaseCompleted {
		c.Status = reporting.True
	}
	d.Report.Conditions = reporting.WithCondition(d.Report.Conditions, reporting.Following(c, o.Recorded.Condition(), o.Now))
	d.Report.Phase, d.Report.CompletedAt = phase, nil
	if phase.Finished() {
		d.Report.CompletedAt = reporting.TimeTo(o.Now)
	}
	if phase == o.Recorded.Phase && o.Recorded.CompletedAt != nil {
		d.Report.CompletedAt = o.Recorded.CompletedAt
	}
}

// String lists the counts that are not zero.
func describeKeys(c *task.KeyOutcome) (text string) {
	for _, part := range []struct {
		count int64
		what  string
	}{
		{c.Created, "created"}, {c.Overwritten, "overwritten"}, {c.Deleted, "deleted"}, {c.Unchanged, "unchanged"},
		{c.Conflicts, "skipped as conflicts"}, {c.Leased, "skipped because of leases"},
	} {
		if part.count > 0 && text != "" {
			text += ", "
		}
		if part.count > 0 {
			text += fmt.Sprintf("%d %s", part.count, part.what)
		}
	}
	if text = cmp.Or(text, "no matching keys"); len(c.Warnings) > 0 {
		text += ". Some objects need attention: see status.keyRestore.warnings"
	}
	return text
}

// JobName is the name of the Job that restores keys, or of the one that undoes that.
func JobName(restore string, undo bool) string {
	if undo {
		return restore + "-undo"
	}
	return restore + "-keys"
}
