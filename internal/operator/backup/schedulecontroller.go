package backup

import (
	"context"
	"fmt"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// scheduleFieldManager writes the condition about scheduled backups.
const scheduleFieldManager = naming.FieldManager + "-schedule"

// ScheduleReconciler creates the scheduled EtcdBackups of each cluster, and deletes those that its retention policy does not keep.
type ScheduleReconciler struct{ *reconcile.Frame }

// Plan implements [reconcile.Controller].
func (r *ScheduleReconciler) Plan(ctx context.Context, name client.ObjectKey) (*reconcile.Result, error) {
	cluster := &v1alpha1.EtcdCluster{}
	found, err := r.ReadOwn(ctx, r.Client, name, cluster)
	if err != nil {
		return nil, err
	}
	if !found || cluster.Spec.Backup == nil || cluster.Spec.Backup.Schedule == "" || cluster.DeletionTimestamp != nil {
		metrics.ForgetBackups(name.Namespace, name.Name)
		return reconcile.WithoutCondition(cluster, scheduleFieldManager, v1alpha1.ConditionBackedUp), nil
	}
	// If the cache lacks a backup that was just created, the next one has the same name.
	made, err := kube.Backups(ctx, r.Client, name.Namespace, kube.BackupsBySchedule, name.Name)
	if err != nil {
		return nil, err
	}
	observed := ObserveSchedule(cluster, made, r.Reader.Now())
	restores, err := markUsed(ctx, r.Client, r.Reader.Live, cluster, made, observed.Backups)
	if err != nil {
		return nil, err
	}
	markOutdated(&observed, cluster, made, restores)
	failed := r.markCorrected(ctx, &observed, cluster, made)
	r.addRefusals(&observed, cluster)
	decision, err := schedule.Decide(observed)
	result := backedUp(cluster, decision.Condition)
	if err != nil {
		return result, nil //nolint:nilerr // People are told. The next change of the spec starts another round.
	}
	metrics.Backups(cluster, made, metrics.Schedule{Next: decision.Next, Overdue: decision.Overdue})
	result.Steps, result.RequeueAfter = r.deletions(made, decision), decision.RequeueAfter
	if decision.Create != nil {
		result.Steps = slices.Insert(result.Steps, 0, r.create(cluster, decision))
	}
	if failed && result.RequeueAfter > correctionPoll {
		result.RequeueAfter = correctionPoll
	}
	return result, nil
}

// Expired returns the names of the scheduled backups that a cluster's retention deletes.
func Expired(ctx context.Context, from client.Reader, cluster *v1alpha1.EtcdCluster, now time.Time) ([]string, error) {
	if spec := cluster.Spec.Backup; spec == nil || spec.Schedule == "" || spec.Suspend {
		return nil, nil
	}
	var made v1alpha1.EtcdBackupList
	if err := from.List(ctx, &made, client.InNamespace(cluster.Namespace), client.MatchingLabels{v1alpha1.LabelScheduledFor: cluster.Name}); err != nil {
		return nil, fmt.Errorf("listing the EtcdBackups of %s: %w", cluster.Name, err)
	}
	observed := ObserveSchedule(cluster, made.Items, now)
	_, err := markUsed(ctx, from, from, cluster, made.Items, observed.Backups)
	return observed.Expired(), err
}

// backedUp writes the condition. Only failures get an event, because each backup has events of its own.
func backedUp(cluster *v1alpha1.EtcdCluster, c reporting.Condition) *reconcile.Result {
	c.Message = reporting.Brief(c.Message)
	var events []reporting.Event
	if c.Status == reporting.False {
		events = reporting.EventIfNew(c, reporting.ClusterCondition(cluster, c.Type), true)
	}
	return reconcile.WithCondition(cluster, scheduleFieldManager, c, events)
}

// markUsed marks the backups that a restore reads, or is about to read, and the one with the latest of what the cluster has: after a restore that is the one
// whose data the cluster was given, until there is one of what it has written since. It returns the restores of the namespace.
func markUsed(ctx context.Context, cached, live client.Reader, cluster *v1alpha1.EtcdCluster, made []v1alpha1.EtcdBackup,
	seen []schedule.Backup) ([]v1alpha1.EtcdRestore, error) {
	used, namespace := map[string]bool{}, cluster.Namespace
	for _, name := range catalog.CurrentBackups(cluster, made) {
		used[name] = true
	}
	used[catalog.AwaitingDrill(cluster)] = true
	var all v1alpha1.EtcdRestoreList
	if err := live.List(ctx, &all, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("listing the EtcdRestores of %s: %w", namespace, err)
	}
	var clusters v1alpha1.EtcdClusterList
	if err := cached.List(ctx, &clusters, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("listing the EtcdClusters of %s: %w", namespace, err)
	}
	for _, use := range catalog.Uses(clusters.Items, all.Items, made) {
		used[use.Backup.Name] = true
	}
	for i := range seen {
		seen[i].Used = used[seen[i].Name]
	}
	return all.Items, nil
}

// create returns the step that creates the due backup.
func (r *ScheduleReconciler) create(cluster *v1alpha1.EtcdCluster, d schedule.Decision) reconcile.Step {
	return func(ctx context.Context) error {
		backup := ScheduledBackup(cluster, d.Create.Name, d.Create.Scheduled, d.Create.Verify)
		if settings, err := r.storeSettings(ctx, cluster); err == nil { // Without them, only the time triggers a retry.
			backup.Annotations[naming.AnnotationStoreSettings] = settings
		}
		return r.Create(cluster, backup)(ctx)
	}
}

// deleteStep is the name of the steps that delete expired backups.
const deleteStep = "DeleteExpired"

func (r *ScheduleReconciler) addRefusals(o *schedule.Observation, owner client.Object) {
	o.Refused = r.Refused(owner).CauseFor(reconcile.CreateStep)
	o.DeletionRefused = r.Refused(owner).CauseFor(deleteStep)
}

func (r *ScheduleReconciler) deletions(made []v1alpha1.EtcdBackup, d schedule.Decision) (steps []reconcile.Step) {
	for i := range made {
		if slices.Contains(d.Delete, made[i].Name) {
			// The cache may not show yet that the user wants to keep it.
			steps = append(steps, reconcile.Named(deleteStep, func(ctx context.Context) error {
				return r.Writer.DeleteUnchanged(ctx, "EtcdBackup", made[i].DeepCopy())
			}))
		}
	}
	return steps
}

// Watch implements [reconcile.Controller].
func (r *ScheduleReconciler) Watch(b *builder.Builder, _ reconcile.Sources) {
	// When a backup has ended, the next one may begin, and older ones may go. When one does not get on, people are told.
	changed := reconcile.OnUpdate(func(before, now *v1alpha1.EtcdBackup) bool { return ObserveScheduled(before) != ObserveScheduled(now) })
	// A new schedule waits for its cluster to be available.
	awaited := predicate.NewPredicateFuncs(func(object client.Object) bool {
		c, is := object.(*v1alpha1.EtcdCluster)
		return is && c.Spec.Backup != nil && c.Spec.Backup.Schedule != "" && reporting.ClusterCondition(c, v1alpha1.ConditionBackedUp).Reason == "" &&
			reporting.ClusterCondition(c, v1alpha1.ConditionAvailable).Status == reporting.True
	})
	stopsOrReturns := reconcile.OnUpdate(func(before, now *v1alpha1.EtcdCluster) bool { return downtime(before) != downtime(now) })
	b.For(&v1alpha1.EtcdCluster{}, builder.WithPredicates(predicate.Or(predicate.GenerationChangedPredicate{}, awaited, stopsOrReturns, reconcile.OnUpdate(outdatesBackups)))).
		Watches(&v1alpha1.EtcdRestore{}, handler.EnqueueRequestsFromMapFunc(clusterOfRewrite)).
		Watches(&v1alpha1.EtcdBackup{}, handler.EnqueueRequestsFromMapFunc(reconcile.ByLabel(v1alpha1.LabelScheduledFor)), builder.WithPredicates(changed))
}
