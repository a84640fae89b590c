package backup

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// Recorded returns the status of an EtcdBackup without the fields and conditions of other controllers.
func Recorded(backup *v1alpha1.EtcdBackup) backupplan.Report {
	r := backupplan.Report(backup.Status)
	r.LastDrill = nil
	r.Conditions = append(reporting.OnlyConditions(r.Conditions, v1alpha1.ConditionComplete, v1alpha1.ConditionVerified), reporting.ReadinessOf(r.Conditions)...)
	return r
}

// Status adds to a report the settings that are needed to read or delete the backup after its cluster is gone.
func Status(b catalog.Backup, report backupplan.Report) v1alpha1.EtcdBackupStatus {
	status := v1alpha1.EtcdBackupStatus(report)
	if status.Store, status.Agent = nil, nil; status.Path != "" {
		status.Store, status.Agent = b.Store(), reporting.Optional(b.AgentSpec())
	}
	// The Secret that was recorded first stays: the cluster may now name one with another key.
	if named := b.Encryption(); status.Encryption != nil && status.Encryption.IdentitySecret == nil && named != nil {
		status.Encryption = &v1alpha1.BackupEncryption{Recipients: status.Encryption.Recipients, IdentitySecret: named.IdentitySecret}
	}
	return status
}
