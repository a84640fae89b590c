// Package plan decides when a backup is restored on trial, and whether that has succeeded. It is a pure function:
// it takes an Observation and returns a Decision.
package plan

import (
	"cmp"
	"fmt"
	"math"
	"time"

	"github.com/robfig/cron/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/crontab"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Field is the part of the spec that a schedule of drills is in.
const Field = "spec.backup.drill"

// Spec is spec.backup.drill of an EtcdCluster.
type Spec struct {
	Schedule, TimeZone string
	Suspended          bool
}

// Timeout is after what time a drill of little data has failed that has not ended.
const Timeout = 4 * time.Hour

// timeout is that of the data that is restored.
func (o Observation) timeout() time.Duration { return Timeout + state.SlowestTransfer(o.Size) }

// Observation is all that a decision is made from.
type Observation struct {
	Now time.Time
	// WatchedSince is since when this operator has looked at drills, by a clock that did not jump; zero if that is not known.
	WatchedSince time.Time
	// Cluster is the EtcdCluster whose backups are restored, and Name the one that they are restored into.
	Cluster, Name string
	// Since is when the cluster was made: there is nothing to be caught up from before.
	Since time.Time
	// Spec is nil if no drills are scheduled.
	Spec *Spec
	// Request is the value of the annotation that requests a drill, or empty.
	Request string
	// Chosen is the EtcdBackup that the request names, or empty. ChoiceRefused is why it cannot be drilled, or empty.
	Chosen, ChoiceRefused string
	// Blocked is why none may begin now; empty if one may.
	Blocked string
	// Hibernated reports whether the members are stopped on purpose.
	Hibernated bool
	// NameProblem is an object that has the name of the drill's EtcdCluster: another cluster's, or one that is left of an earlier drill.
	NameProblem reporting.Problem
	// Backup is the one that has the latest of what the cluster has, or leads to it; empty if there is none. Size is that of its data, in bytes.
	Backup string
	Size   int64
	// Drill is the one that there is; nil if there is none.
	Drill *Drill
	// Recorded and Condition are the status that was last written.
	Recorded  v1alpha1.BackupStatus
	Condition reporting.Condition
}

// Drill is an EtcdCluster that a backup is restored into.
type Drill struct {
	Scheduled, Started time.Time
	// Backup is the EtcdBackup that it restores. It is empty for the continuous archive, which has base backups of its
	// own.
	Backup string
	// Request is the cluster's request at the start of the drill.
	Request string
	// Chosen reports whether it restores a chosen backup instead of the latest data.
	Chosen bool
	// Terminating is whether it is being deleted.
	Terminating bool
	// Available is whether it serves.
	Available bool
	// Completed is whether all its data was compared, at Compared, and Failed whether it could not be restored.
	Completed, Failed bool
	Compared          time.Time
	Revision, Keys    int64
	// Corrupt is the backup or base backup that an agent has found corrupt, or empty.
	Corrupt string
	// Message is what its restore says, or the cluster as long as there is no restore.
	Message string
}

// source names what the drill reads.
func (d Drill) source() string {
	if d.Backup == "" {
		return "the continuous archive"
	}
	return "EtcdBackup " + d.Backup
}

// Outcomes.
const (
	Running   = "Running"
	Succeeded = "Succeeded"
	Failed    = "Failed"
)

// Begin makes the EtcdCluster of a drill.
type Begin struct {
	Scheduled time.Time
	Backup    string
	Chosen    bool
}

// Decision has the next step and the status that follow, and when the next round begins.
type Decision struct {
	// Begin is the drill to begin; nil if there is none.
	Begin *Begin
	// Ended is the result to record in the drill's EtcdBackup before End; nil if there is none.
	Ended *v1alpha1.DrillStatus
	// End is whether the EtcdCluster of the drill is to be deleted.
	End       bool
	Status    v1alpha1.BackupStatus
	Condition reporting.Condition
	Events    []reporting.Event
	// Next is when the schedule comes round again. If that is past, something is in the way.
	Next time.Time
	// Overdue is until when a drill has to have succeeded: that of the second run after the last one that has, and its time.
	Overdue      time.Time
	RequeueAfter time.Duration
}

// When to look again: after a step, and while a drill runs or waits. Its end is also heard of.
const (
	soon    = time.Second
	running = 15 * time.Second
	waiting = time.Minute
)

// Decide decides what happens next. The outcome of a drill is recorded before its EtcdCluster is deleted, so that no drill is begun
// twice.
func Decide(o Observation) (Decision, error) {
	d := Decision{}
	if o.Spec == nil && o.Request == "" {
		// Without a schedule or a request, the status has nothing about drills.
		d.End = o.Drill != nil && !o.Drill.Terminating
		return d, nil
	}
	d.Status, d.Condition = o.Recorded, o.Condition
	d.Status.DrillRequest = o.Request
	var parsed cron.Schedule
	var err error
	if o.Spec != nil {
		parsed, err = crontab.Parse(Field, o.Spec.Schedule, o.Spec.TimeZone)
	}
	if err != nil && o.Drill == nil && !o.isRequested() { // A running drill continues.
		if d.Status.DrillWaitsFor = err.Error(); d.Status.DrillWaitsFor != o.Recorded.DrillWaitsFor {
			d.addEvent(true, v1alpha1.ReasonScheduleInvalid, err.Error())
		}
		return d, err
	}
	d.Status.DrillWaitsFor = ""
	if d.Condition.Type == "" && (o.Spec != nil || o.Chosen == "") {
		d.Condition = reporting.Condition{Type: v1alpha1.ConditionDrilled, Status: reporting.Unknown, Reason: v1alpha1.ReasonDrillPending,
			Message: "No drill has finished yet", LastTransitionTime: metav1.NewTime(o.Now)}
	}
	if parsed != nil && !o.Spec.Suspended {
		d.Next = parsed.Next(o.Now)
	}
	o.advance(&d, parsed)
	o.overdue(&d, parsed)
	o.reportOverdue(&d)
	return d, nil
}

// reportOverdue sets the condition while overdue drills cannot start. A failed drill says more, and stays.
func (o Observation) reportOverdue(d *Decision) {
	c := d.Condition
	overdue := !d.Overdue.IsZero() && o.Now.After(d.Overdue) && !o.Hibernated
	// The first drill of an old cluster is overdue as soon as it is scheduled.
	isNew := c.Reason == v1alpha1.ReasonDrillPending && o.Now.Sub(c.LastTransitionTime.Time) < Timeout
	switch {
	case overdue && !isNew && d.Status.DrillWaitsFor != "" && c.Reason != v1alpha1.ReasonDrillFailed:
		c.Status, c.Reason = reporting.False, v1alpha1.ReasonDrillOverdue
		c.Message = reporting.Brief("Two drills in a row were missed: " + d.Status.DrillWaitsFor)
	case !overdue && c.Reason == v1alpha1.ReasonDrillOverdue:
		c.Status, c.Reason, c.Message = reporting.Unknown, v1alpha1.ReasonDrillPending, "No drill has finished recently"
	default:
		return
	}
	d.Condition = reporting.Following(c, o.Condition, o.Now)
}

// advance follows the current drill, or starts the next one.
func (o Observation) advance(d *Decision, parsed cron.Schedule) {
	if o.Drill != nil {
		o.checkDrill(d)
		return
	}
	for _, chosen := range []bool{false, true} {
		if last := *recordOf(&o.Recorded, chosen); last != nil && last.Outcome == Running {
			o.recordEnd(d, chosen, *last, Failed, fmt.Sprintf("EtcdCluster %s was deleted before the drill finished", o.Name))
			d.RequeueAfter = soon
			return
		}
	}
	switch {
	case o.isRequested() && o.ChoiceRefused != "":
		// The request fails instead of waiting, because it would hold up the scheduled drills.
		o.recordEnd(d, true, v1alpha1.DrillStatus{Request: o.Request}, Failed, "Cannot start the drill: "+o.ChoiceRefused)
		d.RequeueAfter = soon
	case o.isRequested():
		o.start(d, Begin{Scheduled: o.Now.Truncate(time.Second), Backup: cmp.Or(o.Chosen, o.Backup), Chosen: o.Chosen != ""})
	case parsed != nil && !o.Spec.Suspended:
		o.begin(d, parsed)
	}
}

// recordOf returns the field for a drill. A drill of a chosen backup has its own, so that it does not count as a scheduled one.
func recordOf(status *v1alpha1.BackupStatus, chosen bool) **v1alpha1.DrillStatus {
	if chosen {
		return &status.ChosenDrill
	}
	return &status.Drill
}

// isRequested reports whether no drill has started since the last request.
func (o Observation) isRequested() bool {
	return o.Request != "" && o.Request != ptr.Deref(*recordOf(&o.Recorded, o.Chosen != ""), v1alpha1.DrillStatus{}).Request
}

// checkDrill looks whether a drill runs, has succeeded or has failed.
func (o Observation) checkDrill(d *Decision) {
	seen := o.Drill
	run := v1alpha1.DrillStatus{Outcome: Running, ScheduledAt: reporting.TimeTo(seen.Scheduled), Backup: seen.Backup, Request: seen.Request}
	last := *recordOf(&o.Recorded, seen.Chosen)
	known := last != nil && reporting.TimeOf(last.ScheduledAt).Equal(seen.Scheduled) && last.Request == seen.Request
	d.RequeueAfter = running
	// While no operator runs, a drill does not get on.
	switch age := min(o.Now.Sub(seen.Started), o.Now.Sub(o.WatchedSince)); {
	case known && last.Outcome != Running:
		d.Ended, d.End = last, !seen.Terminating
	case seen.Completed && seen.Available:
		took := max(seen.Compared.Sub(seen.Started), 0)
		if !seen.Chosen {
			d.Status.DrillSucceededAt, d.Status.DrillTook, d.Status.DrillRevision = reporting.TimeTo(o.Now), &metav1.Duration{Duration: took}, seen.Revision
		}
		run.Keys, run.Revision, run.Seconds = new(seen.Keys), seen.Revision, seconds(took)
		run.Corrupt = seen.Corrupt // An earlier base backup has stood in for it.
		o.recordEnd(d, seen.Chosen, run, Succeeded,
			fmt.Sprintf("Restored %s into a temporary cluster in %s, and verified %s at revision %d",
				seen.source(), took.Round(time.Second), reporting.Keys(seen.Keys), seen.Revision))
		d.End = !seen.Terminating
	case seen.Failed:
		run.Corrupt = seen.Corrupt
		o.recordEnd(d, seen.Chosen, run, Failed, fmt.Sprintf("Failed to restore %s: %s", seen.source(), seen.Message))
		d.End = !seen.Terminating
	case seen.Terminating:
		o.recordEnd(d, seen.Chosen, run, Failed, fmt.Sprintf("EtcdCluster %s was deleted before the drill finished", o.Name))
	case age > o.timeout():
		o.recordEnd(d, seen.Chosen, run, Failed, fmt.Sprintf("Timed out: %s was not restored within %s: %s",
			seen.source(), o.timeout(), cmp.Or(seen.Message, "its EtcdRestore reported no status")))
		d.End = true
	default:
		if !known {
			d.addEvent(false, v1alpha1.ReasonDrillBegun,
				fmt.Sprintf("Started a drill: restoring %s into EtcdCluster %s", seen.source(), o.Name))
		}
		*recordOf(&d.Status, seen.Chosen) = &run
		d.RequeueAfter = min(running, o.timeout()-age+soon)
	}
}

// seconds rounds a duration up to at least one second.
func seconds(d time.Duration) int64 { return max(int64(math.Ceil(d.Seconds())), 1) }

// recordEnd records the end of a drill. The result for a chosen backup says nothing about the latest data, so it leaves the condition alone.
func (o Observation) recordEnd(d *Decision, chosen bool, run v1alpha1.DrillStatus, outcome v1alpha1.DrillOutcome, message string) {
	run.Outcome, run.EndedAt, run.Message = outcome, reporting.TimeTo(o.Now), reporting.Brief(message)
	if outcome == Failed && o.Drill != nil {
		run.Seconds = seconds(o.Now.Sub(o.Drill.Started))
	}
	*recordOf(&d.Status, chosen), d.Ended = &run, &run
	status, reason := reporting.False, v1alpha1.ReasonDrillFailed
	if outcome == Succeeded {
		status, reason = reporting.True, v1alpha1.ReasonDrillSucceeded
	}
	if !chosen {
		d.Condition = reporting.Following(reporting.Condition{Type: v1alpha1.ConditionDrilled, Status: status, Reason: reason, Message: message}, o.Condition, o.Now)
	}
	d.addEvent(outcome != Succeeded, reason, message)
}

// begin begins one that is due, if nothing is in the way. Of all that were missed it is one.
func (o Observation) begin(d *Decision, parsed cron.Schedule) {
	due, last := crontab.Latest(parsed, o.Now), o.Since
	if run := reporting.TimeOf(ptr.Deref(o.Recorded.Drill, v1alpha1.DrillStatus{}).ScheduledAt); run.After(last) && !schedule.IsToCome(run, o.Now) {
		last = run
	}
	if !due.After(last) {
		if !d.Next.IsZero() {
			d.RequeueAfter = max(d.Next.Sub(o.Now), soon)
		}
		return
	}
	if o.start(d, Begin{Scheduled: due, Backup: o.Backup}); d.Begin == nil {
		d.Next = due
	}
}

// start starts a drill that is due, or records why it has to wait.
func (o Observation) start(d *Decision, due Begin) {
	waits := reporting.Problem{Reason: v1alpha1.ReasonDrillWaiting}
	switch {
	case !o.NameProblem.IsZero():
		waits = o.NameProblem
	case o.Blocked != "":
		waits.Message = o.Blocked
	case due.Backup == "":
		waits.Message = "the cluster has no complete EtcdBackup: take a backup, or set spec.backup.schedule"
	default:
		// The status keeps the obstacle until the EtcdCluster exists: the API server may refuse to make it.
		d.Begin, d.RequeueAfter, d.Status.DrillWaitsFor = &due, soon, o.Recorded.DrillWaitsFor
		return
	}
	d.Status.DrillWaitsFor, d.RequeueAfter = waits.Message, waiting
	if waits.Message != o.Recorded.DrillWaitsFor {
		d.addEvent(waits.Reason == v1alpha1.ReasonNameTaken, waits.Reason, "A drill is due but waiting: "+waits.Message)
	}
}

// overdue is until when one has to have succeeded. One that runs has its time.
func (o Observation) overdue(d *Decision, parsed cron.Schedule) {
	if parsed == nil || o.Spec.Suspended {
		return
	}
	last := o.Since
	if good := reporting.TimeOf(d.Status.DrillSucceededAt); good.After(last) && !schedule.IsToCome(good, o.Now) {
		last = good
	}
	second := parsed.Next(parsed.Next(last))
	if second.IsZero() {
		return
	}
	d.Overdue = second.Add(o.timeout())
	if run := o.Drill; run != nil && !run.Chosen && run.Started.Add(o.timeout()).After(d.Overdue) {
		d.Overdue = run.Started.Add(o.timeout())
	}
}

func (d *Decision) addEvent(warning bool, reason reporting.Reason, message string) {
	d.Events = append(d.Events, reporting.Event{Warning: warning, Reason: reason, Message: message})
}
