// Package plan decides whether a cluster's archiver runs, and what the condition Archived reports. It does no I/O.
package plan

import (
	"cmp"
	"fmt"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// GracePeriod is how long an archiver may lag before that is reported.
const GracePeriod = time.Minute

// Observation is the state of one cluster's archiver.
type Observation struct {
	// Enabled reports whether the spec has a continuous archive, and Wanted whether the archiver should run now.
	Enabled, Wanted   bool
	StoppedForRestore bool
	HasAgentImage     bool
	// Unencrypted is why the archiver must not start: it would store data unencrypted against an earlier choice.
	Unencrypted   reporting.Problem
	FlushInterval time.Duration
	Deployment    Deployment
	// LaggingFor is how long the Deployment has had no ready pod. Problem is the cause, which is read only after the GracePeriod.
	LaggingFor time.Duration
	Problem    string
	Archive    Archive
	// Recorded is the condition in the status, and RecordedGapEnd is status.archive.lastGapEnd.
	Recorded       reporting.Condition
	RecordedGapEnd time.Time
}

// Deployment is the archiver's Deployment. Its pod is ready while it keeps up.
type Deployment struct {
	Name                       string
	Exists, Terminating, Ready bool
	// Refusal is the API server's error if the pod cannot be created.
	Refusal string
}

// Archive is what the archiver has reported.
type Archive struct {
	// Known reports whether it has responded. It is queried again after NextQuery.
	Known     bool
	NextQuery time.Duration
	// Missing is the data that the store lacks, if the archive cannot be restored.
	Missing string
	Gap     Gap
	Backlog Backlog
	// PruneError is why expired data could not be deleted.
	PruneError string
}

// Backlog is how far an archiver without errors is behind the cluster. It has no revisions if that is unknown.
type Backlog struct {
	Revisions int64
	Time      time.Duration
	// NoSnapshot is why the archiver has to read it with a watch, which is slow.
	NoSnapshot string
}

func (b Backlog) message() string {
	message := fmt.Sprintf("Catching up: the archive is %s and %d revisions behind the cluster", b.Time.Round(time.Second), b.Revisions)
	if b.NoSnapshot != "" {
		message += "; reading them with a watch, which slows a member: " + b.NoSnapshot
	}
	return reporting.Brief(message)
}

// Gap is the most recent period that cannot be restored. It is zero if there is none.
type Gap struct {
	// From is zero if the store lost data, so that any point in time before Until may be affected.
	From, Until time.Time
	// Cause is empty if the archiver has restarted since.
	Cause string
}

// Decision is what to do about an archiver.
type Decision struct {
	// ApplyDeployment comes before the status is written, and DeleteDeployment after it.
	ApplyDeployment, DeleteDeployment bool
	// Condition is the new condition. If it is zero, the recorded condition stays unless RemoveCondition is set.
	Condition       reporting.Condition
	RemoveCondition bool
	Events          []reporting.Event
	// RecordProgress writes status.archive, and ClearProgress removes it.
	RecordProgress, ClearProgress bool
	RequeueAfter                  time.Duration
}

// Decide plans the next step for an archiver.
func Decide(o Observation) Decision {
	switch {
	case !o.Wanted:
		// During a restore, a False condition records since when changes are missing. That decides whether the archive or a backup has more.
		keep := o.StoppedForRestore && o.Enabled && o.Recorded.Status != reporting.True
		return Decision{DeleteDeployment: o.Deployment.Exists, RemoveCondition: !keep, ClearProgress: !o.Enabled}
	case o.Deployment.Terminating:
		// Its deletion may be waiting for a pod on a lost node.
		return Decision{DeleteDeployment: true, RequeueAfter: time.Second}
	case !o.HasAgentImage:
		return o.report(v1alpha1.ReasonArchiverNotReady, "the agent image is not configured: start the operator with --agent-image")
	case !o.Unencrypted.IsZero():
		return o.report(v1alpha1.ReasonArchiverNotReady, "changes are not being archived: "+o.Unencrypted.Message)
	case !o.Deployment.Exists:
		return Decision{ApplyDeployment: true, RequeueAfter: GracePeriod}
	}
	d := o.health()
	d.ApplyDeployment, d.RecordProgress = true, true
	if next := o.Archive.NextQuery; d.RequeueAfter == 0 || next > 0 && next < d.RequeueAfter {
		d.RequeueAfter = next
	}
	return d
}

// Refused returns the status for a Deployment that the API server has refused.
func Refused(o Observation, cause string) Decision {
	return o.report(v1alpha1.ReasonArchiverNotReady, "cannot apply the archiver's Deployment: "+cause)
}

func (o Observation) health() Decision {
	switch {
	case o.Archive.Missing != "":
		return o.report(v1alpha1.ReasonArchiveDataMissing, reporting.Brief("The archive cannot be restored until it has a new base backup: "+o.Archive.Missing))
	case o.Deployment.Ready:
		return o.following()
	case !o.Archive.Known && o.Recorded.Reason == v1alpha1.ReasonArchiveDataMissing:
		return Decision{} // An unreachable archiver does not bring the data back.
	}
	return o.lagging()
}

// lagging reports an archiver that is not ready. Short interruptions are not reported, but a refused pod is.
func (o Observation) lagging() (d Decision) {
	switch {
	case o.Deployment.Refusal != "":
		return o.report(v1alpha1.ReasonArchiverNotReady, fmt.Sprintf("changes are not being archived: Deployment %s cannot create a pod: %s", o.Deployment.Name, o.Deployment.Refusal))
	case o.Archive.Backlog.Revisions > 0 && (o.LaggingFor >= GracePeriod || o.Recorded.Reason == v1alpha1.ReasonArchiverNotReady):
		return o.report(v1alpha1.ReasonArchiverNotReady, o.Archive.Backlog.message())
	case o.LaggingFor >= GracePeriod:
		return o.report(v1alpha1.ReasonArchiverNotReady, fmt.Sprintf("changes may not be archived: Deployment %s has had no ready pod for %s; %s",
			o.Deployment.Name, GracePeriod, cmp.Or(o.Problem, "check the logs of its pod")))
	case o.Recorded.Reason == "":
		d.Condition = o.report(v1alpha1.ReasonArchiverStarts, "Starting the archiver").Condition
	}
	d.RequeueAfter = GracePeriod - o.LaggingFor
	return d
}

// following reports an archiver that keeps up, and the last gap of its archive.
func (o Observation) following() Decision {
	gap, hadGap := o.Archive.Gap, o.Recorded.Reason == v1alpha1.ReasonArchiveHasGap
	sameGap := gap.Until.Truncate(time.Second).Equal(o.RecordedGapEnd)
	switch {
	case !o.Archive.Known && o.Recorded.Reason == v1alpha1.ReasonPruningFailed:
		return o.report(v1alpha1.ReasonPruningFailed, o.Recorded.Message)
	case o.Archive.PruneError != "":
		return o.pruningFailed(!gap.Until.IsZero() && !sameGap)
	case hadGap && (!o.Archive.Known || !gap.Until.IsZero() && sameGap):
		return o.report(v1alpha1.ReasonArchiveHasGap, o.Recorded.Message) // It has the cause, which a restarted archiver does not know.
	case gap.Until.IsZero():
		return o.report(v1alpha1.ReasonArchiverFollows, fmt.Sprintf("Archiving all changes every %s", o.FlushInterval))
	}
	d := o.report(v1alpha1.ReasonArchiveHasGap, reporting.Brief(gap.message()))
	if hadGap {
		d.Events = []reporting.Event{{Warning: true, Reason: v1alpha1.ReasonArchiveHasGap, Message: gap.message()}}
	}
	return d
}

// pruningFailed reports an archive that works, but keeps growing. Its gap cannot expire then, so the message has both.
func (o Observation) pruningFailed(newGap bool) Decision {
	message := "Archiving all changes, but expired data cannot be deleted: " + o.Archive.PruneError
	gap := o.Archive.Gap
	if !gap.Until.IsZero() {
		period := Gap{From: gap.From, Until: gap.Until}
		message = period.message() + ", and expired data cannot be deleted: " + o.Archive.PruneError
	}
	d := o.report(v1alpha1.ReasonPruningFailed, reporting.Brief(message))
	if newGap {
		event := reporting.Event{Warning: true, Reason: v1alpha1.ReasonArchiveHasGap, Message: gap.message()}
		d.Events = append(d.Events, event)
	}
	return d
}

func (g Gap) message() string {
	message := fmt.Sprintf("Archiving all changes, but points in time between %s and %s cannot be restored", human.Time(g.From), human.Time(g.Until))
	if g.From.IsZero() {
		message = fmt.Sprintf("Archiving all changes, but the store lost data, so points in time before %s may not be restorable", human.Time(g.Until))
	}
	if g.Cause != "" {
		message += ": " + g.Cause
	}
	return message
}

// report sets the condition, with an event if its reason is new.
func (o Observation) report(reason reporting.Reason, message string) Decision {
	c := reporting.Condition{Type: v1alpha1.ConditionArchived, Status: reporting.False, Reason: reason, Message: message}
	switch reason {
	case v1alpha1.ReasonArchiverFollows, v1alpha1.ReasonArchiveHasGap, v1alpha1.ReasonPruningFailed:
		c.Status = reporting.True
	}
	return Decision{Condition: c, Events: reporting.EventIfNew(c, o.Recorded, reason != v1alpha1.ReasonArchiverFollows)}
}
