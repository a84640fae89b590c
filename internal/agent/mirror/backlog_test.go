package mirror_test

import (
	"cmp"
	"errors"
	"fmt"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/mirror"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// The keys of a lease lie between other keys, as Kubernetes' events do. No transaction of the source has more than one operation.
func TestMirror_FollowsTheEndOfALeaseWithScatteredKeys(t *testing.T) {
	t.Parallel()
	for _, minor := range []string{"3.5", "3.7"} {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			source, target := pair(t, minor, nil)
			r := start(t, source.Client, target.Client)
			lease, err := source.Grant(t.Context(), 600)
			if err != nil {
				t.Fatal(err)
			}
			for n := range 150 {
				put(t, source, fmt.Sprintf("key-%03d-a", n), "1", clientv3.WithLease(lease.ID))
				put(t, source, fmt.Sprintf("key-%03d-b", n), "1")
			}
			if _, err := source.Revoke(t.Context(), lease.ID); err != nil {
				t.Fatal(err)
			}
			r.reaches(t, put(t, source, "later", "1"))
			same(t, source, target)
		})
	}
}

func TestMirror_FollowsTheEndOfALeaseWhoseIDWasGrantedAgain(t *testing.T) {
	t.Parallel()
	source, target := pair(t, "3.6", nil)
	grant := func() {
		if _, err := clientv3.RetryLeaseClient(source.Client).LeaseGrant(t.Context(), &etcdserverpb.LeaseGrantRequest{ID: 7, TTL: 600}); err != nil {
			t.Fatal(err)
		}
	}
	grant()
	for n := range 150 {
		put(t, source, fmt.Sprintf("key-%03d-a", n), "1", clientv3.WithLease(7))
		put(t, source, fmt.Sprintf("key-%03d-b", n), "1")
	}
	if _, err := source.Revoke(t.Context(), 7); err != nil {
		t.Fatal(err)
	}
	grant()
	startWith(t, source.Client, target.Client, mirror.Options{PollEvery: time.Hour}).reaches(t, source.Revision(t))
	if got, err := target.TimeToLive(t.Context(), 7); err != nil || got.TTL <= 0 {
		t.Errorf("the target lacks the new lease: %v", err)
	}
	same(t, source, target)
}

func TestMirror_FollowsAMassDeletion(t *testing.T) {
	t.Parallel()
	source, target := pair(t, "3.7", func(m *etcdtest.Member) { etcdtest.AddKeys(t, m.Client, "/app/items/", 12_000) })
	r := start(t, source.Client, target.Client)
	if _, err := source.Delete(t.Context(), "/app/", clientv3.WithPrefix()); err != nil {
		t.Fatal(err)
	}
	r.reaches(t, put(t, source, "later", "1"))
	same(t, source, target)
}

func TestMirror_KeepsALeaseWhoseKeysWereDeleted(t *testing.T) {
	t.Parallel()
	source, target := pair(t, "3.6", nil)
	r := startWith(t, source.Client, target.Client, mirror.Options{PollEvery: time.Hour}) // A poll would grant the lease again.
	lease, err := source.Grant(t.Context(), 600)
	if err != nil {
		t.Fatal(err)
	}
	for _, keys := range []int{150, 10_001} {
		etcdtest.AddKeys(t, source.Client, "/services/", keys, clientv3.WithLease(lease.ID))
		r.reaches(t, source.DeletePrefix(t, "/services/"))
		if got, err := target.TimeToLive(t.Context(), lease.ID); err != nil || got.TTL <= 0 {
			t.Fatalf("after the deletion of %d keys, the target lacks the lease: %v", keys, err)
		}
	}
	same(t, source, target)
}

func TestMirror_WarnsOfALargeBacklogAndWatchesAtOnce(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	source, target := pair(t, "3.6", nil)
	etcdtest.AddValues(t, source.Client, "/large/", 140, 500_000)
	source.AwaitSize(t, 70_000_000)
	catchUp := func() error {
		r := startWith(t, source.Client, target.Client, quick)
		defer r.stop(t)
		var warning error
		eventually(t, "the mirror catches up", func() bool {
			status := r.Status()
			warning = cmp.Or(warning, status.Warning)
			return status.Revision == source.Revision(t) && status.Warning == nil
		})
		return warning
	}
	// The source sends the backlog twice: to compare the histories, and to mirror it. A rejected response would double that.
	if warning := catchUp(); !errors.Is(warning, stream.ErrUnsafeWatch) || source.WatchEvents(t) > 2*140 {
		t.Errorf("got the warning %v, and %d events", warning, source.WatchEvents(t))
	}
	target.AwaitSize(t, 70_000_000)
	etcdtest.AddRevisions(t, source.Client, 500)
	if warning := catchUp(); warning != nil {
		t.Errorf("a small backlog in a large database got the warning %v", warning)
	}
	same(t, source, target)
}
