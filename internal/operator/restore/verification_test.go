package restore_test

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestSlowRecovery_WaitsForTheVerificationOfItsBackup(t *testing.T) {
	for available, waits := range map[time.Duration]bool{time.Minute: true, 11 * time.Minute: false} {
		s, backup := readertest.BackedUp(), readertest.AGoodBackup()
		s.Cluster.Status.Recovery = &v1alpha1.RecoveryStatus{Source: &v1alpha1.StoredData{UID: "earlier", Backup: "nightly"}}
		backup.Name, backup.CreationTimestamp = lifecycle.Of(s.Cluster).BootstrapBackup(), metav1.NewTime(readertest.Now.Add(-time.Hour))
		backup.Status.Phase, backup.Status.SnapshotSize = v1alpha1.BackupPhaseVerifying, new(resource.MustParse("2Gi"))
		restore := readertest.ARestore(func(r *v1alpha1.EtcdRestore) {
			r.Spec.BackupRef.Name, r.Status.Phase = backup.Name, v1alpha1.RestorePhaseComparing
			r.Status.AvailableAt = new(metav1.NewTime(readertest.Now.Add(-available)))
		})
		if observed := s.Add(backup).Restore(t, restore); observed.Backup.Verifying != waits {
			t.Errorf("%s after the cluster became available, the restore waits: %t", available, !waits)
		}
	}
}
