package plan

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// When to look again. Jobs and the ends of their pods, the cluster and its StatefulSets are watched.
const (
	stepInterval    = 500 * time.Millisecond
	waitingInterval = 3 * time.Second
)

// Decide decides what happens next. The recorded phase says how far the restore is, and each step can be repeated: the phase is written
// before anything is done, and the next phase begins only when the work of this one is seen to be done.
func Decide(o Observation) Decision {
	if blocker := o.StartBlocker(); blocker.NeedsApproval() {
		return AwaitApproval(blocker, o.Recorded, o.Generation, o.Now)
	}
	o.Recorded.correctTimes(o.Now)
	o.Recorded.NoRollback = o.noRollback()
	d := &Decision{Report: o.Recorded}
	d.Report.ObservedGeneration = o.Generation
	o.decide(d)
	o.recordCorruption(&d.Report)
	o.reportAPIError(d)
	o.giveUp(d)
	o.releaseVolumes(d)
	o.renewAgents(d)
	o.progress(&d.Report)
	o.reportStall(d)
	o.reportDeletion(d)
	o.setReadiness(&d.Report)
	if before := o.Recorded.Condition(); before.Reason != d.Report.Condition().Reason || before.Status != d.Report.Condition().Status || o.Recorded.Phase != d.Report.Phase {
		d.Events = append(d.Events, reporting.Event{
			Warning: slices.Contains([]reporting.Reason{v1alpha1.ReasonRefused, v1alpha1.ReasonRestoreFailed, v1alpha1.ReasonRestoreBlocked, v1alpha1.ReasonRollingBack},
				d.Report.Condition().Reason),
			Reason: d.Report.Condition().Reason, Message: d.Report.Condition().Message,
		})
	}
	return *d
}

// reportDeletion explains why a deleted EtcdRestore still exists.
func (o Observation) reportDeletion(d *Decision) {
	if !o.deletionWaits() || !d.worded || d.Report.Phase != o.Recorded.Phase {
		return
	}
	c := d.Report.Condition()
	c.Message = "The deletion waits, because the restored data is in use. " + c.Message
	if !d.hasCommands {
		c.Message += "; to decide now, " + o.choices()
	}
	d.Report.Conditions = reporting.WithCondition(d.Report.Conditions, c)
}

func (o Observation) deletionWaits() bool { return o.Deleting && o.hasBegun() && o.goesOn() }

// askUser reports a message that ends with the commands that confirm the restore and roll it back.
func (o Observation) askUser(d *Decision, reason reporting.Reason, message string) {
	o.report(d, o.Recorded.Phase, reason, message+o.choices())
	d.hasCommands = true
}

// setReadiness sets the conditions for deployment tools.
func (o Observation) setReadiness(r *Report) {
	ready, stalled := r.Condition(), false
	ready.Status = reporting.False
	switch {
	case r.Phase == v1alpha1.RestorePhaseCompleted, r.Phase == v1alpha1.RestorePhaseRolledBack && o.Completion == RollBackNow:
		ready.Status = reporting.True
	case r.Phase.Finished(), ready.Reason == v1alpha1.ReasonRestoreBlocked, ready.Reason == v1alpha1.ReasonRestoreFailed && o.Completion != ConfirmNow:
		stalled = true
	case r.Phase == v1alpha1.RestorePhaseRestored:
		stalled = o.Deleting && o.Completion == Manual
	}
	before := reporting.FindCondition(r.Conditions, v1alpha1.ConditionReady)
	r.SetReadiness(o.Now, ready, stalled)
	if r.Phase == v1alpha1.RestorePhaseRestored && o.Completion == Manual {
		// Scripts wait for Ready before they confirm. Deployment tools read Reconciling first, and keep waiting.
		ready.Type, ready.Status, ready.ObservedGeneration = v1alpha1.ConditionReady, reporting.True, r.ObservedGeneration
		r.Conditions = reporting.WithCondition(r.Conditions, reporting.Following(ready, before, o.Now))
	}
}

// decide looks at what ends a restore whatever its phase is: the cluster is gone, somebody asks for a roll-back, or deletes the EtcdRestore.
func (o Observation) decide(d *Decision) {
	phase := o.Recorded.Phase
	switch {
	case phase.Finished():
		o.cleanUp(d)
	case !o.Cluster.Exists && Begun(phase):
		o.finish(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRestoreFailed, "The EtcdCluster was deleted")
	case o.clusterReplaced() && phase != v1alpha1.RestorePhasePending:
		// The restore has done nothing to this one: there is nothing to go on with, nor to roll back.
		o.finish(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRestoreFailed, "The EtcdCluster was recreated: create another EtcdRestore for it")
	case o.hasBegun() && o.rollbackRequested() && !o.refusesRollBack():
		why := "spec.completion is RollBack"
		if o.Deleting {
			why = "the EtcdRestore is being deleted"
		}
		o.rollBack(d, join("; ", o.Recorded.Verdict, why)) // The Job of a failed verification will be removed.
	case o.Deleting && !o.hasBegun() && phase != v1alpha1.RestorePhaseConfirming && phase != v1alpha1.RestorePhaseRollingBack:
		// Nothing was touched.
		d.add(o.Safety.cancellation()...)
		d.Actions = append(d.Actions, RemoveFinalizer{})
	case o.Completion == RollBackNow && o.isPreparing():
		o.finish(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRefused, "No data was changed: spec.completion was set to RollBack before the restore started")
	case !o.HasFinalizer:
		d.add(AddFinalizer{})
		if phase == "" { // Else somebody has taken it away, as kubectl replace does. From its beginning, the restore would replace what clients have written since.
			o.report(d, v1alpha1.RestorePhasePending, v1alpha1.ReasonWaiting, "Starting the restore")
		}
	case !o.lostBackup().IsZero():
		o.reportLostBackup(d)
	default:
		o.advance(d)
	}
}

// isPreparing reports whether the restore has started, but has not stopped the members yet.
func (o Observation) isPreparing() bool {
	phase := o.Recorded.Phase
	return phase == v1alpha1.RestorePhaseChecking || phase == v1alpha1.RestorePhaseBackingUp || phase == v1alpha1.RestorePhaseStopping && !o.toldToStop()
}

// hasBegun reports whether there is something to roll back: stopped members or restored data.
func (o Observation) hasBegun() bool {
	return o.Recorded.Phase == v1alpha1.RestorePhaseStopping && o.toldToStop() || slices.Contains([]v1alpha1.RestorePhase{v1alpha1.RestorePhaseFilling,
		v1alpha1.RestorePhaseStarting, v1alpha1.RestorePhaseComparing, v1alpha1.RestorePhaseRestored}, o.Recorded.Phase)
}

func (o Observation) rollbackRequested() bool {
	return o.Deleting && !o.goesOn() || o.Completion == RollBackNow
}

// lostBackup returns why the backup can no longer be restored, while the members still run. For the time after they
// have stopped, see [Observation.fillEach].
func (o Observation) lostBackup() Blocker {
	isOver := o.Recorded.Phase == v1alpha1.RestorePhaseStopping && !isStillNeeded(o).IsZero()
	if !o.isPreparing() || isOver {
		return Blocker{}
	}
	return backupBlocker(o)
}

func (o Observation) reportLostBackup(d *Decision) {
	blocker := o.lostBackup()
	if blocker.Refuses() {
		o.finish(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRefused, "No data was changed: "+blocker.Message())
		return
	}
	o.block(d, o.Recorded.Phase, blocker)
}

func (o Observation) isPending() bool {
	return !Begun(o.Recorded.Phase) && !o.Recorded.Phase.Finished()
}

// clusterReplaced is whether the EtcdCluster was deleted and made again since the restore began.
func (o Observation) clusterReplaced() bool {
	return o.Cluster.UID != o.Recorded.ClusterUID && o.Recorded.ClusterUID != ""
}

// hadNoData is whether the restore brings the cluster its first data, so that there is nothing to go back to.
func (o Observation) hadNoData() bool { return o.Recorded.EarlierClusterID == "" }

// toldToStop is whether the restore may have told the members to stop. That is recorded before it is done.
func (o Observation) toldToStop() bool {
	return !o.Recorded.StoppedAt.IsZero() || o.Cluster.StoppedFor == o.Name
}

// goesOn reports whether a restore ignores its deletion. Once the cluster runs with the restored data, clients may have written
// to it, and a deletion does not show that the user accepts losing those writes, or the previous data.
func (o Observation) goesOn() bool {
	if o.hadNoData() {
		return !o.Cluster.AwaitsFirstData && o.Cluster.StoppedFor != o.Name
	}
	// Members that are about to start could accept writes before they have stopped again.
	stuck := o.Cluster.NeverRan && o.lastsFor(reporting.TimeOf(o.Recorded.ProgressedAt)) >= startGrace
	return o.runsRestored() && !stuck
}

// RanRestored is whether the cluster was let run with the restored data. If somebody has taken the note of that away from the EtcdCluster, or put an earlier one
// back, its status says so.
func (o Observation) RanRestored() bool {
	return o.served() && slices.Contains([]string{o.Cluster.data(), o.Cluster.ClusterID}, o.Recorded.ClusterID)
}

// runsRestored is whether the cluster is let run with it still.
func (o Observation) runsRestored() bool { return o.RanRestored() && o.Cluster.StoppedFor == "" }

// keepNotes puts the notes back on the EtcdCluster if somebody has taken them away, as kubectl replace does, while its members run with the restored data.
// Without them, volumes with earlier data would be deleted with their members, and the cluster could not be given that back.
func (o Observation) keepNotes(d *Decision) {
	if o.Cluster.StoppedFor == "" && o.Cluster.PinnedFor != o.Name {
		d.Actions = append(d.Actions, ResumeCluster{ClusterID: o.Recorded.ClusterID, KeepPinned: true})
	}
}

// advance takes the next step of a phase.
func (o Observation) advance(d *Decision) {
	switch o.Recorded.Phase {
	case "", v1alpha1.RestorePhasePending:
		o.begin(d)
	case v1alpha1.RestorePhaseChecking:
		o.check(d)
	case v1alpha1.RestorePhaseBackingUp:
		o.backUp(d)
	case v1alpha1.RestorePhaseStopping:
		o.stop(d)
	case v1alpha1.RestorePhaseFilling:
		o.fill(d)
	case v1alpha1.RestorePhaseStarting:
		o.start(d)
	case v1alpha1.RestorePhaseComparing:
		o.compare(d)
	case v1alpha1.RestorePhaseRestored:
		o.awaitCompletion(d)
	case v1alpha1.RestorePhaseConfirming:
		o.confirm(d)
	case v1alpha1.RestorePhaseRollingBack:
		o.continueRollBack(d)
	default: // The other phases are final, or belong to a restore of keys.
	}
}

// finish ends the restore, or its current phase. It sets no timer, because a change of phase starts a reconcile.
func (o Observation) finish(d *Decision, phase v1alpha1.RestorePhase, reason reporting.Reason, message string) {
	o.report(d, phase, reason, message)
	d.RequeueAfter = 0
}

// report sets the phase and the condition that users see.
func (o Observation) report(d *Decision, phase v1alpha1.RestorePhase, reason reporting.Reason, message string) {
	status := reporting.False
	if slices.Contains([]v1alpha1.RestorePhase{v1alpha1.RestorePhaseRestored, v1alpha1.RestorePhaseConfirming, v1alpha1.RestorePhaseCompleted}, phase) {
		status = reporting.True
	}
	d.Report.Phase = phase
	d.worded = true
	c := reporting.Condition{Type: v1alpha1.ConditionComplete, Status: status, Reason: reason, Message: message}
	d.Report.Conditions = reporting.WithCondition(d.Report.Conditions, reporting.Following(c, o.Recorded.Condition(), o.Now))
}
