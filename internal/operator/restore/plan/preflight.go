package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// NeedsPreflight reports whether a decision stops healthy members voluntarily. The caller then sets Preflight, and decides again.
func (o Observation) NeedsPreflight(d Decision) bool {
	return o.isVoluntary() && slices.ContainsFunc(d.Actions, func(action Action) bool { _, stops := action.(StopCluster); return stops })
}

// RemainingMembers returns the members that the restore works on, or would if it stopped the cluster now.
func (o Observation) RemainingMembers() []string {
	report := o.Recorded
	if report.Phase == v1alpha1.RestorePhaseStopping {
		o.divide(&report)
	}
	return slices.DeleteFunc(slices.Clone(report.Members), func(member string) bool { return o.doesWithout(RollBack, member) })
}

// isVoluntary reports whether stopping the members would begin an outage. A recovery from quorum loss never waits for the preflight check.
func (o Observation) isVoluntary() bool {
	serves := o.Cluster.Serves && !o.Cluster.QuorumLost
	if o.Recorded.Phase == v1alpha1.RestorePhaseRollingBack {
		return serves && o.runsRestored() && !o.hadNoData()
	}
	return serves && o.Recorded.Phase == v1alpha1.RestorePhaseStopping && o.Survivor == nil && !o.ByItself
}
