package reporting

import (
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

// IsStranded reports whether the Job waits for a pod on an unreachable node, to replace it or to be deleted.
func (j Job) IsStranded() bool { return j.LostOn != "" && (!j.Ended || j.Terminating) }

// IsRemovable reports whether the Job is the operator's own, and is not being deleted yet.
func (j Job) IsRemovable() bool { return j.Exists && !j.Foreign && !j.Terminating }

// IsWaiting reports whether the agent has not started, or is about to retry.
func (j Job) IsWaiting() bool { return j.IsRemovable() && !j.Running && !j.Ended }

// NeedsNewPod reports whether the agent would start with an outdated pod. One that is running may finish.
func (j Job) NeedsNewPod() bool { return j.Outdated && j.IsWaiting() }
