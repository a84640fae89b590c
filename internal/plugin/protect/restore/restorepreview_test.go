package restore

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestPreviewRestore_DescribesTheSafetyBackup(t *testing.T) {
	for _, c := range []struct {
		store         *v1alpha1.BackupSpec
		mode          v1alpha1.SafetyBackupMode
		stays, source bool
	}{{store: &v1alpha1.BackupSpec{}, stays: true}, {stays: true, source: true}, {mode: v1alpha1.SafetySkip}} {
		cluster, restore := &v1alpha1.EtcdCluster{}, &v1alpha1.EtcdRestore{}
		cluster.Spec.Backup, restore.Spec.SafetyBackup = c.store, c.mode
		text := PreviewRestore(cluster, restore, "a backup")
		if strings.Contains(text, "stays in the store") != c.stays || strings.Contains(text, "store of the restored backup") != c.source {
			t.Errorf("%+v: %s", c, text)
		}
	}
}
