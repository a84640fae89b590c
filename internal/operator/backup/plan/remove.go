package plan

import (
	"fmt"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// remove lets the object go, after its agents, and its data unless that is to stay.
func (o Observation) remove(d *Decision) {
	if !o.HasFinalizer {
		return
	}
	d.RequeueAfter = whileWaiting
	done := o.Agents[task.Delete].State() == reporting.JobSucceeded
	switch {
	case o.endWork(d):
		o.sayDeleting(d, v1alpha1.ReasonDeleting, "Waiting for the backup's agents to exit")
	case o.ReadBy != "" && !o.NamespaceTerminating:
		o.sayDeleting(d, v1alpha1.ReasonDeleting, fmt.Sprintf("Waiting for EtcdRestore %s to finish reading the backup", o.ReadBy))
	case o.KeepData || o.Recorded.Path == "" || done:
		d.Actions = append(d.Actions, RemoveFinalizer{})
	case o.SharedBy != "":
		o.sayDeleting(d, v1alpha1.ReasonDataStays, fmt.Sprintf("EtcdBackup %s refers to the same data, which is kept at %s", o.SharedBy, o.Recorded.Path))
		d.Actions = append(d.Actions, RemoveFinalizer{})
	case o.NamespaceTerminating:
		o.sayDeleting(d, v1alpha1.ReasonDataStays, "No agent can start in a terminating namespace, so the data is kept at "+o.Recorded.Path)
		d.Actions = append(d.Actions, RemoveFinalizer{})
	case o.CRDTerminating:
		o.sayDeleting(d, v1alpha1.ReasonDataStays, "The operator's CRDs are being deleted, so the data is kept at "+o.Recorded.Path)
		d.Actions = append(d.Actions, RemoveFinalizer{})
	default:
		o.removeData(d)
	}
}

func (o Observation) sayDeleting(d *Decision, reason reporting.Reason, message string) {
	o.setComplete(d, v1alpha1.BackupPhaseDeleting, o.Recorded.Condition(v1alpha1.ConditionComplete).Status, reporting.Problem{Reason: reason, Message: message})
}

// endWork ends the agents that work with the backup. It is whether there are any.
func (o Observation) endWork(d *Decision) (working bool) {
	for _, kind := range []task.Kind{task.Backup, task.Inspect, task.Verify, task.Probe} {
		working = working || o.Agents[kind].IsOwn()
		o.removeAgent(d, kind)
	}
	return working
}

// concurrentRetries is how many deletions of a cluster's backups may run before a failed one has to wait. A store that
// refuses deletions would otherwise cause failing pods for each expired backup.
const concurrentRetries = 3

// removeData has an agent delete the data from the store. A failure stays in the condition during the retries.
func (o Observation) removeData(d *Decision) {
	state := o.runDeletion(d)
	advice := "; to keep the data in the store, set spec.deletionPolicy to Retain" + o.MovedStoreAdvice
	if failure := d.Report.Failure(task.Delete); failure != nil && state.Reason != v1alpha1.ReasonDeletionFailed {
		if state.Reason != v1alpha1.ReasonAgentBlocked {
			state.Message = failure.Message
		}
		if failure.Locked {
			state.Message += "; the operator retries daily"
		}
		state.Reason = v1alpha1.ReasonDeletionFailed
	}
	if state.Reason == v1alpha1.ReasonAgentRuns {
		state.Reason = v1alpha1.ReasonDeleting
	}
	o.sayDeleting(d, state.Reason, strings.TrimSuffix(state.Message, advice)+advice)
}

// runDeletion takes the next step for the deletion's Job, and describes its state. A failed Job is recorded and
// removed at once, because every expired backup may have one.
func (o Observation) runDeletion(d *Decision) reporting.Problem {
	job := o.Agents[task.Delete]
	step := job.RunStep()
	state := o.running(task.Delete, "Deleting the data from the store", job)
	switch job.State() {
	case reporting.JobMissing:
		if !o.StoreProblem.IsZero() {
			return reporting.Problem{Reason: v1alpha1.ReasonDeletionFailed, Message: o.StoreProblem.Message}
		}
		if o.retryWaits() {
			return state
		}
		state = o.starting(v1alpha1.ConditionComplete, "Starting an agent to delete the data from the store")
	case reporting.JobForeign:
		return reporting.Problem{Reason: v1alpha1.ReasonDeletionFailed, Message: nameTaken(o.Name, task.Delete).Message}
	case reporting.JobBlocked, reporting.JobRunning:
		if hopeless := o.hopeless(task.Delete, job); hopeless != "" {
			o.recordFailure(d, task.Delete, hopeless)
			state, step = reporting.Problem{}, job.RemoveStep()
		}
	case reporting.JobOnLostNode:
		state.Message = "The agent's node is unreachable: starting another agent to delete the data"
	case reporting.JobFailed:
		o.recordFailure(d, task.Delete, job.Message)
		state, step = reporting.Problem{}, job.RemoveStep()
	case reporting.JobSucceeded: // The caller removes the finalizer.
	}
	d.step(step, task.Delete)
	return state
}

// retryWaits reports whether a deletion has failed, and may not be retried yet.
func (o Observation) retryWaits() bool {
	failure := o.Recorded.Failure(task.Delete)
	if failure == nil {
		return false
	}
	rest := min(max(failure.Time.Sub(o.DeletingSince), firstRest), longestRest)
	if failure.Locked {
		rest = retainedRest
	}
	due := o.FailureOutdated || o.Now.Sub(failure.Time.Time).Abs() >= rest
	return !due || o.OtherDeletions >= concurrentRetries
}
