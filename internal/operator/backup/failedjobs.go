package backup

import (
	"context"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// observeFailures reads what decides when a failed Job is removed, and when its task is retried.
func (r *Reader) observeFailures(ctx context.Context, o *Observed) (err error) {
	b := o.Object
	if failure := b.Status.LastFailure; failure != nil {
		kind := task.Kind(failure.Task)
		newKey := b.Cluster.EtcdCluster != nil && predatesKey(b.Cluster.EtcdCluster, kind, failure.Time.Time, o.Now)
		o.FailureOutdated = newKey || isOutdated(b, kind, failure.AgentHash)
	}
	if o.Recorded.Failure(task.Delete) != nil {
		o.OtherDeletions, err = r.otherDeletions(ctx, b.EtcdBackup)
		return err
	}
	for _, kind := range []task.Kind{task.Backup, task.Inspect, task.Verify} {
		if job := o.Agents[kind]; job.Failed {
			o.Superseded, err = r.isSuperseded(ctx, b.EtcdBackup, kind, job.EndedAt)
		}
	}
	return err
}

// isSuperseded reports whether a later backup of the same cluster, external etcd or file has succeeded in a task. With
// another spec.store, it is no later attempt unless it has also succeeded after the failure.
func (r *Reader) isSuperseded(
	ctx context.Context, backup *v1alpha1.EtcdBackup, kind task.Kind, failedAt time.Time,
) (bool, error) {
	condition := v1alpha1.ConditionComplete
	if kind == task.Verify {
		condition = v1alpha1.ConditionVerified
	}
	index, value := kube.BackupsByCluster, backup.Spec.ClusterRef.Name
	if value == "" {
		index, value = kube.BackupsByPhase, string(v1alpha1.BackupPhaseCompleted)
	}
	subject := func(spec v1alpha1.EtcdBackupSpec) []any { return []any{spec.ClusterRef, spec.Source, spec.Snapshot} }
	all, err := kube.Backups(ctx, r.Cache, backup.Namespace, index, value)
	return slices.ContainsFunc(all, func(other v1alpha1.EtcdBackup) bool {
		success := reporting.FindCondition(other.Status.Conditions, condition)
		if success.Status != reporting.True || !backup.CreationTimestamp.Before(&other.CreationTimestamp) {
			return false
		}
		sameStore := equality.Semantic.DeepEqual(other.Spec.Store, backup.Spec.Store)
		return equality.Semantic.DeepEqual(subject(other.Spec), subject(backup.Spec)) &&
			(sameStore || success.LastTransitionTime.After(failedAt))
	}), err
}

// otherDeletions counts the Jobs that delete other backups of the same cluster.
func (r *Reader) otherDeletions(ctx context.Context, backup *v1alpha1.EtcdBackup) (count int, err error) {
	all, err := cachedJobs(ctx, r.Cache, backup.Namespace)
	if err != nil {
		return 0, err
	}
	for i := range all {
		owner := client.ObjectKey{Namespace: backup.Namespace, Name: all[i].Labels[naming.LabelAgentFor]}
		if owner.Name == backup.Name || all[i].Name != naming.BackupJob(owner.Name, task.Delete) {
			continue
		}
		other := &v1alpha1.EtcdBackup{}
		found, err := kube.Read(ctx, r.Cache, owner, other)
		if err != nil {
			return 0, err
		}
		if found && other.Spec.ClusterRef == backup.Spec.ClusterRef {
			count++
		}
	}
	return count, nil
}

// cachedJobs returns the Jobs of all agents in a namespace. They must not be modified.
func cachedJobs(ctx context.Context, cache client.Reader, namespace string) ([]batchv1.Job, error) {
	var all batchv1.JobList
	if err := cache.List(ctx, &all, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("listing the Jobs of namespace %s: %w", namespace, err)
	}
	return all.Items, nil
}

// ownersOfFailedJobs enqueues the backups whose failed Jobs a backup may have superseded.
func ownersOfFailedJobs(s reconcile.Sources) handler.EventHandler {
	return handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, backup client.Object) []ctrl.Request {
		var requests []ctrl.Request
		all, _ := cachedJobs(ctx, s.Reader, backup.GetNamespace()) // Each of those backups is also requeued.
		for i := range all {
			if all[i].Status.Failed > 0 {
				requests = append(requests, reconcile.ByLabel(naming.LabelAgentFor)(ctx, &all[i])...)
			}
		}
		return requests
	})
}
