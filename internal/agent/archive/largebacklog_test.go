package archive_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// These values have 64 MB, in a fifth of the revisions that a watch may read.
const largeValues, largeValueSize = 4000, 16_000

func TestLargeValues_AreReadFromASnapshot(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	s, _ := volume(t)
	m := newMember(t, "3.6")
	o := m.options(s)
	o.Snapshots = m.snapshots(t.TempDir())
	a, stop := follow(t, m.Client, s, o)
	m.put(t, a, 1)
	stop()
	etcdtest.AddValues(t, m.Client, "/large/", largeValues, largeValueSize)
	a, stop = follow(t, m.Client, s, o)
	m.archived(t, a)
	stop()
	if events := m.WatchEvents(t); events >= largeValues || a.Status().Broken != nil {
		t.Errorf("watches have received %d events, and the status is %+v", events, a.Status())
	}
	restored, _ := m.recovered(t, s, "3.6", archive.Target{}, "")
	restored.same(t, m.state(t))
}

func TestLargeValues_WaitForScratchSpace(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	for _, name := range []string{"that is freed", "in vain"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, _ := volume(t)
			m, scratch := newMember(t, "3.6"), filepath.Join(t.TempDir(), "missing")
			o := m.options(s)
			o.Snapshots = m.snapshots(scratch)
			o.Snapshots.Memory.Limit = 384 << 20
			a, stop := follow(t, m.Client, s, o)
			m.put(t, a, 1)
			stop()
			etcdtest.AddValues(t, m.Client, "/large/", 140, 500_000)
			m.AwaitSize(t, 70_000_000)
			if name == "in vain" {
				o.GainWithin = o.FlushEvery
				a, _ = follow(t, m.Client, s, o)
				until(t, a, "it starts a new history", func(s archive.Status) bool { return errors.Is(s.Broken, archive.ErrBacklog) })
				return
			}
			a, _ = follow(t, m.Client, s, o)
			status := until(t, a, "it refuses the watch", func(s archive.Status) bool { return errors.Is(s.Err, stream.ErrUnsafeWatch) })
			if !errors.Is(status.Err, snapshot.ErrNoScratch) || !strings.Contains(status.Err.Error(), "free up space") {
				t.Errorf("got the error %v", status.Err)
			}
			// Each of the two decisions measures one small step, and further attempts measure nothing.
			time.Sleep(4 * time.Second)
			if events := m.WatchEvents(t); events > 40 {
				t.Errorf("watches have received %d events", events)
			}
			if err := os.Mkdir(scratch, 0o700); err != nil {
				t.Fatal(err)
			}
			m.archived(t, a)
			if status := a.Status(); status.Broken != nil || status.Err != nil || len(historiesOf(t, s)) != 1 {
				t.Errorf("got the status %+v, want no gap and no error", status)
			}
		})
	}
}

func TestBurst_IsArchivedWithoutScratchSpaceIfTheMemberHasTheMemory(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	s, _ := volume(t)
	m := newMember(t, "3.6")
	o := m.options(s)
	o.Snapshots = m.snapshots(filepath.Join(t.TempDir(), "missing"))
	o.Snapshots.Memory.Limit = 8 << 30
	a, stop := follow(t, m.Client, s, o)
	m.put(t, a, 1)
	stop()
	etcdtest.AddValues(t, m.Client, "/large/", 1000, 100_000)
	a, stop = follow(t, m.Client, s, o)
	m.archived(t, a)
	if stop(); a.Status().Broken != nil || len(historiesOf(t, s)) != 1 {
		t.Fatalf("the archive has a gap: %+v", a.Status())
	}
	restored, _ := m.recovered(t, s, "3.6", archive.Target{}, "")
	restored.same(t, m.state(t))
}

// countAttempts counts how often an archiver tries to download a snapshot.
func countAttempts(o *archive.Options) *atomic.Int32 {
	connect, attempts := o.Snapshots.Connect, &atomic.Int32{}
	o.Snapshots.Connect = func(ctx context.Context) (*clientv3.Client, error) {
		attempts.Add(1)
		return connect(ctx)
	}
	return attempts
}

func TestLargeValues_AreNotWatchedFirstIfTheMemberHasTheMemory(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	s, _ := volume(t)
	m := newMember(t, "3.6")
	o := m.options(s)
	o.Snapshots.Memory.Limit = 8 << 30
	downloads := countAttempts(&o)
	a, stop := follow(t, m.Client, s, o)
	m.put(t, a, 1)
	stop()
	etcdtest.AddValues(t, m.Client, "/large/", 600, 100_000)
	a, stop = follow(t, m.Client, s, o)
	m.archived(t, a)
	if stop(); a.Status().Broken != nil || downloads.Load() != 1 || m.WatchEvents(t) > 200 {
		t.Errorf("got %d downloads, %d events from watches, and the status %+v", downloads.Load(), m.WatchEvents(t), a.Status())
	}
	restored, _ := m.recovered(t, s, "3.6", archive.Target{}, "")
	restored.same(t, m.state(t))
}

// The deletion has 36 MB, which is too large for a cheap watch.
func TestMassDeletion_AsTheLastWriteIsReadOnce(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	for name, scratch := range map[string]string{"from a snapshot": "", "without scratch space": "missing"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, _ := volume(t)
			m := newMember(t, "3.6")
			o := m.options(s)
			o.Snapshots = m.snapshots(filepath.Join(t.TempDir(), scratch))
			o.Snapshots.Memory.Limit = 8 << 30
			attempts := countAttempts(&o)
			a, stop := follow(t, m.Client, s, o)
			m.put(t, a, 1)
			etcdtest.AddKeys(t, m.Client, "/many/"+strings.Repeat("k", 10_000), 3600)
			m.archived(t, a)
			m.DeletePrefix(t, "/many/")
			m.archived(t, a)
			tried, events, idle := attempts.Load(), m.WatchEvents(t), time.Now().Add(4*time.Second)
			until(t, a, "it stays current", func(s archive.Status) bool { return s.Current.After(idle) })
			if tried == 0 || attempts.Load() != tried || m.WatchEvents(t) != events {
				t.Errorf("after %d attempts at a snapshot, got %d more and %d events while idle", tried, attempts.Load()-tried, m.WatchEvents(t)-events)
			}
			m.put(t, a, 1)
			if stop(); a.Status().Broken != nil {
				t.Fatalf("the archive has a gap: %+v", a.Status())
			}
			restored, _ := m.recovered(t, s, "3.6", archive.Target{}, "")
			restored.same(t, m.state(t))
		})
	}
}

// etcd 3.7 would need over 30 s to split the deletion of 100,000 keys into fragments.
func TestMassDeletion_IsArchived(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	for minor, keys := range map[string]int{"3.5": 20_000, "3.7": 100_000} {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			s, _ := volume(t)
			m := newMember(t, minor)
			o := m.options(s)
			o.Snapshots = m.snapshots(t.TempDir())
			a, stop := follow(t, m.Client, s, o)
			m.put(t, a, 1)
			lease, err := m.Grant(t.Context(), 3600)
			if err != nil {
				t.Fatal(err)
			}
			etcdtest.AddKeys(t, m.Client, "/app/items/", keys, clientv3.WithLease(lease.ID))
			m.archived(t, a)
			if minor == "3.7" { // A restart among large values must not change how later revisions are read.
				stop()
				etcdtest.AddValues(t, m.Client, "/large/", 80, 500_000)
				a, stop = follow(t, m.Client, s, o)
				m.archived(t, a)
				stop()
				etcdtest.AddValues(t, m.Client, "/large/", 40, 8000)
				a, stop = follow(t, m.Client, s, o)
				m.archived(t, a)
			}
			before := m.Revision(t)
			if minor == "3.5" {
				_, err = m.Revoke(t.Context(), lease.ID)
			} else {
				_, err = m.Delete(t.Context(), "/app/items/", clientv3.WithPrefix())
			}
			if err != nil {
				t.Log(err)
			}
			m.AwaitRevision(t, before+1)
			m.put(t, a, 1)
			stop()
			for revision, want := range map[int64]int64{before: int64(keys), before + 1: 0} {
				restored, _ := m.recovered(t, s, minor, archive.Target{Revision: revision}, "")
				if got, err := restored.Get(t.Context(), "/app/items/", clientv3.WithPrefix(), clientv3.WithCountOnly()); err != nil || got.Count != want {
					t.Errorf("at revision %d, got %v, want %d keys: %v", revision, got, want, err)
				}
				restored.Kill()
			}
		})
	}
}
