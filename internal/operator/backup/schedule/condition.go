package schedule

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// condition says what has become of the last backup that is told apart from one which is just being made.
func (o Observation) condition() reporting.Condition {
	for _, b := range newestFirst(o.Backups) {
		if b.Deleting || b.Cluster != "" && b.Cluster != o.UID || b.Failed && b.Scheduled.Before(o.Since) || b.AwaitsCluster && o.Downtime.Hibernated {
			continue
		}
		said := fmt.Sprintf("EtcdBackup %s: %s", b.Name, b.Trouble.Message)
		switch {
		case b.Failed, b.VerificationFailed:
			return say(reporting.False, v1alpha1.ReasonBackupFailed, said)
		case b.Complete && (b.Outdated == OtherStore || b.Outdated == Replaced):
			return say(reporting.Unknown, v1alpha1.ReasonBackupPending, fmt.Sprintf("The store has no scheduled backup of the current data yet: EtcdBackup %s %s", b.Name, b.Outdated))
		case b.Complete && !b.Trouble.IsZero():
			return say(reporting.True, v1alpha1.ReasonBackupNotTried, said)
		case b.Complete:
			return say(reporting.True, v1alpha1.ReasonBackupStored, fmt.Sprintf("EtcdBackup %s is in the store", b.Name))
		case !b.Trouble.IsZero():
			return say(reporting.False, v1alpha1.ReasonBackupBlocked, said)
		}
	}
	return say(reporting.Unknown, v1alpha1.ReasonBackupPending, "No scheduled backup has finished yet")
}

func say(status reporting.ConditionStatus, reason reporting.Reason, message string) reporting.Condition {
	return reporting.Condition{Type: v1alpha1.ConditionBackedUp, Status: status, Reason: reason, Message: message}
}
