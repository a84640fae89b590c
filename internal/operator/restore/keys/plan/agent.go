package plan

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// run starts an agent, or reports on one that has not ended.
func (o Observation) run(
	d *Decision, agent reporting.Job, phase v1alpha1.RestorePhase, reason reporting.Reason, message string,
) reporting.JobStep {
	problem := agent.Message
	working := false
	switch agent.State() {
	case reporting.JobMissing:
		if o.Waiting != "" {
			o.report(d, phase, v1alpha1.ReasonWaiting, o.Waiting)
			return reporting.KeepJob
		}
		problem = o.Rejected
	case reporting.JobForeign:
		problem = "another Job has the name of its agent; delete that Job"
	case reporting.JobRunning:
		message, d.RequeueAfter = o.withProgress(d, agent.Progress, message), progressInterval
		working = agent.Failures <= 1 // It may read for minutes before it counts keys.
	case reporting.JobOnLostNode:
		if o.mayWriteOnLostNode(agent) {
			o.report(d, phase, v1alpha1.ReasonRestoreBlocked, message+": "+describeLostNode(agent))
			return reporting.KeepJob
		}
	case reporting.JobBlocked, reporting.JobFailed, reporting.JobSucceeded:
	}
	advanced := timeutil.Later(reporting.TimeOf(d.Report.StartedAt), reporting.TimeOf(d.Report.ProgressedAt))
	idle := o.Now.Sub(advanced) >= restoreplan.BlockedAfter
	if problem != "" {
		message += ": " + problem
	}
	if problem != "" && idle && !working {
		reason = v1alpha1.ReasonRestoreBlocked
	}
	if idle { // An agent retries for minutes before it reports an error.
		message += o.MovedStoreAdvice
	}
	o.report(d, phase, reason, message)
	return agent.RunStep()
}

// mayWrite reports whether an agent can still change keys. No other agent may start until it has stopped: it could
// write a key that a rollback has already passed.
func (o Observation) mayWrite(agent reporting.Job) bool { return !o.DryRun && !agent.Ended }

func (o Observation) mayWriteOnLostNode(agent reporting.Job) bool {
	return agent.State() == reporting.JobOnLostNode && o.mayWrite(agent)
}

// removal returns the step that removes the Job of an agent.
func (o Observation) removal(agent reporting.Job) reporting.JobStep {
	if o.mayWrite(agent) {
		return agent.StopStep()
	}
	return agent.RemoveStep()
}

func describeLostNode(agent reporting.Job) string {
	return fmt.Sprintf("the agent may still be running on the unreachable node %s. Recover the node. "+
		"If the machine is off, run: %s", agent.LostOn, kubectl.MarkOutOfService(agent.LostOn))
}
