package past

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// LiveCopy keeps a snapshot of the live cluster, because an undelete reads the history several times. The zero value has none yet.
type LiveCopy struct {
	database *snapshot.Copy
	// revision is the last one that the snapshot is known to have.
	revision int64
}

// Close deletes the snapshot.
func (c *LiveCopy) Close() {
	if c.database != nil {
		_ = c.database.Close()
	}
	*c = LiveCopy{}
}

// liveRows visits at least the selected changes in the revisions first to last. It returns the first revision that was not compacted.
func (s Sources) liveRows(ctx context.Context, selector task.Selector, first, last int64, visit func(snapshot.Row)) (int64, error) {
	if s.LiveCopy == nil {
		s.LiveCopy = &LiveCopy{}
		defer s.LiveCopy.Close()
	}
	if s.LiveCopy.database != nil && s.LiveCopy.revision >= first {
		return s.snapshotRows(ctx, selector, first, last, visit)
	}
	// Each watch costs a login and a scan of the backlog, so there is only one.
	watch := stream.Watch{Client: s.Live, Keys: covering(rangesOf(selector)), From: first}
	var retained int64
	var copied bool
	err := stream.Read(ctx, &watch, s.Memory, func(*stream.Backlog, error) (err error) {
		retained, err = watchLive(ctx, watch, last, visit)
		return err
	}, func(size int64) (bool, error) {
		err := s.copyLive(ctx, size, last)
		copied = err == nil
		return copied, err
	})
	switch {
	case errors.Is(err, snapshot.ErrNoScratch):
		return 0, fmt.Errorf("reading the cluster's history: %w. Select fewer keys, free up space, or choose another node with spec.backup.agent.nodeSelector", err)
	case err != nil:
		return 0, fmt.Errorf("reading the cluster's history: %w", err)
	case copied:
		return s.snapshotRows(ctx, selector, first, last, visit)
	case retained > first && retained <= last:
		return s.liveRows(ctx, selector, retained, last, visit)
	}
	return retained, nil
}

// covering returns one range that contains all others.
func covering(ranges []stream.Range) (all stream.Range) {
	for i, r := range ranges {
		end := cmp.Or(r.End, r.Start+"\x00")
		if i == 0 || r.Start < all.Start {
			all.Start = r.Start
		}
		if all.End != stream.AllKeys.End && (end > all.End || end == stream.AllKeys.End) {
			all.End = end
		}
	}
	return all
}

// snapshotRows is like liveRows, but starts with the snapshot of the member.
func (s Sources) snapshotRows(ctx context.Context, selector task.Selector, first, last int64, visit func(snapshot.Row)) (int64, error) {
	first, copied := max(first, s.LiveCopy.database.Compacted), min(last, s.LiveCopy.revision)
	err := s.LiveCopy.database.RowsFrom(ctx, first, func(row snapshot.Row) {
		if row.Revision <= copied {
			visit(row)
		}
	})
	if err != nil || copied == last {
		return first, err
	}
	next, err := s.liveRows(ctx, selector, copied+1, last, visit)
	if next > copied+1 {
		return next, err
	}
	return first, err
}

// copyLive downloads a snapshot of a member that has the revision last.
func (s Sources) copyLive(ctx context.Context, size, last int64) error {
	s.LiveCopy.Close()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stalled := time.AfterFunc(2*RequestTimeout, cancel)
	defer stalled.Stop()
	database, err := snapshot.Space{Directory: s.Scratch}.CopyMember(ctx, s.Live, size, func() { stalled.Reset(2 * RequestTimeout) })
	if err == nil {
		*s.LiveCopy = LiveCopy{database, last}
	}
	return err
}
