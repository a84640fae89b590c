//go:build integration

package operator

import (
	"context"
	"fmt"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// putLeased writes a key with a new lease, and renews that until stop is called.
func (s *scene) putLeased(key string, ttl int64) (stop func()) {
	s.Helper()
	etcd := s.connect()
	ctx, stop := context.WithCancel(s.Context())
	lease, err := etcd.Grant(ctx, ttl)
	if err == nil {
		_, err = etcd.Put(ctx, key, "holder", clientv3.WithLease(lease.ID))
	}
	if err == nil {
		_, err = etcd.KeepAlive(ctx, lease.ID)
	}
	if err != nil {
		s.Fatal(err)
	}
	return stop
}

// The count shows that the lock was gone from the start. etcd would also let it expire a few seconds later.
func TestRestoreAndRollback_ReviveNoLock(t *testing.T) {
	t.Parallel()
	const ttl = 5
	s := newScene(t)
	s.operate()
	store := s.store()
	s.running(3, func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} })
	s.sealed()
	s.putLeased("session", 86400)()
	release := s.putLeased("lock", ttl)
	s.backup("locked")
	s.becomes("locked", "Completed", "Complete", metav1.ConditionTrue)
	time.Sleep((ttl + 1) * time.Second)

	s.restore("undo", "locked", skipSafety, func(spec *v1alpha1.EtcdRestoreSpec) { spec.Completion = v1alpha1.CompleteManually })
	s.restoreIs("undo", "Restored", "Restored 1 key ", "1 lease had expired")
	release()
	s.lacks("lock")
	s.holds("session", "holder")
	time.Sleep((ttl + 1) * time.Second)

	s.changeRestore("undo", v1alpha1.CompleteByRollBack)
	s.restoreIs("undo", "RolledBack", "1 lease had expired")
	s.settled()
	s.lacks("lock")
	s.holds("session", "holder")
}

// kubectl etcd recover puts the last archived revision into spec.bootstrap.
func TestBootstrap_KeepsTheRenewedLeasesOfTheLastRevision(t *testing.T) {
	t.Parallel()
	const ttl = 55 // An idle archiver records once a minute that nothing has changed.
	s := newScene(t)
	s.operate()
	store := s.store()
	s.running(1, continuous(store))
	s.keepsUp()
	s.backup("location")
	s.becomes("location", "Completed", "Complete", metav1.ConditionTrue)
	defer s.putLeased("service", ttl)()
	written := time.Now()
	revision := s.member("demo-0").Header.Revision
	from, cluster := s.archiveOf(store)
	time.Sleep(ttl * time.Second)
	s.eventually("the archive shows that the cluster is idle", patience, func() error {
		if idle := s.archived(from, cluster, revision).CurrentUntil().Sub(written); idle < ttl*time.Second {
			return fmt.Errorf("it ends %s after the write", idle)
		}
		return nil
	})

	recovered := s.demo(3, byDefault, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "location"}}
		spec.Bootstrap.Revision = revision
	})
	recovered.Name = "recovered"
	s.create(recovered)
	if status := s.restoreIs("recovered-bootstrap", "Completed").Status; status.Keys != 1 || status.ExpiredLeases != 0 {
		t.Errorf("restored %d keys as of %s, and revoked %d leases", status.Keys, status.DataTime, status.ExpiredLeases)
	}
}
