package backup

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
)

// RepeatReconciler schedules the backups of an external etcd. It copies an EtcdBackup with spec.repeat, which is itself the first backup.
type RepeatReconciler struct{ ScheduleReconciler }

// Plan implements [reconcile.Controller].
func (r *RepeatReconciler) Plan(ctx context.Context, name client.ObjectKey) (*reconcile.Result, error) {
	first := &v1alpha1.EtcdBackup{}
	found, err := r.ReadOwn(ctx, r.Client, name, first)
	if err != nil {
		return nil, err
	}
	// The prefix keeps the metrics apart from those of an EtcdCluster with the same name.
	subject := "etcdbackup/" + name.Name
	if !found || first.Spec.Repeat == nil || first.DeletionTimestamp != nil {
		metrics.ForgetBackups(name.Namespace, subject)
		return about(first, reconcile.WithoutCondition(asCluster(first), scheduleFieldManager, v1alpha1.ConditionBackedUp)), nil
	}
	copies, err := kube.Backups(ctx, r.Client, name.Namespace, kube.BackupsByRepeated, name.Name)
	if err != nil {
		return nil, err
	}
	cluster, all := asCluster(first), slices.Concat([]v1alpha1.EtcdBackup{*first}, copies)
	observed := ObserveSchedule(cluster, all, r.Reader.Now())
	for i := range observed.Backups {
		observed.Backups[i].Cluster = "" // Each backup of an external etcd has a directory of its own.
	}
	observed.Backups[0].Kept = true
	if _, err := markUsed(ctx, r.Client, r.Reader.Live, cluster, all, observed.Backups); err != nil {
		return nil, err
	}
	r.addRefusals(&observed, first)
	decision, err := schedule.Decide(observed)
	result := about(first, backedUp(cluster, decision.Condition))
	if err != nil {
		return result, nil //nolint:nilerr // The condition has the error, and only a change of the spec can fix it.
	}
	result.Steps, result.RequeueAfter = r.deletions(all, decision), decision.RequeueAfter
	if decision.Condition.Status == metav1.ConditionFalse && result.RequeueAfter > correctionPoll {
		result.RequeueAfter = correctionPoll // A retry is due before the next run.
	}
	if next := decision.Create; next != nil {
		backup := ScheduledBackup(cluster, next.Name, next.Scheduled, true)
		backup.Labels, backup.Spec = map[string]string{v1alpha1.LabelRepeats: first.Name}, *first.Spec.DeepCopy()
		backup.Spec.Repeat = nil
		result.Steps = slices.Insert(result.Steps, 0, r.Create(first, backup))
	}
	cluster.Name = subject
	metrics.Backups(cluster, all, metrics.Schedule{Next: decision.Next, Overdue: decision.Overdue})
	return result, nil
}

// asCluster describes an EtcdBackup with spec.repeat as the EtcdCluster that would have its schedule.
func asCluster(first *v1alpha1.EtcdBackup) *v1alpha1.EtcdCluster {
	cluster := &v1alpha1.EtcdCluster{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: first.Namespace, Name: first.Name, Generation: first.Generation, CreationTimestamp: first.CreationTimestamp, DeletionTimestamp: first.DeletionTimestamp,
		},
		Status: v1alpha1.EtcdClusterStatus{Conditions: first.Status.Conditions},
	}
	if repeat := first.Spec.Repeat; repeat != nil {
		cluster.Spec.Backup = &v1alpha1.BackupSpec{
			Schedule: repeat.Schedule, TimeZone: repeat.TimeZone, Suspend: repeat.Suspend, Retention: repeat.Retention,
			Verification: v1alpha1.BackupVerification{Mode: first.Spec.Verification},
		}
	}
	return cluster
}

func about(object client.Object, result *reconcile.Result) *reconcile.Result {
	result.Object = object
	return result
}

// Watch implements [reconcile.Controller].
func (r *RepeatReconciler) Watch(b *builder.Builder, _ reconcile.Sources) {
	b.For(&v1alpha1.EtcdBackup{}).Watches(&v1alpha1.EtcdBackup{}, handler.EnqueueRequestsFromMapFunc(reconcile.ByLabel(v1alpha1.LabelRepeats)))
}
