package backup_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

func TestStatus_KeepsTheStoreAndTheFirstIdentity(t *testing.T) {
	cluster, backup := &v1alpha1.EtcdCluster{}, &v1alpha1.EtcdBackup{}
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}}}
	backup.Status = v1alpha1.EtcdBackupStatus{
		Path: "default/demo/uid-1/nightly-b1", Encryption: &v1alpha1.BackupEncryption{Recipients: []string{"age1"}},
		LastDrill:  &v1alpha1.DrillStatus{Outcome: "Failed"},
		Conditions: []metav1.Condition{{Type: v1alpha1.ConditionBackedUp}, {Type: v1alpha1.ConditionComplete}},
	}
	for _, identity := range []v1alpha1.SecretName{{Name: "first"}, {Name: "second"}} {
		backup.Spec.Encryption = &v1alpha1.BackupEncryption{IdentitySecret: &identity}
		backup.Status = backupctrl.Status(catalog.Backup{EtcdBackup: backup, Cluster: resources.Cluster{EtcdCluster: cluster}}, backupctrl.Recorded(backup))
		if s := backup.Status; s.Store == nil || s.Encryption.IdentitySecret.Name != "first" || len(s.Conditions) != 1 || s.LastDrill != nil {
			t.Errorf("with Secret %s: %+v", identity.Name, s)
		}
	}
}
