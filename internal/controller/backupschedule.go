package controller

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/status"
)

// scheduleFieldManager writes the condition about scheduled backups.
const scheduleFieldManager = render.FieldManager + "-schedule"

// BackupSchedule makes EtcdBackups of clusters when their schedule says so, and deletes those that retention does not keep.
func BackupSchedule(ctx context.Context, r *Reconciler, name client.ObjectKey) (*Round, error) {
	cluster := &v1alpha1.EtcdCluster{}
	found, err := r.readOwn(ctx, r.Client, name, cluster)
	if err != nil {
		return nil, err
	}
	if !found || cluster.Spec.Backup == nil || cluster.Spec.Backup.Schedule == "" || cluster.DeletionTimestamp != nil {
		metrics.ForgetBackups(name.Namespace, name.Name)
		return withoutCondition(cluster, scheduleFieldManager, schedule.BackedUp), nil
	}
	// Read from the API server: the caches may not show a backup yet that was made a moment ago.
	var made v1alpha1.EtcdBackupList
	if err := r.Observer.Live.List(ctx, &made, client.InNamespace(name.Namespace), client.MatchingLabels{render.LabelScheduledFor: name.Name}); err != nil {
		return nil, fmt.Errorf("listing the EtcdBackups of %s: %w", name, err)
	}
	observed := observe.Schedule(cluster, made.Items, r.Observer.Now())
	if err := r.markUsed(ctx, cluster, made.Items, observed.Backups); err != nil {
		return nil, err
	}
	decision, err := schedule.Decide(observed)
	round := backedUp(cluster, decision.Condition)
	if err != nil {
		return round, nil //nolint:nilerr // People are told. The next change of the spec starts another round.
	}
	metrics.Backups(cluster, made.Items, decision)
	round.Steps, round.RequeueAfter = r.scheduleSteps(cluster, made.Items, decision), decision.RequeueAfter
	return round, nil
}

// backedUp writes the condition. Each backup has events of its own.
func backedUp(cluster *v1alpha1.EtcdCluster, said state.Condition) *Round {
	condition := metav1.Condition{Type: said.Type, Status: metav1.ConditionStatus(said.Status), Reason: string(said.Reason), Message: state.Brief(said.Message)}
	round := withCondition(cluster, scheduleFieldManager, condition, said.Status == state.False)
	if said.Status != state.False {
		round.Events = nil
	}
	return round
}

// markUsed marks the backups that a restore reads, or is about to read, and the one with the latest of what the cluster has: after a restore that is the one
// whose data the cluster was given, until there is one of what it has written since.
func (r *Reconciler) markUsed(ctx context.Context, cluster *v1alpha1.EtcdCluster, made []v1alpha1.EtcdBackup, seen []schedule.Backup) error {
	used, namespace := map[string]bool{}, cluster.Namespace
	if latest := status.LatestBackup(cluster, made); latest != nil {
		used[latest.Name] = true
	}
	var all v1alpha1.EtcdRestoreList
	if err := r.Observer.Live.List(ctx, &all, client.InNamespace(namespace)); err != nil {
		return fmt.Errorf("listing the EtcdRestores of %s: %w", namespace, err)
	}
	for i := range all.Items {
		if restore := &all.Items[i]; !restoreplan.Over(string(restore.Status.Phase)) {
			used[restore.Spec.BackupRef.Name] = true
		}
	}
	var clusters v1alpha1.EtcdClusterList
	if err := r.Client.List(ctx, &clusters, client.InNamespace(namespace)); err != nil {
		return fmt.Errorf("listing the EtcdClusters of %s: %w", namespace, err)
	}
	for i := range clusters.Items {
		if c := (render.Cluster{EtcdCluster: &clusters.Items[i]}); c.Spec.Bootstrap != nil && c.Status.ClusterID == "" {
			used[c.BootstrapBackup()] = true
		}
	}
	for i := range seen {
		seen[i].Used = used[seen[i].Name]
	}
	return nil
}

// scheduleSteps make the backup that is due, and delete those that are not kept.
func (r *Reconciler) scheduleSteps(cluster *v1alpha1.EtcdCluster, made []v1alpha1.EtcdBackup, d schedule.Decision) (steps []Step) {
	if d.Create != nil {
		steps = append(steps, r.create(cluster, render.ScheduledBackup(cluster, d.Create.Name, d.Create.Scheduled, d.Create.Verify)))
	}
	for i := range made {
		if slices.Contains(d.Delete, made[i].Name) {
			steps = append(steps, func(ctx context.Context) error { return r.Actor.Delete(ctx, &made[i]) })
		}
	}
	return steps
}

func watchBackupSchedules(b *builder.Builder, _ sources) {
	// When a backup has ended, the next one may begin, and older ones may go. When one does not get on, people are told.
	changed := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		before, is := e.ObjectOld.(*v1alpha1.EtcdBackup)
		now, are := e.ObjectNew.(*v1alpha1.EtcdBackup)
		return is && are && observe.ScheduledBackup(before) != observe.ScheduledBackup(now)
	}}
	b.For(&v1alpha1.EtcdCluster{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&v1alpha1.EtcdBackup{}, handler.EnqueueRequestsFromMapFunc(byLabel(render.LabelScheduledFor)), builder.WithPredicates(changed))
}
