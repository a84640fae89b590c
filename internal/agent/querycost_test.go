package agent_test

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"runtime"
	"strings"
	"sync"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// readMeter counts the keys that a member returns.
type readMeter struct {
	clientv3.KV
	keys int
}

func (m *readMeter) Get(ctx context.Context, key string, options ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	page, err := m.KV.Get(ctx, key, options...)
	if err == nil {
		m.keys += len(page.Kvs)
	}
	return page, err
}

func diffOf(t *testing.T, sources past.Sources, from, to int64) (changes []task.Change) {
	t.Helper()
	query := task.Query{Selector: appKeys, From: task.Point{Revision: from}, To: task.Point{Revision: to}}
	err := sources.Diff(t.Context(), query, func(reply task.Reply) {
		if reply.Change != nil {
			changes = append(changes, *reply.Change)
		} else if strings.HasPrefix(reply.Note, "Warning") {
			t.Error(reply.Note)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	return changes
}

func TestDiff_ReadsOnlyTheChangedKeys(t *testing.T) {
	client, _ := etcd(t)
	etcdtest.AddKeys(t, client, "/app/", 3000)
	first := do(t, client, clientv3.OpPut("/app/gone", "1"), clientv3.OpPut("/app/b", "1"))
	idle := put(t, client, "other")
	second := do(t, client, clientv3.OpDelete("/app/gone"), clientv3.OpPut("/app/b", "2"), clientv3.OpPut("/app/a", "new"),
		clientv3.OpPut("/app/000000007", "x"), clientv3.OpPut("/app/brief", "1"), clientv3.OpDelete("/app/brief"))
	meter := &readMeter{KV: client.KV}
	client.KV = meter
	sources := past.Sources{Live: client, Scratch: t.TempDir()}
	for _, test := range []struct {
		from, to int64
		want     string
	}{
		{first, 0, "create /app/a=new, update /app/b=2, delete /app/gone="},
		{second, first, "delete /app/a=, update /app/b=1, create /app/gone=1"},
		{first, idle, ""},
		{second, 0, ""},
	} {
		if got := summarize(diffOf(t, sources, test.from, test.to)); got != test.want || meter.keys > 20 {
			t.Errorf("%+v: got %s, after reading %d keys", test, got, meter.keys)
		}
	}
	do(t, client, clientv3.OpDelete("/app/0", clientv3.WithPrefix()))
	if changes := diffOf(t, sources, second, 0); len(changes) != 3000 {
		t.Errorf("after a mass deletion: got %d changes", len(changes))
	}
}

// storeMeter counts listings, and the reads of each segment.
type storeMeter struct {
	objectstore.Store
	sync.Mutex
	listings int
	reads    map[string]int
}

func (m *storeMeter) List(ctx context.Context, prefix string) ([]objectstore.Object, error) {
	m.listings++
	return m.Store.List(ctx, prefix)
}

func (m *storeMeter) Get(ctx context.Context, name string, offset int64) (io.ReadCloser, error) {
	m.Lock()
	defer m.Unlock()
	if archive.IsSegment(owner, name) {
		m.reads[name]++
	}
	return m.Store.Get(ctx, name, offset)
}

func TestDiff_ReadsTheArchiveOnce(t *testing.T) {
	client, url := etcd(t)
	a := newArchiver(t, url)
	a.start(t)
	eventually(t, "there is a base", func() bool { return len(a.bases(t)) > 0 })
	var last int64
	for i := range 4 {
		last = do(t, client, clientv3.OpPut("/app/a", fmt.Sprint(i)))
		a.stored(t, last)
	}
	a.end()
	a.ends(t)
	for want, points := range map[string][2]int64{"update /app/a=3": {last - 1, last}, "update /app/a=2": {last, last - 1}} {
		meter := &storeMeter{Store: a.store, reads: map[string]int{}}
		sources := past.Sources{Store: meter, Cluster: owner, Scratch: t.TempDir()}.ListingOnce()
		got, reads := summarize(diffOf(t, sources, points[0], points[1])), 0
		for _, count := range meter.reads {
			reads += count
		}
		if got != want || meter.listings != 1 || reads < 4 || reads != len(meter.reads) {
			t.Errorf("got %s with %d listings, and %d reads of %d segments", got, meter.listings, reads, len(meter.reads))
		}
	}
}

// heapMeter discards the output of a query, and measures the live heap after each 8 MiB of it.
type heapMeter struct{ written, peak int }

func liveHeap() int {
	var stats runtime.MemStats
	runtime.GC()
	runtime.GC() // Pools are emptied in two steps.
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}

func (m *heapMeter) Write(p []byte) (int, error) {
	if m.written>>23 != (m.written+len(p))>>23 {
		m.peak = max(m.peak, liveHeap())
	}
	m.written += len(p)
	return len(p), nil
}

func TestQuery_DoesNotHoldItsAnswerInMemory(t *testing.T) {
	skip.IfShort(t, "writes a large history")
	const size, count = 500_000, 100
	client, url := etcd(t)
	a, empty := newReader(t, url), task.Point{Revision: put(t, client, "empty")}
	etcdtest.AddKeys(t, client, "/app/", 40) // The page after these has only large values.
	etcdtest.AddValues(t, client, "/app/large/", count, size)
	a.backUp(t, "full")
	for name, query := range map[string]task.Query{
		"get":             {Kind: task.Get},
		"get of a backup": {Kind: task.Get, From: task.Point{Backup: "full"}},
		"diff":            {Kind: task.Diff, To: empty},
		"history":         {Kind: task.History},
	} {
		query.Selector, query.Values = appKeys, true
		question, err := json.Marshal(query)
		reader, meter, before := a.Agent, &heapMeter{}, liveHeap()
		if reader.Output = meter; err == nil {
			err = reader.Query(t.Context(), a.task, bytes.NewReader(question))
		}
		if err != nil || meter.written < size*count || meter.peak-before > size*count/2 {
			t.Errorf("%s: wrote %d bytes with a heap of %d: %v", name, meter.written, meter.peak-before, err)
		}
	}
}

func TestQuery_RepeatsChangesWithTheirPreviousValues(t *testing.T) {
	client, url := etcd(t)
	widget := func(size int) string {
		return fmt.Sprintf(`{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"uid":"1"},"size":%d}`, size)
	}
	do(t, client, clientv3.OpPut("/app/a\x00", widget(1)), clientv3.OpPut("/app/a", "plain"), clientv3.OpPut("/app/a\x00", widget(2)),
		clientv3.OpDelete("/app/a\x00"), clientv3.OpPut("/app/a\x00", widget(3)), clientv3.OpPut("/app/a", "again"))
	a := newReader(t, url)
	var output bytes.Buffer
	a.Output = &output
	const question = `{"kind":"History","selector":{"prefixes":["/app/"]},"values":true,"details":true,"packed":true}`
	err := a.Query(t.Context(), a.task, strings.NewReader(question))
	var got string
	var reply task.Reply
	for replies := bufio.NewReader(&output); err == nil && !reply.End; {
		if reply, err = task.ReadReply(replies); reply.Details {
			got += "| "
		} else if c := reply.Change; c != nil {
			got += fmt.Sprintf("%s(%s) ", c.Kind, c.Previous)
		}
	}
	//nolint:dupword // Each word is one change.
	if want := "create() create() update() delete() create() update() | create() update(" + widget(1) + ") create() "; err != nil || got != want {
		t.Errorf("got %s, %v", got, err)
	}
}
