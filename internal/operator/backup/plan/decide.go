package plan

import (
	"fmt"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// When to look again. Jobs and the ends of their pods are watched; the cluster and the Secrets are not.
const (
	whileRunning = 5 * time.Second
	whileWaiting = 5 * time.Second
	// betweenTrials is when to look whether another trial is over.
	betweenTrials = time.Minute
	// A removal of the data that failed is tried again after as long as it has failed already: a store may be gone for good. What the store was
	// told to keep is tried again once a day.
	firstRest, longestRest, retainedRest = time.Minute, time.Hour, 24 * time.Hour
)

// Decide decides what happens next.
func Decide(o Observation) Decision {
	d := &Decision{Report: o.Recorded}
	d.Report.ObservedGeneration = o.Generation
	switch {
	case o.Deleting:
		o.remove(d)
	case !o.HasFinalizer:
		// Nothing is written anywhere that would not be removed again.
		d.Actions = append(d.Actions, AddFinalizer{})
		if o.Recorded.Phase == "" { // Else somebody has taken it away, as kubectl replace does, and the backup is what it was.
			o.setComplete(d, v1alpha1.BackupPhasePending, reporting.False, reporting.Problem{Reason: v1alpha1.ReasonAgentRuns, Message: "Starting the backup"})
		}
	case o.Recorded.Phase == v1alpha1.BackupPhaseFailed:
		o.endAgents(d, task.Backup, task.Inspect)
	case o.Recorded.Condition(v1alpha1.ConditionComplete).Status != reporting.True:
		o.storeBackup(d)
	default:
		o.verify(d)
		o.probe(d)
	}
	d.Report.setReadiness(o.Now)
	d.Events = append(d.Events, changeEvents(o.Recorded, d.Report)...)
	return *d
}

// storing describes the work of the agents that complete a backup.
var storing = map[task.Kind]string{task.Backup: "Taking the backup", task.Inspect: "Reading the backup from the store"}

// storeBackup brings the backup into the store, or finds it there.
func (o Observation) storeBackup(d *Decision) {
	kind := task.Backup
	if o.Adopted {
		kind = task.Inspect
	}
	agent := o.Agents[kind]
	// Without a recorded path, the Job was about to be removed. Another agent finds what this one has stored.
	if agent.Terminating || (agent.IsOwn() && o.Recorded.Path == "") {
		o.awaitRemoval(d, kind)
		return
	}
	switch agent.State() {
	case reporting.JobMissing:
		o.startStoring(d, kind)
	case reporting.JobForeign:
		o.wait(d, nameTaken(o.Name, kind))
	case reporting.JobBlocked, reporting.JobRunning:
		o.followStoring(d, kind)
	case reporting.JobOnLostNode:
		o.removeAgent(d, kind)
	case reporting.JobFailed:
		if agent.Unstored {
			d.Report.Path = "" // Its deletion has no need of a store that may never have been there.
		}
		o.fail(d, agent.Message)
	case reporting.JobSucceeded:
		// If the result is lost with the pod, another agent finds the backup in the store and reports it again.
		o.removeAgent(d, kind)
		if agent.Backup != nil {
			o.recordStored(d, agent.Backup)
		}
	}
}

// recreated is why a backup fails that would be filed under an earlier cluster, and in time replace its last backup.
const recreated = "the EtcdCluster was recreated after the backup started: create another EtcdBackup"

// followStoring reports on an agent that has not ended, unless it has to be removed.
func (o Observation) followStoring(d *Decision, kind task.Kind) {
	agent := o.Agents[kind]
	hopeless := o.hopeless(kind, agent)
	switch {
	case o.Replaced:
		o.fail(d, recreated)
		o.removeAgent(d, kind)
	case hopeless != "":
		o.fail(d, hopeless)
		o.removeAgent(d, kind)
	case agent.RunStep() != reporting.KeepJob:
		d.step(agent.RunStep(), kind)
	case kind == task.Backup && !agent.Running && o.ClusterProblem.Reason == v1alpha1.ReasonClusterUnavailable:
		// It would use up its retries. Another agent starts when the cluster can be backed up.
		o.removeAgent(d, kind)
		d.Report.StartedAt = nil
		if agent.Unstored {
			d.Report.Path = "" // By then the cluster may have another store, and nothing has to be removed from this one.
		}
		o.setComplete(d, v1alpha1.BackupPhasePending, reporting.False, o.ClusterProblem)
	default:
		o.setComplete(d, v1alpha1.BackupPhaseRunning, reporting.False, o.running(kind, storing[kind], agent))
		d.RequeueAfter = whileRunning
	}
}

// recordStored reports a complete backup. The verification needs this record, so it starts in the next reconcile.
func (o Observation) recordStored(d *Decision, stored *task.Stored) {
	d.Report.setStored(stored)
	done := reporting.Problem{Reason: v1alpha1.ReasonStored, Message: o.stored(stored)}
	o.setComplete(d, v1alpha1.BackupPhaseVerifying, reporting.True, done)
	if !o.skipTrial(d) {
		next := reporting.Problem{Reason: v1alpha1.ReasonAgentRuns, Message: "Starting verification"}
		d.Report.setCondition(o.Now, v1alpha1.ConditionVerified, reporting.Unknown, next)
	}
}

func (o Observation) fail(d *Decision, cause string) {
	failure := reporting.Problem{Reason: v1alpha1.ReasonBackupFailed, Message: cause}
	o.setComplete(d, v1alpha1.BackupPhaseFailed, reporting.False, failure)
}

// startStoring starts the agent, unless the backup has to wait or fail.
func (o Observation) startStoring(d *Decision, kind task.Kind) {
	switch {
	case o.Replaced:
		o.fail(d, recreated)
	case !o.StoreProblem.IsZero() && o.StoreLeft:
		// Whoever moved the cluster may have deleted the Secret of the earlier store for good. The schedule would make no backup while this one waits for it.
		o.fail(d, "the cluster's store changed after the backup started: create another EtcdBackup; "+
			o.StoreProblem.Message)
	case !o.StoreProblem.IsZero():
		o.wait(d, o.StoreProblem)
	case kind == task.Backup && !o.ClusterProblem.IsZero():
		o.wait(d, o.ClusterProblem)
	case kind == task.Backup && o.NoSlot && o.Recorded.StartedAt.IsZero():
		o.setComplete(d, v1alpha1.BackupPhasePending, reporting.False, reporting.Problem{Reason: v1alpha1.ReasonWaitingForSlot, Message: "Waiting for a free slot: the operator limits the number of simultaneous backups"})
	default:
		d.Report.Path = o.Path
		if d.Report.StartedAt.IsZero() {
			d.Report.StartedAt = reporting.TimeTo(o.Now)
		}
		o.setComplete(d, v1alpha1.BackupPhaseRunning, reporting.False, o.starting(v1alpha1.ConditionComplete, "Starting the backup agent"))
		d.step(reporting.StartJob, kind)
	}
}

func (o Observation) wait(d *Decision, what reporting.Problem) {
	o.setComplete(d, v1alpha1.BackupPhasePending, reporting.False, what)
	d.RequeueAfter = whileWaiting
}

func (o Observation) stored(s *task.Stored) string {
	from := "member " + s.Member
	if o.File != "" {
		from = "file " + o.File
	}
	said := fmt.Sprintf("Backed up %s at revision %d from %s (etcd %s): %s, stored as %s at %s",
		reporting.Keys(s.Keys), s.Revision, from, s.Version, human.Size(s.Size), human.Size(s.StoredSize), o.Path)
	if o.OfArchive {
		said += "; it belongs to a continuous archive, which deletes it after spec.backup.continuous.keepFor"
	}
	return said
}

func nameTaken(backup string, kind task.Kind) reporting.Problem {
	return reporting.Problem{Reason: v1alpha1.ReasonNameTaken, Message: fmt.Sprintf("Job %s exists and does not belong to this backup: delete it, or rename the backup", naming.BackupJob(backup, kind))}
}

func (o Observation) setComplete(d *Decision, phase v1alpha1.BackupPhase, status reporting.ConditionStatus, p reporting.Problem) {
	if status == "" {
		status = reporting.False
	}
	d.Report.Phase = phase
	d.Report.setCondition(o.Now, v1alpha1.ConditionComplete, status, p)
	if status != reporting.True && d.Report.Condition(v1alpha1.ConditionVerified).Type == "" {
		d.Report.setCondition(o.Now, v1alpha1.ConditionVerified, reporting.Unknown, reporting.Problem{Reason: v1alpha1.ReasonNotComplete, Message: "The backup is not complete"})
	}
}
