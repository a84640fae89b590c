package etcd_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

// TestCompactAndMeasure: history goes up to a revision, also if it is gone already, and the keys that take most are found by their first parts.
func TestCompactAndMeasure(t *testing.T) {
	for _, minor := range etcdtest.Minors {
		t.Run(minor, func(t *testing.T) {
			m := etcdtest.Run(t, minor, etcdtest.Settings{})
			m.Ready(t)
			ctx, pool := context.Background(), newPool(t)
			put := func(key string, size int) int64 {
				answer, err := m.Put(ctx, key, strings.Repeat("x", size))
				if err != nil {
					t.Fatal(err)
				}
				return answer.Header.Revision
			}
			for n := range 30 {
				put(fmt.Sprint("/registry/events/default/", n), 2000)
				put(fmt.Sprint("/registry/pods/default/", n), 100)
			}
			put("/registry/x", 10)
			put("/registry/events/z", 100_000) // A sample of the first keys would miss it.
			put("lock-77", 10)
			last := put("\xff\xff", 10)
			for range 2 {
				if err := pool.Compact(ctx, m.Endpoint, last); err != nil {
					t.Fatal(err)
				}
			}
			if _, err := m.Get(ctx, "lock-77", clientv3.WithRev(last-1)); !errors.Is(err, rpctypes.ErrCompacted) {
				t.Errorf("what was before revision %d can still be read: %v", last, err)
			}
			if _, err := m.Get(ctx, "lock-77", clientv3.WithRev(last)); err != nil {
				t.Error(err)
			}
			largest, err := pool.LargestPrefixes(ctx, m.Endpoint, task.Memory{})
			if err != nil || len(largest) != 3 {
				t.Fatalf("%v, %v", largest, err)
			}
			if first := largest[0]; first.Prefix != "/registry/events/" || first.Keys != 31 || first.Size.Value() != 160_000+30*27-10+18 {
				t.Errorf("%+v", first)
			}
			for n := range 600 {
				put(fmt.Sprintf("tenant/%d/a", n), 1000)
			}
			if largest, err = pool.LargestPrefixes(ctx, m.Endpoint, task.Memory{}); err != nil || largest[0].Prefix != "tenant/" || largest[0].Keys != 600 {
				t.Errorf("too many prefixes to look at: %v, %v", largest, err)
			}
			put("/sessions/secret-id", 900_000)
			put("secret/user", 900_000)
			for n := range 10 {
				put(fmt.Sprint("/tokens/secret7/", n), 90_000)
			}
			largest, err = pool.LargestPrefixes(ctx, m.Endpoint, task.Memory{})
			if err != nil || largest[0].Prefix != "(other keys)" || largest[1].Prefix != "/tokens/" || largest[2].Prefix != "tenant/" {
				t.Errorf("the prefixes must have no part that identifies a key: %v, %v", largest, err)
			}
		})
	}
}

// A round trip to the leader for each page would make the scan of a member with little memory time out.
func TestLargestPrefixes_NeedsNoLeader(t *testing.T) {
	t.Parallel()
	members := etcdtest.Cluster(t, "3.6", 2)
	etcdtest.AddKeys(t, members[0].Client, "/keys/", 100)
	members[1].Kill()
	largest, err := newPool(t).LargestPrefixes(t.Context(), members[0].Endpoint, task.Memory{})
	if err != nil || len(largest) != 1 || largest[0].Keys != 100 {
		t.Errorf("got %v, want 100 keys under /keys/: %v", largest, err)
	}
}
