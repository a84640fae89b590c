// Package initialdata checks a cluster's store for the data of earlier clusters with its name. It reports that data, and chooses
// the initial data for spec.backup.initialData. The bootstrap controller restores it.
package initialdata

import (
	"cmp"
	"context"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/flowcontrol"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/initialdata/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

const fieldManager = naming.FieldManager + "-recovery"

// Reconciler writes status.recovery and the condition DataContinued.
type Reconciler struct {
	*reconcile.Frame

	agents jobs.Agents
	// checks limits the Jobs for running clusters, because an operator upgrade makes all of them due.
	checks flowcontrol.PassiveRateLimiter
	// periodic limits the periodic checks to 20 a minute, so those of a large fleet are less frequent.
	periodic flowcontrol.PassiveRateLimiter
}

// NewReconciler returns the controller.
func NewReconciler(frame *reconcile.Frame, agents jobs.Agents) *Reconciler {
	return &Reconciler{
		Frame: frame, agents: agents,
		checks: flowcontrol.NewTokenBucketPassiveRateLimiter(1, 20), periodic: flowcontrol.NewTokenBucketPassiveRateLimiter(1.0/3, 20),
	}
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
	// The cluster controller reports this phase or this reason only if the cluster has no volumes to start from.
	waiting := c.Lifecycle().AwaitsStore() && (cluster.Status.Phase == v1alpha1.PhaseRestoring ||
		reporting.ClusterCondition(cluster, v1alpha1.ConditionProgressing).Reason == v1alpha1.ReasonCheckingStore)
	_, failure, err := r.failedRestore(ctx, c)
	if err != nil {
		return nil, err
	}
	failed := failure != "" && c.Lifecycle().Recovery().Source != nil
	if !waiting && !failed && !isRunning(cluster) || cluster.Spec.Paused || c.Lifecycle().IsStopped() {
		return r.removeFailedJob(ctx, c)
	}
	o, agent, err := r.observe(ctx, c, waiting)
	if err != nil {
		return nil, err
	}
	return r.resultOf(cluster, o, agent), nil
}

// removeFailedJob cleans up after a check that failed while the cluster stopped. The check is repeated when it runs.
func (r *Reconciler) removeFailedJob(ctx context.Context, c resources.Cluster) (*reconcile.Result, error) {
	job, err := jobs.Read(ctx, r.Reader, client.ObjectKey{Namespace: c.Namespace, Name: jobName(c)}, c.UID, false)
	if err != nil || job.State() != reporting.JobFailed || c.Spec.Paused {
		return &reconcile.Result{}, err
	}
	return &reconcile.Result{Steps: jobs.Steps(r.Writer, job.RemoveStep(), job, nil)}, nil
}

func (r *Reconciler) resultOf(cluster *v1alpha1.EtcdCluster, o plan.Observation, agent jobs.Agent) *reconcile.Result {
	d := plan.Decide(o)
	result := report(cluster, o, d)
	switch {
	case d.RemoveChoice:
		changed := cluster.DeepCopy()
		delete(changed.Annotations, v1alpha1.AnnotationContinue)
		result.Steps = []reconcile.Step{func(ctx context.Context) error { return r.Writer.Patch(ctx, cluster, changed) }}
	case d.Job == reporting.StartJob && o.IsPeriodic() && !r.periodic.TryAccept():
		result.RequeueAfter = wait.Jitter(plan.ShortInterval/2, 2)
	case d.Job != reporting.StartJob, o.Waiting, r.checks.TryAccept():
		result.Steps = jobs.Steps(r.Writer, d.Job, o.Job, func() jobs.Agent { return agent })
	}
	return result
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

// isRunning reports whether a cluster serves, and its initial data has been verified.
func isRunning(cluster *v1alpha1.EtcdCluster) bool {
	life := lifecycle.Of(cluster)
	return cluster.Status.ClusterID != "" && (life.PinnedFor() == "" || life.RestoredInPlace()) &&
		cmp.Or(life.RestoredClusterID(), cluster.Status.ClusterID) == cluster.Status.ClusterID &&
		reporting.ClusterCondition(cluster, v1alpha1.ConditionAvailable).Status == reporting.True
}

// Watch implements [reconcile.Controller].
func (*Reconciler) Watch(b *builder.Builder, from reconcile.Sources) {
	progressed := reconcile.OnUpdate(func(before, now *v1alpha1.EtcdCluster) bool {
		return isRunning(before) != isRunning(now) || lifecycle.Of(now).AwaitsStore()
	})
	failed := reconcile.OnUpdate(func(_, now *v1alpha1.EtcdRestore) bool { return now.Status.Phase == v1alpha1.RestorePhaseFailed })
	b.Owns(&v1alpha1.EtcdRestore{}, builder.MatchEveryOwner, builder.WithPredicates(failed))
	b.Watches(&v1alpha1.EtcdBackup{}, handler.EnqueueRequestsFromMapFunc(func(_ context.Context, object client.Object) []ctrl.Request {
		if backup, is := object.(*v1alpha1.EtcdBackup); is && catalog.IsBad(backup) {
			return []ctrl.Request{{NamespacedName: client.ObjectKey{Namespace: backup.Namespace, Name: backup.Spec.ClusterRef.Name}}}
		}
		return nil
	}))
	b.For(&v1alpha1.EtcdCluster{}, builder.WithPredicates(reconcile.EditedOr(progressed))).Owns(&batchv1.Job{}).WatchesRawSource(jobs.AgentsEnd(from))
}
