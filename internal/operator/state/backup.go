package state

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// BackupConditions are the conditions of an EtcdBackup that other controllers depend on.
type BackupConditions struct{ Complete, Verified reporting.Condition }

// BackupConditionsOf finds them among the conditions of an EtcdBackup.
func BackupConditionsOf(all []reporting.Condition) BackupConditions {
	return BackupConditions{Complete: reporting.FindCondition(all, v1alpha1.ConditionComplete), Verified: reporting.FindCondition(all, v1alpha1.ConditionVerified)}
}

// Trouble returns why the backup is blocked, has failed, or could not be verified. It is zero otherwise.
func (b BackupConditions) Trouble() reporting.Problem {
	current := b.Complete
	if current.Status == reporting.True {
		current = b.Verified
	}
	switch current.Reason {
	case "", v1alpha1.ReasonWaitingForSlot, v1alpha1.ReasonAgentRuns, v1alpha1.ReasonDeleting, v1alpha1.ReasonRestored,
		v1alpha1.ReasonNotWanted, v1alpha1.ReasonIdentityMissing, v1alpha1.ReasonNotComplete:
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: current.Reason, Message: current.Message}
}
