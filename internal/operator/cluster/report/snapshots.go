package report

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// repeatedSnapshots reports a member that cannot catch up at the current write rate. A rolling update waits for that member, so a setting helps only
// after it has caught up or was removed.
func repeatedSnapshots(v *state.View) reporting.Problem {
	for _, m := range v.ClusterMembers {
		if !v.RepeatsSnapshots(m) {
			continue
		}
		setting := "snapshot-catchup-entries"
		if leader := v.Leader(); leader != nil && state.MinorOf(leader.Status.Version) == "3.5" {
			setting = "experimental-snapshot-catchup-entries and snapshot-count"
		}
		message := fmt.Sprintf("member %s keeps receiving snapshots, because the leader discards newer entries before it has applied one. "+
			"Pause or reduce writes until it has caught up, then raise %s in spec.config", m.Name, setting)
		// The size is odd. Two voters are not advised to give up a copy of the data.
		if voters := v.Voters(); m.Listed.Learner && voters < v.Cluster.Spec.Size && voters != 2 {
			message += fmt.Sprintf(". Or set spec.size to %d, raise that setting, and scale out after the rolling update", voters-1+voters%2)
		}
		return reporting.Problem{Reason: v1alpha1.ReasonSnapshotsRepeat, Message: message}
	}
	return reporting.Problem{}
}
