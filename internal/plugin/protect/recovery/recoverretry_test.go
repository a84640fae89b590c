package recovery

import (
	"errors"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestRecover_SecondRunCorrectsAnUnfinishedRecovery(t *testing.T) {
	from := func(path string) recoveredCluster {
		r := recoveredCluster{cluster: plugintest.ClusterOf("demo", 3), backup: &v1alpha1.EtcdBackup{}}
		r.backup.Namespace, r.backup.Name, r.backup.Spec.Path = "default", "demo-recovered", path
		r.cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: r.backup.Name}}
		return r
	}
	first, second, ctx := from("default/demo/wrong/a"), from("default/demo/right/a"), t.Context()
	k, backups := plugintest.ClientWith(t, first.cluster, first.backup), &v1alpha1.EtcdBackupList{}
	err := errors.Join(adoptRecovered(ctx, k, second), correctRecovery(ctx, k, first.cluster, second.cluster), k.List(ctx, backups))
	cluster, errGet := k.GetCluster(ctx, "demo")
	if err := errors.Join(err, errGet); err != nil {
		t.Fatal(err)
	}
	if left := backups.Items; len(left) != 1 || left[0].Spec.Path != second.backup.Spec.Path || left[0].Name != cluster.Spec.Bootstrap.BackupRef.Name {
		t.Errorf("the cluster starts from %s, and the backups are %+v", cluster.Spec.Bootstrap.BackupRef.Name, left)
	}
	cluster.Status.ClusterID = "c1"
	if err := k.Status().Update(ctx, cluster); err != nil || correctRecovery(ctx, k, cluster, first.cluster) == nil {
		t.Errorf("a cluster that has its data was changed: %v", err)
	}
}
