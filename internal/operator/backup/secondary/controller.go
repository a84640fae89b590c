// Package secondary runs the Deployment that copies a cluster's backups and archive to its secondary store, and reports the lag.
package secondary

import (
	"cmp"
	"context"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/secondary/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	app                   = "etcd-copier"
	conditionFieldManager = naming.FieldManager + "-copier"
	progressFieldManager  = naming.FieldManager + "-copy-progress"
	// answerLimit is the maximum size of the copier's response, with its error.
	answerLimit = 1 << 16
)

// Reconciler runs a copier for each cluster with a secondary store.
type Reconciler struct {
	*reconcile.Frame
	Agents jobs.Agents
}

// Plan implements [reconcile.Controller].
func (r *Reconciler) Plan(ctx context.Context, name client.ObjectKey) (*reconcile.Result, error) {
	cluster := &v1alpha1.EtcdCluster{}
	found, err := r.ReadOwn(ctx, r.Client, name, cluster)
	if !found || err != nil {
		if err == nil {
			metrics.Secondary(name.Namespace, name.Name, time.Time{})
		}
		return &reconcile.Result{}, err
	}
	c := resources.Cluster{EtcdCluster: cluster}
	live, err := jobs.OwnDeployment(ctx, r.Client, cluster, deploymentName(c))
	if err != nil {
		return nil, err
	}
	o, err := r.observe(ctx, c, live)
	if err != nil {
		return nil, err
	}
	d, result := plan.Decide(o), reconcile.WithoutCondition(cluster, conditionFieldManager, v1alpha1.ConditionCopied)
	var progress *v1alpha1.SecondaryStatus
	var complete time.Time
	if o.Wanted {
		result = report(cluster, d.Condition)
		progress = &v1alpha1.SecondaryStatus{CompleteUntil: reporting.TimeTo(o.CompleteUntil), StoresHash: storesHash(c)}
		complete = cmp.Or(o.CompleteUntil, o.Recorded.LastTransitionTime.Time, o.Now)
	}
	metrics.Secondary(name.Namespace, name.Name, complete)
	result.Steps, result.RequeueAfter = []reconcile.Step{r.writeProgress(cluster, progress)}, d.RequeueAfter
	if d.Delete {
		result.Steps = append(result.Steps, func(ctx context.Context) error { return jobs.RemoveDeployment(ctx, r.Writer, live) })
	}
	if !d.Apply {
		return result, nil
	}
	return r.Agents.ApplyAndReport(r.Frame, c, deployment, live, result, func(cause string) *reconcile.Result {
		return report(cluster, o.Failing("cannot apply the copier's Deployment: "+cause))
	}), nil
}

func report(cluster *v1alpha1.EtcdCluster, c reporting.Condition) *reconcile.Result {
	warning := c.Reason == v1alpha1.ReasonCopyFailing || c.Reason == v1alpha1.ReasonCopyPruningFailed
	events := reporting.EventIfNew(c, reporting.ClusterCondition(cluster, v1alpha1.ConditionCopied), warning)
	return reconcile.WithCondition(cluster, conditionFieldManager, c, events)
}

func (r *Reconciler) writeProgress(cluster *v1alpha1.EtcdCluster, progress *v1alpha1.SecondaryStatus) reconcile.Step {
	return func(ctx context.Context) error {
		wanted, recorded := v1alpha1.EtcdClusterStatus{Secondary: progress}, v1alpha1.EtcdClusterStatus{Secondary: cluster.Status.Secondary}
		return r.Report(ctx, &reconcile.Result{Object: cluster, Writer: progressFieldManager, Status: &wanted, Recorded: &recorded})
	}
}

func (r *Reconciler) observe(ctx context.Context, c resources.Cluster, live *appsv1.Deployment) (o plan.Observation, err error) {
	backup := c.Spec.Backup
	o = plan.Observation{
		Now: r.Reader.Now(), Wanted: backup != nil && backup.Secondary != nil && c.DeletionTimestamp.IsZero(), Exists: live != nil,
		Recorded: reporting.ClusterCondition(c.EtcdCluster, v1alpha1.ConditionCopied),
	}
	switch {
	case !o.Wanted:
		return o, nil
	case jobs.SameStore(&backup.Store, &backup.Secondary.Store):
		o.Invalid = "spec.backup.secondary.store is the same as spec.backup.store; choose another bucket or prefix"
	case r.Agents.Image == "":
		o.Invalid = "the agent image is not configured; start the operator with --agent-image"
	}
	if recorded := c.Status.Secondary; recorded != nil && recorded.StoresHash == storesHash(c) {
		o.CompleteUntil = reporting.TimeOf(recorded.CompleteUntil)
	}
	if live == nil {
		return o, nil
	}
	if err := r.query(ctx, c, &o); err != nil {
		return o, err
	}
	if o.Ready = o.Answered && live.Status.ReadyReplicas > 0; !o.Ready {
		o.Problem = cmp.Or(r.missingSecret(ctx, c), o.Problem)
	}
	if o.Answered {
		return o, nil
	}
	o.PodProblem, err = jobs.DeploymentProblem(ctx, r.Reader, c, app)
	o.PodProblem = cmp.Or(jobs.DeploymentRefusal(live), o.PodProblem)
	return o, err
}

// missingSecret reports a Secret of the secondary store that does not exist or lacks a key. The copier only knows the paths of its files.
func (r *Reconciler) missingSecret(ctx context.Context, c resources.Cluster) string {
	store := jobs.StoreOf(c.Spec.Backup.Secondary.Store)
	field := "spec.backup.secondary." + store.Field
	secrets := slices.DeleteFunc([]kube.Reference{
		{Field: field + ".credentialsSecret", Kind: "Secret", Name: store.Credentials, Keys: store.Described.CredentialsKeys()},
		{Field: field + ".caSecret", Kind: "Secret", Name: store.CA, Keys: []string{task.KeyCA}},
	}, func(secret kube.Reference) bool { return secret.Name == "" })
	if missing := r.Reader.Missing(ctx, c.Namespace, secrets); len(missing) > 0 {
		return missing[0].Message
	}
	return ""
}

// query asks the copier for its progress. A pod that still copies to a previous store is ignored.
func (r *Reconciler) query(ctx context.Context, c resources.Cluster, o *plan.Observation) error {
	pods, err := jobs.DeploymentPods(ctx, r.Reader, c, app)
	for i := range pods {
		var answer task.Copied
		pod := &pods[i]
		if jobs.HasSuccessor(pod) || pod.Status.PodIP == "" || pod.Annotations[annotationStores] != storesHash(c) ||
			jobs.AskAgent(ctx, pod.Status.PodIP, task.CopiedPath, answerLimit, &answer) != nil {
			continue
		}
		o.Answered, o.Problem = true, answer.Problem
		o.PruneError = answer.PruneError
		if !answer.Until.IsZero() {
			o.CompleteUntil = answer.Until.Truncate(time.Second)
		}
	}
	return err
}

// Watch implements [reconcile.Controller]. Changes of the cluster's status are ignored: each reconcile queries the copier and updates the status.
func (*Reconciler) Watch(b *builder.Builder, _ reconcile.Sources) {
	b.For(&v1alpha1.EtcdCluster{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).Owns(&appsv1.Deployment{})
}
