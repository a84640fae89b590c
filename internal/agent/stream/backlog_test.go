package stream

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

func newMember(t *testing.T, minor string) *etcdtest.Member {
	t.Helper()
	m := etcdtest.Run(t, minor, etcdtest.Settings{})
	m.Ready(t)
	return m
}

func backlogOf(t *testing.T, client *clientv3.Client, memory task.Memory, first int64) *Backlog {
	t.Helper()
	b, err := BacklogOf(t.Context(), client, memory, first)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// lastRevision returns the revision of a response's last event, or 0.
func lastRevision(response *etcdserverpb.WatchResponse) int64 {
	if n := len(response.Events); n > 0 {
		return response.Events[n-1].Kv.ModRevision
	}
	return 0
}

// decide applies the rule to a backlog.
func decide(t *testing.T, b *Backlog) (needsSnapshot, unsafe bool) {
	t.Helper()
	err := b.checkWatch(t.Context(), AllKeys)
	if err != nil && !errors.Is(err, ErrUnsafeWatch) {
		t.Fatal(err)
	}
	return !b.isCheap(t.Context(), AllKeys), err != nil
}

func TestBacklog_FollowsTheMembersMemory(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	for _, minor := range []string{"3.5", "3.6", "3.7"} {
		t.Run(minor, func(t *testing.T) {
			t.Parallel()
			m := newMember(t, minor)
			etcdtest.AddValues(t, m.Client, "/large/", 140, 500_000)
			etcdtest.AddRevisions(t, m.Client, 200)
			m.AwaitSize(t, 70_000_000)
			root, logins := m.EnableAuth(t)
			const firstLarge, firstSmall = 2, 142
			// Each of the two decisions may log in once.
			tight := task.Memory{Limit: 400 << 20}
			for name, c := range map[string]struct {
				memory                task.Memory
				first                 int64
				logins                int32
				needsSnapshot, unsafe bool
			}{
				"small values after large ones": {memory: tight, first: firstSmall, logins: 2},
				"20 MB before small values":     {memory: tight, first: firstSmall - 40, logins: 2},
				"40 MB before small values":     {memory: tight, first: firstSmall - 80, logins: 2, needsSnapshot: true, unsafe: true},
				"70 MB before small values":     {memory: tight, first: firstLarge, logins: 2, needsSnapshot: true, unsafe: true},
				"few revisions":                 {memory: tight, first: firstSmall + 170},
				"much memory":                   {memory: task.Memory{Limit: 8 << 30}, first: firstLarge, logins: 1, needsSnapshot: true},
				"more steps than a snapshot":    {memory: task.Memory{Limit: 128 << 20}, first: firstSmall, logins: 1, needsSnapshot: true},
				"no limit":                      {memory: task.Memory{Quota: 2 << 30}, first: firstLarge, logins: 1, needsSnapshot: true},
			} {
				logins.Store(0)
				needsSnapshot, unsafe := decide(t, backlogOf(t, root, c.memory, c.first))
				if needsSnapshot != c.needsSnapshot || unsafe != c.unsafe || logins.Load() != c.logins {
					t.Errorf("%s: got needsSnapshot=%t and unsafe=%t after %d logins", name, needsSnapshot, unsafe, logins.Load())
				}
			}
			if _, err := root.Compact(t.Context(), firstSmall); err != nil {
				t.Fatal(err)
			}
			if needsSnapshot, unsafe := decide(t, backlogOf(t, root, tight, firstLarge)); needsSnapshot || unsafe {
				t.Errorf("after a compaction, got needsSnapshot=%t and unsafe=%t", needsSnapshot, unsafe)
			}
		})
	}
}

func TestBacklog_OfOneKeyIsDecidedWithoutTheMember(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		limit, database, revisions int64
		needsSnapshot              bool
	}{
		"the production example":         {limit: 8 << 30, database: 650 << 20, revisions: 15_000},
		"too many revisions":             {limit: 8 << 30, database: 650 << 20, revisions: MaxBacklog + 1, needsSnapshot: true},
		"a limit that equals the quota":  {limit: 2 << 30, database: 650 << 20, revisions: 15_000, needsSnapshot: true},
		"a short outage of much data":    {limit: 8 << 30, database: 6 << 30, revisions: 750},
		"a database within the reserve":  {limit: 1 << 30, database: 100 << 20, revisions: 15_000, needsSnapshot: true},
		"a database below the reserve":   {limit: 1 << 30, database: 60 << 20, revisions: 15_000},
		"a limit that is almost used up": {limit: 1, database: 8 << 20, revisions: 1000},
		"no limit and much data":         {database: 650 << 20, revisions: 15_000, needsSnapshot: true},
	} {
		b := &Backlog{memory: task.Memory{Limit: c.limit, Quota: 8 << 30}, database: c.database, inUse: c.database, revisions: c.revisions}
		if got := !b.isCheap(t.Context(), Range{Start: "/one"}); got != c.needsSnapshot {
			t.Errorf("%s: got needsSnapshot=%t", name, got)
		}
	}
}

// The archiver would never try a watch again.
func TestBacklog_WhoseMeasurementIsInterruptedIsNotCalledUnsafe(t *testing.T) {
	t.Parallel()
	m := newMember(t, "3.6")
	etcdtest.AddRevisions(t, m.Client, 100)
	b := backlogOf(t, m.Client, task.Memory{Limit: 128 << 20}, 2)
	b.inUse = 1 << 30
	interrupted, interrupt := context.WithCancel(t.Context())
	interrupt()
	if err := b.checkWatch(interrupted, AllKeys); !errors.Is(err, context.Canceled) {
		t.Errorf("got the error %v", err)
	}
}

func TestBacklog_OfLargeValuesNeedsASnapshotAfterOneSmallStep(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	m := newMember(t, "3.6")
	etcdtest.AddValues(t, m.Client, "/large/", 140, 500_000)
	m.AwaitSize(t, 70_000_000)
	// The backlog fits the budget of the higher limit, but a watch would take a third of that limit.
	for i, limit := range []int64{512 << 20, 768 << 20} {
		needed := !backlogOf(t, m.Client, task.Memory{Limit: limit}, 2).isCheap(t.Context(), AllKeys)
		if events := m.WatchEvents(t); !needed || events != (i+1)*minRevisions {
			t.Errorf("with %d MiB, got needsSnapshot=%t after %d events in total", limit>>20, needed, events)
		}
	}
}

func TestBacklog_WithAMassDeletionIsReadableWithoutASnapshotIfItsBoundFits(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	m := newMember(t, "3.6")
	etcdtest.AddKeys(t, m.Client, "/"+string(make([]byte, 10_000)), 5500)
	deleted := m.DeletePrefix(t, "/")
	etcdtest.AddRevisions(t, m.Client, 35)
	if unsafe := backlogOf(t, m.Client, task.Memory{Limit: 320 << 20}, deleted).checkWatch(t.Context(), AllKeys); unsafe != nil {
		t.Error(unsafe)
	}
}

func TestOpen_ReadsAResponseAboveTheLimitInFragments(t *testing.T) {
	t.Parallel()
	m := newMember(t, "3.6")
	const count = cheapBytes/500_000 + 5
	etcdtest.AddValues(t, m.Client, "/large/", count, 500_000)
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	s := Open(t.Context(), &running, m.Client, 2, Limited)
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
	s := CatchUp(t.Context(), &running, m.Client, 2, 2, Snapshots{})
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
