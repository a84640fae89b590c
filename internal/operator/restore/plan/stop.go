package plan

import (
	"cmp"
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// stop has the members stop, and waits until it is certain that none of them runs. No volume is touched before.
func (o Observation) stop(d *Decision) {
	d.RequeueAfter = stepInterval
	switch c := o.Cluster; {
	case c.StoppedFor == "":
		o.stopCluster(d)
	case c.StoppedFor != o.Name:
		o.report(d, v1alpha1.RestorePhaseStopping, v1alpha1.ReasonWaiting, fmt.Sprintf("Waiting for EtcdRestore %s, which has stopped the cluster", c.StoppedFor))
	case c.Stopped:
		o.recordCluster(&d.Report)
		if o.mayBeBack(d.Report.LeftBehind) {
			d.Report.ForgottenAt = reporting.TimeTo(o.Now)
		}
		o.finish(d, v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, "Restoring the volumes")
	case o.canLose(o.lostWhileStopping()):
		o.recordLost(d, o.lostWhileStopping())
	case !o.Recorded.StoppedAt.IsZero() && o.lastsFor(reporting.TimeOf(o.Recorded.StoppedAt)) >= idleLimit:
		o.rollBack(d, fmt.Sprintf("the members did not stop within %s: %s", idleLimit, o.whoRuns()))
	default:
		o.abandonPods(d)
		o.report(d, v1alpha1.RestorePhaseStopping, v1alpha1.ReasonRestoring, o.awaitedStop())
	}
}

// stopCluster tells the members to stop, unless the cluster has changed in a way that makes this useless.
func (o Observation) stopCluster(d *Decision) {
	c := o.Cluster
	if blocker := firstBlocker(o, stopChecks); !blocker.IsZero() {
		o.block(d, v1alpha1.RestorePhaseStopping, blocker)
		return
	}
	d.Actions = append(d.Actions, StopCluster{Freeze: o.Survivor == nil && !o.ByItself}) // Those two start only without a quorum.
	d.Report.StoppedAt, d.Report.EarlierAuthRevision = reporting.TimeTo(o.Now), c.Auth.Revision
	d.Report.EarlierQuorumLost = c.QuorumLost
	o.recordCluster(&d.Report)
	o.report(d, v1alpha1.RestorePhaseStopping, v1alpha1.ReasonRestoring, o.awaitedStop())
}

// recordCluster records what all volumes are filled for: the members, who may have come and gone since the restore began, and a revision that
// no client has seen. Both must stay once the first volume is filled, or the members would get different data.
func (o Observation) recordCluster(r *Report) {
	if c := o.Cluster; len(c.Members) > 0 && c.ClusterID == o.Recorded.EarlierClusterID {
		o.divide(r)
		r.Learners = c.LearnerNames
		r.EarlierLearners = int32(c.Learners) //nolint:gosec // At most 16 members.
	}
	r.RaisedTo = max(o.Recorded.RaisedTo, o.unseenRevision())
	o.recordAuth(r)
	o.recordLeaseTime(r)
}

// stopAgain waits while volumes are filled and members may run: a StatefulSet has changed, or somebody has let them start, in which case they
// are stopped once more.
func (o Observation) stopAgain(d *Decision) {
	d.RequeueAfter = stepInterval
	reason, message := v1alpha1.ReasonRestoring, o.awaitedStop()
	switch c := o.Cluster; {
	case c.StoppedFor == "":
		d.Actions = append(d.Actions, StopCluster{})
		// There is as much time as before to stop them, and to fill the volumes.
		d.Report.StoppedAt, d.Report.ProgressedAt = reporting.TimeTo(o.Now), nil
	case c.StoppedFor != o.Name:
		reason, message = v1alpha1.ReasonWaiting, fmt.Sprintf("Waiting for EtcdRestore %s, which has stopped the cluster", c.StoppedFor)
	case o.stalled():
		o.rollBack(d, o.notFilled(message))
		return
	}
	o.report(d, v1alpha1.RestorePhaseFilling, reason, message)
}

func (o Observation) awaitedStop() string {
	return join(": ", "Waiting for all members to stop", o.whoRuns())
}

// whoRuns is why members have not stopped yet.
func (o Observation) whoRuns() string {
	return cmp.Or(isNotPaused(o).Message(), nodesAreReachable(o).Message(), o.Cluster.Running)
}
