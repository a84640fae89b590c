package plan

import (
	"fmt"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// IsApproved reports whether the user has approved this very object. A copy of it has another UID.
func IsApproved(restore *v1alpha1.EtcdRestore) bool {
	return restore.Spec.ApprovedUID != "" && restore.Spec.ApprovedUID == string(restore.UID)
}

// AwaitsApproval reports whether a restore waits for spec.approvedUID. Such a restore blocks nothing.
func AwaitsApproval(restore *v1alpha1.EtcdRestore) bool {
	return Report(restore.Status).Condition().Reason == v1alpha1.ReasonAwaitingApproval && !IsApproved(restore)
}

// AwaitApproval returns the status of a restore that may be a repetition. Without a cause, it keeps the recorded message.
func AwaitApproval(restore *v1alpha1.EtcdRestore, cause string, now time.Time) Decision {
	recorded := Report(restore.Status)
	d, c := Decision{Report: recorded}, recorded.Condition()
	if cause != "" {
		c = reporting.Condition{Type: v1alpha1.ConditionComplete, Status: reporting.False, Reason: v1alpha1.ReasonAwaitingApproval, Message: fmt.Sprintf(
			"Not started, because %s. If a tool has recreated this object, delete it and remove it from Git. "+
				"To restore anyway and overwrite later writes, set spec.approvedUID in Git, or run: %s",
			cause, kubectl.Namespace(restore.Namespace).ApproveRestore(restore.Name, string(restore.UID)))}
	}
	d.Report.Phase, d.Report.ObservedGeneration = v1alpha1.RestorePhasePending, restore.Generation
	d.Report.Conditions = reporting.WithCondition(recorded.Conditions, reporting.Following(c, recorded.Condition(), now))
	d.Report.SetReadiness(now, c, true)
	d.Events = reporting.EventIfNew(c, recorded.Condition(), true)
	return d
}
