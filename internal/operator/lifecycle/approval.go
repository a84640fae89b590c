package lifecycle

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// IsApproved reports whether the user has approved this very EtcdRestore. A copy of it has another UID.
func IsApproved(restore *v1alpha1.EtcdRestore) bool {
	return restore.Spec.ApprovedUID != "" && restore.Spec.ApprovedUID == string(restore.UID)
}

// AwaitsApproval reports whether a restore waits for spec.approvedUID. Such a restore blocks nothing.
func AwaitsApproval(restore *v1alpha1.EtcdRestore) bool {
	complete := reporting.FindCondition(restore.Status.Conditions, v1alpha1.ConditionComplete)
	return complete.Reason == v1alpha1.ReasonAwaitingApproval && !IsApproved(restore)
}
