package plan

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// othersCanJudge is whether a member that etcd blames may be removed if all others agree at that moment, whether or not it can be compared itself: see
// IfOthersAgree.
func othersCanJudge(v *state.View, m *state.MemberView) bool {
	return v.IsCorrupt(m) && v.Data.Who == "" && v.ServingWithout(m.Name) >= 2
}

// undecidedData tells a person that only they can say whose data is right.
func undecidedData(v *state.View) reporting.Problem {
	if !v.Data.Undecided || v.Data.Who == "" {
		return reporting.Problem{}
	}
	message := fmt.Sprintf("members have inconsistent data and no majority agrees: %s. No healthy member will be restarted, removed or added until you name the members with wrong data. Run: %s",
		v.Data.Who, v.Commands().Annotate(v1alpha1.AnnotationWrongData, "MEMBER"))
	for _, m := range v.ClusterMembers {
		if m.Problem.Reason == v1alpha1.ReasonDataDiffers {
			message += fmt.Sprintf(`. Member %s cannot start for the same reason and may have the correct data: see docs/troubleshooting.md#data-differs`, m.Name)
		}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonDataDiffers, Message: message}
}

// doubtsData is whether members may hold different data, and it is not settled whose is right. To settle it, the operator may need the history that they remember.
func doubtsData(v *state.View) bool {
	return v.Data.Who != "" || v.Cluster.Recorded.Data().Differs || v.RaisedAlarm() == state.AlarmCorrupt
}
