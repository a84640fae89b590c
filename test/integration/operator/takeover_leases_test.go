//go:build integration

package operator

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// prepareRestoreWithLeases leaves a restore unconfirmed that has revoked a lease.
func (s *scene) prepareRestoreWithLeases(string) {
	const ttl = 5
	store := s.store()
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} })
	s.sealed()
	s.put("key", "in the backup")
	unlock := s.putLeased("lock", ttl)
	s.backup("locked", func(spec *v1alpha1.EtcdBackupSpec) { spec.Verification = v1alpha1.VerifyNever })
	s.becomes("locked", "Completed", "Complete", metav1.ConditionTrue)
	unlock()
	time.Sleep((ttl + 1) * time.Second) // The backup must be older than the TTL.
	s.restore("unconfirmed", "locked", skipSafety, func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.Completion = v1alpha1.CompleteManually
	})
	s.restoreIs("unconfirmed", "Restored", "1 lease had expired")
	s.availableWith(1)
	s.sealed()
}

// checkRestoreWithLeases confirms the restore, which must still report the lease. The cluster gets a lineage.
func (s *scene) checkRestoreWithLeases(release string) {
	expired := s.restoreIs("unconfirmed", "Restored").Status.LeasesExpiredAt
	if expired == nil {
		s.Fatal("the recording has no leasesExpiredAt")
	}
	s.takeOver(release, func() {})
	s.changeRestore("unconfirmed", v1alpha1.CompleteNow)
	restore := s.restoreIs("unconfirmed", "Completed", "1 lease had expired")
	if got := restore.Status.LeasesExpiredAt; !expired.Equal(got) {
		s.Errorf("status.leasesExpiredAt is %v, and was %v", got, expired)
	}
	if got := s.settled().Status.Lineage; got != v1alpha1.LineageNew {
		s.Errorf("status.lineage is %q", got)
	}
	s.holds("key", "in the backup")
	s.lacks("lock")
}
