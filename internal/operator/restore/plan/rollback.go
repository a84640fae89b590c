package plan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// continueRollBack takes the next step of a rollback.
func (o Observation) continueRollBack(d *Decision) {
	d.RequeueAfter = stepInterval
	c := o.Cluster
	if c.StoppedFor == o.Name {
		d.add(o.Discarded.cancellation()...)
	}
	missed := cmp.Or(nodesAreReachable(o).Message(), o.missedBack())
	switch {
	case o.hadNoData():
		o.awaitFirstData(d)
	case c.Restored == o.Recorded.EarlierClusterID && c.StoppedFor != o.Name && !o.holdsOther():
		o.finishRollBack(d)
	case o.runsRestored() && c.Available && !previousDataRemains(o).IsZero():
		o.cancelRollBack(d)
	case !o.untouched() && o.canLose(o.lostWhileRollingBack()):
		o.recordLost(d, o.lostWhileRollingBack())
	case o.runsRestored() && missed != "":
		// The cluster could not start again until the user has decided, so it keeps serving.
		d.RequeueAfter = waitingInterval
		o.keepNotes(d)
		o.reportRollBack(d, "the members keep running until all of them can be rolled back; "+missed)
	case !clusterIsFree(o).IsZero():
		d.RequeueAfter = waitingInterval
		o.reportRollBack(d, clusterIsFree(o).Message())
	default:
		d.add(o.removals(Examine)...)
		d.add(o.removals(Bind)...)
		o.stopForRollBack(d)
	}
}

func (o Observation) finishRollBack(d *Decision) {
	r := o.Recorded
	d.Report.CompletedAt = reporting.TimeTo(o.Now)
	if gone := previousDataRemains(o); !gone.IsZero() && !r.EarlierQuorumLost {
		message := "the rollback failed, because " + gone.Message() + o.writtenSince()
		if r.SafetyBackup != "" {
			cluster := kubectl.Cluster(string(o.Namespace), o.Cluster.Name)
			message += ". To restore the safety backup, run " + cluster.RestoreBackup(r.SafetyBackup)
		}
		o.finish(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRestoreFailed, r.judged(message))
		return
	}
	if r.SafetyBackup != "" {
		d.Report.Loss = "" // The writes after the safety backup have returned.
	}
	message := "rolled back to the previous data" + o.writtenSince() + r.expiredLeases() + o.notRaised() +
		o.revivedLeases() + o.lostNote() + o.quorumAdvice()
	o.finish(d, v1alpha1.RestorePhaseRolledBack, v1alpha1.ReasonRolledBack, r.judged(message))
}

// stopForRollBack stops the members if their volumes have changed, and then rolls those back.
func (o Observation) stopForRollBack(d *Decision) {
	switch {
	case o.agentsRemain(Examine), o.agentsRemain(Bind):
		o.reportRollBack(d, "waiting for the agents that inspect the volumes to exit")
	case o.untouched():
		d.add(ResumeCluster{ClusterID: o.Recorded.EarlierClusterID})
		o.reportRollBack(d, "the members keep their current data")
	case o.awaitsDiscardedBackup():
		o.backUpDiscarded(d)
		o.keepNotes(d)
	case !passesPreflight(o).IsZero():
		o.block(d, v1alpha1.RestorePhaseRollingBack, passesPreflight(o))
		o.keepNotes(d)
	case o.Cluster.StoppedFor == "":
		d.add(StopCluster{})
		o.recordRollBackLeaseTime(&d.Report)
		o.reportRollBack(d, "waiting for all members to stop")
	case !o.Cluster.Stopped:
		o.abandonPods(d)
		o.reportRollBack(d, o.awaitedStop())
	default:
		o.rollBackVolumes(d)
	}
}

func (o Observation) reportRollBack(d *Decision, message string) {
	o.report(d, v1alpha1.RestorePhaseRollingBack, v1alpha1.ReasonRollingBack, o.Recorded.judged(message))
}

func (o Observation) rollBackIsLate() bool {
	return o.lastsFor(reporting.TimeOf(o.Recorded.ProgressedAt)) >= rollBackLimit
}

// rollBackVolumes puts the previous data back while no member runs, and then starts the members.
func (o Observation) rollBackVolumes(d *Decision) {
	const message = "rolling back the volumes"
	d.add(o.removals(Fill)...)
	marks := o.unsettledMarks(o.Recorded.EarlierClusterID)
	work := o.onEachVolume(RollBack)
	switch {
	case o.agentsRemain(Fill):
		o.reportRollBack(d, join("; ", "waiting for the restore agents to exit", o.missedBack()))
	case len(o.unfrozenMembers()) > 0:
		o.excludeUnfrozen(d)
		o.reportRollBack(d, message)
	case len(marks) > 0:
		d.add(marks...)
		if lastStepSucceeded(o).IsZero() {
			d.Report.ProgressedAt = reporting.TimeTo(o.Now) // The agents' time starts now.
		}
		o.reportRollBack(d, message)
	case !work.done:
		d.add(work.actions...)
		d.RequeueAfter = waitingInterval
		o.reportRollBack(d, join("; ", message, work.trouble))
	default:
		for key, agent := range o.Agents {
			if key.Kind == RollBack && agent.Filled != nil {
				d.Report.ExpiredLeases = max(d.Report.ExpiredLeases, agent.Filled.ExpiredLeases)
			}
		}
		_, d.Report.WithoutPreviousData = o.previousMembers()
		d.resume(o.resumeActions(o.Recorded.EarlierClusterID))
		o.reportRollBack(d, "starting the members with the previous data")
	}
}

// holdsOther is whether the claims of a member say that it has other data than the cluster had, or that nobody knows whose. The notes on the EtcdCluster do not tell:
// whoever applies a file that has those of an earlier restore puts them back.
func (o Observation) holdsOther() bool {
	return slices.ContainsFunc(o.Recorded.Members, func(member string) bool {
		claim := o.Claims[member]
		return !claim.Missing && !claim.LeftBehind && (claim.ClusterID == state.Unsettled || o.served() && claim.ClusterID == o.Recorded.ClusterID)
	})
}

// writtenSince says what is lost by the roll-back; nothing if clients were not served meanwhile.
func (o Observation) writtenSince() string {
	if !o.served() {
		return ""
	}
	if s := o.Discarded; s.Complete && !s.Foreign {
		return fmt.Sprintf("; writes after %s are lost, except for those in EtcdBackup %s", moment(reporting.TimeOf(o.Recorded.StoppedAt)), s.Name)
	}
	return fmt.Sprintf("; writes after %s are lost", moment(reporting.TimeOf(o.Recorded.StoppedAt)))
}

// rollBack starts to return the cluster to its previous data. Why becomes the verdict.
func (o Observation) rollBack(d *Decision, why string) {
	d.Actions, d.RequeueAfter = nil, stepInterval
	d.Report.Verdict, d.Report.RaisedTo = why, o.rollBackRevision()
	d.Report.RaftIndex, d.Report.AuthRevision = o.rollBackIndex(), o.rollBackAuthRevision()
	d.Report.LeasesExpiredAt, d.Report.ExpiredLeases = nil, 0
	d.Report.NoRollback = ""
	o.recordRollBackLeaseTime(&d.Report)
	next := "rolling back"
	if o.hadNoData() {
		next = "discarding the restored data"
	}
	o.report(d, v1alpha1.RestorePhaseRollingBack, v1alpha1.ReasonRollingBack, d.Report.judged(next))
}

// awaitFirstData rolls back a cluster that had no data before: it waits for its first data again.
func (o Observation) awaitFirstData(d *Decision) {
	d.add(o.removals(Fill)...)
	switch c := o.Cluster; {
	case c.AwaitsFirstData || c.Restored == state.Unsettled && c.StoppedFor != o.Name:
		o.finish(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRestoreFailed, o.Recorded.judged("the cluster is waiting for its initial data"))
	case c.StoppedFor == "":
		d.Actions = append(d.Actions, StopCluster{})
		o.reportRollBack(d, "waiting for all members to stop")
	case c.StoppedFor != o.Name:
		d.RequeueAfter = waitingInterval
		o.reportRollBack(d, state.HeldBy(c.StoppedFor))
	case o.canLose(o.lostWhileStopping()):
		o.recordLost(d, o.lostWhileStopping())
	case !c.Stopped:
		o.abandonPods(d)
		o.reportRollBack(d, "waiting for all members to stop")
	case len(o.unsettledMarks("")) > 0:
		d.add(o.unsettledMarks("")...)
		o.reportRollBack(d, "releasing the volumes")
	default:
		d.Actions = append(d.Actions, ResumeCluster{ClusterID: state.Unsettled})
		o.reportRollBack(d, "resetting the cluster to wait for its initial data")
	}
}
