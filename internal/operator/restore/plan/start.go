package plan

import (
	"cmp"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// start lets the members run, and waits until they serve.
func (o Observation) start(d *Decision) {
	if actions := o.resumeActions(o.Recorded.ClusterID); len(actions) > 0 {
		d.resume(actions)
		o.report(d, v1alpha1.RestorePhaseStarting, v1alpha1.ReasonRestoring, "Starting the members")
		return
	}
	d.RequeueAfter = waitingInterval
	// The Jobs hold the volumes. None may be left when the restore is confirmed, because one that has lost its pod
	// would restore a volume again.
	d.add(o.removals(Fill)...)
	switch {
	case o.Cluster.ClusterID != o.Recorded.ClusterID || !o.Cluster.Available:
		o.awaitAvailability(d)
		return
	case o.canLose(o.lostWhileStarting()):
		o.recordLost(d, o.lostWhileStarting())
		return
	case o.agentsRemain(Fill):
		const message = "The cluster is available; waiting for the restore agents to exit"
		o.report(d, v1alpha1.RestorePhaseStarting, v1alpha1.ReasonRestoring, message)
		d.RequeueAfter = stepInterval
		return
	}
	d.Report.AvailableAt = reporting.TimeTo(o.Now)
	o.finish(d, v1alpha1.RestorePhaseComparing, v1alpha1.ReasonRestoring, verifying)
}

// awaitAvailability waits for the members. Without previous data, only a confirmation makes way for another restore.
func (o Observation) awaitAvailability(d *Decision) {
	cause := cmp.Or(isNotPaused(o).Message(), o.Cluster.Message)
	message := join(": ", "Waiting for the cluster to be available", cause)
	waited := o.lastsFor(reporting.TimeOf(o.Recorded.ProgressedAt))
	hopeless := o.Cluster.QuorumLost || o.Cluster.Paused
	blocked := waited >= idleLimit || (hopeless && waited >= BlockedAfter)
	switch noRollback := o.Recorded.NoRollback; {
	case noRollback != "" && o.Completion == ConfirmNow && waited >= BlockedAfter && !o.agentsRemain(Fill):
		o.confirmUnverified(d, "the cluster was not available")
	case !blocked || o.hadNoData():
		o.report(d, v1alpha1.RestorePhaseStarting, v1alpha1.ReasonRestoring, message)
	case noRollback != "":
		o.askUser(d, v1alpha1.ReasonRestoreBlocked, message+"; "+noRollback+". To end this restore, ")
	default:
		message += "; to return to the previous data, run " + o.Namespace.RollBackRestore(o.Name)
		o.report(d, v1alpha1.RestorePhaseStarting, v1alpha1.ReasonRestoreBlocked, message)
	}
}
