package plan

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// Request is an EtcdRestore that has not started, with what shows whether a sync or a namespace restore has recreated it.
type Request struct {
	// Restore is nil once it has started. Cluster is nil if it does not exist.
	Restore *v1alpha1.EtcdRestore
	Cluster *v1alpha1.EtcdCluster
	// HasSafetyBackup reports that another EtcdRestore with this name has left its safety backup.
	HasSafetyBackup bool
	// Continues reports that the cluster has or awaits the data of an earlier one with its name.
	Continues bool
}

func isApproved(o Observation) Blocker { return o.Request.Approval() }

// Approval returns why a restore may not start without an approval. Only the approval ends that wait.
func (q Request) Approval() Blocker {
	if q.isExempt() {
		return Blocker{}
	}
	r := q.Restore
	if lifecycle.AwaitsApproval(r) {
		return Blocker{Reason: stillUnapproved, Cause: Report(r.Status).Condition().Message}
	}
	reason, cause := q.repetition()
	namespace := kubectl.Namespace(r.Namespace)
	return Blocker{Reason: reason, Cause: cause, Namespace: namespace, Name: r.Name, Other: string(r.UID)}
}

// AwaitApproval returns the decision for a restore that waits for an approval.
func AwaitApproval(blocker Blocker, recorded Report, generation int64, now time.Time) Decision {
	c := reporting.Condition{
		Type:    v1alpha1.ConditionComplete,
		Status:  reporting.False,
		Reason:  v1alpha1.ReasonAwaitingApproval,
		Message: blocker.Message(),
	}
	d := Decision{Report: recorded}
	d.Report.Phase = v1alpha1.RestorePhasePending
	d.Report.ObservedGeneration = generation
	following := reporting.Following(c, recorded.Condition(), now)
	d.Report.Conditions = reporting.WithCondition(recorded.Conditions, following)
	d.Report.SetReadiness(now, c, true)
	d.Events = reporting.EventIfNew(c, recorded.Condition(), true)
	return d
}

// isExempt reports whether a restore needs no approval: it has one, will change nothing, or is the operator's own.
func (q Request) isExempt() bool {
	r := q.Restore
	if r == nil {
		return true
	}
	_, automatic := r.Annotations[naming.AnnotationOutOfReach]
	bootstraps := Bootstraps(r, q.Cluster)
	canceled := r.DeletionTimestamp != nil || r.Spec.Completion == v1alpha1.CompleteByRollBack && r.Generation > 1
	return lifecycle.IsApproved(r) || canceled || r.Spec.Keys != nil && r.Spec.Keys.DryRun || automatic || bootstraps
}

// Bootstraps reports whether the operator has created a restore for the initial data of a cluster, which may be nil.
func Bootstraps(r *v1alpha1.EtcdRestore, c *v1alpha1.EtcdCluster) bool {
	return c != nil && lifecycle.Of(c).Bootstrap() != nil && r.Name == naming.BootstrapRestore(c.Name)
}

// repetition returns why a restore may have run before.
func (q Request) repetition() (reason BlockerReason, cause string) {
	r, c := q.Restore, q.Cluster
	decided := r.Spec.Completion == v1alpha1.CompleteNow || r.Spec.Completion == v1alpha1.CompleteByRollBack
	switch {
	case c != nil && slices.Contains(c.Status.Restores, r.Name), q.HasSafetyBackup:
		return nameUsed, ""
	case r.Spec.ApprovedUID != "":
		return otherApproved, ""
	case decided && r.Status.Phase == "":
		return createdDecided, string(r.Spec.Completion)
	case c != nil && q.Continues && !q.recoversQuorum():
		return clusterContinues, c.Name
	}
	return BlockerReason{}, ""
}

// recoversQuorum reports whether the restore is a recovery from a survivor that cannot be a harmful repetition. It is
// refused while there is a quorum, so it is only held while the members first start.
func (q Request) recoversQuorum() bool {
	hasServed := q.Cluster.Status.Lineage != ""
	available := reporting.ClusterCondition(q.Cluster, v1alpha1.ConditionAvailable)
	return q.Restore.Spec.Survivor != nil && (hasServed || available.Reason == v1alpha1.ReasonQuorumLost)
}

func storeIsChecked(o Observation) Blocker {
	q := o.Request
	if !o.Cluster.AwaitsFirstData || q.isExempt() || q.Cluster == nil {
		return Blocker{}
	}
	return blockedIf(lifecycle.Of(q.Cluster).AwaitsStore(), storeUnchecked)
}
