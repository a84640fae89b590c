package mirror_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/mirror"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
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

func TestMirror_WarnsBeforeItWatchesALargeBacklog(t *testing.T) {
	t.Parallel()
	source, target := pair(t, "3.6", nil)
	first := put(t, source, "first", "1")
	etcdtest.AddValues(t, source.Client, "/large/", 140, 500_000)
	run := func(warnFor time.Duration) *running {
		ctx, cancel := context.WithCancel(t.Context())
		options := quick
		options.WarnFor = warnFor
		r := &running{Mirror: mirror.New(source.Client, target.Client, options), ended: make(chan error, 1), end: cancel}
		go func() { r.ended <- r.Run(ctx) }()
		return r
	}
	r := run(time.Hour)
	eventually(t, "the mirror warns", func() bool { return errors.Is(r.Status().Warning, stream.ErrUnsafeWatch) })
	if r.stop(t); target.Revision(t) >= first {
		t.Errorf("the target has revision %d already", target.Revision(t))
	}
	r = run(time.Millisecond)
	r.reaches(t, source.Revision(t))
	eventually(t, "the warning ends", func() bool { return r.Status().Warning == nil })
	same(t, source, target)
}
