package stream

import (
	"errors"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

func newMember(t *testing.T, minor string) *etcdtest.Member {
	t.Helper()
	m := etcdtest.Run(t, minor, etcdtest.Settings{})
	m.Ready(t)
	return m
}

// decide applies the rule to the revisions from first. A database size above 0 replaces the real one.
func decide(t *testing.T, m *etcdtest.Member, first, database int64) (needsSnapshot, unsafe bool) {
	t.Helper()
	b, err := BacklogOf(t.Context(), m.Client, first, m.Revision(t))
	if err != nil {
		t.Fatal(err)
	}
	if database > 0 {
		b.database, b.inUse = database, database
	}
	if needsSnapshot, err = b.NeedsSnapshot(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err = b.CheckWatch(t.Context(), AllKeys); err != nil && !errors.Is(err, ErrUnsafeWatch) {
		t.Fatal(err)
	}
	return needsSnapshot, err != nil
}

func TestBacklog_CountsTheBytesOfItsOwnRevisions(t *testing.T) {
	t.Parallel()
	for _, minor := range []string{"3.5", "3.6", "3.7"} {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			m := newMember(t, minor)
			etcdtest.AddValues(t, m.Client, "/large/", 140, 500_000)
			etcdtest.AddRevisions(t, m.Client, 300)
			const firstLarge, firstSmall = 2, 142
			for name, c := range map[string]struct {
				first                 int64
				needsSnapshot, unsafe bool
			}{
				"small values after large ones": {first: firstSmall},
				"20 MB before small values":     {first: firstSmall - 40},
				"40 MB before small values":     {first: firstSmall - 80, needsSnapshot: true},
				"70 MB before small values":     {first: firstLarge, needsSnapshot: true, unsafe: true},
			} {
				if needsSnapshot, unsafe := decide(t, m, c.first, 0); needsSnapshot != c.needsSnapshot || unsafe != c.unsafe {
					t.Errorf("%s: got needsSnapshot=%t and unsafe=%t", name, needsSnapshot, unsafe)
				}
			}
			if _, err := m.Compact(t.Context(), firstSmall); err != nil {
				t.Fatal(err)
			}
			if needsSnapshot, unsafe := decide(t, m, firstLarge, 0); needsSnapshot || unsafe {
				t.Errorf("after a compaction, got needsSnapshot=%t and unsafe=%t", needsSnapshot, unsafe)
			}
		})
	}
}

func TestBacklog_OfSmallWritesDoesNotCostALargeDownload(t *testing.T) {
	t.Parallel()
	m := newMember(t, "3.6")
	etcdtest.AddRevisions(t, m.Client, MaxBacklog+1000)
	for database, want := range map[int64]bool{0: true, 8 << 30: false} {
		if needsSnapshot, unsafe := decide(t, m, 2, database); needsSnapshot != want || unsafe {
			t.Errorf("with a database of %d bytes, got needsSnapshot=%t and unsafe=%t", database, needsSnapshot, unsafe)
		}
	}
}

// Each step takes 100 ms at least. A measurement that times out refuses a harmless watch.
func TestBacklog_OfManySmallWritesIsMeasuredInTime(t *testing.T) {
	for _, revisions := range []int64{5000, 40_000, 120_000} {
		b, took := &Backlog{revisions: revisions, database: 100 << 20}, time.Duration(0)
		for measured := int64(0); measured < revisions; measured += b.nextStep(measured, b.stepWithoutSnapshot()) {
			took += 100 * time.Millisecond
		}
		if took > measureTimeout/3 {
			t.Errorf("%d revisions take at least %s", revisions, took)
		}
	}
}

func TestBacklog_WithAMassDeletionRemainsReadableWithoutASnapshot(t *testing.T) {
	t.Parallel()
	m := newMember(t, "3.6")
	prefix := "/" + string(make([]byte, 10_000))
	etcdtest.AddKeys(t, m.Client, prefix, 5500)
	deleted, err := m.Delete(t.Context(), "/", clientv3.WithPrefix())
	if err != nil {
		t.Fatal(err)
	}
	etcdtest.AddRevisions(t, m.Client, 40)
	if needsSnapshot, unsafe := decide(t, m, deleted.Header.Revision, 0); !needsSnapshot || unsafe {
		t.Errorf("got needsSnapshot=%t and unsafe=%t", needsSnapshot, unsafe)
	}
}

func TestOpen_ReadsAResponseAboveTheLimitInFragments(t *testing.T) {
	t.Parallel()
	m := newMember(t, "3.6")
	const count = responseLimit/500_000 + 5
	etcdtest.AddValues(t, m.Client, "/large/", count, 500_000)
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	s := Open(t.Context(), &running, m.Client, 2)
	for next := int64(2); next < count+2; {
		message := <-s.Messages
		if message.Err != nil {
			t.Fatal(message.Err)
		}
		for _, event := range message.Response.Events {
			if event.Kv.ModRevision != next {
				t.Fatalf("got revision %d, want %d", event.Kv.ModRevision, next)
			}
			next++
		}
	}
}

// etcd would load everything that was written meanwhile when the reader continues.
func TestCatchUp_ClosesTheWatchOfAReaderThatHasStopped(t *testing.T) {
	t.Parallel()
	m := newMember(t, "3.6")
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	s := CatchUp(t.Context(), &running, m.Client, 2, Snapshots{})
	if created := <-s.Messages; !created.Response.GetCreated() {
		t.Fatalf("got the first message %+v", created)
	}
	etcdtest.AddRevisions(t, m.Client, 10)
	for last := int64(0); last < 3; { // The first new revision is read in any case.
		last = lastRevision((<-s.Messages).Response)
	}
	etcdtest.AddRevisions(t, m.Client, 1)
	time.Sleep(2 * maxBlocked)
	etcdtest.AddRevisions(t, m.Client, 1)
	for message := range s.Messages {
		if errors.Is(message.Err, ErrReopen) {
			return
		}
		if message.Err != nil || lastRevision(message.Response) == m.Revision(t) {
			t.Fatalf("got %+v from a watch that should have been closed", message)
		}
	}
}
