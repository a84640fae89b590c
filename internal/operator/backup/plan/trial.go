package plan

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// verify tries the backup out, once.
func (o Observation) verify(d *Decision) {
	// The result of the first agent is recorded by now.
	o.removeAgent(d, task.Backup)
	o.removeAgent(d, task.Inspect)
	switch {
	case o.Corruption != "":
		o.endAgents(d, task.Verify)
		o.conclude(d, reporting.False, v1alpha1.ReasonContentDiffers, o.Corruption)
	case o.Doubt != "" && o.Recorded.Condition(v1alpha1.ConditionVerified).Status != reporting.False:
		o.endAgents(d, task.Verify) // It would only compare the backup with what that member had.
		o.conclude(d, reporting.Unknown, v1alpha1.ReasonMemberWasWrong, o.Doubt)
	case o.isConcluded():
		if job := o.Agents[task.Verify]; job.State() == reporting.JobFailed {
			o.recordFailure(d, task.Verify, job.Message) // Earlier releases kept the failure only in the Job.
		}
		o.endAgents(d, task.Verify)
		if o.awaitsTurn() {
			d.requeueWithin(betweenTrials)
		}
	case o.skipTrial(d):
		o.endAgents(d, task.Verify)
	case o.Agents[task.Verify].Terminating:
		o.awaitRemoval(d, task.Verify)
	default:
		o.runVerification(d)
	}
}

// runVerification takes the next step for the verification's Job.
func (o Observation) runVerification(d *Decision) {
	switch agent := o.Agents[task.Verify]; agent.State() {
	case reporting.JobMissing:
		o.startVerification(d)
	case reporting.JobForeign:
		o.conclude(d, reporting.Unknown, v1alpha1.ReasonNameTaken, nameTaken(o.Name, task.Verify).Message)
		d.RequeueAfter = whileWaiting
	case reporting.JobBlocked, reporting.JobRunning:
		o.followVerification(d, agent)
	case reporting.JobOnLostNode:
		o.removeAgent(d, task.Verify)
	case reporting.JobFailed, reporting.JobSucceeded:
		o.concludeTrial(d, agent)
	}
}

// skipTrial concludes that it is not to be tried out, or cannot be, if that is so.
func (o Observation) skipTrial(d *Decision) bool {
	switch {
	case !o.Verify:
		o.conclude(d, reporting.Unknown, v1alpha1.ReasonNotWanted, "spec.verification is Never")
	case o.Encrypted && !o.Readable:
		o.conclude(d, reporting.Unknown, v1alpha1.ReasonIdentityMissing, "The backup is encrypted and cannot be verified without a private key: set spec.encryption.identitySecret")
	default:
		return false
	}
	return true
}

// isConcluded is whether another trial would show nothing new. A trial that failed is repeated once the spec has changed, or what the cluster says
// of agents.
func (o Observation) isConcluded() bool {
	before := o.Recorded.Condition(v1alpha1.ConditionVerified)
	unchanged := o.Recorded.ObservedGeneration == o.Generation && (!o.VerificationOutdated() || o.awaitsTurn())
	return before.Status == reporting.True || before.Reason == v1alpha1.ReasonContentDiffers || before.Reason == v1alpha1.ReasonMemberWasWrong ||
		before.Reason == v1alpha1.ReasonDataMissing ||
		(before.Reason == v1alpha1.ReasonTrialFailed && unchanged)
}

// VerificationOutdated reports whether the last verification had other settings than another one would get.
func (o Observation) VerificationOutdated() bool {
	return o.Agents[task.Verify].Outdated || (o.FailureOutdated && o.Recorded.Failure(task.Verify) != nil)
}

// awaitsTurn is whether a trial is repeated after another one of the cluster. The cluster's settings for agents change for all its backups at once, and
// so does the image of agents when the operator is upgraded: many trials would fill the disks of the nodes, on which members may be, too.
func (o Observation) awaitsTurn() bool {
	failed := o.Recorded.Condition(v1alpha1.ConditionVerified).Reason == v1alpha1.ReasonTrialFailed
	return failed && o.OtherTrial && o.VerificationOutdated()
}

func (o Observation) conclude(d *Decision, status reporting.ConditionStatus, reason reporting.Reason, message string) {
	d.Report.Phase = v1alpha1.BackupPhaseCompleted
	d.Report.setCondition(o.Now, v1alpha1.ConditionVerified, status, reporting.Problem{Reason: reason, Message: message})
}

// concludeTrial reads what an ended trial has shown.
func (o Observation) concludeTrial(d *Decision, agent reporting.Job) {
	switch {
	case !agent.Failed && agent.Trial != nil && agent.Trial.Took > 0:
		took := agent.Trial.Took.Round(time.Millisecond)
		d.Report.VerifiedAt, d.Report.VerificationTook = reporting.TimeTo(agent.EndedAt), &metav1.Duration{Duration: took}
		d.Report.LastFailure = nil
		compared := "revision, key count and hash"
		if o.Recorded.CompletedAt != nil && o.Recorded.HashKV == 0 {
			compared = "revision and key count"
		}
		o.conclude(d, reporting.True, v1alpha1.ReasonRestored, fmt.Sprintf("Verified by a test restore in %s: %s match the cluster", took, compared))
		o.removeAgent(d, task.Verify)
	case agent.Failed && agent.Differs:
		o.conclude(d, reporting.False, v1alpha1.ReasonContentDiffers, agent.Message)
	case agent.Failed && o.Recorded.Condition(v1alpha1.ConditionVerified).Reason != v1alpha1.ReasonTrialFailed:
		o.conclude(d, reporting.Unknown, v1alpha1.ReasonTrialFailed, agent.Message)
		o.recordFailure(d, task.Verify, agent.Message)
	default:
		// The spec has changed since, or what the agent found out is lost with its pod.
		d.Report.Phase, d.RequeueAfter = v1alpha1.BackupPhaseVerifying, whileWaiting
		d.Report.setCondition(o.Now, v1alpha1.ConditionVerified, reporting.Unknown, reporting.Problem{Reason: v1alpha1.ReasonAgentRuns, Message: "Retrying verification"})
		o.removeAgent(d, task.Verify)
	}
}

// followVerification reports on an agent that has not ended, unless it has to be removed.
func (o Observation) followVerification(d *Decision, agent reporting.Job) {
	switch hopeless := o.hopeless(task.Verify, agent); {
	case hopeless != "":
		o.conclude(d, reporting.Unknown, v1alpha1.ReasonTrialFailed, hopeless)
		o.recordFailure(d, task.Verify, hopeless)
		o.removeAgent(d, task.Verify)
	case agent.RunStep() != reporting.KeepJob:
		d.step(agent.RunStep(), task.Verify)
	default:
		o.reportVerifying(d, o.running(task.Verify, "Verifying the backup with a test restore", agent))
	}
}

// startVerification starts the agent, unless the verification has to wait.
func (o Observation) startVerification(d *Decision) {
	switch {
	case !o.StoreProblem.IsZero():
		o.reportVerifying(d, o.StoreProblem)
	case o.Recovering && o.SuspectSince.IsZero():
		// If the restore has failed, the verification shows whether the backup is damaged.
		const message = "The verification will start when the recovered cluster is available"
		o.reportVerifying(d, reporting.Problem{Reason: v1alpha1.ReasonAgentRuns, Message: message})
		d.RequeueAfter = 2 * time.Second
	default:
		o.reportVerifying(d, o.starting(v1alpha1.ConditionVerified, "Starting the verification agent"))
		d.step(reporting.StartJob, task.Verify)
	}
}

func (o Observation) reportVerifying(d *Decision, state reporting.Problem) {
	d.Report.Phase = v1alpha1.BackupPhaseVerifying
	d.Report.setCondition(o.Now, v1alpha1.ConditionVerified, reporting.Unknown, state)
	d.RequeueAfter = whileRunning
}
