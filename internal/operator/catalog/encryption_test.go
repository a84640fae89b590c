package catalog

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestBackupAgent_KeepsTheClustersEncryptionInAnotherStore(t *testing.T) {
	cluster := Live(&v1alpha1.EtcdCluster{})
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Encryption: &v1alpha1.BackupEncryption{Recipients: []string{"age1"}}}
	for name, c := range map[string]struct {
		spec       v1alpha1.EtcdBackupSpec
		recipients int
	}{
		"omitted":      {v1alpha1.EtcdBackupSpec{}, 1},
		"turned off":   {v1alpha1.EtcdBackupSpec{Encryption: &v1alpha1.BackupEncryption{Recipients: []string{}}}, 0},
		"another etcd": {v1alpha1.EtcdBackupSpec{Source: &v1alpha1.ExternalEtcd{}}, 0},
	} {
		c.spec.Store = &v1alpha1.BackupStore{}
		backup := Backup{EtcdBackup: &v1alpha1.EtcdBackup{Spec: c.spec}, Cluster: cluster}
		if got := backup.Agent(task.Backup).Task.Recipients; len(got) != c.recipients {
			t.Errorf("%s: got the recipients %q", name, got)
		}
	}
}
