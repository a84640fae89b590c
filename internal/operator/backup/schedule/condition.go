package schedule

import (
	"fmt"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// The delays of the alerts EtcdBackupOverdue and, by default, EtcdBackupUnverified.
const (
	overdueDelay    = time.Hour
	unverifiedDelay = 8*24*time.Hour + time.Hour
)

// condition says what has become of the last backup that is told apart from one which is just being made.
func (o Observation) condition() reporting.Condition {
	backups := slices.DeleteFunc(newestFirst(o.Backups), func(b Backup) bool {
		earlier := b.Cluster != "" && b.Cluster != o.UID || b.Failed && b.Scheduled.Before(o.Since)
		return b.Deleting || earlier || b.AwaitsCluster && o.Downtime.Hibernated
	})
	for i, b := range backups {
		switch {
		case b.Missing:
			return say(reporting.False, v1alpha1.ReasonDataMissing, b.describeTrouble())
		case b.isFailure():
			return say(reporting.False, v1alpha1.ReasonBackupFailed, b.describeTrouble())
		case b.Complete && (b.Outdated == OtherStore || b.Outdated == Replaced):
			return say(reporting.Unknown, v1alpha1.ReasonBackupPending, fmt.Sprintf("The store has no scheduled backup of the current data yet: EtcdBackup %s %s", b.Name, b.Outdated))
		case b.Complete:
			return o.storedCondition(backups[i:])
		case !b.Trouble.IsZero() && !lastHasFailed(backups[i:]): // A blocked retry does not end a failure.
			return say(reporting.False, v1alpha1.ReasonBackupBlocked, b.describeTrouble())
		}
	}
	return say(reporting.Unknown, v1alpha1.ReasonBackupPending, "No scheduled backup has finished yet")
}

func (b Backup) describeTrouble() string {
	return fmt.Sprintf("EtcdBackup %s: %s", b.Name, b.Trouble.Message)
}

// lastHasFailed reports whether the first finished backup is a failure.
func lastHasFailed(newestFirst []Backup) bool {
	i := slices.IndexFunc(newestFirst, func(b Backup) bool { return b.Complete || b.Failed })
	return i >= 0 && newestFirst[i].isFailure()
}

// storedCondition reports that the first backup is complete, and whether backups can be verified.
func (o Observation) storedCondition(newestFirst []Backup) reporting.Condition {
	latest, unverified, since := newestFirst[0], newestFirst, o.Since
	if i := slices.IndexFunc(newestFirst, func(b Backup) bool { return b.Verified }); i >= 0 {
		unverified, since = newestFirst[:i], newestFirst[i].Made
	}
	i := slices.IndexFunc(unverified, func(b Backup) bool { return b.Complete && !b.Trouble.IsZero() })
	switch retention := o.retentionFailure(); {
	case i >= 0 && o.Spec.VerifyEvery > 0 && o.Now.Sub(since) > unverifiedDelay:
		return say(reporting.True, v1alpha1.ReasonBackupUnverified,
			"No backup has been verified for eight days; "+unverified[i].describeTrouble())
	case retention != "":
		return say(reporting.True, v1alpha1.ReasonRetentionFailed, "Expired backups cannot be deleted; "+retention)
	case !latest.Trouble.IsZero():
		return say(reporting.True, v1alpha1.ReasonBackupNotTried, latest.describeTrouble())
	}
	return say(reporting.True, v1alpha1.ReasonBackupStored, fmt.Sprintf("EtcdBackup %s is in the store", latest.Name))
}

// retentionFailure returns why the oldest expired backup cannot be deleted, or "". A lock of the store is intended.
func (o Observation) retentionFailure() string {
	for _, b := range slices.Backward(newestFirst(o.Backups)) {
		if b.Stuck && !b.Locked {
			return b.describeTrouble()
		}
	}
	return o.DeletionRefused
}

// withOverdue reports a failure that has lasted for two runs. It keeps a refusal until the due backup exists.
func (o Observation) withOverdue(d Decision) Decision {
	failing := o.Recorded.Status == reporting.False
	blocked := o.Recorded.Reason == v1alpha1.ReasonBackupBlocked || o.Recorded.Reason == v1alpha1.ReasonBackupOverdue
	since := timeutil.Later(d.Overdue, o.Recorded.LastTransitionTime.Time)
	switch {
	case d.Condition.Status != reporting.False && d.Create != nil && blocked:
		d.Condition = say(reporting.False, o.Recorded.Reason, o.Recorded.Message)
	case d.Condition.Status == reporting.False && failing && !d.Overdue.IsZero() && o.Now.Sub(since) > overdueDelay:
		d.Condition = say(reporting.False, v1alpha1.ReasonBackupOverdue,
			"Two runs in a row have produced no usable backup; "+d.Condition.Message)
	}
	return d
}

// withRefusal reports that the API server refuses the due backup. An earlier failure says more, and the first backup
// is still requested by the absence of the condition.
func (o Observation) withRefusal(d Decision) Decision {
	if o.Refused != "" && d.Create != nil && d.Condition.Type != "" && d.Condition.Status != reporting.False {
		message := "Cannot create the EtcdBackup that is due: " + o.Refused
		d.Condition = say(reporting.False, v1alpha1.ReasonBackupBlocked, message)
	}
	return d
}

func say(status reporting.ConditionStatus, reason reporting.Reason, message string) reporting.Condition {
	return reporting.Condition{Type: v1alpha1.ConditionBackedUp, Status: status, Reason: reason, Message: message}
}
