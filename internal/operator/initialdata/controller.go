// Package initialdata checks a cluster's store for the data of earlier clusters with its name. It reports that data, and chooses
// the initial data for spec.backup.initialData. The bootstrap controller restores it.
package initialdata

import (
	"cmp"
	"context"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/client-go/util/flowcontrol"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/initialdata/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

const fieldManager = naming.FieldManager + "-recovery"

// Reconciler writes status.recovery and the condition DataContinued.
type Reconciler struct {
	*reconcile.Frame

	agents jobs.Agents
	// checks limits the Jobs for running clusters, because an operator upgrade makes all of them due.
	checks flowcontrol.PassiveRateLimiter
}

// NewReconciler returns the controller.
func NewReconciler(frame *reconcile.Frame, agents jobs.Agents) *Reconciler {
	return &Reconciler{Frame: frame, agents: agents, checks: flowcontrol.NewTokenBucketPassiveRateLimiter(1, 20)}
}

// Awaited returns the state of the check that a new cluster waits for. It is zero if the cluster waits for none.
func Awaited(cluster *v1alpha1.EtcdCluster) reporting.Problem {
	if !lifecycle.Of(cluster).AwaitsStore() {
		return reporting.Problem{}
	}
	c := reporting.ClusterCondition(cluster, v1alpha1.ConditionDataContinued)
	return reporting.Problem{Reason: cmp.Or(c.Reason, v1alpha1.ReasonCheckingStore), Message: cmp.Or(c.Message, "Checking the store for data to continue")}
}

// Plan implements [reconcile.Controller].
func (r *Reconciler) Plan(ctx context.Context, name client.ObjectKey) (*reconcile.Result, error) {
	cluster := &v1alpha1.EtcdCluster{}
	if found, err := r.ReadOwn(ctx, r.Client, name, cluster); !found || cluster.DeletionTimestamp != nil || naming.IsDrill(cluster) {
		metrics.EarlierData(name.Namespace, name.Name, 0)
		return &reconcile.Result{}, err
	}
	c := r.Reader.Cluster(cluster)
	metrics.EarlierData(name.Namespace, name.Name, len(c.Lifecycle().Recovery().Earlier))
	// The cluster controller reports this phase only if the cluster has no volumes to start from.
	waiting := c.Lifecycle().AwaitsStore() && cluster.Status.Phase == v1alpha1.PhaseRestoring
	if !waiting && !isRunning(cluster) || cluster.Spec.Paused || c.Lifecycle().IsStopped() {
		return &reconcile.Result{}, nil
	}
	o, agent, err := r.observe(ctx, c, waiting)
	if err != nil {
		return nil, err
	}
	d := plan.Decide(o)
	result := report(cluster, o, d)
	switch {
	case d.DeleteJob: // The agent only reads and adds objects, so the next Job need not wait for its pod.
		result.Steps = []reconcile.Step{func(ctx context.Context) error { return jobs.Abandon(ctx, r.Writer, o.Job) }}
	case d.StartJob && (waiting || r.checks.TryAccept()):
		result.Steps = []reconcile.Step{func(ctx context.Context) error {
			err := jobs.Start(ctx, r.Writer, agent)
			if o.Problem = reconcile.Refusal(err); o.Problem == "" {
				return err
			}
			return r.Report(ctx, report(cluster, o, plan.Decide(o)))
		}}
	}
	return result, nil
}

func report(cluster *v1alpha1.EtcdCluster, o plan.Observation, d plan.Decision) *reconcile.Result {
	recorded := &v1alpha1.EtcdClusterStatus{
		Recovery: cluster.Status.Recovery, Conditions: reporting.OnlyConditions(cluster.Status.Conditions, v1alpha1.ConditionDataContinued),
	}
	status := &v1alpha1.EtcdClusterStatus{
		Recovery: reporting.Optional(d.Status), Conditions: reconcile.OwnCondition(cluster, reporting.Following(d.Condition, o.Condition, o.Now)),
	}
	result := &reconcile.Result{Object: cluster, Writer: fieldManager, Status: status, Recorded: recorded, RequeueAfter: d.RequeueAfter}
	if reason := d.Condition.Reason; reason != "" && reason != v1alpha1.ReasonNoEarlierData {
		result.Events = reporting.EventIfNew(d.Condition, o.Condition, reason != v1alpha1.ReasonContinued)
	}
	return result
}

// isRunning reports whether a cluster serves data that no restore can roll back.
func isRunning(cluster *v1alpha1.EtcdCluster) bool {
	return cluster.Status.ClusterID != "" && lifecycle.Of(cluster).PinnedFor() == "" &&
		reporting.ClusterCondition(cluster, v1alpha1.ConditionAvailable).Status == reporting.True
}

// Watch implements [reconcile.Controller].
func (*Reconciler) Watch(b *builder.Builder, from reconcile.Sources) {
	progressed := reconcile.OnUpdate(func(before, now *v1alpha1.EtcdCluster) bool {
		return isRunning(before) != isRunning(now) || lifecycle.Of(now).AwaitsStore()
	})
	b.For(&v1alpha1.EtcdCluster{}, builder.WithPredicates(reconcile.EditedOr(progressed))).Owns(&batchv1.Job{}).WatchesRawSource(jobs.AgentsEnd(from))
}
