package archiver

import (
	"context"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
)

// execute turns a decision into a status write and steps.
func (r *Reconciler) execute(o Observed, d plan.Decision) *reconcile.Result {
	cluster := o.Cluster.EtcdCluster
	result := conditionResult(cluster, d)
	result.RequeueAfter = d.RequeueAfter
	if d.DeleteDeployment {
		result.Steps = append(result.Steps, func(ctx context.Context) error { return jobs.RemoveDeployment(ctx, r.Writer, o.Live) })
	}
	if d.ClearProgress {
		result.Steps = append(result.Steps, r.writeProgress(cluster, nil))
	}
	if d.RecordProgress {
		result.Steps = append(result.Steps, r.writeProgress(cluster, o.Answer.Status(cluster)))
	}
	if !d.ApplyDeployment {
		return result
	}
	return r.Reader.Agents.ApplyAndReport(r.Frame, o.Cluster, Deployment, o.Live, result, func(cause string) *reconcile.Result {
		return conditionResult(cluster, plan.Refused(o.Observation, cause))
	})
}

func conditionResult(cluster *v1alpha1.EtcdCluster, d plan.Decision) *reconcile.Result {
	if d.RemoveCondition {
		return reconcile.WithoutCondition(cluster, conditionFieldManager, v1alpha1.ConditionArchived)
	}
	return reconcile.WithCondition(cluster, conditionFieldManager, d.Condition, d.Events)
}

// writeProgress returns a step that writes status.archive if it has changed.
func (r *Reconciler) writeProgress(cluster *v1alpha1.EtcdCluster, progress *v1alpha1.ArchiveStatus) reconcile.Step {
	return func(ctx context.Context) error {
		wanted, recorded := v1alpha1.EtcdClusterStatus{Archive: progress}, v1alpha1.EtcdClusterStatus{Archive: cluster.Status.Archive}
		return r.Report(ctx, &reconcile.Result{Object: cluster, Writer: progressFieldManager, Status: &wanted, Recorded: &recorded})
	}
}
