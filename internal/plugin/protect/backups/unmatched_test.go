package backups

import (
	"bytes"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestBackupsList_NamesBackupsThatTheStoreLacks(t *testing.T) {
	store := func(endpoint string) *v1alpha1.BackupStore {
		return &v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "b", Endpoint: v1alpha1.StoreEndpoint(endpoint)}}
	}
	backup := func(name, endpoint string, completed time.Time) *v1alpha1.EtcdBackup {
		return &v1alpha1.EtcdBackup{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name},
			Status:     v1alpha1.EtcdBackupStatus{Path: "default/demo/uid/" + name, Store: store(endpoint), CompletedAt: &metav1.Time{Time: completed}},
		}
	}
	k := plugintest.ClientWith(t, backup("deleted", "new", at), backup("left", "old", at), backup("moved", "old", at), backup("present", "new", at),
		backup("recent", "new", at.Add(time.Hour)))
	found := []task.Found{{Backup: &task.FoundBackup{Path: "default/demo/uid/moved"}}, {Backup: &task.FoundBackup{Path: "default/demo/uid/present"}}}
	var out bytes.Buffer
	err := printUnmatched(t.Context(), k, &out, listing{found: found, store: store("new"), cluster: "demo", began: at.Add(time.Minute)})
	const want = `EtcdBackup deleted is missing from this store, and cannot be restored
EtcdBackup left is not in this store; restoring it needs the store in its status.store
EtcdBackup moved refers to another store. To use its data in this one, run: ` +
		"kubectl etcd backups adopt default/demo/uid/moved --cluster demo --namespace default --name NEW-NAME --wait\n"
	if err != nil || out.String() != want {
		t.Errorf("got\n%swant\n%s%v", out.String(), want, err)
	}
}
