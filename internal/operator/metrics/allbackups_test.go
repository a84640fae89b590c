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

func TestRollout_HasOnlyItsCurrentPhase(t *testing.T) {
	for _, phase := range []v1alpha1.RolloutPhase{v1alpha1.RolloutQueued, v1alpha1.RolloutActive} {
		metrics.Rollout("default", "demo", v1alpha1.RolloutStatus{Phase: phase})
		expect(t, "etcd_operator_cluster_rollout", map[string]float64{string(phase): 1})
	}
	metrics.Rollout("default", "demo", v1alpha1.RolloutStatus{})
	expect(t, "etcd_operator_cluster_rollout", nil)
}
