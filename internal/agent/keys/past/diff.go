package past

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/keyscan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Up to fewKeys selected keys, reading them twice costs less than a watch. At most maxChanged keys are read one by one.
const fewKeys, maxChanged = 1000, 5000

// Send receives an answer piece by piece. Notes and gaps precede the changes.
type Send func(task.Reply)

// Get sends the selected keys at a point, in their order.
func (s Sources) Get(ctx context.Context, query task.Query, send Send) error {
	s.Approximate = true
	at, err := s.locate(ctx, query.From)
	if err != nil {
		return err
	}
	scope, keys := Scope{Selector: query.Selector}, s.newTable()
	defer keys.close()
	if !at.isLive() {
		if err := s.read(ctx, scope, keys.target(at)); err != nil {
			return err
		}
	}
	Answer{Notes: []string{"Read " + at.String()}, Gaps: at.gaps}.Send(send)
	return s.eachKey(ctx, scope, at, keys, func(c task.Change) { send(task.Reply{Change: &c}) })
}

// Diff sends the selected keys that differ between two points, and the gaps of the archive between them.
func (s Sources) Diff(ctx context.Context, query task.Query, send Send) error {
	existed, err := s.Compare(ctx, Scope{Selector: query.Selector}, query, send)
	if err == nil && !existed {
		send(task.Reply{Note: "Warning: no key matched at either point; check the key or the prefix, or add --in for a Kubernetes object"})
	}
	return err
}

// comparison has two states. Those of the live cluster at the second point are not in a table, but read when they are needed.
type comparison struct {
	from, to      *origin
	before, after *table
	scope         Scope
	// narrowed reports that the scope has only the changed keys of a larger selection.
	narrowed bool
}

// Compare is like [Sources.Diff] for a scope, with further notes. It also reports whether any key existed at one of the points.
func (s Sources) Compare(ctx context.Context, scope Scope, query task.Query, send Send, notes ...string) (existed bool, err error) {
	s.Approximate = true
	c := comparison{before: s.newTable(), after: s.newTable()}
	closeTables := func() { c.before.close(); c.after.close() }
	defer closeTables()
	err = retryCompacted(func() error {
		closeTables()
		c = comparison{before: s.newTable(), after: s.newTable(), scope: scope}
		return s.load(ctx, &c, query)
	})
	if err != nil {
		return false, err
	}
	if c.from.isLive() && c.to.isLive() {
		s.Store = nil // The cluster has all changes in between.
	}
	gaps, err := s.gapsBetween(ctx, c.from.revision, c.to.revision)
	if err != nil {
		return false, err
	}
	notes = slices.Insert(notes, 0, fmt.Sprintf("Compared %s with %s", c.from, c.to))
	Answer{Notes: notes, Gaps: slices.Concat(c.from.gaps, c.to.gaps, gaps)}.Send(send)
	old := newKeyCursor(c.before)
	existed = c.narrowed || old.valid
	removeNext := func() {
		send(task.Reply{Change: &task.Change{Kind: task.Remove, Key: old.Key, Previous: old.Value}})
		old.next()
	}
	err = s.eachKey(ctx, c.scope, c.to, c.after, func(is task.Change) {
		for existed = true; old.valid && bytes.Compare(old.Key, is.Key) < 0; {
			removeNext()
		}
		if is.Kind = task.Create; old.valid && bytes.Equal(old.Key, is.Key) {
			is.Kind, is.Previous = task.Update, old.Value
			old.next()
		}
		if old.err() == nil && (is.Kind == task.Create || !bytes.Equal(is.Previous, is.Value)) {
			send(task.Reply{Change: new(is)})
		}
	})
	for err == nil && old.valid {
		removeNext()
	}
	return existed, cmp.Or(err, old.err())
}

// load locates both points and fills the tables. What both need from the store is read once.
func (s Sources) load(ctx context.Context, c *comparison, query task.Query) (err error) {
	if c.from, err = s.locate(ctx, query.From); err != nil {
		return err
	}
	if c.to, err = s.locate(ctx, query.To); err != nil {
		return err
	}
	before, after := c.before.target(c.from), c.after.target(c.to)
	switch {
	case c.from.leadsTo(c.to):
		return s.read(ctx, c.scope, before, after)
	case c.to.leadsTo(c.from):
		return s.read(ctx, c.scope, after, before)
	case c.from.isLive() && c.to.isLive() && c.scope.Keep == nil:
		keys, err := s.changedKeys(ctx, c.scope.Selector, min(c.from.revision, c.to.revision), max(c.from.revision, c.to.revision))
		if c.narrowed = err == nil; c.narrowed { // Otherwise all keys are compared, which needs no watch.
			c.scope.Selector = task.Selector{Keys: keys}
		}
	}
	if err := s.read(ctx, c.scope, before); err != nil {
		return err
	}
	if c.to.isLive() { // Reading the first point may have taken long.
		_, err = s.fromLive(ctx, c.to.revision)
		return err
	}
	return s.read(ctx, c.scope, after)
}

var errScanIsCheaper = errors.New("comparing all keys costs less than finding the changed ones")

// changedKeys returns the selected keys that were written after one revision, up to another one. It fails unless
// they are a small part of the selection, and the member can afford the watch.
func (s Sources) changedKeys(ctx context.Context, selector task.Selector, after, last int64) ([]string, error) {
	ranges, selected := rangesOf(selector), 0
	for _, r := range ranges {
		counted, err := Get(ctx, s.Live, r.Start, clientv3.WithRange(r.End), clientv3.WithRev(last), clientv3.WithCountOnly())
		if err != nil {
			return nil, err
		}
		selected += int(counted.Count)
	}
	if selected <= fewKeys {
		return nil, errScanIsCheaper
	}
	if after == last {
		return nil, nil
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	changed, limit := map[string]bool{}, min(selected/keyscan.FewPageKeys, maxChanged)
	watch := stream.Watch{Client: s.Live, Keys: covering(ranges), From: after + 1}
	err := stream.Read(ctx, &watch, s.Memory, func(*stream.Backlog, error) error {
		_, err := watchLive(ctx, watch, last, func(row snapshot.Row) {
			if len(changed) > limit {
				cancel()
			} else if selector.Matches(row.KV.Key) {
				changed[string(row.KV.Key)] = true
			}
		})
		return cmp.Or(err, ctx.Err())
	}, func(int64) (bool, error) { return true, errScanIsCheaper })
	if err == nil { // The watch has missed nothing if the earlier revision is still not compacted.
		_, err = s.fromLive(ctx, after)
	}
	return slices.Collect(maps.Keys(changed)), err
}

// gapsBetween returns the gaps of the archive between two revisions.
func (s Sources) gapsBetween(ctx context.Context, a, b int64) (gaps []task.Gap, err error) {
	if s.Store == nil {
		return nil, nil
	}
	spans, err := archive.Spans(ctx, s.Store, s.Cluster)
	for _, h := range holesBetween(spans) {
		if !h.after.IsZero() && h.First <= max(a, b) && h.Last > min(a, b) {
			gaps = append(gaps, h.Gap())
		}
	}
	return gaps, err
}
