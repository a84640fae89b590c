package plan

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// recordLeaseTime records the time at which the agents measure the age of the restored data, so that all of them
// revoke the same leases. The outage after it does not count, as in any restart of etcd.
func (o Observation) recordLeaseTime(r *Report) {
	if !o.KeepsLeases {
		r.LeasesExpiredAt = reporting.TimeTo(o.Now)
	}
}

// recordRollBackLeaseTime does the same for the previous data, which has aged while the restored data was in use. Only
// members that were frozen can be changed alike. The time stays once the rollback has marked a PVC.
func (o Observation) recordRollBackLeaseTime(r *Report) {
	marked := slices.ContainsFunc(r.Members, func(member string) bool {
		claim := o.Claims[member]
		return claim.ClusterID != "" && claim.ClusterID != r.ClusterID && !o.isLost(member)
	})
	ran := o.served() && !o.Cluster.NeverRan
	if o.Recorded.Phase == v1alpha1.RestorePhaseRollingBack {
		ran = o.Recorded.LeasesExpiredAt != nil // It is recorded again when the members stop.
	}
	if ran && o.Recorded.EarlierRevision > 0 && !marked {
		r.LeasesExpiredAt = reporting.TimeTo(o.Now)
	}
}

// expiredLeases reports the leases that were revoked, to append to a message.
func (r Report) expiredLeases() string {
	switch r.ExpiredLeases {
	case 0:
		return ""
	case 1:
		return "; 1 lease had expired, and was revoked with its keys"
	}
	return fmt.Sprintf("; %d leases had expired, and were revoked with their keys", r.ExpiredLeases)
}

// revivedLeases warns of a rollback that could not revoke leases.
func (o Observation) revivedLeases() string {
	if o.Recorded.AvailableAt == nil || o.Recorded.LeasesExpiredAt != nil {
		return ""
	}
	return "; all leases were kept, so locks have returned to their previous holders"
}
