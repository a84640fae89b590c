package report

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// plannedStart explains a missing quorum if the operator is starting the members: after hibernation or a restore, or when it restarts the only one.
// It is zero once a member has a problem or takes too long, and it never replaces a quorum loss that has been reported.
func plannedStart(v *state.View, p plan.Plan) reporting.Problem {
	before, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionAvailable)
	lost := countVoters(v)
	switch {
	case before.Reason == v1alpha1.ReasonQuorumLost, !lost.starting, !plan.OutOfReach(v).IsZero():
	case p.Progress.Reason == v1alpha1.ReasonWakingUp:
		return reporting.Problem{Reason: v1alpha1.ReasonWakingUp, Message: fmt.Sprintf("Starting the members: %d of %d are running", len(lost.left), lost.voters)}
	case len(v.ClusterMembers) == 1 && plan.RestartedFor(v, v1alpha1.ReasonRollingOut, v1alpha1.ReasonDowngrading, v1alpha1.ReasonDefragmenting) != nil:
		return reporting.Problem{Reason: v1alpha1.ReasonRollingOut, Message: "Restarting the only member"}
	}
	return reporting.Problem{}
}
