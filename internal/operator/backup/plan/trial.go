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
	for _, kind := range []task.Kind{task.Backup, task.Inspect} {
		if o.Agents[kind].IsRemovable() {
			d.Actions = append(d.Actions, RemoveAgent{kind})
		}
	}
	agent := o.Agents[task.Verify]
	switch {
	case o.Doubt != "" && o.Recorded.Condition(v1alpha1.ConditionVerified).Status != reporting.False:
		o.endAgents(d, task.Verify) // It would only compare the backup with what that member had.
		o.conclude(d, reporting.Unknown, v1alpha1.ReasonMemberWasWrong, o.Doubt)
	case o.isConcluded():
		o.endAgents(d, task.Verify)
		if agent.Ended && !agent.Failed && !agent.Terminating {
			d.Actions = append(d.Actions, RemoveAgent{task.Verify})
		}
		if o.awaitsTurn() {
			d.RequeueAfter = betweenTrials
		}
	case o.skipTrial(d):
	case agent.Foreign:
		o.conclude(d, reporting.Unknown, v1alpha1.ReasonNameTaken, nameTaken(o.Name, task.Verify).Message)
		d.RequeueAfter = whileWaiting
	case agent.IsStranded():
		o.abandon(d, task.Verify)
	case agent.Terminating:
		d.RequeueAfter = whileWaiting
	case agent.Ended:
		o.concludeTrial(d, agent)
	case o.hopeless(task.Verify, agent) != "":
		o.conclude(d, reporting.Unknown, v1alpha1.ReasonTrialFailed, o.hopeless(task.Verify, agent))
		o.endAgents(d, task.Verify)
	case agent.NeedsNewPod():
		o.replaceAgent(d, task.Verify)
	default:
		o.runTrial(d, agent)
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
	return before.Status == reporting.True || before.Reason == v1alpha1.ReasonContentDiffers || before.Reason == v1alpha1.ReasonMemberWasWrong ||
		before.Reason == v1alpha1.ReasonDataMissing ||
		before.Reason == v1alpha1.ReasonTrialFailed && o.Recorded.ObservedGeneration == o.Generation && (!o.Agents[task.Verify].Outdated || o.awaitsTurn())
}

// awaitsTurn is whether a trial is repeated after another one of the cluster. The cluster's settings for agents change for all its backups at once, and
// so does the image of agents when the operator is upgraded: many trials would fill the disks of the nodes, on which members may be, too.
func (o Observation) awaitsTurn() bool {
	return o.OtherTrial && o.Agents[task.Verify].Outdated && o.Recorded.Condition(v1alpha1.ConditionVerified).Reason == v1alpha1.ReasonTrialFailed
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
		compared := "revision, key count and hash"
		if o.Recorded.CompletedAt != nil && o.Recorded.HashKV == 0 {
			compared = "revision and key count"
		}
		o.conclude(d, reporting.True, v1alpha1.ReasonRestored, fmt.Sprintf("Verified by a test restore in %s: %s match the cluster", took, compared))
		d.Actions = append(d.Actions, RemoveAgent{task.Verify})
	case agent.Failed && agent.Differs:
		o.conclude(d, reporting.False, v1alpha1.ReasonContentDiffers, agent.Message)
	case agent.Failed && o.Recorded.Condition(v1alpha1.ConditionVerified).Reason != v1alpha1.ReasonTrialFailed:
		o.conclude(d, reporting.Unknown, v1alpha1.ReasonTrialFailed, agent.Message)
	default:
		// The spec has changed since, or what the agent found out is lost with its pod.
		d.Report.Phase, d.RequeueAfter = v1alpha1.BackupPhaseVerifying, whileWaiting
		d.Report.setCondition(o.Now, v1alpha1.ConditionVerified, reporting.Unknown, reporting.Problem{Reason: v1alpha1.ReasonAgentRuns, Message: "Retrying verification"})
		d.Actions = append(d.Actions, RemoveAgent{task.Verify})
	}
}

// runTrial waits for the trial, or begins it.
func (o Observation) runTrial(d *Decision, agent reporting.Job) {
	d.Report.Phase, d.RequeueAfter = v1alpha1.BackupPhaseVerifying, whileRunning
	doing := o.running(task.Verify, "Verifying the backup with a test restore", agent)
	if !agent.Exists {
		if !o.StoreProblem.IsZero() {
			d.Report.setCondition(o.Now, v1alpha1.ConditionVerified, reporting.Unknown, o.StoreProblem)
			return
		}
		// If the restore has failed, the verification shows whether the backup is damaged.
		if o.Recovering && o.SuspectSince.IsZero() {
			d.Report.setCondition(o.Now, v1alpha1.ConditionVerified, reporting.Unknown,
				reporting.Problem{Reason: v1alpha1.ReasonAgentRuns, Message: "The verification will start when the recovered cluster is available"})
			d.RequeueAfter = 2 * time.Second
			return
		}
		doing = o.starting(v1alpha1.ConditionVerified, "Starting the verification agent")
		d.Actions = append(d.Actions, StartAgent{task.Verify})
	}
	d.Report.setCondition(o.Now, v1alpha1.ConditionVerified, reporting.Unknown, doing)
}
