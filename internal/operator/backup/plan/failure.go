package plan

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// maxFailureLength is the size of a termination message, in bytes.
const maxFailureLength = 4096

// Failure returns the recorded failure of an agent, or nil.
func (r Report) Failure(kind task.Kind) *v1alpha1.AgentFailure {
	if r.LastFailure == nil || r.LastFailure.Task != string(kind) {
		return nil
	}
	return r.LastFailure
}

// recordFailure records a Job only once, because its message is lost as soon as its pods are deleted.
func (o Observation) recordFailure(d *Decision, kind task.Kind, cause string) {
	job := o.Agents[kind]
	if recorded := o.Recorded.Failure(kind); recorded != nil && recorded.JobUID == string(job.UID) {
		return
	}
	d.Report.LastFailure = &v1alpha1.AgentFailure{
		Task: string(kind), Time: metav1.NewTime(o.Now), Message: human.Shorten(cause, maxFailureLength),
		Locked: job.Retained, JobUID: string(job.UID), AgentHash: job.Hash,
	}
}

// endAgents removes agents that are no longer needed. A failed Job stays for its logs, until a later backup has
// succeeded or the Job expires.
func (o Observation) endAgents(d *Decision, kinds ...task.Kind) {
	for _, kind := range kinds {
		job := o.Agents[kind]
		if left := job.ExpiresIn(o.Now); job.State() == reporting.JobFailed && !o.Superseded && left > 0 {
			d.requeueWithin(left)
			continue
		}
		o.removeAgent(d, kind)
	}
}
