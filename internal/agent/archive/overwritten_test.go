package archive_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// recoveredWithout replays a target, with history or without, and starts etcd on it.
func recoveredWithout(t testing.TB, s objectstore.Store, minor string, target archive.Target, history bool, flags ...string) *member {
	t.Helper()
	plan, err := archive.Plan(t.Context(), s, owner, target, snapshot.Check)
	if err != nil {
		t.Fatal(err)
	}
	plan.WithoutHistory = !history
	path := filepath.Join(t.TempDir(), "snapshot.db")
	if _, err := replay(t.Context(), s, plan, "", path); err != nil {
		t.Fatal(err)
	}
	return &member{etcdtest.Restored(t, minor, path, "", flags...)}
}

// Without history a cluster comes back as if it had compacted all of it: with the same keys, and what it writes next is the same as well.
func TestWithoutHistory(t *testing.T) {
	t.Parallel()
	tryHistories(t, withoutHistory)
}

func withoutHistory(t *testing.T, minor string, seed uint64) {
	s, _ := volume(t)
	l := beginLife(t, minor, seed, 2, 200)
	m := l.member
	a, stop := follow(t, m.Client, s, m.options(s))
	until(t, a, "it has a base", func(s archive.Status) bool { return s.Base != "" })
	var targets []archive.Target
	for range 3 {
		for range 100 {
			l.step(t, a.Status().Revision)
		}
		targets = append(targets, archive.Target{Revision: m.Revision(t)})
	}
	m.archived(t, a)
	stop()
	for _, target := range targets {
		var all []etcdtest.Data
		for _, history := range []bool{true, false} {
			recovered := recoveredWithout(t, s, minor, target, history)
			if _, err := recovered.Get(t.Context(), "a", clientv3.WithRev(target.Revision-1)); (err == nil) != history {
				t.Errorf("with history: %v; an earlier revision: %v", history, err)
			}
			if history {
				if _, err := recovered.Compact(t.Context(), target.Revision, clientv3.WithCompactPhysical()); err != nil {
					t.Fatal(err)
				}
			}
			all = append(all, recovered.writtenOnce(t))
			recovered.Kill()
		}
		if all[0] != all[1] {
			guarantee.Violated(t, "%s: with history it is\n%+v\nand without\n%+v", target, all[0], all[1])
		}
	}
}

// A client that has seen all but the last revision goes on to watch from there. It is told of each deletion of that, as by a cluster that has compacted: else it
// would keep the keys for good.
func TestDeletionsOfTheLastRevision(t *testing.T) {
	t.Parallel()
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			s, _ := volume(t)
			m := newMember(t, minor)
			do := func(ops ...clientv3.Op) {
				t.Helper()
				if _, err := m.Txn(t.Context()).Then(ops...).Commit(); err != nil {
					t.Fatal(err)
				}
			}
			do(clientv3.OpPut("a", "1"), clientv3.OpPut("b", "1"), clientv3.OpPut("again", "1"))
			do(clientv3.OpDelete("again"))
			a, stop := follow(t, m.Client, s, m.options(s))
			until(t, a, "it has a base", func(s archive.Status) bool { return s.Base != "" })
			do(clientv3.OpPut("again", "2"), clientv3.OpPut("since", "2"))
			do(clientv3.OpDelete("a"))
			do(clientv3.OpPut("a", "3"))
			do(clientv3.OpDelete("a"), clientv3.OpDelete("b"), clientv3.OpDelete("again"), clientv3.OpDelete("since"), clientv3.OpPut("c", "4"))
			m.archived(t, a)
			stop()
			last := m.Revision(t)
			if _, err := m.Compact(t.Context(), last, clientv3.WithCompactPhysical()); err != nil {
				t.Fatal(err)
			}
			recovered := recoveredWithout(t, s, minor, archive.Target{}, false)
			if got, want := recovered.changesAt(t, last), m.changesAt(t, last); got != want || strings.Count(got, "DELETE") != 4 {
				guarantee.Violated(t, "it tells of %s, and the cluster that was of %s", got, want)
			}
		})
	}
}

// changesAt is what a member tells a client that watches from a revision on, after it was started again.
func (m *member) changesAt(t *testing.T, revision int64) (told string) {
	t.Helper()
	m.Stop(t)
	m.Start(t)
	m.Ready(t)
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	answer := <-m.Watch(ctx, "", clientv3.WithPrefix(), clientv3.WithRev(revision))
	if err := answer.Err(); err != nil {
		t.Fatal(err)
	}
	for _, e := range answer.Events {
		told += fmt.Sprintf("%s %s at %d; ", e.Type, e.Kv.Key, e.Kv.ModRevision)
	}
	return told
}

// writtenOnce is what a member has after each key was written once more, and some that it may have had.
func (m *member) writtenOnce(t *testing.T) etcdtest.Data {
	t.Helper()
	for n := range 40 {
		if _, err := m.Put(t.Context(), fmt.Sprintf("key-%02d", n), "again", clientv3.WithIgnoreLease()); err != nil {
			if _, err = m.Put(t.Context(), fmt.Sprintf("key-%02d", n), "new"); err != nil {
				t.Fatal(err)
			}
		}
	}
	return m.state(t)
}

// A cluster that has written more since the last base than its quota allows takes writes after it was recovered: it has compacted most of that, too.
func TestMoreChangesThanTheQuota(t *testing.T) {
	skip.IfShort(t, "writes thousands of keys or leases")
	t.Parallel()
	const quota = "--quota-backend-bytes=24000000"
	s, _ := volume(t)
	m := &member{etcdtest.Run(t, "3.6", etcdtest.Settings{Flags: []string{quota}})}
	m.Ready(t)
	a, stop := follow(t, m.Client, s, m.options(s))
	until(t, a, "it has a base", func(s archive.Status) bool { return s.Base != "" })
	value, source := make([]byte, 100_000), rand.NewChaCha8([32]byte{5})
	for n := range 400 {
		_, _ = source.Read(value)
		done, err := m.Put(t.Context(), fmt.Sprint("key-", n%10), string(value))
		if err != nil {
			t.Fatal(err)
		}
		if n%40 == 39 {
			m.archived(t, a)
			if _, err := m.Compact(t.Context(), done.Header.Revision, clientv3.WithCompactPhysical()); err != nil {
				t.Fatal(err)
			}
		}
	}
	m.archived(t, a)
	stop()
	recovered := recoveredWithout(t, s, "3.6", archive.Target{}, false, quota)
	if _, err := recovered.Put(t.Context(), "a", "b"); err != nil {
		t.Errorf("the recovered cluster refuses writes: %v", err)
	}
}
