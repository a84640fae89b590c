package reporting

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Job is the Job of an agent.
type Job struct {
	Namespace, Name string
	UID             types.UID
	// Foreign reports whether a Job with this name belongs to someone else.
	Exists, Foreign, Terminating bool
	// Ended reports whether it will not run again, and Failed whether it has not done its task.
	Ended, Failed bool
	// Since is when the Job was created, and ChangedAt when its agent last started or exited.
	Since, ChangedAt time.Time
	// EndedAt is when it ended, possibly by the clock of its node. SaidAt is when the Job controller reported that.
	EndedAt, SaidAt time.Time
	// Message is why it makes no progress, or has failed.
	Message string
	// Result is the termination message of its last pod, and Progress what a running agent has reported.
	task.Result
	task.Progress
	// Unstored reports whether none of its pods has written to the store.
	Unstored bool
	// Hash identifies the pod that was requested, and Outdated reports whether the spec now requests another one.
	Hash     string
	Outdated bool
	// Running reports whether the agent's container runs. Node and Address are those of the active pod.
	Running       bool
	Node, Address string
	// Failures counts its pods that have failed.
	Failures int
	// Evictions counts how often the kubelet has evicted its pod.
	Evictions int
	// LostOn is the unreachable node of a pod that should have ended long ago.
	LostOn string
}

// JobState is where a Job is in its life cycle. Switches over it have no default, so that the linter finds a forgotten
// state.
type JobState string

// The states of a Job. A Job that is being deleted keeps its state until it is missing.
const (
	// JobMissing means that no Job has the name.
	JobMissing JobState = "missing"
	// JobForeign means that an unrelated Job has the name.
	JobForeign JobState = "foreign"
	// JobBlocked means that the agent has not started, or is about to retry. The message has the cause, if it is known.
	JobBlocked JobState = "blocked"
	// JobRunning means that the agent's container runs.
	JobRunning JobState = "running"
	// JobOnLostNode means that the Job waits for a pod on an unreachable node, to replace it or to be deleted.
	JobOnLostNode JobState = "on a lost node"
	// JobFailed means that the agent has not done its task, and that the Job will not retry.
	JobFailed JobState = "failed"
	// JobSucceeded means that the agent has done its task. Its result is lost if its pod has been deleted.
	JobSucceeded JobState = "succeeded"
)

// State returns the state of the Job.
func (j Job) State() JobState {
	switch {
	case !j.Exists:
		return JobMissing
	case j.Foreign:
		return JobForeign
	case j.LostOn != "" && (!j.Ended || j.Terminating):
		return JobOnLostNode
	case j.Failed:
		return JobFailed
	case j.Ended:
		return JobSucceeded
	case j.Running:
		return JobRunning
	}
	return JobBlocked
}

// failedJobLifetime is how long a failed Job stays at most. Its logs help with the diagnosis, but monitoring reports
// a failed Job for as long as it exists.
const failedJobLifetime = 24 * time.Hour

// ExpiresIn returns how much longer a failed Job may stay. It is zero or less once the Job has to be removed.
func (j Job) ExpiresIn(now time.Time) time.Duration {
	return failedJobLifetime - now.Sub(cmp.Or(j.SaidAt, j.EndedAt)).Abs()
}

// IsOwn reports whether the Job exists and is not foreign.
func (j Job) IsOwn() bool { return j.Exists && !j.Foreign }
