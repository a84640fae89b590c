// Package schedule decides when the next backup of a cluster is made, and which of the earlier ones are removed. It is
// a pure function: it takes an Observation and returns a Decision.
package schedule

import (
	"slices"
	"time"

	"github.com/robfig/cron/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/crontab"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// Spec is spec.backup of an EtcdCluster.
type Spec struct {
	// Schedule has five fields, or is @daily and the like; TimeZone is UTC if it is empty.
	Schedule, TimeZone string
	Suspended          bool
	// VerifyEvery is of how many backups one is tried out: 1 means all, 0 none.
	VerifyEvery int
	Retention   Retention
}

// Retention is which backups are kept: those that any of its rules keeps. With none of them all are.
type Retention struct {
	Last                   int
	Within                 time.Duration
	Daily, Weekly, Monthly int
}

// Backup is one that was made by the schedule.
type Backup struct {
	Name string
	// Scheduled is when it was due. One that had to wait for its cluster makes up for all runs until it was begun: then it is that moment. Made is when
	// it was made, by the API server's clock.
	Scheduled, Made time.Time
	// Complete ones are in the store; Failed ones never will be; others are being made.
	Complete, Failed bool
	// VerifyAsked is whether it is to be tried out, Verified whether that ended well, and VerificationFailed whether it ended otherwise.
	VerifyAsked, Verified, VerificationFailed bool
	// Doubtful is whether it was taken of a member whose data was found to be wrong later.
	Doubtful bool
	// Missing reports whether its data was found missing from the store. VerificationFailed is then set, too.
	Missing bool
	// Kept is whether a person wants it to stay, and Used whether a restore reads it, or is about to.
	Kept, Used bool
	// Deleting is whether it is being deleted, and Stuck whether the operator could not remove its data, and tries that again later.
	Deleting, Stuck bool
	// Locked reports that it is stuck because the store has a retention policy or a legal hold.
	Locked bool
	// Cluster is the UID of the EtcdCluster that it was made of; empty as long as nothing was stored.
	Cluster string
	// Trouble is why it is not made, has failed, or was not tried out. It is empty while all goes well.
	Trouble reporting.Problem
	// AwaitsCluster reports whether it is pending, so that it needs running members to start.
	AwaitsCluster bool
	// Outdated is why a total loss would not bring the cluster back from it as it is now, or empty.
	Outdated Cause
}

func (b Backup) isFailure() bool { return b.Failed || b.VerificationFailed }

// Observation is all that a decision is made from.
type Observation struct {
	Now time.Time
	// Cluster is the name of the EtcdCluster, and UID tells it from earlier ones of the name.
	Cluster, UID string
	// Since is when the cluster was made: there is nothing to be caught up from before.
	Since   time.Time
	Spec    Spec
	Backups []Backup
	// New reports that the schedule has no condition yet, and Available that its cluster can be backed up.
	New, Available bool
	Downtime       Downtime
	// Recorded is the condition that was last written.
	Recorded reporting.Condition
	// Refused and DeletionRefused are the API server's errors for the last attempts to create and to delete a backup.
	Refused, DeletionRefused string
}

// Decision is what to do.
type Decision struct {
	// Create is the backup to be made now; nil if there is none.
	Create *NewBackup
	// Delete are the names of those to be removed.
	Delete []string
	// Next is when the schedule comes round again. If that is past, something still is in the way.
	Next time.Time
	// Overdue is when two runs in a row will have brought nothing good: that of the second run after the last good backup.
	Overdue time.Time
	// Condition says whether there is a backup of the last run. It has no time.
	Condition reporting.Condition
	// RequeueAfter is when to look again.
	RequeueAfter time.Duration
}

// NewBackup is a backup to be made.
type NewBackup struct {
	Name      string
	Scheduled time.Time
	Verify    bool
}

// Field is the part of the spec that a schedule of backups is in.
const Field = "spec.backup"

// whileRunning is when to look again while a backup is being made: its end is also heard of.
const whileRunning = time.Minute

// IsToCome is whether a time is yet to come at which something was done, since a clock was ahead. Those of two operators may differ by less.
func IsToCome(done, now time.Time) bool { return done.Sub(now) > time.Hour }

// Decide decides what happens next.
func Decide(o Observation) (Decision, error) {
	parsed, err := crontab.Parse(Field, o.Spec.Schedule, o.Spec.TimeZone)
	if err != nil {
		return Decision{Condition: say(reporting.False, v1alpha1.ReasonScheduleInvalid, err.Error())}, err
	}
	// Those that were made for a time which is yet to come stay until then, and say nothing about the runs before: there would be none.
	all := o.Backups
	o.Backups = slices.DeleteFunc(slices.Clone(all), func(b Backup) bool { return IsToCome(b.Scheduled, o.Now) })
	if o.Spec.Suspended {
		return o.adjustForDowntime(Decision{Condition: o.condition()}), nil
	}
	d := Decision{Delete: o.nextToDelete(), Overdue: o.overdue(parsed), Condition: o.condition()}
	// A backup to an earlier store may retry for half an hour, if that store was a typo.
	running := slices.ContainsFunc(all, func(b Backup) bool { return !b.Complete && !b.Failed && !b.Deleting && b.Outdated != OtherStore })
	run, regular := crontab.Latest(parsed, o.Now), o.without(isUnscheduled)
	due, missed := run, run.After(regular.last()) && !o.hasUnscheduledSince(run)
	if !run.After(regular.last()) && regular.triesAgain(run) {
		due, missed = o.Now.Truncate(time.Minute), true
	}
	d.Next = parsed.Next(o.Now)
	switch {
	case missed && running:
		// One after the other: two would only slow each other down.
		d.Next, d.RequeueAfter = due, whileRunning
	case missed:
		// The new EtcdBackup starts the next round. If somebody else's has its name, none is made, and to try again at once would not help.
		d.Create = &NewBackup{Name: Name(o.Cluster, due), Scheduled: due, Verify: regular.verifies()}
		d.RequeueAfter = whileRunning
	case !d.Next.IsZero():
		d.RequeueAfter = max(d.Next.Sub(o.Now), time.Second)
	}
	if d.Create == nil && !running && o.Available {
		o.addSuccessor(&d, run)
	}
	if d.Create == nil && o.needsFirst() {
		// The condition is written only once the first backup exists. Its absence survives a restart, and tells a new schedule from one that an
		// earlier release has already seen.
		if d.Condition = (reporting.Condition{}); o.Available {
			d.Create, d.RequeueAfter = &NewBackup{Name: Name(o.Cluster, o.Now), Scheduled: o.Now, Verify: o.Spec.VerifyEvery > 0}, whileRunning
		}
	}
	return o.withOverdue(o.withRefusal(o.adjustForDowntime(d))), nil
}

// needsFirst reports whether a new schedule takes a backup at once, instead of waiting for its first run.
func (o Observation) needsFirst() bool {
	return o.New && !slices.ContainsFunc(o.Backups, func(b Backup) bool { return b.Cluster == o.UID || b.Cluster == "" && !b.Made.Before(o.Since) })
}

// last returns the time of the newest backup, or when the cluster was created if that is later.
func (o Observation) last() time.Time {
	last := o.Since
	for _, b := range o.Backups {
		if b.Scheduled.After(last) {
			last = b.Scheduled
		}
	}
	return last
}

// firstRest is after what time a run that has brought nothing good is made up for. Its agents have tried for long by then.
const firstRest = time.Hour

// triesAgain is whether another backup is made for the last run: the one that there is has failed, or is not what the cluster had. It is made after one hour, four
// and sixteen, since a store may be gone for good, and each failure stays for people to see.
func (o Observation) triesAgain(due time.Time) bool {
	newest, last := newestFirst(o.Backups), o.last()
	if len(newest) == 0 || !newest[0].Scheduled.Equal(last) || newest[0].Deleting || !newest[0].Failed && !newest[0].VerificationFailed {
		return false
	}
	// The intervals count from the first failure. A first or an unscheduled backup can be days later than the last run.
	first := last
	for _, b := range newest {
		if b.Scheduled.Before(due) || !b.isFailure() {
			break
		}
		first = b.Scheduled
	}
	return o.Now.Sub(last) >= max(firstRest, 3*last.Sub(first))
}

// overdue is when the second run after the last good backup is due, or after the cluster was made if there is none.
func (o Observation) overdue(schedule cron.Schedule) time.Time {
	last := o.Since
	good, _ := o.splitByOutcome()
	if len(good) > 0 && good[0].Scheduled.After(last) {
		last = good[0].Scheduled
	}
	return schedule.Next(schedule.Next(last))
}

// Name is that of the backup of a cluster for a time: the same however often it is asked for, so that it is made once. It has at most
// 52 characters.
func Name(cluster string, scheduled time.Time) string {
	return cluster + "-" + scheduled.UTC().Format("060102-1504")
}

// verifies is whether the next backup is tried out: none of the last few is.
func (o Observation) verifies() bool {
	since := 0
	for _, b := range newestFirst(o.Backups) {
		if b.VerifyAsked {
			break
		}
		since++
	}
	asked := since < len(o.Backups)
	return o.Spec.VerifyEvery > 0 && (!asked || since >= o.Spec.VerifyEvery-1)
}
