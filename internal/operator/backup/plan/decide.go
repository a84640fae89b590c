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
	atOnce       = time.Millisecond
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
		d.Actions, d.RequeueAfter = append(d.Actions, AddFinalizer{}), atOnce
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
	hopeless := o.hopeless(kind, agent)
	switch {
	case agent.Foreign:
		o.wait(d, nameTaken(o.Name, kind))
	case agent.IsStranded():
		o.abandon(d, kind)
	case agent.Terminating:
		d.RequeueAfter = whileWaiting
	case agent.Exists && o.Recorded.Path == "":
		// It was to be replaced, and the operator was stopped before that. Nobody would know where it has put the backup: another one finds that.
		o.replaceAgent(d, kind)
	case agent.Ended:
		o.recordResult(d, kind, agent)
	case o.Replaced:
		// It would be filed as a backup of the earlier one, and in time take the place of its last.
		o.setComplete(d, v1alpha1.BackupPhaseFailed, reporting.False, reporting.Problem{Reason: v1alpha1.ReasonBackupFailed, Message: "the EtcdCluster was recreated after the backup started: create another EtcdBackup"})
		o.endAgents(d, kind)
	case hopeless != "":
		o.setComplete(d, v1alpha1.BackupPhaseFailed, reporting.False, reporting.Problem{Reason: v1alpha1.ReasonBackupFailed, Message: hopeless})
		o.endAgents(d, kind)
	case agent.NeedsNewPod():
		o.replaceAgent(d, kind)
	case kind == task.Backup && agent.IsWaiting() && o.ClusterProblem.Reason == v1alpha1.ReasonClusterUnavailable:
		// It would fail again and again, and then for good. Another one begins once the cluster can be backed up.
		o.replaceAgent(d, kind)
		d.Report.StartedAt = nil
		if agent.Unstored {
			d.Report.Path = "" // By then the cluster may have another store, and nothing has to be removed from this one.
		}
		o.setComplete(d, v1alpha1.BackupPhasePending, reporting.False, o.ClusterProblem)
	case agent.Exists:
		o.setComplete(d, v1alpha1.BackupPhaseRunning, reporting.False, o.running(kind, storing[kind], agent))
		d.RequeueAfter = whileRunning
	default:
		o.startStoring(d, kind)
	}
}

// recordResult reports the outcome of an agent that has ended.
func (o Observation) recordResult(d *Decision, kind task.Kind, agent reporting.Job) {
	switch {
	case !agent.Failed && agent.Backup != nil:
		d.Report.setStored(agent.Backup)
		o.setComplete(d, v1alpha1.BackupPhaseVerifying, reporting.True, reporting.Problem{Reason: v1alpha1.ReasonStored, Message: o.stored(agent.Backup)})
		d.Actions = append(d.Actions, RemoveAgent{kind})
		// The next agent needs the result of this one, which has to be recorded first.
		if d.RequeueAfter = atOnce; !o.skipTrial(d) {
			d.Report.setCondition(o.Now, v1alpha1.ConditionVerified, reporting.Unknown, reporting.Problem{Reason: v1alpha1.ReasonAgentRuns, Message: "Starting verification"})
		}
	case !agent.Failed:
		// Its result is lost with its pod. Another agent finds the backup in the store, and reports again.
		d.Actions = append(d.Actions, RemoveAgent{kind})
		d.RequeueAfter = whileWaiting
	default:
		if agent.Unstored {
			d.Report.Path = "" // Its deletion has no need of a store that may never have been there.
		}
		o.setComplete(d, v1alpha1.BackupPhaseFailed, reporting.False, reporting.Problem{Reason: v1alpha1.ReasonBackupFailed, Message: agent.Message})
	}
}

// startStoring starts the agent, unless the backup has to wait or fail.
func (o Observation) startStoring(d *Decision, kind task.Kind) {
	switch {
	case !o.StoreProblem.IsZero() && o.StoreLeft:
		// Whoever moved the cluster may have deleted the Secret of the earlier store for good. The schedule would make no backup while this one waits for it.
		o.setComplete(d, v1alpha1.BackupPhaseFailed, reporting.False, reporting.Problem{Reason: v1alpha1.ReasonBackupFailed, Message: "the cluster's store changed after the backup started: create another EtcdBackup; " + o.StoreProblem.Message})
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
		d.Actions = append(d.Actions, StartAgent{kind})
		d.RequeueAfter = whileRunning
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
