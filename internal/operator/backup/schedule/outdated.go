package schedule

import (
	"crypto/sha256"
	"fmt"
	"time"
)

// Cause is why a backup is outdated. It completes a sentence about the backup.
type Cause string

// The causes.
const (
	OtherStore      Cause = "is in another store"
	Replaced        Cause = "was taken before a restore or a rollback"
	OtherRecipients Cause = "has other encryption recipients"
	NewerVersion    Cause = "was taken before a downgrade"
	OtherUsers      Cause = "was taken before users or passwords changed"
	Diverged        Cause = "was taken from a member whose data had diverged"
	Corrected       Cause = "failed before the store or its settings were corrected"
)

// usersInterval is the shortest time between an unscheduled backup and one that a change of users starts.
const usersInterval = 15 * time.Minute

// addSuccessor adds a backup to the decision if the cluster's last one is outdated, or is unscheduled and has failed.
func (o Observation) addSuccessor(d *Decision, run time.Time) {
	last := o.lastOwn()
	if recent, wait := o.recentSuccessor(); last.Outdated == OtherUsers && recent != "" {
		if d.RequeueAfter == 0 || wait < d.RequeueAfter {
			d.RequeueAfter = wait
		}
		return
	}
	if last.Outdated != "" || isUnscheduled(last) && o.triesAgain(run) {
		d.Create = &NewBackup{Name: successorName(o.Cluster, last.Name), Scheduled: o.Now, Verify: o.Spec.VerifyEvery > 0}
		d.RequeueAfter = whileRunning
	}
}

// lastOwn returns the cluster's last backup, which is zero if it has none.
func (o Observation) lastOwn() Backup {
	for _, b := range newestFirst(o.Backups) {
		if !b.Deleting && (b.Cluster == "" || b.Cluster == o.UID) {
			return b
		}
	}
	return Backup{}
}

// recentSuccessor returns the name of the last successor and the rest of its usersInterval, or "" if that has passed.
func (o Observation) recentSuccessor() (name string, wait time.Duration) {
	for _, b := range newestFirst(o.Backups) {
		if wait := usersInterval - o.Now.Sub(b.Scheduled); wait > 0 && isSuccessor(b) {
			return b.Name, wait
		}
	}
	return "", 0
}

// successorName is the name of the backup that follows an outdated one. It is as long as a [Name], and never equal to one.
func successorName(cluster, outdated string) string {
	sum := sha256.Sum256([]byte(outdated))
	return fmt.Sprintf("%s-u%x", cluster, sum[:5])
}
