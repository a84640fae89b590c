package report

import (
	"cmp"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/advisory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// reportVersion adds a condition while the spec or a member has a version with known faults.
func reportVersion(v *state.View, r *state.Report) {
	if warning := cmp.Or(advisory.Warning(v.Cluster.Spec.FinalVersion), runningFaults(r.Version)); warning != "" {
		c := reporting.Condition{Type: v1alpha1.ConditionVersionRecommended, Status: reporting.False, Reason: v1alpha1.ReasonKnownFaults, Message: warning}
		r.SetCondition(c, v.Cluster.Recorded, v.Now)
	}
}

func runningFaults(version string) string {
	if faults, _ := advisory.Faults(version); len(faults) > 0 {
		return "Members still run etcd " + version + ", in which " + faults[0]
	}
	return ""
}
