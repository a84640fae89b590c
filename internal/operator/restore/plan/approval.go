package plan

import (
	"fmt"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// syncPeriod is how long after a cluster first serves its sync may still apply objects, for example in a later wave.
const syncPeriod = time.Hour

// Request is an EtcdRestore that has not started, with what shows whether a sync or a namespace restore has recreated it.
type Request struct {
	// Restore is nil once it has started. Cluster and Backup are nil if they do not exist, or none is named.
	Restore *v1alpha1.EtcdRestore
	Cluster *v1alpha1.EtcdCluster
	Backup  *v1alpha1.EtcdBackup
	// HasSafetyBackup reports that another EtcdRestore with this name has left its safety backup.
	HasSafetyBackup bool
	// Continues reports that the cluster has or awaits the data of an earlier one with its name.
	Continues bool
}

// Hold returns the decision for a restore that may not start without an approval. Only the approval ends that wait.
func (q Request) Hold(now time.Time) (d Decision, held bool) {
	if q.isExempt() {
		return d, false
	}
	restore, recorded := q.Restore, Report(q.Restore.Status)
	c := recorded.Condition()
	if !lifecycle.AwaitsApproval(restore) {
		cause := q.repetition()
		if cause == "" {
			return d, false
		}
		c = reporting.Condition{Type: v1alpha1.ConditionComplete, Status: reporting.False, Reason: v1alpha1.ReasonAwaitingApproval, Message: fmt.Sprintf(
			"Not started, because %s. If a tool has recreated this object, delete it and remove it from Git. "+
				"To restore anyway and overwrite later writes, set spec.approvedUID in Git, or run: %s",
			cause, kubectl.Namespace(restore.Namespace).ApproveRestore(restore.Name, string(restore.UID)))}
	}
	d.Report = recorded
	d.Report.Phase, d.Report.ObservedGeneration = v1alpha1.RestorePhasePending, restore.Generation
	d.Report.Conditions = reporting.WithCondition(recorded.Conditions, reporting.Following(c, recorded.Condition(), now))
	d.Report.SetReadiness(now, c, true)
	d.Events = reporting.EventIfNew(c, recorded.Condition(), true)
	return d, true
}

// isExempt reports whether a restore needs no approval: it has one, will change nothing, or is the operator's own.
func (q Request) isExempt() bool {
	r := q.Restore
	if r == nil {
		return true
	}
	_, automatic := r.Annotations[naming.AnnotationOutOfReach]
	bootstraps := q.Cluster != nil && lifecycle.Of(q.Cluster).Bootstrap() != nil && r.Name == naming.BootstrapRestore(q.Cluster.Name)
	canceled := r.DeletionTimestamp != nil || r.Spec.Completion == v1alpha1.CompleteByRollBack && r.Generation > 1
	return lifecycle.IsApproved(r) || canceled || r.Spec.Keys != nil && r.Spec.Keys.DryRun || automatic || bootstraps
}

// repetition returns why a restore may have run before, or "".
func (q Request) repetition() string {
	r, c := q.Restore, q.Cluster
	decided := r.Spec.Completion == v1alpha1.CompleteNow || r.Spec.Completion == v1alpha1.CompleteByRollBack
	switch {
	case c != nil && slices.Contains(c.Status.Restores, r.Name), q.HasSafetyBackup:
		return "an EtcdRestore with this name has already run or waited for an approval"
	case r.Spec.ApprovedUID != "":
		return "spec.approvedUID is the UID of another EtcdRestore"
	case decided && r.Status.Phase == "":
		return "it was created with spec.completion " + string(r.Spec.Completion)
	case c == nil || !q.Continues:
		return ""
	case q.isEarly():
		return fmt.Sprintf("EtcdCluster %s continues an earlier cluster, and had not served for an hour when this restore was created", c.Name)
	case q.namesEarlierData():
		return fmt.Sprintf("EtcdCluster %s continues an earlier cluster, and this restore names data from before it was created", c.Name)
	}
	return ""
}

// isEarly reports whether the sync that created the cluster may also have created the restore. A recovery from a survivor
// is refused while there is a quorum, so it is only held while the members first start.
func (q Request) isEarly() bool {
	served := q.Cluster.Status.FirstAvailableAt
	if q.Restore.Spec.Survivor != nil {
		return served == nil && reporting.ClusterCondition(q.Cluster, v1alpha1.ConditionAvailable).Reason != v1alpha1.ReasonQuorumLost
	}
	return served == nil || q.Restore.CreationTimestamp.Time.Before(served.Add(syncPeriod))
}

// namesEarlierData reports whether the restore names a time, a complete backup or a revision from before its cluster.
func (q Request) namesEarlierData() bool {
	spec, created, source := q.Restore.Spec, q.Cluster.CreationTimestamp, lifecycle.Of(q.Cluster).Recovery().Source
	switch {
	case spec.PointInTime != nil:
		return spec.PointInTime.Time.Before(created.Time)
	case q.Backup != nil && q.Backup.Status.CompletedAt.Before(&created):
		return true
	}
	return source != nil && spec.Revision != 0 && spec.Revision <= source.Revision
}

// awaitsStore reports whether only the check of the cluster's store can show whether the restore needs an approval.
func (q Request) awaitsStore() bool {
	return !q.isExempt() && q.Cluster != nil && lifecycle.Of(q.Cluster).AwaitsStore()
}
