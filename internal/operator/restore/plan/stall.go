package plan

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// reportStall changes the reason of a restore that has made no progress for [BlockedAfter], and adds how to end it.
// While the members are stopped, the EtcdCluster reports that as its problem.
func (o Observation) reportStall(d *Decision) {
	c := d.Report.Condition()
	inProgress := c.Reason == v1alpha1.ReasonRestoring || c.Reason == v1alpha1.ReasonWaiting ||
		c.Reason == v1alpha1.ReasonRollingBack
	if !inProgress || !d.worded || d.Report.Phase != o.Recorded.Phase || !o.isStuck(d.Report) {
		return
	}
	c.Reason = v1alpha1.ReasonRestoreBlocked
	switch phase := d.Report.Phase; {
	case phase == v1alpha1.RestorePhaseComparing:
		c.Message += "; to decide without the verification, " + o.choices()
		d.hasCommands = true
	case phase != v1alpha1.RestorePhaseRollingBack && o.canCancel():
		c.Message += "; to cancel the restore, run " + o.Namespace.RollBackRestore(o.Name)
	}
	d.Report.Conditions = reporting.WithCondition(d.Report.Conditions, c)
}

// canCancel reports whether a rollback would return to the previous data. It would delete a survivor's terminating PVC.
func (o Observation) canCancel() bool {
	losesSurvivor := o.Survivor != nil && slices.ContainsFunc(o.Recorded.Members, o.lacksPreviousData)
	return !o.hadNoData() && (!o.hasBegun() || (previousDataRemains(o).IsZero() && !losesSurvivor))
}

// isStuck gets the report of this decision, whose time of progress may be newer than the recorded one.
func (o Observation) isStuck(r Report) bool {
	o.Recorded.ProgressedAt = r.ProgressedAt
	late := func(since *metav1.Time) bool { return since != nil && o.lastsFor(since.Time) >= BlockedAfter }
	switch r.Phase {
	case v1alpha1.RestorePhaseChecking:
		return o.agentsAreStuck(Check)
	case v1alpha1.RestorePhaseBackingUp:
		return late(r.ProgressedAt) || o.isOverdue(o.Safety) // That time is set only while the restore waits.
	case v1alpha1.RestorePhaseStopping:
		return late(r.ProgressedAt) || (o.Cluster.StoppedFor == o.Name && late(r.StoppedAt))
	case v1alpha1.RestorePhaseFilling:
		return o.agentsAreStuck(Examine, Bind, Fill)
	case v1alpha1.RestorePhaseComparing:
		return o.comparisonIsStuck() && r.NotCompared == ""
	case v1alpha1.RestorePhaseRollingBack:
		return o.rollBackIsStuck(late(r.ProgressedAt))
	default:
		return false
	}
}

func (o Observation) comparisonIsStuck() bool {
	agent := o.Agents[AgentKey{Kind: Compare}]
	troubled := agent.Foreign || agent.Failed || (!agent.Ended && agent.Message != "")
	return troubled && o.lastsFor(reporting.TimeOf(o.Recorded.AvailableAt)) >= BlockedAfter
}

// rollBackIsStuck stays true once it was reported, because agents that fail are started again.
func (o Observation) rollBackIsStuck(late bool) bool {
	if o.Cluster.StoppedFor != o.Name {
		return late && o.rollBackWaits()
	}
	reported := o.Recorded.Condition().Reason == v1alpha1.ReasonRestoreBlocked
	return o.agentsAreStuck(RollBack) || (late && (reported || o.rollBackFails())) || o.rollBackIsLate()
}

// rollBackWaits reports whether a rollback cannot stop the members until the user acts.
func (o Observation) rollBackWaits() bool {
	return o.runsRestored() && (!nodesAreReachable(o).IsZero() || o.missedBack() != "")
}

func (o Observation) rollBackFails() bool {
	return slices.ContainsFunc(o.ownAgents(RollBack), func(key AgentKey) bool { return o.Agents[key].Failed })
}

// agentsAreStuck reports whether an agent keeps failing, or whether none has started, exited or read anything for a
// while. An agent that is working on data that it has read makes progress, and so does one that cannot be queried.
func (o Observation) agentsAreStuck(kinds ...Kind) bool {
	idle, working, hindered := true, false, false
	for _, kind := range kinds {
		idle = idle && o.lastsFor(o.idleSince(kind)) >= BlockedAfter
		for _, key := range o.ownAgents(kind) {
			switch agent := o.Agents[key]; {
			case agent.Ended && !agent.Failed:
			case agent.Failures > 1:
				return true
			case agent.Running && kind != Bind && !agent.Locating && agent.Read >= agent.Total:
				working = true
			default:
				hindered = true
			}
		}
	}
	return idle && (hindered || !working)
}

// agentState describes an agent that has not finished, or is empty.
func agentState(agent reporting.Job) string {
	if agent.Message == "" && agent.Locating {
		return "waiting for the store"
	}
	return agent.Message
}
