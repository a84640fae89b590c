//go:build integration

package operator

import (
	"context"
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
