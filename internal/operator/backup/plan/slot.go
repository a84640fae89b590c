package plan

import (
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// blockedSlotTime is how long after its start a backup whose agent is blocked keeps its slot. The agent retries for an hour, so a few clusters
// with wrong credentials would otherwise delay the backups of all others.
const blockedSlotTime = 5 * time.Minute

// IsQueued reports whether the backup waits only for a slot.
func (r Report) IsQueued() bool {
	return r.Phase == v1alpha1.BackupPhasePending && r.Condition(v1alpha1.ConditionComplete).Reason == v1alpha1.ReasonWaitingForSlot
}

// HoldsSlot reports whether the backup is being taken or verified.
func (r Report) HoldsSlot(now time.Time) bool {
	working := (r.Phase == v1alpha1.BackupPhaseRunning || r.Phase == v1alpha1.BackupPhaseVerifying) && !r.StartedAt.IsZero()
	return working && (r.Trouble().IsZero() || now.Sub(reporting.TimeOf(r.StartedAt)) < blockedSlotTime)
}
