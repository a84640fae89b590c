package plan

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// If a restore makes no progress for so long, it is rolled back, so that the cluster serves again.
const (
	// idleLimit is for members that do not stop, and for agents that do not run, or read nothing.
	idleLimit = 10 * time.Minute
	// silenceLimit is for agents that work on what they have read, or cannot be asked.
	silenceLimit = time.Hour
	// BlockedAfter is when the status says that a restore is blocked.
	BlockedAfter = time.Minute
	// startGrace is how long members may take to start before the deletion of their restore cancels it.
	startGrace = 10 * time.Second
	// rollBackLimit is how long it takes to give a cluster back what it had, if nothing is in the way: members stop, and folders are renamed.
	rollBackLimit = 3 * time.Minute
	// confirmLimit is how long a restore tries to delete the previous data.
	confirmLimit = 2 * time.Minute
)

// progress records how much of the backup the agents have read, and when that last grew. All volumes are filled with the same.
func (o Observation) progress(r *Report) {
	kind, agents := Fill, int64(len(r.Members)-len(r.LostMembers))
	switch r.Phase {
	case v1alpha1.RestorePhaseChecking:
		kind, agents = Check, int64(len(o.checkedFor()))
	case v1alpha1.RestorePhaseFilling:
	case v1alpha1.RestorePhaseStarting, v1alpha1.RestorePhaseRollingBack, v1alpha1.RestorePhaseConfirming: // Their time limits count from the start of the phase.
		if r.Progress = nil; r.Phase != o.Recorded.Phase || r.ProgressedAt.IsZero() {
			r.ProgressedAt = reporting.TimeTo(o.Now)
		}
		return
	default:
		r.Progress = nil
		switch {
		case !r.waitsWhileServed():
			r.ProgressedAt = nil
		case r.Phase != o.Recorded.Phase, r.ProgressedAt.IsZero():
			r.ProgressedAt = reporting.TimeTo(o.Now)
		}
		return
	}
	if r.Phase != o.Recorded.Phase {
		r.Progress, r.ProgressedAt = nil, reporting.TimeTo(o.Now)
	}
	var read, each, done int64
	for key, agent := range o.Agents {
		if key.Kind != kind {
			continue
		}
		read, each = read+agent.Read, max(each, agent.Total)
		if agent.Ended && !agent.Failed {
			done++
		}
	}
	if agents*each > 0 { // Else none is asked now, or none answers.
		r.Progress = &v1alpha1.RestoreProgress{Read: *resource.NewQuantity(read+done*each, resource.BinarySI), Total: *reporting.InBytes(agents * each)}
	}
	if r.bytesRead() != o.Recorded.bytesRead() || r.ProgressedAt.IsZero() {
		r.ProgressedAt = reporting.TimeTo(o.Now)
	}
}

func (r Report) bytesRead() int64 {
	if r.Progress == nil {
		return 0
	}
	return r.Progress.Read.Value()
}

// waitsWhileServed is whether something is in the way of a restore that has been checked, and has not stopped the members yet.
func (r Report) waitsWhileServed() bool {
	return (r.Phase == v1alpha1.RestorePhaseBackingUp || r.Phase == v1alpha1.RestorePhaseStopping) &&
		(r.Condition().Reason == v1alpha1.ReasonWaiting || r.Condition().Reason == v1alpha1.ReasonRestoreBlocked)
}

// giveUp ends a restore that does not get on for long although clients are served. Days later it might stop the members when nobody thinks of it any more, and
// take away what clients have written since the safety backup.
func (o Observation) giveUp(d *Decision) {
	r := d.Report
	waits := r.Phase == v1alpha1.RestorePhaseChecking || r.waitsWhileServed() && o.Cluster.StoppedFor != o.Name
	if !waits || r.Phase != o.Recorded.Phase || !o.Cluster.Available || o.lastsFor(o.idleSince(Check)) < silenceLimit {
		return
	}
	d.Actions = nil
	o.finish(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRefused, fmt.Sprintf("Timed out after %s before stopping any member; no data was changed. Fix the cause and create another EtcdRestore: %s",
		silenceLimit, r.Condition().Message))
}

// correctTimes has nothing wait for a moment that is yet to come. Another operator has noted it, whose clock is ahead, or this one before its clock was set
// back: no member would run until then. A restore that is over keeps its times.
func (r *Report) correctTimes(now time.Time) {
	if r.Phase.Finished() {
		return
	}
	for _, at := range []**metav1.Time{&r.StoppedAt, &r.ProgressedAt, &r.ForgottenAt} {
		if reporting.TimeOf(*at).After(now) {
			*at = reporting.TimeTo(now)
		}
	}
}

// lastsFor is for how long this operator has seen something last. Times from before its start do not count: while no operator runs, no member is stopped,
// and nobody notices what agents do. Nor do times from before a jump of its clock.
func (o Observation) lastsFor(since time.Time) time.Duration {
	return min(o.Now.Sub(since), o.Now.Sub(o.WatchedSince))
}

// idleSince is since when nothing has come of what the agents of a kind do: none has begun, ended or read anything.
func (o Observation) idleSince(kind Kind) time.Time {
	since := reporting.TimeOf(o.Recorded.ProgressedAt)
	if since.IsZero() {
		return o.Now
	}
	for key, agent := range o.Agents {
		// The agent's node says when, by its own clock. If that is hours ahead, the restore would wait for as long.
		if key.Kind == kind && agent.ChangedAt.After(since) && agent.ChangedAt.Before(o.Now.Add(idleLimit)) {
			since = agent.ChangedAt
		}
	}
	return since
}

// fillLimit is for how long nothing may come of filling volumes.
func (o Observation) fillLimit() time.Duration {
	for i, member := range o.Recorded.Members {
		agent := o.Agents[AgentKey{Fill, i}]
		if !o.isLost(member) && !agent.Ended && (!agent.Running || agent.Read < agent.Total) {
			return idleLimit
		}
	}
	return silenceLimit
}

// stalled is whether the restore is to be rolled back because its agents make no progress. A cluster that had no data before goes on waiting.
func (o Observation) stalled() bool {
	return !o.hadNoData() && o.lastsFor(o.idleSince(Fill)) >= o.fillLimit()
}
