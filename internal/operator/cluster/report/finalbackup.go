package report

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// reportFinalBackup adds the condition BackedUpForHibernation. It is dropped if something else, such as a pause, keeps the members running: they accept
// more writes, and need another backup.
func reportFinalBackup(v *state.View, p plan.Plan, r *state.Report) {
	hibernating := p.Progress.Reason == v1alpha1.ReasonBackingUp || p.FixedPhase == v1alpha1.PhaseHibernated || asleep(v, p)
	if c := plan.FinalBackupCondition(v); hibernating && c.Type != "" {
		r.SetCondition(c, v.Cluster.Recorded, v.Now)
	}
	// A member that is briefly unhealthy does not lead to another backup, but a pause does.
	_, requested := v.Cluster.Recorded.Condition(v1alpha1.ConditionBackedUpForUpgrade)
	if p.RequestsBackup || (requested && p.MemberProgress != nil) {
		if c := plan.UpgradeBackupCondition(v); c.Type != "" {
			r.SetCondition(c, v.Cluster.Recorded, v.Now)
		}
	}
}
