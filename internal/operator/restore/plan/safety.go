package plan

import (
	"fmt"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// backUp waits for the safety backup.
func (o Observation) backUp(d *Decision) {
	d.RequeueAfter = waitingInterval
	switch s := o.Safety; {
	case !s.Exists:
		o.report(d, v1alpha1.RestorePhaseBackingUp, v1alpha1.ReasonRestoring, "Taking a safety backup")
		d.Report.SafetyBackup = s.Name
		d.Actions = append(d.Actions, BackUp{})
	case s.Failed:
		message := fmt.Sprintf("No data was changed: the safety backup %s failed: %s", s.Name, s.Message)
		o.finish(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRestoreFailed, message)
	case s.Complete:
		d.Events = append(d.Events, s.event())
		o.finish(d, v1alpha1.RestorePhaseStopping, v1alpha1.ReasonRestoring, "Stopping the members")
	default:
		reason := v1alpha1.ReasonRestoring
		if s.Waits {
			reason = v1alpha1.ReasonWaiting
		}
		message := fmt.Sprintf("Waiting for the safety backup %s: %s", s.Name, o.progressOf(s))
		o.report(d, v1alpha1.RestorePhaseBackingUp, reason, message)
	}
}

// event reports where a completed safety backup is, and that nothing deletes it automatically.
func (s Safety) event() reporting.Event {
	store := "the cluster's store"
	if s.InSourceStore {
		store = "the store of the restored backup, because the cluster has none"
	}
	return reporting.Event{Reason: v1alpha1.ReasonRestoring, Message: fmt.Sprintf(
		"Took the safety backup %s in %s. It stays there even if you delete its EtcdBackup; see %s",
		s.Name, store, kubectl.Help("backups delete"))}
}

// unsaved describes the writes between the safety backup and the stop at a revision, which is 0 if it is unknown.
func (s Safety) unsaved(stopped int64) string {
	switch {
	case s.Revision == 0, s.Foreign, s.Archived, stopped > 0 && stopped <= s.Revision:
		return ""
	case stopped == 0:
		return fmt.Sprintf("any writes after revision %d of the previous data are not in the safety backup %s",
			s.Revision, s.Name)
	}
	return fmt.Sprintf("revisions %d to %d of the previous data were written after the safety backup %s, "+
		"and are in no backup", s.Revision+1, stopped, s.Name)
}

// awaitsDiscardedBackup reports whether a rollback waits for the backup of the writes that it is about to discard. If
// that cannot be taken, only a rollback that skips safety backups, or that ends the serving of wrong data, proceeds.
func (o Observation) awaitsDiscardedBackup() bool {
	s := o.Discarded
	taken := s.Complete && !s.Foreign
	possible := s.Name != "" && o.runsRestored() && o.Cluster.Serves
	required := o.SafetyWanted && (o.Deleting || o.Completion == RollBackNow)
	return possible && !taken && (required || !o.discardedBackupIsStuck())
}

func (o Observation) discardedBackupIsStuck() bool {
	s := o.Discarded
	return s.Failed || s.Foreign || s.Waits || !lastStepSucceeded(o).IsZero() || o.rollBackIsLate()
}

func (o Observation) backUpDiscarded(d *Decision) {
	s := o.Discarded
	d.RequeueAfter = time.Second
	if !s.Exists {
		d.add(BackUpDiscarded{})
	}
	reason := v1alpha1.ReasonRollingBack
	message := "backing up the current data as EtcdBackup " + s.Name
	if o.discardedBackupIsStuck() || o.isOverdue(s) {
		reason = v1alpha1.ReasonRestoreBlocked
		skip := o.Namespace.RollBackWithoutBackup(o.Name)
		message += ": " + o.progressOf(s) + ". Delete it to retry, or run: " + skip
	}
	o.report(d, v1alpha1.RestorePhaseRollingBack, reason, o.Recorded.judged(message))
}

// cancellation deletes a backup that the restore no longer waits for. It would complete later, with other data than
// its name promises. A failed backup never completes, and stays so that its error can be read.
func (s Safety) cancellation() []Action {
	if !s.Exists || s.Foreign || s.Complete || s.Failed || s.Deleting {
		return nil
	}
	return []Action{DeleteBackup{s.Name}}
}

// A backup's agent does not report its progress, and retries a store that does not respond for minutes. So a backup
// counts as overdue after backupPatience, plus the time to upload the database at slowestUpload bytes a second.
const (
	backupPatience = 90 * time.Second
	slowestUpload  = 10 << 20
)

func (o Observation) isOverdue(s Safety) bool {
	limit := backupPatience + time.Duration(o.Cluster.DBSize/slowestUpload)*time.Second
	return s.Exists && !s.CreatedAt.IsZero() && o.lastsFor(s.CreatedAt) >= limit
}

// progressOf describes a backup that has not finished.
func (o Observation) progressOf(s Safety) string {
	if o.isOverdue(s) && !s.Failed && !s.Waits {
		return s.Message + "; it is overdue, so check that its store responds"
	}
	return s.Message
}
