package etcd_test

import (
	"context"
	"fmt"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

// changeData changes a value on the disk of a member, which is stopped for that.
func (c *cluster) changeData(pool *etcd.Pool, m *member, value, other string) {
	c.t.Helper()
	// It writes down what it has in memory.
	if err := m.process.Process.Signal(syscall.SIGTERM); err != nil {
		c.t.Fatal(err)
	}
	<-m.ended
	if err := etcdtest.CorruptDatabase(filepath.Join(m.folder, "data"), value, other); err != nil {
		c.t.Fatal(err)
	}
	c.start(m, state.StartBootstrap)
	c.await(pool, "the changed one serves again", c.allServe)
}

// writeAll writes values, until all members have them.
func (c *cluster) writeAll(pool *etcd.Pool, values ...string) int64 {
	c.t.Helper()
	revision := c.await(pool, "all serve", c.allServe).Statuses[0].Revision + int64(len(values))
	for i, value := range values {
		put(c.t, c.members[0].address(), fmt.Sprintf("key-%d-%d", revision, i), value)
	}
	c.await(pool, "all have it", func(e state.Etcd) bool {
		return !slices.ContainsFunc(e.Statuses, func(s state.MemberStatus) bool { return s.Revision < revision })
	})
	return revision
}

// TestHashes: members with the same data say so, and one whose data was changed on its disk is found.
func TestHashes(t *testing.T) {
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			ctx := context.Background()
			c, pool := newCluster(t, minor, 3), newPool(t)
			_, followers := c.leader(c.found(pool))
			same := func(what string, revision int64) {
				t.Helper()
				if hashes, err := pool.Hashes(ctx, c.endpoints(), revision); err != nil || len(hashes) != 3 || len(state.SameData(hashes)) != 1 {
					t.Errorf("%s: %+v, %v", what, hashes, err)
				}
			}
			revision := c.writeAll(pool, "first", "value-that-is-right")
			same("all have the same", revision)
			same("as of an earlier revision", revision-1)
			if _, err := pool.Hashes(ctx, c.endpoints(), revision+100); err == nil {
				t.Error("of a revision that is yet to come")
			}
			if compacted, err := pool.Compacted(ctx, c.endpoints()[0], revision-1); compacted || err != nil {
				t.Errorf("nothing was compacted: %t, %v", compacted, err)
			}

			// Members remember the hash from before the compaction; one that has started since does not.
			compact(t, c.members[0].address(), revision)
			c.kill(followers[0])
			c.start(followers[0], state.StartBootstrap)
			c.await(pool, "it serves again", c.allServe)
			same("compacted at Revision to compact to. Defaults to the current revision", revision)
			if compacted, err := pool.Compacted(ctx, c.endpoints()[0], revision-1); !compacted || err != nil {
				t.Errorf("it was compacted: %t, %v", compacted, err)
			}

			c.changeData(pool, followers[1], "value-that-is-right", "value-that-is-wrong")
			compacted := revision
			revision = c.writeAll(pool, "third")
			if _, err := pool.Hashes(ctx, c.endpoints(), compacted); err == nil || !strings.Contains(err.Error(), "have different compact revisions") {
				t.Errorf("some remember what they had before the compaction: %v", err)
			}
			hashes, err := pool.Hashes(ctx, c.endpoints(), revision)
			if groups := state.SameData(hashes); err != nil || len(groups) != 2 || len(groups[1]) != 1 || groups[1][0].Member != followers[1].name {
				t.Errorf("%s was changed: %+v, %v", followers[1].name, hashes, err)
			}
			hashes, err = pool.Digests(ctx, c.endpoints(), task.Memory{})
			if groups := state.SameData(hashes); err != nil || len(groups) != 2 || len(groups[1]) != 1 || groups[1][0].Member != followers[1].name {
				t.Errorf("only the digest of %s should differ: %+v, %v", followers[1].name, hashes, err)
			}
		})
	}
}

// largeMember has much data, and tells how much time it is given to hash it.
type largeMember struct {
	etcdserverpb.UnimplementedMaintenanceServer
	size  int64
	given time.Duration
}

func (m *largeMember) Status(context.Context, *etcdserverpb.StatusRequest) (*etcdserverpb.StatusResponse, error) {
	return &etcdserverpb.StatusResponse{Header: &etcdserverpb.ResponseHeader{}, DbSizeInUse: m.size}, nil
}

func (m *largeMember) HashKV(ctx context.Context, _ *etcdserverpb.HashKVRequest) (*etcdserverpb.HashKVResponse, error) {
	deadline, _ := ctx.Deadline()
	m.given = time.Until(deadline)
	return &etcdserverpb.HashKVResponse{Header: &etcdserverpb.ResponseHeader{}}, nil
}

// TestHashesOfLargeData: a member has time to read all that it has, also from a slow disk. Otherwise the alarm CORRUPT of a large cluster would stay for good.
func TestHashesOfLargeData(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		size  int64
		least time.Duration
	}{{1 << 20, time.Minute}, {8 << 30, 13 * time.Minute}} {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		member, server := &largeMember{size: test.size}, grpc.NewServer()
		etcdserverpb.RegisterMaintenanceServer(server, member)
		go func() { _ = server.Serve(listener) }()
		t.Cleanup(server.Stop)
		endpoint := etcd.Endpoint{Member: "demo-0", Address: "http://" + listener.Addr().String()}
		if _, err := newPool(t).Hashes(t.Context(), []etcd.Endpoint{endpoint}, 1); err != nil || member.given < test.least || member.given > 20*time.Minute {
			t.Errorf("for %d MiB it is given %s: %v", test.size>>20, member.given, err)
		}
	}
}

// TestHashesOfOthers: an address may be that of another cluster's member by now.
func TestHashesOfOthers(t *testing.T) {
	t.Parallel()
	pool := newPool(t)
	var pair []etcd.Endpoint
	for range 2 {
		c := newCluster(t, "3.6", 1)
		c.found(pool)
		pair = append(pair, c.endpoints()...)
	}
	if _, err := pool.Hashes(context.Background(), pair, 1); err == nil || !strings.Contains(err.Error(), "it belongs to the etcd cluster") {
		t.Error(err)
	}
	if hashes, err := pool.Hashes(context.Background(), nil, 1); len(hashes) > 0 || err != nil {
		t.Errorf("of nobody: %v, %v", hashes, err)
	}
}

// TestEtcdComparesCompactions: whenever keys are compacted, etcd itself finds a member whose data differs, and raises the alarm CORRUPT: 3.5 for nobody,
// later versions for the member.
func TestEtcdComparesCompactions(t *testing.T) {
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			checks := []string{"--feature-gates=CompactHashCheck=true", "--compact-hash-check-time=200ms"}
			if minor == "3.5" {
				checks = []string{"--experimental-compact-hash-check-enabled=true", "--experimental-compact-hash-check-time=200ms"}
			}
			c, pool := newCluster(t, minor, 3, checks...), newPool(t)
			_, followers := c.leader(c.found(pool))
			c.writeAll(pool, "value-that-is-right")
			c.changeData(pool, followers[0], "value-that-is-right", "value-that-is-wrong")
			compact(t, c.members[0].address(), c.writeAll(pool, "second", "third"))
			e := c.await(pool, "the alarm is raised", func(e state.Etcd) bool { return len(e.Statuses[0].AlarmIDs) > 0 })
			want := idOf(t, e, followers[0])
			if minor == "3.5" {
				want = "0"
			}
			if s := e.Statuses[0]; !slices.Equal(s.AlarmIDs, []string{want}) || !slices.Equal(s.ClusterAlarms, []string{"CORRUPT"}) {
				t.Errorf("%v for %v, want %s", s.ClusterAlarms, s.AlarmIDs, want)
			}
			// Nobody writes, and the members can still be compared.
			hashes, err := pool.Hashes(context.Background(), c.endpoints(), e.Statuses[0].Revision)
			if groups := state.SameData(hashes); err != nil || len(groups) != 2 || groups[1][0].Member != followers[0].name {
				t.Errorf("%+v, %v", hashes, err)
			}
		})
	}
}
