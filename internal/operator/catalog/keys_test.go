package catalog

import (
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
)

func TestKeyRestoreAgent_RequestsMemoryForTheKeysOfAPrefix(t *testing.T) {
	prefix, name := v1alpha1.KeyRestoreSpec{Prefixes: []string{"/app/"}}, v1alpha1.KeyRestoreSpec{Names: []string{"/app/a"}}
	for _, c := range []struct {
		database, want string
		keys           v1alpha1.KeyRestoreSpec
	}{{"100Ki", "128Mi", prefix}, {"10Mi", "179Mi", prefix}, {"8Gi", "372Mi", prefix}, {"8Gi", "128Mi", name}} {
		cluster := Live(&v1alpha1.EtcdCluster{})
		cluster.Spec.Storage.Size = new(resource.MustParse("20Gi"))
		backup := OwnArchive(cluster, jobs.Agents{})
		backup.Status.SnapshotSize = new(resource.MustParse(c.database))
		requests := backup.KeyRestoreAgent(&v1alpha1.EtcdRestore{Spec: v1alpha1.EtcdRestoreSpec{Keys: &c.keys}}, cluster).Resources().Requests
		if got := requests.Memory().String(); got != c.want {
			t.Errorf("%+v: got a request of %s", c, got)
		}
	}
}

func TestKeyRestoreAgent_EncryptsTheValuesOfAnEncryptedBackup(t *testing.T) {
	cluster := Live(&v1alpha1.EtcdCluster{})
	cluster.Spec.Storage.Size = new(resource.MustParse("20Gi"))
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Encryption: &v1alpha1.BackupEncryption{Recipients: []string{}}}
	backup := OwnArchive(cluster, jobs.Agents{})
	backup.Status.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}}
	restore := &v1alpha1.EtcdRestore{Spec: v1alpha1.EtcdRestoreSpec{Keys: &v1alpha1.KeyRestoreSpec{Names: []string{"a"}}}}
	if got := backup.KeyRestoreAgent(restore, cluster).Task.Recipients; len(got) != 1 {
		t.Errorf("the undo record has the recipients %q", got)
	}
}
