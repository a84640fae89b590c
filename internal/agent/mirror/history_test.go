package mirror_test

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/mirror"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/seed"
)

var histories = flag.Int("histories", 1, "how many random histories are mirrored for each minor of etcd")

// life is a random history of a source.
type life struct{ *etcdtest.History }

// step does something. Nothing after the limit is compacted. A request that fails, since a member is down, may have been carried out or not.
func (l life) step(ctx context.Context, limit int64) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	switch l.Random.IntN(16) {
	case 0:
		// One key twice, in one revision.
		key := l.Key()
		_, _ = l.Txn(ctx).Then(clientv3.OpTxn(nil, []clientv3.Op{clientv3.OpPut(key, l.Value())}, nil), clientv3.OpTxn(nil, []clientv3.Op{clientv3.OpDelete(key)}, nil)).Commit()
	case 1:
		_ = l.PutWithLease(ctx, 10) // It expires soon, unless it is renewed.
	case 2:
		if len(l.Leases) > 0 {
			_, _ = l.KeepAliveOnce(ctx, l.Leases[l.Random.IntN(len(l.Leases))])
		}
	default:
		_ = l.Step(ctx, limit)
	}
}

// Whatever a source lives through, and whatever interrupts the mirror, the target has the same.
func TestARandomHistoryIsMirrored(t *testing.T) {
	t.Parallel()
	first := seed.Of(t)
	for n := range *histories {
		for _, minor := range etcdtest.Minors {
			t.Run(fmt.Sprintf("%s-%d", minor, n), func(t *testing.T) {
				t.Parallel()
				aRandomHistory(t, minor, first+uint64(n))
			})
		}
	}
}

func aRandomHistory(t *testing.T, minor string, seed uint64) {
	source := etcdtest.Cluster(t, minor, 3)
	l := life{&etcdtest.History{Client: etcdtest.Connect(t, etcdtest.Endpoints(source)...), Random: rand.New(rand.NewPCG(seed, 1))}}
	for range l.Random.IntN(100) {
		l.step(t.Context(), source[0].Revision(t))
	}
	target := etcdtest.Restored(t, minor, source[0].Snapshot(t), "")
	from := etcdtest.Connect(t, etcdtest.Endpoints(source)...)
	r := start(t, from, target.Client)
	reached := target.Revision(t)
	for range 8 {
		for range 10 + l.Random.IntN(40) {
			l.step(t.Context(), reached)
			reached = max(reached, r.Status().Revision)
		}
		switch l.Random.IntN(4) {
		case 0:
			r.stop(t)
			for range l.Random.IntN(20) {
				l.step(t.Context(), reached)
			}
			r = start(t, from, target.Client)
		case 1:
			target.Kill()
			for range l.Random.IntN(20) {
				l.step(t.Context(), reached)
			}
			target.Start(t)
		case 2:
			killed := source[l.Random.IntN(3)]
			killed.Kill()
			for range l.Random.IntN(20) {
				l.step(t.Context(), reached)
			}
			killed.Start(t)
		}
	}
	for _, m := range source {
		m.Ready(t)
	}
	target.Ready(t)
	// Leases may expire meanwhile.
	got, err := mirror.CutOver(t.Context(), from, target.Client, mirror.CutOverOptions{Quiet: 300 * time.Millisecond})
	if err != nil {
		t.Fatalf("it cannot be cut over: %v; the mirror is at %+v", err, r.Status())
	}
	want, is := etcdtest.Data{}, etcdtest.Data{Revision: -1}
	eventually(t, "the target is compacted as the source", func() bool {
		want, is = etcdtest.DataOf(t, source[0].Client, source[0].Endpoint), etcdtest.DataOf(t, target.Client, target.Endpoint)
		return want.Compacted == is.Compacted && want.Revision == is.Revision
	})
	if want != is {
		guarantee.Violated(t, "the target has\n%+v\nand the source\n%+v", is, want)
	}
	if got.Revision > want.Revision || got.Keys == 0 {
		t.Errorf("the cut-over says %+v, and the revision is %d", got, want.Revision)
	}
	select {
	case err := <-r.ended:
		t.Errorf("the mirror has ended: %v", err)
	default:
	}
	r.stop(t)
	t.Logf("%d revisions, compacted at %d", want.Revision, want.Compacted)
}
