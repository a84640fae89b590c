package plan

import (
	"fmt"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// blockedAfter is how long an agent may take to begin, or to try again, before people are told.
	blockedAfter = 30 * time.Second
	// startLimit is how long it may take until the operator gives up: the schedule makes no other backup meanwhile.
	startLimit = time.Hour
	// longest is how long an agent may work. A snapshot that is older and has no manifest is removed, see docs/architecture/backup.md.
	longest = 20 * time.Hour
	// evictionLimit is how often the kubelet may evict it. It needs more room than its nodes have.
	evictionLimit = 3
)

// elapsed is how long ago something was that an agent has done. Other clocks than the operator's tell that, which may differ by hours: it
// cannot be longer ago than the operator itself has begun.
func (o Observation) elapsed(kind task.Kind, since time.Time) time.Duration {
	begun := reporting.TimeOf(o.Recorded.StartedAt)
	if kind == task.Verify {
		begun = o.Recorded.Condition(v1alpha1.ConditionComplete).LastTransitionTime.Time
	}
	if schedule.IsToCome(begun, o.Now) { // The operator's clock was ahead then.
		return o.Now.Sub(since)
	}
	return min(o.Now.Sub(since), o.Now.Sub(begun))
}

// isBlocked is whether people have to see to it that an agent gets on. They are not told of what passes in a moment. One that runs says only why the last try
// failed.
func (o Observation) isBlocked(kind task.Kind, agent reporting.Job) bool {
	return agent.Message != "" && o.elapsed(kind, agent.Since) >= blockedAfter
}

// running says what an agent does, or why it does not.
func (o Observation) running(kind task.Kind, what string, agent reporting.Job) reporting.Problem {
	doing := reporting.Problem{Reason: v1alpha1.ReasonAgentRuns, Message: what}
	if agent.Message != "" {
		doing.Message += "; " + agent.Message
	}
	if o.isBlocked(kind, agent) {
		doing.Reason, doing.Message = v1alpha1.ReasonAgentBlocked, agent.Message
	}
	return doing
}

// starting describes an agent that is being started. A recorded refusal stays until the Job exists, also across a
// restart of the operator.
func (o Observation) starting(condition, what string) reporting.Problem {
	if o.Refused != "" {
		return reporting.Problem{Reason: v1alpha1.ReasonAgentBlocked, Message: o.Refused}
	}
	if before := o.Recorded.Condition(condition); before.Reason == v1alpha1.ReasonAgentBlocked {
		return reporting.Problem{Reason: v1alpha1.ReasonAgentBlocked, Message: before.Message}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonAgentRuns, Message: what}
}

// hopeless is why an agent is given up; empty if it is not.
func (o Observation) hopeless(kind task.Kind, agent reporting.Job) string {
	if !agent.Exists || agent.Ended || agent.Since.IsZero() {
		return ""
	}
	worked := o.elapsed(kind, agent.Since)
	switch idle := min(o.elapsed(kind, agent.ChangedAt), worked); {
	case agent.Evictions >= evictionLimit:
		return fmt.Sprintf("gave up after the agent pod was evicted %d times: %s", agent.Evictions, agent.Message)
	case !agent.Running && idle >= startLimit:
		return strings.TrimSuffix(fmt.Sprintf("gave up because no agent started within %s: %s", startLimit, agent.Message), ": ")
	case agent.Running && worked >= o.limit():
		return fmt.Sprintf("timed out after %s: use a faster store, or give the agents more CPU", o.limit())
	}
	return ""
}

// limit is how long an agent may work. It grows with the data.
func (o Observation) limit() time.Duration {
	if o.Size == 0 {
		return longest
	}
	return min(startLimit+state.SlowestTransfer(o.Size), longest)
}

// removeAgent removes the Job of an agent. One that still runs on a lost node does no harm: if two agents take the
// same backup, the first one counts.
func (o Observation) removeAgent(d *Decision, kind task.Kind) {
	d.step(o.Agents[kind].RemoveStep(), kind)
}

// awaitRemoval removes the Job of an agent, and waits until another one can start.
func (o Observation) awaitRemoval(d *Decision, kind task.Kind) {
	o.removeAgent(d, kind)
	d.requeueWithin(whileWaiting)
}
