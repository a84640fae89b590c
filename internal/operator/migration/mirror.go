// Package migration moves an external etcd into a cluster: by joining it, or through a mirror until the cut-over.
package migration

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// mirrorFieldManager writes the condition Mirrored.
const mirrorFieldManager = naming.FieldManager + "-mirror"

// MirrorReconciler runs a mirror for each cluster that follows an external etcd, and stops it at the cut-over.
type MirrorReconciler struct {
	*reconcile.Frame
	Agents jobs.Agents
	// Mirrored, if set, queries a mirror. See [QueryMirror].
	Mirrored func(ctx context.Context, address string) (task.Mirrored, error)
}

// Plan implements [reconcile.Controller].
func (r *MirrorReconciler) Plan(ctx context.Context, name client.ObjectKey) (*reconcile.Result, error) {
	cluster := &v1alpha1.EtcdCluster{}
	found, err := r.ReadOwn(ctx, r.Client, name, cluster)
	if err != nil {
		return nil, err
	}
	if !found {
		metrics.Mirror(name.Namespace, name.Name, nil)
		return &reconcile.Result{}, nil // The garbage collector deletes the Deployment.
	}
	o, err := r.observe(ctx, r.Reader.Cluster(cluster))
	if err != nil {
		return nil, err
	}
	d := plan.DecideMirror(o.Mirror)
	if !o.Wanted {
		metrics.Mirror(name.Namespace, name.Name, nil)
	} else if d.ApplyDeployment {
		metrics.Mirror(name.Namespace, name.Name, &o.Deployment.Ready)
	}
	result := conditionResult(cluster, d)
	result.RequeueAfter = d.RequeueAfter
	for _, action := range d.Actions {
		result.Steps = append(result.Steps, func(ctx context.Context) error { return r.execute(ctx, o, action) })
	}
	agent := func() jobs.Agent { return CutOverAgent(o.cluster, r.Agents) }
	result.Steps = append(result.Steps, jobs.Steps(r.Writer, d.CutOver, o.CutOver, agent)...)
	if !d.ApplyDeployment {
		return result, nil
	}
	return r.Agents.ApplyAndReport(r.Frame, o.cluster, MirrorDeployment, o.live, result, func(cause string) *reconcile.Result {
		return conditionResult(cluster, plan.MirrorRefused(o.Mirror, cause))
	}), nil
}

func conditionResult(cluster *v1alpha1.EtcdCluster, d plan.MirrorDecision) *reconcile.Result {
	if d.RemoveCondition {
		return reconcile.WithoutCondition(cluster, mirrorFieldManager, v1alpha1.ConditionMirrored)
	}
	return reconcile.WithCondition(cluster, mirrorFieldManager, d.Condition, d.Events)
}

// Watch implements [reconcile.Controller]. Status changes trigger a reconcile too, because the status lists the members to write to.
func (*MirrorReconciler) Watch(b *builder.Builder, _ reconcile.Sources) {
	b.For(&v1alpha1.EtcdCluster{}).Owns(&appsv1.Deployment{}).Owns(&batchv1.Job{}).Owns(&corev1.Service{})
}
