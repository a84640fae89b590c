package snapshot_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// A cluster is frozen, restored, and given back what it had, with all members at once: they have all that was acknowledged, agree on all of it,
// and whoever watches from what the restored cluster had is told to begin anew.
func TestRollBackRaisesRevision(t *testing.T) {
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			s, _ := volume(t)
			source := startMember(t, minor, t.TempDir())
			source.live(t, rand.New(rand.NewPCG(31, 32)), 50)
			made := take(t, s, source.request("one"))
			all := targets(t, source.programs)
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			for _, target := range all {
				must(errors.Join(snapshot.Fill(t.Context(), s, made, "", target), snapshot.Swap(t.Context(), target), snapshot.Confirm(target)))
			}
			members := startFilled(t, minor, all)
			members[0].live(t, rand.New(rand.NewPCG(33, 34)), 100)
			want := members[0].values(t)
			lock, err := members[0].Grant(t.Context(), 600)
			must(err)
			_, err = members[0].Put(t.Context(), "lock", "holder", clientv3.WithLease(lock.ID))
			must(err)

			// Clients go on until the end.
			const mark = 0x1234567
			written, stop := make(chan int64), make(chan struct{})
			go func() {
				last := int64(0)
				for n := 0; ; n++ {
					select {
					case <-stop:
						written <- last
						return
					default:
					}
					ctx, cancel := context.WithTimeout(t.Context(), time.Second)
					if put, err := members[n%3].Put(ctx, "busy", fmt.Sprint(n)); err == nil {
						last = put.Header.Revision
					}
					cancel()
				}
			}()
			time.Sleep(100 * time.Millisecond)
			var endpoints []etcd.Endpoint
			for n, m := range members {
				endpoints = append(endpoints, etcd.Endpoint{Member: all[n].Member, Address: m.Endpoint})
			}
			must(etcd.Freeze(t.Context(), endpoints, mark, 0))
			time.Sleep(100 * time.Millisecond)
			if known := etcd.HighestRevision(t.Context(), endpoints); known == 0 {
				t.Error("the revision is not known")
			}
			for _, m := range members {
				m.Stop(t)
			}
			close(stop)
			last := <-written

			// The restored cluster is far ahead.
			raised := time.Now().UnixMicro()
			for n := range all {
				all[n].Restore, all[n].Token, all[n].RaiseTo = "r2", "token-r2", raised
				for range 2 { // The second time it is aside.
					if earlier, frozen, err := all[n].EarlierRevision(mark); err != nil || !frozen || earlier != last {
						t.Errorf("%s had %d, frozen %v, %v; the last that was written is %d", all[n].Member, earlier, frozen, err, last)
					}
					must(errors.Join(snapshot.Fill(t.Context(), s, made, "", all[n]), snapshot.Swap(t.Context(), all[n])))
				}
				if _, frozen, err := all[n].EarlierRevision(mark + 1); err != nil || frozen {
					t.Errorf("it was frozen for another restore: %v", err)
				}
			}
			restored := startFilled(t, minor, all)
			put, err := restored[0].Put(t.Context(), "after", "it")
			if err != nil || put.Header.Revision != raised+1 {
				t.Errorf("the revision is %v, %v; want %d", put, err, raised+1)
			}
			for _, m := range restored {
				m.Stop(t)
			}

			for n := range all {
				all[n].RaiseTo = raised + 1_000_000
				must(snapshot.RollBack(t.Context(), all[n]))
				for range 2 {
					_, err := snapshot.Advance(all[n], 601*time.Second)
					must(err)
				}
			}
			back := startFilled(t, minor, all)
			client := back[1]
			if _, err := client.AlarmDisarm(t.Context(), &clientv3.AlarmMember{MemberID: mark, Alarm: etcdserverpb.AlarmType_CORRUPT}); err != nil {
				t.Error(err)
			}
			var hashes []uint32
			for _, m := range back {
				busy, err := m.Get(t.Context(), "busy")
				if err != nil || len(busy.Kvs) != 1 || busy.Kvs[0].ModRevision != last || busy.Header.Revision != raised+1_000_000 {
					guarantee.Violated(t, "what was written last is %v, %v", busy, err)
				}
				if _, err := m.Delete(t.Context(), "nothing"); err != nil {
					t.Error(err)
				}
				if left, err := m.TimeToLive(t.Context(), lock.ID); err != nil || left.TTL != -1 {
					t.Errorf("the expired lease has %v: %v", left, err)
				}
				hash, err := m.HashKV(t.Context(), m.Endpoint, raised+1_000_000)
				if err != nil {
					t.Fatal(err)
				}
				hashes = append(hashes, hash.Hash)
			}
			if hashes[0] != hashes[1] || hashes[1] != hashes[2] {
				guarantee.Violated(t, "the hashes differ: %v", hashes)
			}
			event := <-client.Watch(t.Context(), "after", clientv3.WithRev(raised+2))
			if !errors.Is(event.Err(), rpctypes.ErrCompacted) {
				guarantee.Violated(t, "who watches the restored cluster is told %+v, %v", event, event.Err())
			}
			if _, err := client.Delete(t.Context(), "busy"); err != nil {
				t.Error(err)
			}
			if has := client.values(t); has != want {
				t.Errorf("the values are %s, and were %s", has, want)
			}
		})
	}
}

// A member that had nothing has nothing to be raised, and was not frozen.
func TestNothingToRaise(t *testing.T) {
	target := snapshot.Target{Restore: "r1", Data: filepath.Join(t.TempDir(), "data"), Member: "demo-0", RaiseTo: 7}
	if earlier, frozen, err := target.EarlierRevision(1); earlier != 0 || frozen || err != nil {
		t.Errorf("%d, %v, %v", earlier, frozen, err)
	}
	if _, err := snapshot.Advance(target, time.Hour); err != nil {
		t.Error(err)
	}
}
