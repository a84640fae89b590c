package plan

import (
	"cmp"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// probeInterval is the time between two probes of a recovery point.
	probeInterval = time.Hour
	// probeTimeout limits a probe. It is also the shortest time until a missing backup is probed again.
	probeTimeout = 5 * time.Minute
	// retryPerCluster stretches that time in a fleet of more than 100 clusters, so that about 20 probes start per minute.
	retryPerCluster = 3 * time.Second
	// maxProbeInterval limits the backoff for a missing backup, which is probed in case the store was only mounted or configured wrongly.
	maxProbeInterval = 24 * time.Hour
)

// Missing reports whether the backup was found missing from the store.
func (r Report) Missing() bool {
	return r.Condition(v1alpha1.ConditionVerified).Reason == v1alpha1.ReasonDataMissing
}

// probe checks that a completed backup is still in the store.
func (o Observation) probe(d *Decision) {
	agent := o.Agents[task.Probe]
	if agent.Terminating {
		o.awaitRemoval(d, task.Probe)
		return
	}
	switch agent.State() {
	case reporting.JobMissing:
		o.startProbe(d, cmp.Or(o.StoreProblem.Message, o.Refused))
	case reporting.JobForeign:
		o.startProbe(d, nameTaken(o.Name, task.Probe).Message)
	case reporting.JobBlocked, reporting.JobRunning:
		d.requeueWithin(whileRunning)
		if o.Now.Sub(agent.Since).Abs() >= probeTimeout {
			o.concludeProbe(d, agent)
		}
	case reporting.JobOnLostNode:
		o.removeAgent(d, task.Probe)
	case reporting.JobFailed, reporting.JobSucceeded:
		o.concludeProbe(d, agent)
	}
}

// startProbe starts a probe if one is due and no problem prevents it.
func (o Observation) startProbe(d *Decision, problem string) {
	wait, wanted := o.nextProbe(d.Report)
	switch {
	case !wanted:
	case wait > 0:
		d.requeueWithin(wait)
	case problem != "":
		d.Report, d.Events = d.Report.probeFailed(o.Now, problem)
		d.requeueWithin(probeTimeout)
	default:
		d.step(reporting.StartJob, task.Probe)
	}
}

// nextProbe returns the time until the next probe, and whether one is needed at all.
func (o Observation) nextProbe(r Report) (wait time.Duration, wanted bool) {
	verified := r.Condition(v1alpha1.ConditionVerified)
	if r.Phase != v1alpha1.BackupPhaseCompleted || verified.Reason == v1alpha1.ReasonContentDiffers {
		return 0, false
	}
	last := reporting.TimeOf(r.CheckedAt)
	if last.IsZero() {
		last = verified.LastTransitionTime.Time
	}
	interval := probeInterval
	switch {
	case r.Missing():
		interval = min(max(last.Sub(verified.LastTransitionTime.Time), o.retryInterval()), maxProbeInterval)
	case !o.SuspectSince.Before(last) && !o.SuspectSince.After(o.Now):
		return 0, true
	case !o.RecoveryPoint:
		return 0, false
	}
	// The absolute value keeps a timestamp from a clock that was ahead from suspending probes.
	return interval - o.Now.Sub(last).Abs(), true
}

// concludeProbe records the result of a probe that has ended or timed out.
func (o Observation) concludeProbe(d *Decision, agent reporting.Job) {
	o.removeAgent(d, task.Probe)
	d.Report.CheckedAt = reporting.TimeTo(o.Now)
	switch {
	case agent.Missing != "":
		o.conclude(d, reporting.False, v1alpha1.ReasonDataMissing, "The backup is no longer in the store: "+agent.Missing)
	case !agent.Present:
		d.Report, d.Events = d.Report.probeFailed(o.Now, cmp.Or(agent.Message, "the agent returned no result"))
	case d.Report.Missing():
		d.Report.Phase = v1alpha1.BackupPhaseVerifying
		d.Report.setCondition(o.Now, v1alpha1.ConditionVerified, reporting.Unknown, reporting.Problem{Reason: v1alpha1.ReasonAgentRuns, Message: "The backup is in the store again"})
	}
}

func (o Observation) retryInterval() time.Duration {
	return min(max(time.Duration(o.FleetSize)*retryPerCluster, probeTimeout), probeInterval)
}

// probeFailed records an inconclusive probe. It changes no condition, because an unreachable store says nothing about the backup.
func (r Report) probeFailed(now time.Time, cause string) (Report, []reporting.Event) {
	r.CheckedAt = reporting.TimeTo(now)
	return r, []reporting.Event{{Warning: true, Reason: v1alpha1.ReasonStoreCheckFailed, Message: "Could not check whether the backup is still in the store: " + cause}}
}

func (d *Decision) requeueWithin(wait time.Duration) {
	if d.RequeueAfter == 0 || wait < d.RequeueAfter {
		d.RequeueAfter = wait
	}
}
