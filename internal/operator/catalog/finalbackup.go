package catalog

import (
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// FinalBackupRequest returns when a cluster has requested the backup that it is waiting for, or the zero time.
func FinalBackupRequest(cluster *v1alpha1.EtcdCluster) time.Time {
	kind := v1alpha1.ConditionBackedUpForUpgrade
	if ptr.Deref(cluster.Spec.Size, 1) == 0 {
		kind = v1alpha1.ConditionBackedUpForHibernation
	}
	if request := reporting.ClusterCondition(cluster, kind); request.Status == reporting.Unknown {
		return request.LastTransitionTime.UTC()
	}
	return time.Time{}
}
