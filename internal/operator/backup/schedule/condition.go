package schedule

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
)

// Conditions of an EtcdCluster.
const (
	// `True`: the last scheduled backup is in the store. `False`: it failed, or cannot be made. `Unknown`: none has ended yet. Only of clusters with
	// `spec.backup.schedule`: see docs/backup.md.
	BackedUp = "BackedUp"
)

// Reasons of BackedUp.
const (
	// No scheduled backup has ended yet.
	ReasonPending state.Reason = "BackupPending"
	// The last scheduled backup is in the store.
	ReasonStored state.Reason = "BackupStored"
	// The last scheduled backup is in the store, but could not be restored on trial: read the message.
	ReasonUntried state.Reason = "BackupNotTried"
	// A scheduled backup is due, and something is in its way, such as a quota: read the message.
	ReasonBlocked state.Reason = "BackupBlocked"
	// The last scheduled backup failed, or is not what the cluster had: read the message.
	ReasonFailed state.Reason = "BackupFailed"
	// `spec.backup.schedule` or `spec.backup.timeZone` cannot be read: correct it.
	ReasonInvalid state.Reason = "ScheduleInvalid"
)

// condition says what has become of the last backup that is told apart from one which is just being made.
func (o Observation) condition() state.Condition {
	for _, b := range newestFirst(o.Backups) {
		if b.Deleting || b.Cluster != "" && b.Cluster != o.UID || b.Failed && b.Scheduled.Before(o.Since) {
			continue
		}
		said := fmt.Sprintf("EtcdBackup %s: %s", b.Name, b.Trouble.Message)
		switch {
		case b.Failed, b.VerificationFailed:
			return say(state.False, ReasonFailed, said)
		case b.Complete && !b.Trouble.IsZero():
			return say(state.True, ReasonUntried, said)
		case b.Complete:
			return say(state.True, ReasonStored, fmt.Sprintf("EtcdBackup %s is in the store", b.Name))
		case !b.Trouble.IsZero():
			return say(state.False, ReasonBlocked, said)
		}
	}
	return say(state.Unknown, ReasonPending, "No scheduled backup has finished yet")
}

func say(status state.ConditionStatus, reason state.Reason, message string) state.Condition {
	return state.Condition{Type: BackedUp, Status: status, Reason: reason, Message: message}
}
