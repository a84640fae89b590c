package backup_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func TestBackupStatusIsReadAsItIsWritten(t *testing.T) {
	at := time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)
	report := backupplan.Report{
		ObservedGeneration: 2, Phase: v1alpha1.BackupPhaseCompleted, Path: "default/demo/uid-1/nightly-b1", StartedAt: at, VerifiedAt: at, Took: 1500 * time.Millisecond,
		Conditions: []state.Condition{
			{Type: v1alpha1.ConditionComplete, Status: state.True, Reason: v1alpha1.ReasonStored, Message: "it is there", Since: at},
			{Type: v1alpha1.ConditionVerified, Status: state.Unknown, Reason: v1alpha1.ReasonAgentRuns, Message: "not yet", Since: at},
		},
		Readiness: []state.Condition{{Type: v1alpha1.ConditionReady, Status: state.False, Reason: v1alpha1.ReasonAgentRuns, Message: "not yet", Since: at}, {Type: v1alpha1.ConditionReconciling, Status: state.True, Reason: v1alpha1.ReasonAgentRuns, Message: "not yet", Since: at}},
		Stored:    &backupplan.Stored{Ended: at, Member: "demo-0", Version: "3.6.18", ClusterID: "c1", Revision: 42, Keys: 7, Hash: 1 << 31, Size: 3 << 20, StoredSize: 1 << 20, Recipients: []string{"age1"}},
	}
	cluster, backup := &v1alpha1.EtcdCluster{}, &v1alpha1.EtcdBackup{}
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}}}
	backup.Spec.Encryption = &v1alpha1.BackupEncryption{IdentitySecret: &v1alpha1.SecretName{Name: "key"}}
	backup.Status = backupctrl.Status(catalog.Backup{EtcdBackup: backup, Cluster: resources.Cluster{EtcdCluster: cluster}}, report)
	if backup.Status.Store == nil || backup.Status.Encryption.IdentitySecret.Name != "key" {
		t.Errorf("%+v", backup.Status)
	}
	if diff := cmp.Diff(report, backupctrl.Recorded(backup)); diff != "" {
		t.Error(diff)
	}
}
