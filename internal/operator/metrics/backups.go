package metrics

import (
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func backupGauge(name, help string) *series {
	return newGauges("etcd_operator_scheduled_backup_"+name, help)
}

var (
	backupCompleted = backupGauge("last_completed_timestamp_seconds", "Completion time of a cluster's latest scheduled backup.")
	backupVerified  = backupGauge("last_verified_timestamp_seconds", "Time of the last successful verification of a cluster's scheduled backup.")
	backupNext      = backupGauge("next_timestamp_seconds", "Time at which a cluster's next scheduled backup is due; in the past if it is blocked. Absent while spec.backup.suspend is set.")
	backupOverdue   = backupGauge("overdue_timestamp_seconds", "Time of the second scheduled run after a cluster's last good backup. If it is in the past, two runs in a row produced no backup. Absent while spec.backup.suspend is set.")
	backupUnproven  = backupGauge("unverified_since_timestamp_seconds", "Time of the last successful verification of a scheduled backup, or of the cluster's creation. Absent before the first complete backup, if verification.mode is Never, and while the latest complete backup is verified.")
	backupFailing   = backupGauge("failing", "1 if a cluster's latest finished scheduled backup failed or failed verification, otherwise 0.")
	backupSize      = backupGauge("last_stored_bytes", "Stored size of a cluster's latest complete scheduled backup.")
	backupTrial     = backupGauge("last_verification_seconds", "Duration of the last successful verification of a scheduled backup, which approximates the duration of a restore.")
)

// backupGauges are all of them.
var backupGauges = []*series{
	backupCompleted, backupVerified, backupNext, backupOverdue, backupUnproven, backupFailing, backupSize, backupTrial,
}

// restoreFailed has one value for each EtcdRestore.
var restoreFailed = prometheus.NewGaugeVec(prometheus.GaugeOpts{
	Name: "etcd_operator_restore_failed",
	Help: "1 if an EtcdRestore failed or was rolled back automatically, otherwise 0. Exported until the EtcdRestore is deleted.",
}, []string{"namespace", "cluster", "restore"})

// backupMissing has one value for each EtcdBackup whose data is missing.
var backupMissing = prometheus.NewGaugeVec(prometheus.GaugeOpts{
	Name: "etcd_operator_backup_missing_since_timestamp_seconds",
	Help: "When an EtcdBackup was found missing from its store. Only while it is missing.",
}, []string{"namespace", "cluster", "backup"})

// BackupMissing publishes since when the data of an EtcdBackup has been missing, and removes the series otherwise.
func BackupMissing(namespace, name, cluster string, conditions []metav1.Condition) {
	if verified := meta.FindStatusCondition(conditions, v1alpha1.ConditionVerified); verified != nil && verified.Reason == v1alpha1.ReasonDataMissing {
		backupMissing.WithLabelValues(namespace, cluster, name).Set(float64(verified.LastTransitionTime.Unix()))
		return
	}
	backupMissing.DeletePartialMatch(prometheus.Labels{"namespace": namespace, "backup": name})
}

func init() {
	register(backupGauges)
	metrics.Registry.MustRegister(restoreFailed, backupMissing)
}

// Schedule has the time of the next scheduled run, and the deadline for a successful one. Both are zero while nothing is scheduled.
type Schedule struct{ Next, Overdue time.Time }

// Backups publishes what has become of the scheduled backups of a cluster, and what comes next.
func Backups(cluster *v1alpha1.EtcdCluster, made []v1alpha1.EtcdBackup, next Schedule) {
	_, completed, verified, _ := notableBackups(cluster, made)
	set := func(gauge *series, known bool, number func() float64) {
		gauge.setIf(known, cluster.Namespace, cluster.Name, number)
	}
	set(backupNext, !next.Next.IsZero(), func() float64 { return float64(next.Next.Unix()) })
	set(backupOverdue, !next.Overdue.IsZero(), func() float64 { return float64(next.Overdue.Unix()) })
	set(backupCompleted, completed != nil, func() float64 { return float64(completed.Status.CompletedAt.Unix()) })
	set(backupSize, completed != nil && completed.Status.StoredSize != nil, func() float64 { return float64(completed.Status.StoredSize.Value()) })
	set(backupVerified, verified != nil, func() float64 { return float64(verified.Status.VerifiedAt.Unix()) })
	set(backupTrial, verified != nil && verified.Status.VerificationTook != nil, func() float64 { return verified.Status.VerificationTook.Seconds() })
	// The gauges above must not vanish when the store changes. The remaining ones alert about the current store.
	current := slices.DeleteFunc(slices.Clone(made), func(b v1alpha1.EtcdBackup) bool { return inFormerStore(cluster, &b) })
	newest, completed, verified, unproven := notableBackups(cluster, current)
	spec := cluster.Spec.Backup
	// The next one may come in a month, or never while the schedule is suspended. Until then there is nothing to be tried out.
	proven := completed != nil && meta.IsStatusConditionTrue(completed.Status.Conditions, v1alpha1.ConditionVerified)
	wanted := spec != nil && spec.Verification.Mode != v1alpha1.VerifyNever && !proven
	set(backupUnproven, wanted && (verified != nil || unproven), func() float64 {
		if verified != nil {
			return float64(verified.Status.VerifiedAt.Unix())
		}
		// The first backup does not tell: retention has removed it long before anybody is to be called.
		return float64(cluster.CreationTimestamp.Unix())
	})
	set(backupFailing, true, func() float64 {
		if newest != nil && (newest.Status.Phase == v1alpha1.BackupPhaseFailed || meta.IsStatusConditionFalse(newest.Status.Conditions, v1alpha1.ConditionVerified)) {
			return 1
		}
		return 0
	})
}

// notableBackups are the newest backup that has ended, the last that was completed, and the last that was verified; nil where there is none. unproven is
// whether one was completed that is to be verified. Those of an earlier EtcdCluster of the name say nothing about this one.
func notableBackups(cluster *v1alpha1.EtcdCluster, made []v1alpha1.EtcdBackup) (newest, completed, verified *v1alpha1.EtcdBackup, unproven bool) {
	for i := range made {
		b := &made[i]
		if of, _ := task.AtPath(b.Status.Path); of.UID != "" && b.Spec.Source == nil && of.UID != string(cluster.UID) {
			continue
		}
		complete := meta.IsStatusConditionTrue(b.Status.Conditions, v1alpha1.ConditionComplete)
		if (complete || b.Status.Phase == v1alpha1.BackupPhaseFailed) && (newest == nil || newest.CreationTimestamp.Before(&b.CreationTimestamp)) {
			newest = b
		}
		if c := meta.FindStatusCondition(b.Status.Conditions, v1alpha1.ConditionVerified); c != nil && c.Reason == v1alpha1.ReasonDataMissing {
			continue
		}
		if at := b.Status.VerifiedAt; at != nil && (verified == nil || verified.Status.VerifiedAt.Before(at)) {
			verified = b
		}
		at := b.Status.CompletedAt
		if !complete || at == nil {
			continue
		}
		if completed == nil || catalog.CompletedLater(b, completed) {
			completed = b
		}
		unproven = unproven || b.Spec.Verification != v1alpha1.VerifyNever
	}
	return newest, completed, verified, unproven
}

// ForgetBackups drops what was published of the backups of a cluster.
func ForgetBackups(namespace, cluster string) {
	forget(backupGauges, namespace, cluster)
}

// Restore publishes whether a restore has failed, and whether it waits for a person. One that a person has given up has not failed. Nor has one that the operator
// made by itself, since the majority was lost, and then refused: either the majority is back, or people are called since it is not.
func Restore(restore *v1alpha1.EtcdRestore, phase v1alpha1.RestorePhase, reason reporting.Reason) {
	value := 0.0
	givenUp := restore.Spec.Completion == v1alpha1.CompleteByRollBack || restore.DeletionTimestamp != nil
	_, byItself := restore.Annotations[naming.AnnotationOutOfReach]
	needless := byItself && reason == v1alpha1.ReasonRefused
	failures := []reporting.Reason{v1alpha1.ReasonRestoreFailed, v1alpha1.ReasonRefused, v1alpha1.ReasonRolledBack}
	if !givenUp && !needless && (phase == v1alpha1.RestorePhaseRollingBack || slices.Contains(failures, reason)) {
		value = 1
	}
	restoreFailed.WithLabelValues(restore.Namespace, restore.Spec.ClusterRef.Name, restore.Name).Set(value)
	if phase == v1alpha1.RestorePhaseRestored || phase == v1alpha1.RestorePhaseComparing && reason == v1alpha1.ReasonRestoreBlocked {
		restoreUnconfirmed.WithLabelValues(restore.Namespace, restore.Spec.ClusterRef.Name, restore.Name).Set(1)
	} else {
		restoreUnconfirmed.DeleteLabelValues(restore.Namespace, restore.Spec.ClusterRef.Name, restore.Name)
	}
}

// ForgetRestore drops what was published of a restore.
func ForgetRestore(namespace, name string) {
	for _, gauge := range []*prometheus.GaugeVec{restoreFailed, restoreUnconfirmed} {
		gauge.DeletePartialMatch(prometheus.Labels{"namespace": namespace, "restore": name})
	}
}

// inFormerStore reports whether a backup is in a store that the cluster no longer uses. Repeated backups have their own.
func inFormerStore(cluster *v1alpha1.EtcdCluster, b *v1alpha1.EtcdBackup) bool {
	return b.Spec.Repeat == nil && b.Labels[v1alpha1.LabelRepeats] == "" && !catalog.InOwnStore(cluster, b)
}
