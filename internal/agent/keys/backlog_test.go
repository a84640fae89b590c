package keys_test

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

func TestHistory_ReadsALargeBacklogFromASnapshot(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	f := newFixture(t, "3.6")
	f.Sources.Store, f.Sources.Scratch = nil, t.TempDir()
	f.write("a=compacted a=1")
	_, err := f.member.Compact(t.Context(), f.member.Revision(t), clientv3.WithCompactPhysical())
	f.check(err)
	f.write("b=2 a a=3")
	history := func() (changes []string, watched bool) {
		before := f.member.WatchEvents(t)
		answer, err := f.Sources.History(t.Context(), task.Query{Selector: f.Selector, Values: true})
		f.check(err)
		for _, change := range answer.Changes {
			changes = append(changes, string(change.Kind)+" "+string(change.Key)+"="+string(change.Value))
		}
		for _, gap := range answer.Gaps {
			changes = append(changes, gap.Cause)
		}
		return changes, f.member.WatchEvents(t) > before
	}
	want, watched := history()
	if len(want) != 5 || !watched {
		t.Fatalf("with a small backlog, got %q and watched=%t, want four changes and a gap from a watch", want, watched)
	}
	etcdtest.AddRevisions(t, f.member.Client, stream.MaxBacklog+10)
	if got, watched := history(); !slices.Equal(got, want) || watched {
		t.Errorf("with a large backlog, got %q and watched=%t, want %q from a snapshot", got, watched, want)
	}

	// Later reads use the same snapshot, so they need no scratch space. A watch supplies the newer revisions.
	f.Sources.LiveCopy = &past.LiveCopy{}
	history()
	f.Sources.Scratch = filepath.Join(f.Sources.Scratch, "missing")
	f.write("b=newer")
	if got, _ := history(); len(got) != len(want)+1 || !strings.HasSuffix(got[len(want)-1], "b=newer") {
		t.Errorf("with an earlier snapshot, got %q, want one change more than %q", got, want)
	}
	f.Sources.LiveCopy.Close()
	if got, watched := history(); len(got) != len(want)+1 || !watched {
		t.Errorf("without scratch space, got %q and watched=%t, want one change more than %q from a watch", got, watched, want)
	}
	// Compacted revisions cost nothing, so they need no snapshot.
	_, err = f.member.Compact(t.Context(), f.member.Revision(t)-10)
	f.check(err)
	f.write("c=4")
	if got, watched := history(); len(got) != 3 || !watched {
		t.Errorf("after a compaction, got %q and watched=%t, want two changes and a gap from a watch", got, watched)
	}
}

func TestUndelete_ReadsALargeBacklogFromASnapshot(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	f := newShop(t, "namespace", "shop")
	want := f.objects()
	f.deleteShop()
	etcdtest.AddRevisions(t, f.member.Client, stream.MaxBacklog+10)
	f.outcome(f.Restore.Run)
	if events := f.member.WatchEvents(t); events > 0 {
		t.Errorf("watches have received %d events", events)
	}
	f.expectObjects(want, "web-1-a", "of-pod")
}

func TestHistory_WatchesLargeValuesOnlyIfTheyAreNotSelected(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	f := newFixture(t, "3.6")
	f.Sources.Store, f.Sources.Scratch = nil, t.TempDir()
	f.write("a=1 a")
	etcdtest.AddValues(t, f.member.Client, "/large/", 140, 500_000)
	f.member.AwaitSize(t, 70_000_000)
	f.Sources.Memory.Limit = 384 << 20
	large := task.Query{Selector: task.Selector{Keys: []string{"/app/b"}, Prefixes: []string{"/large/"}}}
	if answer, err := f.Sources.History(t.Context(), large); err != nil || len(answer.Changes) != 140 {
		t.Errorf("from a snapshot, got %d changes, want 140: %v", len(answer.Changes), err)
	}
	if events := f.member.WatchEvents(t); events > 70 {
		t.Errorf("watches have received %d events", events)
	}

	f.Sources.Scratch = filepath.Join(f.Sources.Scratch, "missing")
	if _, err := f.Sources.History(t.Context(), large); !errors.Is(err, snapshot.ErrNoScratch) || !errors.Is(err, stream.ErrUnsafeWatch) {
		t.Errorf("without scratch space, got the error %v", err)
	}
	if answer, err := f.Sources.History(t.Context(), task.Query{Selector: f.Selector}); err != nil || len(answer.Changes) != 2 {
		t.Errorf("without scratch space, got %d changes of other keys, want 2: %v", len(answer.Changes), err)
	}
}

func TestHistory_LogsInOnceIfTheMemberHasTheMemory(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	f := newFixture(t, "3.6")
	f.write("a=1 b=2 a c=3")
	etcdtest.AddValues(t, f.member.Client, "/large/", 140, 500_000)
	etcdtest.AddRevisions(t, f.member.Client, 2000)
	root, logins := f.member.EnableAuth(t)
	sources := past.Sources{Live: root, Scratch: t.TempDir(), Memory: task.Memory{Limit: 8 << 30}}
	answer, err := sources.History(t.Context(), task.Query{Selector: task.Selector{Keys: []string{"/app/a", "/app/c", "/app/d"}}})
	if err != nil || len(answer.Changes) != 3 || logins.Load() != 1 {
		t.Errorf("got %d changes after %d logins, want 3 after one: %v", len(answer.Changes), logins.Load(), err)
	}
	// The response is too large for the agent, so it comes from a snapshot, or in fragments.
	for _, sources.Scratch = range []string{t.TempDir(), filepath.Join(t.TempDir(), "missing")} {
		if answer, err := sources.History(t.Context(), task.Query{Selector: task.Selector{Prefixes: []string{"/large/"}}}); err != nil || len(answer.Changes) != 140 {
			t.Errorf("got %d changes, want 140: %v", len(answer.Changes), err)
		}
	}
}

func TestUndelete_WatchesSmallValuesWithoutScratchSpace(t *testing.T) {
	skip.IfShort(t, "writes a large backlog")
	t.Parallel()
	f := newShop(t, "namespace", "shop")
	f.Sources.Scratch = filepath.Join(t.TempDir(), "missing")
	want := f.objects()
	f.deleteShop()
	etcdtest.AddRevisions(t, f.member.Client, stream.MaxBacklog+10)
	f.outcome(f.Restore.Run)
	f.expectObjects(want, "web-1-a", "of-pod")
}

// pageMeter records the most keys that one request has returned.
type pageMeter struct {
	clientv3.KV
	largest int
}

func (m *pageMeter) Get(ctx context.Context, key string, options ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	page, err := m.KV.Get(ctx, key, options...)
	if err == nil {
		m.largest = max(m.largest, len(page.Kvs))
	}
	return page, err
}

// The member loads all values of a page, and the next values may be large whatever the earlier ones were.
func TestScanLive_ReadsEveryKeyInSmallPages(t *testing.T) {
	t.Parallel()
	f := newFixture(t, "3.6")
	for _, prefix := range []string{"/a", "/app/", "/app/z/deep/", "/app0"} {
		etcdtest.AddKeys(t, f.member.Client, prefix, 3000)
	}
	meter := &pageMeter{KV: f.Etcd.KV}
	f.Etcd.KV = meter
	var found []string
	f.check(past.ScanLive(t.Context(), f.Etcd, past.Scope{Selector: f.Selector, KeysOnly: true}, f.member.Revision(t), func(kv *mvccpb.KeyValue) {
		found = append(found, string(kv.Key))
	}))
	if len(found) != 6000 || len(slices.Compact(found)) != 6000 || !slices.IsSorted(found) || meter.largest > 64 {
		t.Errorf("got %d of 6000 keys, in pages of up to %d", len(found), meter.largest)
	}
}
