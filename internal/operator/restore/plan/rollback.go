package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// rollBack gives the cluster back its earlier data. Why becomes the verdict when that begins.
func (o Observation) rollBack(d *Decision, why string) {
	if o.Recorded.Phase != v1alpha1.RestorePhaseRollingBack {
		if o.Recorded.SafetyBackup != "" {
			d.Report.Loss = "" // The writes after the safety backup return.
		}
		o.beginRollBack(d, why)
		return
	}
	d.RequeueAfter = stepInterval
	reason := v1alpha1.ReasonRollingBack
	if o.Cluster.StoppedFor == o.Name && o.lastsFor(reporting.TimeOf(o.Recorded.ProgressedAt)) >= rollBackLimit {
		reason = v1alpha1.ReasonRestoreBlocked // No member runs, and the EtcdCluster tells of that only if somebody has to help.
	}
	say := func(message string) {
		o.report(d, v1alpha1.RestorePhaseRollingBack, reason, o.Recorded.judged(message))
	}
	if o.hadNoData() {
		o.awaitFirstData(d, say)
		return
	}
	switch {
	case o.Cluster.Restored == o.Recorded.EarlierClusterID && o.Cluster.StoppedFor != o.Name && !o.holdsOther():
		d.Report.CompletedAt = reporting.TimeTo(o.Now)
		o.finish(d, v1alpha1.RestorePhaseRolledBack, v1alpha1.ReasonRolledBack, o.Recorded.judged("rolled back to the previous data"+
			o.writtenSince()+o.Recorded.expiredLeases()+o.notRaised()+o.revivedLeases()+o.lostNote()))
		return
	case !o.untouched() && o.loseMembers(d, o.lostWhileRollingBack()):
		return
	case o.runsRestored() && cmp.Or(o.silentMembers(), o.missedBack()) != "":
		// It could not start again until a person has decided. So it serves on as it is.
		d.RequeueAfter = waitingInterval
		o.keepNotes(d)
		say("the members keep running until all of them can be rolled back; " + cmp.Or(o.silentMembers(), o.missedBack()))
		return
	case o.Cluster.StoppedFor != "" && o.Cluster.StoppedFor != o.Name:
		d.RequeueAfter = waitingInterval
		say(state.HeldBy(o.Cluster.StoppedFor))
		return
	case o.removeAgents(d, Examine), o.removeAgents(d, Bind):
		say("waiting for the agents that inspect the volumes to exit")
		return
	case o.untouched():
		d.Actions = append(d.Actions, ResumeCluster{ClusterID: o.Recorded.EarlierClusterID})
		say("the members keep their current data")
		return
	case o.awaitsDiscardedBackup(d), o.preflightBlocks(d):
		o.keepNotes(d)
		return
	case o.Cluster.StoppedFor == "":
		d.Actions = append(d.Actions, StopCluster{})
		o.recordRollBackLeaseTime(&d.Report)
		say("waiting for all members to stop")
		return
	case !o.Cluster.Stopped:
		o.abandonPods(d)
		say(o.awaitedStop())
		return
	}
	o.rollBackVolumes(d, say)
}

// awaitsDiscardedBackup backs up the writes that a rollback is about to discard, and reports whether it must wait for that.
// If the backup cannot be taken, only a rollback that skips safety backups, or that ends the serving of wrong data, proceeds.
func (o Observation) awaitsDiscardedBackup(d *Decision) bool {
	s := o.Discarded
	optional := !o.SafetyWanted || !o.Deleting && o.Completion != RollBackNow
	stuck := s.Failed || s.Foreign || s.Waits || o.Refusal != "" || o.lastsFor(reporting.TimeOf(o.Recorded.ProgressedAt)) >= rollBackLimit
	if s.Name == "" || s.Complete && !s.Foreign || !o.runsRestored() || !o.Cluster.Serves || stuck && optional {
		return false
	}
	if d.RequeueAfter = time.Second; !s.Exists {
		d.Actions = append(d.Actions, BackUpDiscarded{})
	}
	reason, message := v1alpha1.ReasonRollingBack, "backing up the current data as EtcdBackup "+s.Name
	if stuck {
		reason = v1alpha1.ReasonRestoreBlocked
		message += ": " + s.Message + ". Delete it to retry, or run: " + o.Namespace.RollBackWithoutBackup(o.Name)
	}
	o.report(d, v1alpha1.RestorePhaseRollingBack, reason, o.Recorded.judged(message))
	return true
}

// rollBackVolumes puts the previous data back while no member runs, and then starts the members.
func (o Observation) rollBackVolumes(d *Decision, say func(string)) {
	if o.removeAgents(d, Fill) {
		say(strings.TrimSuffix("waiting for the restore agents to exit; "+o.missedBack(), "; "))
		return
	}
	if o.excludeUnfrozen(d) || o.markDataUnconfirmed(d, o.Recorded.EarlierClusterID) {
		say("rolling back the volumes")
		return
	}
	done, trouble := o.onEachVolume(d, RollBack)
	if !done {
		d.RequeueAfter = waitingInterval
		say(strings.TrimSuffix("rolling back the volumes; "+trouble, "; "))
		return
	}
	for key, agent := range o.Agents {
		if key.Kind == RollBack && agent.Filled != nil {
			d.Report.ExpiredLeases = max(d.Report.ExpiredLeases, agent.Filled.ExpiredLeases)
		}
	}
	o.confirmData(d, o.Recorded.EarlierClusterID)
	say("starting the members with the previous data")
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

// beginRollBack records why the cluster is given back its earlier data.
func (o Observation) beginRollBack(d *Decision, why string) {
	d.Actions, d.RequeueAfter = nil, stepInterval
	d.Report.Verdict, d.Report.RaisedTo = why, o.rollBackRevision()
	d.Report.RaftIndex, d.Report.AuthRevision = o.rollBackIndex(), o.rollBackAuthRevision()
	d.Report.LeasesExpiredAt, d.Report.ExpiredLeases = nil, 0
	o.recordRollBackLeaseTime(&d.Report)
	next := "rolling back"
	if o.hadNoData() {
		next = "discarding the restored data"
	}
	o.report(d, v1alpha1.RestorePhaseRollingBack, v1alpha1.ReasonRollingBack, d.Report.judged(next))
}

// awaitFirstData rolls back a cluster that had no data before: it waits for its first data again.
func (o Observation) awaitFirstData(d *Decision, say func(string)) {
	o.removeAgents(d, Fill)
	switch c := o.Cluster; {
	case c.AwaitsFirstData || c.Restored == state.Unsettled && c.StoppedFor != o.Name:
		o.finish(d, v1alpha1.RestorePhaseFailed, v1alpha1.ReasonRestoreFailed, o.Recorded.judged("the cluster is waiting for its initial data"))
	case c.StoppedFor == "":
		d.Actions = append(d.Actions, StopCluster{})
		say("waiting for all members to stop")
	case c.StoppedFor != o.Name:
		d.RequeueAfter = waitingInterval
		say(state.HeldBy(c.StoppedFor))
	case o.loseMembers(d, o.lostWhileStopping()):
	case !c.Stopped:
		o.abandonPods(d)
		say("waiting for all members to stop")
	case o.markDataUnconfirmed(d, ""):
		say("releasing the volumes")
	default:
		d.Actions = append(d.Actions, ResumeCluster{ClusterID: state.Unsettled})
		say("resetting the cluster to wait for its initial data")
	}
}
