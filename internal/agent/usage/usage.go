package usage

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// shortestSample is for how long writes are counted at least.
const shortestSample = 2 * time.Second

// Measurement collects the figures of one database.
type Measurement struct {
	task.Usage
	// Prefix selects the keys, and Depth is the number of levels below it.
	Prefix string
	Depth  int

	current, earlier *counter
	written          directories
}

func (m *Measurement) selector() task.Selector { return task.Selector{Prefixes: []string{m.Prefix}} }

// Read counts a copy of the database, and closes it.
func (m *Measurement) Read(ctx context.Context, database *snapshot.Copy) (err error) {
	m.current, err = count(ctx, database, m.selector())
	m.Revision, m.CompactRevision, m.FileBytes = max(m.current.revision, database.Compacted), database.Compacted, database.Size
	m.current.later = nil
	return errors.Join(err, database.Close())
}

// Compare counts an earlier copy of the database, and closes it.
func (m *Measurement) Compare(ctx context.Context, database *snapshot.Copy) (err error) {
	m.earlier, err = count(ctx, database, m.selector())
	return errors.Join(err, database.Close())
}

// ReadMember counts a snapshot of a member, and the writes that happen meanwhile.
func (m *Measurement) ReadMember(ctx context.Context, client *clientv3.Client, scratch string) error {
	status, err := client.Status(ctx, client.Endpoints()[0])
	if err != nil {
		return fmt.Errorf("reading the size of the database: %w", err)
	}
	var running sync.WaitGroup
	var interrupted bool
	watching, stop := context.WithCancel(ctx)
	defer running.Wait()
	defer stop()
	began := time.Now()
	running.Go(func() { interrupted = m.countWrites(watching, client, status.Header.Revision+1) })
	database, err := snapshot.CopyMember(ctx, client, scratch)
	if err != nil {
		return fmt.Errorf("reading a snapshot: %w", err)
	}
	if err := m.Read(ctx, database); err != nil {
		return err
	}
	_ = timeutil.Sleep(ctx, time.Until(began.Add(shortestSample)))
	stop()
	if running.Wait(); !interrupted {
		m.SampleSeconds = time.Since(began).Seconds()
	}
	m.FileBytes, m.FreeBytes = status.DbSize, new(status.DbSize-status.DbSizeInUse)
	return ctx.Err()
}

// countWrites counts changes until the context ends, and reports whether the watch has ended earlier.
func (m *Measurement) countWrites(ctx context.Context, client *clientv3.Client, from int64) (interrupted bool) {
	m.written = newDirectories()
	selector, watch := m.selector(), stream.Watch{Client: client, Keys: stream.AllKeys, From: from}
	_ = watch.Run(ctx, func(response *etcdserverpb.WatchResponse) bool {
		for _, event := range response.Events {
			if selector.Matches(event.Kv.Key) {
				m.written.of(event.Kv.Key).writes++
			}
		}
		return !response.Canceled
	})
	return ctx.Err() == nil
}

// Result arranges the figures. It also returns to how many parts the prefixes were cut because there were too many, or -1.
func (m *Measurement) Result() (usage task.Usage, cutTo int) {
	usage, now, earlier := m.Usage, m.current, cmp.Or(m.earlier, &counter{directories: newDirectories()})
	cutTo = min(now.levels, earlier.levels)
	t := &tree{prefix: m.Prefix, depth: m.Depth, controlPlanes: slices.Sorted(maps.Keys(now.controlPlanes)), nodes: map[string]*task.PrefixUsage{}}
	slices.Reverse(t.controlPlanes) // One prefix may contain another.
	for _, d := range []*directories{&now.directories, &earlier.directories, &m.written} {
		d.limit(cutTo)
	}
	for name, s := range now.sums {
		t.add(name, func(p *task.PrefixUsage) {
			if p.Keys, p.LiveBytes, p.HistoryBytes = p.Keys+s.keys, p.LiveBytes+s.live, p.HistoryBytes+s.history; m.earlier != nil {
				p.GrowthBytes += s.live
			}
		})
	}
	for name, s := range earlier.sums {
		t.add(name, func(p *task.PrefixUsage) { p.GrowthBytes -= s.live })
	}
	for name, s := range m.written.sums {
		if m.SampleSeconds > 0 {
			t.add(name, func(p *task.PrefixUsage) { p.WritesPerSecond += float64(s.writes) / m.SampleSeconds })
		}
	}
	sortBySize(&t.root)
	usage.Total, usage.Largest, usage.MostRewritten = t.root, []task.KeyUsage{}, []task.KeyUsage{}
	usage.Total.Prefix = task.EscapeKey(m.Prefix)
	for _, r := range now.largest {
		usage.Largest = append(usage.Largest, task.KeyUsage{Key: task.EscapeKey(r.key), Bytes: r.number})
	}
	for _, r := range now.rewritten {
		usage.MostRewritten = append(usage.MostRewritten, task.KeyUsage{Key: task.EscapeKey(r.key), Writes: r.number})
	}
	for manager, writes := range now.managers {
		usage.Managers = append(usage.Managers, task.ManagerUsage{Manager: task.EscapeKey(manager.Manager), Kind: task.EscapeKey(manager.Kind), Writes: writes})
	}
	slices.SortFunc(usage.Managers, func(a, b task.ManagerUsage) int {
		return cmp.Or(cmp.Compare(b.Writes, a.Writes), strings.Compare(a.Manager+a.Kind, b.Manager+b.Kind))
	})
	if usage.Managers = usage.Managers[:min(len(usage.Managers), listed)]; cutTo == mostLevels {
		return usage, -1
	}
	return usage, cutTo
}
