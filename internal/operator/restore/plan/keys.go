package plan

import (
	"cmp"
	"fmt"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// keysRecheck is when a restore of keys looks again at what no event reports, such as a missing Secret.
const keysRecheck = 10 * time.Second

// KeysObservation is the state of an EtcdRestore with spec.keys.
type KeysObservation struct {
	Now        time.Time
	Name       string
	Generation int64
	// RollBack reports that the user wants the restore undone, or that undoing it has started.
	DryRun, RollBack bool
	// Refused is why the restore can never start, and Waiting why no agent can start now.
	Refused, Waiting string
	// Rejected is the API server's error for the last attempt to create a Job.
	Rejected string
	// ClusterID is etcd's current ID of the cluster.
	ClusterID     string
	Restore, Undo KeysAgent
	Recorded      Report
}

// KeysAgent is the Job that restores keys or undoes that. Counts is set once it has succeeded.
type KeysAgent struct {
	Agent
	Counts *KeyCounts
}

// KeyCounts is the number of keys by what happened to them.
type KeyCounts struct {
	Created, Overwritten, Deleted, Unchanged, Conflicts, Leased int64
	// Warnings say which Kubernetes objects cannot return.
	Warnings []string
}

// KeysDecision is the next step of a restore of keys.
type KeysDecision struct {
	Report        Report
	Events        []state.Event
	Restore, Undo JobStep
	// Finished reports that the result of the phase's agent belongs into the status.
	Finished     bool
	RequeueAfter time.Duration
}

// JobStep is what to do with a Job.
type JobStep int

// Steps for a Job.
const (
	KeepJob JobStep = iota
	StartJob
	DeleteJob
)

// DecideKeys plans the next step of a restore of keys. A phase is recorded before its Job starts, and a Job is deleted only after its result is.
func DecideKeys(o KeysObservation) KeysDecision {
	d := KeysDecision{Report: o.Recorded}
	d.Report.ObservedGeneration = o.Generation
	switch phase := o.Recorded.Phase; {
	case o.RollBack && phase != v1alpha1.RestorePhaseRolledBack:
		o.rollBack(&d)
	case phase.Finished():
		d.Restore, d.Undo = o.Restore.cleanUp(), o.Undo.cleanUp()
	case phase == v1alpha1.RestorePhaseWriting:
		o.write(&d)
	case o.Refused != "":
		o.report(&d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRefused, "No keys were changed: "+o.Refused)
	case o.Waiting != "":
		o.report(&d, v1alpha1.RestorePhasePending, v1alpha1.ReasonWaiting, o.Waiting)
	default:
		d.Report.ClusterID, d.Report.StartedAt = o.ClusterID, o.Now
		o.write(&d)
	}
	if !d.Report.Phase.Finished() {
		d.RequeueAfter = keysRecheck
	}
	ready := d.Report.Condition
	if d.Report.Phase == v1alpha1.RestorePhaseRolledBack {
		ready.Status = state.True
	}
	trouble := ready.Reason == v1alpha1.ReasonRefused || ready.Reason == v1alpha1.ReasonRestoreFailed || ready.Reason == v1alpha1.ReasonRestoreBlocked
	d.Report.Readiness = state.Readiness(o.Recorded.Readiness, o.Now, ready, trouble)
	d.Events = d.Report.Condition.EventIfNew(o.Recorded.Condition, trouble)
	return d
}

func (o KeysObservation) write(d *KeysDecision) {
	switch agent := o.Restore; {
	case agent.Counts != nil && o.DryRun:
		d.Finished = true
		o.report(d, v1alpha1.RestorePhaseCompleted, v1alpha1.ReasonCompleted, "Dry run, no keys were changed. Result: "+agent.Counts.String())
	case agent.Counts != nil:
		d.Finished = true
		o.report(d, v1alpha1.RestorePhaseCompleted, v1alpha1.ReasonCompleted, "Restored keys: "+agent.Counts.String())
	case agent.Ended:
		o.report(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRestoreFailed, fmt.Sprintf("%s. To undo any keys that were written, run: kubectl etcd restore rollback %s", agent.Message, o.Name))
	default:
		d.Restore = o.run(d, agent, v1alpha1.RestorePhaseWriting, v1alpha1.ReasonRestoring, "Restoring keys while the cluster stays available")
	}
}

func (o KeysObservation) rollBack(d *KeysDecision) {
	switch agent := o.Undo; {
	case o.Recorded.ClusterID == "" || o.DryRun:
		o.report(d, v1alpha1.RestorePhaseRolledBack, v1alpha1.ReasonRolledBack, "Rolled back; no keys had been changed")
	case o.Restore.Exists && !o.Restore.Foreign:
		// Its pod must be gone, or it could write a key after the undo has passed it.
		d.Restore = o.Restore.cleanUp()
		o.report(d, v1alpha1.RestorePhaseRollingBack, v1alpha1.ReasonRollingBack, "Waiting for the restore's pod to stop")
	case agent.Counts != nil:
		d.Finished = true
		o.report(d, v1alpha1.RestorePhaseRolledBack, v1alpha1.ReasonRolledBack, "Rolled back: "+agent.Counts.String())
	case agent.Ended:
		o.report(d, v1alpha1.RestorePhaseRollingBack, v1alpha1.ReasonRestoreFailed, fmt.Sprintf("Rollback failed: %s. To retry, delete the Job %s", agent.Message, KeysJobName(o.Name, true)))
	default:
		d.Undo = o.run(d, agent, v1alpha1.RestorePhaseRollingBack, v1alpha1.ReasonRollingBack, "Undoing the writes of the restore")
	}
}

// run starts an agent, or reports on the one that runs.
func (o KeysObservation) run(d *KeysDecision, agent KeysAgent, phase v1alpha1.RestorePhase, reason state.Reason, message string) (step JobStep) {
	problem := agent.Message
	switch {
	case agent.Foreign:
		problem = "another Job has the name of its agent; delete that Job"
	case !agent.Exists && o.Waiting != "":
		o.report(d, phase, v1alpha1.ReasonWaiting, o.Waiting)
		return KeepJob
	case !agent.Exists:
		step, problem = StartJob, o.Rejected
	case agent.Outdated && !agent.Running:
		step = agent.cleanUp()
	}
	if problem != "" {
		if message += ": " + problem; o.Now.Sub(d.Report.StartedAt) >= blockedAfter {
			reason = v1alpha1.ReasonRestoreBlocked
		}
	}
	o.report(d, phase, reason, message)
	return step
}

func (a KeysAgent) cleanUp() JobStep {
	if a.Exists && !a.Foreign && !a.Terminating {
		return DeleteJob
	}
	return KeepJob
}

func (o KeysObservation) report(d *KeysDecision, phase v1alpha1.RestorePhase, reason state.Reason, message string) {
	c := state.Condition{Type: v1alpha1.ConditionComplete, Status: state.False, Reason: reason, Message: state.Brief(message), Since: o.Now}
	if phase == v1alpha1.RestorePhaseCompleted {
		c.Status = state.True
	}
	if o.Recorded.Condition.Status == c.Status {
		c.Since = o.Recorded.Condition.Since
	}
	d.Report.Phase, d.Report.Condition, d.Report.CompletedAt = phase, c, time.Time{}
	if phase.Finished() {
		d.Report.CompletedAt = o.Now
	}
}

// String lists the counts that are not zero.
func (c KeyCounts) String() (text string) {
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

// KeysJobName is the name of the Job that restores keys, or of the one that undoes that.
func KeysJobName(restore string, undo bool) string {
	if undo {
		return restore + "-undo"
	}
	return restore + "-keys"
}
