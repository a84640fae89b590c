package incident

import (
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// backupTroubles has the reasons of the class backup. Their severities and delays are those of their alerts.
var backupTroubles = map[string]Trouble{
	v1alpha1.ReasonBackupFailed: {
		Severity: SeverityWarning, Condition: v1alpha1.ConditionBackedUp, Alert: "EtcdBackupFailed",
	},
	v1alpha1.ReasonBackupBlocked: {
		Severity: SeverityWarning, Condition: v1alpha1.ConditionBackedUp, Alert: "EtcdBackupFailed",
		Delay: time.Hour,
	},
	v1alpha1.ReasonDataMissing: {
		Severity: SeverityCritical, Condition: v1alpha1.ConditionBackedUp, Alert: "EtcdBackupDataMissing",
	},
	// The condition waits for the alert's hour.
	v1alpha1.ReasonBackupOverdue: {
		Severity: SeverityCritical, Condition: v1alpha1.ConditionBackedUp, Alert: "EtcdBackupOverdue",
	},
	v1alpha1.ReasonBackupUnverified: {
		Severity: SeverityWarning, Condition: v1alpha1.ConditionBackedUp, Alert: "EtcdBackupUnverified",
	},
	v1alpha1.ReasonKeyUnusable: {
		Severity: SeverityCritical, Condition: v1alpha1.ConditionDecryptable, Alert: "EtcdBackupKeyUnusable",
		Delay: 15 * time.Minute,
	},
	// The condition waits for the first of the alert's three minutes.
	v1alpha1.ReasonArchiverNotReady: {
		Severity: SeverityCritical, Condition: v1alpha1.ConditionArchived, Alert: "EtcdArchiverDown",
		Delay: 2 * time.Minute,
	},
	v1alpha1.ReasonArchiveDataMissing: {
		Severity: SeverityCritical, Condition: v1alpha1.ConditionArchived, Alert: "EtcdBackupDataMissing",
	},
	v1alpha1.ReasonRetentionFailed: {
		Severity: SeverityWarning, Condition: v1alpha1.ConditionBackedUp, Alert: "EtcdRetentionFailing",
	},
	v1alpha1.ReasonPruningFailed: {
		Severity: SeverityWarning, Condition: v1alpha1.ConditionArchived, Alert: "EtcdRetentionFailing",
	},
	v1alpha1.ReasonCopyPruningFailed: {
		Severity: SeverityWarning, Condition: v1alpha1.ConditionCopied, Alert: "EtcdRetentionFailing",
	},
	v1alpha1.ReasonCopyFailing: {
		Severity: SeverityWarning, Condition: v1alpha1.ConditionCopied, Alert: "EtcdSecondaryStoreLags",
		Delay: 65 * time.Minute,
	},
	v1alpha1.ReasonCopying: {
		Severity: SeverityWarning, Condition: v1alpha1.ConditionCopied, Alert: "EtcdSecondaryStoreLags",
		Delay: 65 * time.Minute,
	},
	v1alpha1.ReasonDrillFailed: {
		Severity: SeverityCritical, Condition: v1alpha1.ConditionDrilled, Alert: "EtcdDrillFailed",
	},
	v1alpha1.ReasonDrillOverdue: {
		Severity: SeverityWarning, Condition: v1alpha1.ConditionDrilled, Alert: "EtcdDrillOverdue",
		Delay: time.Hour,
	},
}
