package archive_test

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/seed"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// gatedStore delays uploads, and blocks them while it is down.
type gatedStore struct {
	objectstore.Store
	delay time.Duration
	down  sync.RWMutex
}

func (s *gatedStore) Put(ctx context.Context, name string, content io.Reader) error {
	s.down.RLock()
	defer s.down.RUnlock()
	time.Sleep(s.delay)
	return s.Store.Put(ctx, name, content)
}

func (m *member) snapshots(scratch string) stream.Snapshots {
	return stream.Snapshots{Space: snapshot.Space{Directory: scratch}, Connect: func(context.Context) (*clientv3.Client, error) {
		return clientv3.New(clientv3.Config{Endpoints: []string{m.Endpoint}, Logger: zap.NewNop()})
	}}
}

// checkpoint adds deletions, transactions and keys with leases, and returns the resulting state.
func (l *life) checkpoint(t *testing.T) state {
	t.Helper()
	for range 60 {
		l.step(t, 0)
	}
	if err := l.history.PutWithLease(t.Context(), 1234); err != nil {
		t.Fatal(err)
	}
	// These leases stay, so that the archiver can still learn their TTL.
	l.history.Leases = nil
	return l.state(t)
}

// lastArchived returns the last revision in the store.
func lastArchived(t *testing.T, s objectstore.Store) int64 {
	t.Helper()
	spans, err := archive.Spans(t.Context(), s, owner)
	if err != nil || len(spans) != 1 {
		t.Fatalf("got the spans %+v, want one: %v", spans, err)
	}
	return spans[0].Last
}

func TestBacklog_IsRestorableAfterTheArchiverWasDownAndKilledHalfway(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	for _, minor := range minors {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			s, directory := volume(t)
			l, scratch := beginLife(t, minor, seed.Of(t), 2, 20), t.TempDir()
			o := l.options(s)
			o.Snapshots = l.snapshots(scratch)
			a, stop := follow(t, l.Client, s, o)
			l.archived(t, a)
			points := []state{l.checkpoint(t)}
			l.archived(t, a)
			stop()
			points = append(points, l.checkpoint(t))
			etcdtest.AddRevisions(t, l.Client, stream.MaxBacklog/2)
			points = append(points, l.checkpoint(t))
			etcdtest.AddRevisions(t, l.Client, stream.MaxBacklog)
			points = append(points, l.checkpoint(t))

			killed := helper{directory, l.Endpoint}.start(t, slowStoreVariable+"="+scratch)
			for deadline := time.Now().Add(time.Minute); lastArchived(t, s) < points[1].Revision && time.Now().Before(deadline); {
				time.Sleep(5 * time.Millisecond)
			}
			_ = killed.Process.Kill()
			_ = killed.Wait()
			if last := lastArchived(t, s); last < points[1].Revision || last >= points[3].Revision {
				t.Fatalf("the archiver was killed at revision %d, want one from %d to %d", last, points[1].Revision, points[3].Revision)
			}
			if left, err := os.ReadDir(scratch); err != nil || len(left) > 0 {
				t.Errorf("the killed archiver left %v: %v", left, err)
			}

			stopWriting := l.writing(t)
			a, stop = follow(t, l.Client, s, o)
			l.archived(t, a)
			stopWriting()
			points = append(points, l.checkpoint(t))
			l.archived(t, a)
			stop()
			if status := a.Status(); status.Broken != nil || len(historiesOf(t, s)) != 1 {
				t.Fatalf("the archive has a gap: %+v", status)
			}
			if events := l.WatchEvents(t); events > stream.MaxBacklog {
				t.Errorf("watches have received %d events, so the backlog was not read from a snapshot", events)
			}
			for _, point := range points {
				restored, _ := l.recovered(t, s, minor, archive.Target{Revision: point.Revision}, "")
				restored.same(t, point)
				restored.Kill()
			}
		})
	}
}

func TestBacklog_OfAStoreOutageIsNotReadByTheWatch(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	files, _ := volume(t)
	s, l := &gatedStore{Store: files}, beginLife(t, "3.6", seed.Of(t), 3, 20)
	o := l.options(s)
	o.Snapshots, o.FlushBytes = l.snapshots(t.TempDir()), 1<<10
	a, stop := follow(t, l.Client, s, o)
	l.archived(t, a)
	s.down.Lock()
	recoverStore := sync.OnceFunc(s.down.Unlock)
	defer recoverStore()
	etcdtest.AddRevisions(t, l.Client, stream.MaxBacklog+5000)
	want := l.checkpoint(t)
	until(t, a, "it knows its backlog", func(s archive.Status) bool { return s.ClusterRevision == want.Revision })
	before := l.WatchEvents(t)
	recoverStore()
	l.archived(t, a)
	stop()
	if events := l.WatchEvents(t) - before; events > 100 || a.Status().Broken != nil {
		t.Errorf("after the outage, watches have received %d events, and the status is %+v", events, a.Status())
	}
	restored, _ := l.recovered(t, s, "3.6", archive.Target{}, "")
	restored.same(t, want)
}

func TestBacklog_WithoutScratchSpaceIsReadByAWatchThatGains(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	s, _ := volume(t)
	l := beginLife(t, "3.6", seed.Of(t), 4, 20)
	o := l.options(s)
	o.Snapshots = l.snapshots(filepath.Join(t.TempDir(), "missing"))
	a, stop := follow(t, l.Client, s, o)
	l.put(t, a, 1)
	stop()
	etcdtest.AddRevisions(t, l.Client, stream.MaxBacklog+10_000)
	want := l.checkpoint(t)
	a, stop = follow(t, l.Client, s, o)
	until(t, a, "it reports the missing space", func(s archive.Status) bool { return errors.Is(s.NoSnapshot, snapshot.ErrNoScratch) })
	l.archived(t, a)
	status := until(t, a, "it no longer needs a snapshot", func(s archive.Status) bool { return s.NoSnapshot == nil })
	stop()
	if status.Broken != nil || len(historiesOf(t, s)) != 1 {
		t.Fatalf("the archive has a gap: %+v", status)
	}
	restored, _ := l.recovered(t, s, "3.6", archive.Target{}, "")
	restored.same(t, want)
}

func TestBacklog_WithoutScratchSpaceEndsTheHistoryIfTheWatchDoesNotGain(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	s, _ := volume(t)
	m := newMember(t, "3.6")
	o := m.options(s)
	o.Snapshots = m.snapshots(t.TempDir())
	o.Snapshots.Limit = 1 << 20
	a, stop := follow(t, m.Client, s, o)
	m.put(t, a, 1)
	stop()
	etcdtest.AddRevisions(t, m.Client, stream.MaxBacklog+20_000)
	// etcd serves a lagging watch every 100 ms at most, so it does not gain within each of these periods.
	o.FlushEvery, o.GainWithin = 10*time.Millisecond, time.Millisecond
	a, stop = follow(t, m.Client, s, o)
	status := until(t, a, "it starts a new history", func(s archive.Status) bool { return s.Broken != nil })
	if !errors.Is(status.Broken, archive.ErrBacklog) || !strings.Contains(status.Broken.Error(), "ephemeral-storage limit is 1 MiB") {
		t.Errorf("the history ended with: %v", status.Broken)
	}
	m.put(t, a, 1)
	stop()
	restored, _ := m.recovered(t, s, "3.6", archive.Target{}, "")
	restored.same(t, m.state(t))
}
