package past

import (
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
	needsSnapshot, err := stream.NeedsSnapshot(ctx, s.Live, first, last)
	if err != nil {
		return 0, fmt.Errorf("reading from the cluster: %w", err)
	}
	if needsSnapshot {
		return s.snapshotRows(ctx, selector, first, last, visit)
	}
	for _, r := range rangesOf(selector) {
		if first, err = watchLive(ctx, s.Live, r, first, last, visit); err != nil {
			return 0, err
		}
	}
	return first, nil
}

// snapshotRows is like liveRows, but starts with a snapshot of the member.
func (s Sources) snapshotRows(ctx context.Context, selector task.Selector, first, last int64, visit func(snapshot.Row)) (int64, error) {
	if s.LiveCopy == nil {
		s.LiveCopy = &LiveCopy{}
		defer s.LiveCopy.Close()
	}
	if s.LiveCopy.revision < first {
		if err := s.copyLive(ctx, last); err != nil {
			return 0, fmt.Errorf("reading the cluster's history from a snapshot: %w", err)
		}
	}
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

// copyLive downloads a snapshot of a member that has a revision. There is no fallback to a watch, which could stall that member.
func (s Sources) copyLive(ctx context.Context, revision int64) error {
	s.LiveCopy.Close()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stalled := time.AfterFunc(2*RequestTimeout, cancel)
	defer stalled.Stop()
	database, err := snapshot.Space{Directory: s.Scratch}.CopyMember(ctx, s.Live, func() { stalled.Reset(2 * RequestTimeout) })
	if errors.Is(err, snapshot.ErrNoScratch) {
		return fmt.Errorf("%w; free up space, or choose another node with spec.backup.agent.nodeSelector", err)
	}
	if err == nil {
		*s.LiveCopy = LiveCopy{database, revision}
	}
	return err
}
