package metrics_test

import (
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
)

func TestBackups_CountUnscheduledOnes(t *testing.T) {
	const count, last = "etcd_operator_backups", "etcd_operator_backup_last_completed_timestamp_seconds"
	var all []v1alpha1.EtcdBackup
	for name, backup := range map[string]v1alpha1.EtcdBackup{
		"nightly": made(100, v1alpha1.BackupPhaseCompleted, metav1.ConditionTrue),
		"manual":  made(200, v1alpha1.BackupPhaseCompleted, metav1.ConditionUnknown),
		"corrupt": made(300, v1alpha1.BackupPhaseCompleted, metav1.ConditionFalse),
	} {
		backup.Namespace, backup.Name, backup.Spec.ClusterRef.Name, backup.Status.StoredSize = "default", name, "demo", new(resource.MustParse("1Ki"))
		if name == "nightly" {
			backup.Labels = map[string]string{v1alpha1.LabelScheduledFor: "demo"}
		}
		all = append(all, backup)
	}
	metrics.AllBackups("default", "demo", all, nil)
	expect(t, count, map[string]float64{"scheduled Completed": 1, "other Completed": 2})
	expect(t, last, map[string]float64{"": 200})
	metrics.AllBackups("default", "demo", slices.DeleteFunc(all, func(b v1alpha1.EtcdBackup) bool { return b.Name == "manual" }), nil)
	expect(t, last, map[string]float64{"": 100})
	metrics.AllBackups("default", "demo", nil, nil)
	expect(t, count, nil)
	expect(t, last, nil)
}

func TestBackups_CountInEveryStore(t *testing.T) {
	cluster := scheduled(v1alpha1.VerifyAlways)
	backup := made(100, v1alpha1.BackupPhaseCompleted, metav1.ConditionTrue)
	backup.Status.StoredSize = new(resource.MustParse("1Ki"))
	backup.Status.Store = &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "other"}}
	metrics.AllBackups("default", "demo", []v1alpha1.EtcdBackup{backup}, cluster)
	defer metrics.AllBackups("default", "demo", nil, nil)
	expect(t, "etcd_operator_backup_last_completed_timestamp_seconds", map[string]float64{"": 100})
	expect(t, "etcd_operator_backup_last_stored_bytes", map[string]float64{"": 1024})
	expect(t, "etcd_operator_recovery_point_timestamp_seconds", nil)

	unverified := made(200, v1alpha1.BackupPhaseCompleted, metav1.ConditionUnknown)
	metrics.Backups(cluster, []v1alpha1.EtcdBackup{backup}, metrics.Schedule{})
	defer metrics.ForgetBackups("default", "demo")
	for name, want := range map[string]float64{
		"completed_timestamp_seconds": 100, "stored_bytes": 1024, "verified_timestamp_seconds": 110, "verification_seconds": 3,
	} {
		expect(t, "etcd_operator_scheduled_backup_last_"+name, map[string]float64{"": want})
	}
	// A verification in the former store does not postpone the alert for the current one.
	metrics.Backups(cluster, []v1alpha1.EtcdBackup{backup, unverified}, metrics.Schedule{})
	expect(t, "etcd_operator_scheduled_backup_unverified_since_timestamp_seconds", map[string]float64{"": 50})
}

func TestRollout_HasOnlyItsCurrentPhase(t *testing.T) {
	for _, phase := range []v1alpha1.RolloutPhase{v1alpha1.RolloutQueued, v1alpha1.RolloutActive} {
		metrics.Rollout("default", "demo", v1alpha1.RolloutStatus{Phase: phase})
		expect(t, "etcd_operator_cluster_rollout", map[string]float64{string(phase): 1})
	}
	metrics.Rollout("default", "demo", v1alpha1.RolloutStatus{})
	expect(t, "etcd_operator_cluster_rollout", nil)
}
