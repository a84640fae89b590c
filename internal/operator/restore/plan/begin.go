package plan

import (
	"cmp"
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// begin checks all that can be checked before anything is touched.
func (o Observation) begin(d *Decision) {
	c := o.Cluster
	if blocker := o.StartBlocker(); !blocker.IsZero() {
		o.block(d, v1alpha1.RestorePhasePending, blocker)
		return
	}
	d.Report.ClusterUID, d.Report.EarlierClusterID, d.Report.StartedAt = c.UID, c.data(), reporting.TimeTo(o.Now)
	o.divide(&d.Report)
	// A cluster without data has nothing to lose. It needs a check only to find the end of the archive, which decides
	// the latest revision and which leases expire. The archive may grow, so the agents of the volumes could disagree.
	if o.Survivor == nil && (!c.AwaitsFirstData || o.Latest || o.Backup.Undated) {
		o.report(d, v1alpha1.RestorePhaseChecking, v1alpha1.ReasonRestoring, "Checking the data to restore")
		return
	}
	o.beginChanges(d)
}

// Reach compares the data that a restore brings with the data of the surviving members.
type Reach struct {
	// Revision is the requested revision, or 0 if it depends on the archive.
	Revision int64
	// Survivor is the member with the highest revision, SurvivorRevision. It is empty unless the quorum is lost and a member responds.
	Survivor         string
	SurvivorRevision int64
}

// loss describes the writes that a survivor has and the restored data lacks. Target is the last archived revision, if the check has resolved spec.latest.
func (r Reach) loss(target int64) string {
	switch end := cmp.Or(target, r.Revision); {
	case r.Survivor == "" || end >= r.SurvivorRevision:
		return ""
	case end == 0:
		return fmt.Sprintf("writes may be lost: member %s had revision %d, and the restored data may end earlier", r.Survivor, r.SurvivorRevision)
	default:
		return fmt.Sprintf("writes are lost: member %s had revision %d, but the restored data ends at revision %d", r.Survivor, r.SurvivorRevision, end)
	}
}

// withLoss appends the known loss of writes to a message.
func (r Report) withLoss(message string) string {
	return join("; ", message, r.Loss)
}

// beginChanges goes on to the first phase that changes something: the checks are done.
func (o Observation) beginChanges(d *Decision) {
	d.RequeueAfter = 0
	d.Report.Loss = o.Reach.loss(d.Report.TargetRevision)
	switch {
	case o.Cluster.AwaitsFirstData:
		d.Report.RaisedTo = o.unseenRevision()
		o.recordAuth(&d.Report)
		o.recordLeaseTime(&d.Report)
		o.report(d, v1alpha1.RestorePhaseFilling, v1alpha1.ReasonRestoring, "Restoring the volumes")
	case o.SafetyWanted && o.Survivor == nil:
		o.report(d, v1alpha1.RestorePhaseBackingUp, v1alpha1.ReasonRestoring, "Taking a safety backup")
	default:
		o.report(d, v1alpha1.RestorePhaseStopping, v1alpha1.ReasonRestoring, d.Report.withLoss("Stopping the members"))
	}
}
