package metrics

import (
	"cmp"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
)

var (
	backupCount = newGauges("etcd_operator_backups",
		"EtcdBackups of a cluster, by origin (scheduled, other) and phase.", "origin", "phase")
	lastBackupCompleted = newGauges("etcd_operator_backup_last_completed_timestamp_seconds",
		"Completion time of a cluster's latest backup, scheduled or not. Backups that failed verification or are being deleted do not count.")
	lastBackupSize = newGauges("etcd_operator_backup_last_stored_bytes", "Stored size of that backup.")
	recoveryPoint  = newGauges("etcd_operator_recovery_point_timestamp_seconds",
		"Time before which a total loss would lose no write, by verified backups and the archive. Absent if all data is at risk.")
)

func init() { register([]*series{backupCount, lastBackupCompleted, lastBackupSize, recoveryPoint}) }

// AllBackups publishes the metrics of a cluster's EtcdBackups. Without backups, it removes them. live is nil if the EtcdCluster was deleted.
func AllBackups(namespace, cluster string, all []v1alpha1.EtcdBackup, live *v1alpha1.EtcdCluster) {
	counts := map[[2]string]float64{}
	var latest *v1alpha1.EtcdBackupStatus
	for i := range all {
		backup, status, origin := &all[i], &all[i].Status, "other"
		if backup.Spec.Source != nil || backup.Spec.Snapshot != nil {
			continue // It does not have the data of a cluster.
		}
		if backup.Labels[v1alpha1.LabelScheduledFor] != "" {
			origin = "scheduled"
		}
		counts[[2]string{origin, string(cmp.Or(status.Phase, v1alpha1.BackupPhasePending))}]++
		usable := meta.IsStatusConditionTrue(status.Conditions, v1alpha1.ConditionComplete) &&
			!meta.IsStatusConditionFalse(status.Conditions, v1alpha1.ConditionVerified) && backup.DeletionTimestamp == nil
		if usable && status.CompletedAt != nil && status.StoredSize != nil && (latest == nil || latest.CompletedAt.Before(status.CompletedAt)) {
			latest = status
		}
	}
	var point *metav1.Time
	if live != nil {
		point, _ = catalog.RecoveryPoint(live, all)
	}
	recoveryPoint.setIf(point != nil, namespace, cluster, func() float64 { return float64(point.Unix()) })
	var values []value
	for labels, count := range counts {
		values = append(values, valueOf(count, labels[:]...))
	}
	backupCount.set(namespace, cluster, values...)
	lastBackupCompleted.setIf(latest != nil, namespace, cluster, func() float64 { return float64(latest.CompletedAt.Unix()) })
	lastBackupSize.setIf(latest != nil, namespace, cluster, func() float64 { return float64(latest.StoredSize.Value()) })
}
