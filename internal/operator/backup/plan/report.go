package plan

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Report is the status of an EtcdBackup.
type Report v1alpha1.EtcdBackupStatus

// Condition returns a condition of the report, which is empty if it is missing.
func (r Report) Condition(kind string) reporting.Condition {
	return reporting.FindCondition(r.Conditions, kind)
}

// Trouble is why a backup is not made, has failed, or could not be tried out. It is empty while all goes well.
func (r Report) Trouble() reporting.Problem { return state.BackupConditionsOf(r.Conditions).Trouble() }

// setStored records the backup that an agent has stored or found.
func (r *Report) setStored(s *task.Stored) {
	r.CompletedAt, r.Member, r.Version, r.ClusterID = reporting.TimeTo(s.Ended), s.Member, s.Version, s.ClusterID
	r.Revision, r.Keys, r.HashKV = s.Revision, s.Keys, int64(s.Hash)
	r.SnapshotSize, r.StoredSize, r.Encryption = reporting.InBytes(s.Size), reporting.InBytes(s.StoredSize), nil
	if len(s.Recipients) > 0 {
		r.Encryption = &v1alpha1.BackupEncryption{Recipients: s.Recipients}
	}
}

// setReadiness completes the conditions with those for deployment tools.
func (r *Report) setReadiness(now time.Time) {
	complete := r.Condition(v1alpha1.ConditionComplete)
	ready, stalled := complete, false
	if complete.Status == reporting.True && r.Phase != v1alpha1.BackupPhaseDeleting {
		ready = r.Condition(v1alpha1.ConditionVerified)
	}
	// With these reasons the backup may go on by itself, so that nobody has to be told yet.
	patient := []reporting.Reason{v1alpha1.ReasonWaitingForSlot, v1alpha1.ReasonAgentRuns, v1alpha1.ReasonDeleting, v1alpha1.ReasonClusterUnavailable, v1alpha1.ReasonNotShared}
	switch {
	case r.Phase == v1alpha1.BackupPhaseCompleted && r.Trouble().IsZero():
		ready = complete
	case r.Phase == v1alpha1.BackupPhaseCompleted, r.Phase == v1alpha1.BackupPhaseFailed:
		ready.Status, stalled = reporting.False, true
	default:
		stalled = !slices.Contains(patient, ready.Reason) && now.Sub(ready.LastTransitionTime.Time) >= incident.StalledAfter
		ready.Status = reporting.False
	}
	r.Conditions = reporting.ForGeneration(r.ObservedGeneration, reporting.WithoutReadiness(r.Conditions), reporting.Readiness(r.Conditions, now, ready, stalled))
}

// setCondition sets a condition.
func (r *Report) setCondition(now time.Time, kind string, status reporting.ConditionStatus, p reporting.Problem) {
	next := reporting.Following(reporting.Condition{Type: kind, Status: status, Reason: p.Reason, Message: p.Message}, r.Condition(kind), now)
	r.Conditions = reporting.WithCondition(r.Conditions, next)
}

// changeEvents are events for the conditions whose status or reason has changed. There is none for a trial that waits for the backup.
func changeEvents(old, now Report) []reporting.Event {
	var events []reporting.Event
	for _, c := range reporting.WithoutReadiness(now.Conditions) {
		before := old.Condition(c.Type)
		if before.Status == c.Status && before.Reason == c.Reason || c.Reason == v1alpha1.ReasonNotComplete {
			continue
		}
		normal := c.Status == reporting.True || slices.Contains([]reporting.Reason{v1alpha1.ReasonWaitingForSlot, v1alpha1.ReasonAgentRuns,
			v1alpha1.ReasonNotWanted, v1alpha1.ReasonDeleting}, c.Reason)
		events = append(events, reporting.Event{Warning: !normal, Reason: c.Reason, Message: c.Message})
	}
	return events
}
