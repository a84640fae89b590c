package past

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Answer is the result of a query.
type Answer struct {
	Changes []task.Change
	// Notes say what was read, and Gaps which changes are unknown.
	Notes  []string
	Gaps   []task.Gap
	Usage  *task.Usage
	Bursts []task.Burst
}

// Send sends the whole answer.
func (a Answer) Send(send Send) {
	for _, note := range a.Notes {
		send(task.Reply{Note: note})
	}
	if a.Usage != nil {
		send(task.Reply{Usage: a.Usage})
	}
	for _, burst := range a.Bursts {
		send(task.Reply{Burst: &burst})
	}
	for _, gap := range a.Gaps {
		send(task.Reply{Gap: &gap})
	}
	for i := range a.Changes {
		send(task.Reply{Change: &a.Changes[i]})
	}
}

// HistoryReader reads the changes of the selected keys from sources that may overlap.
type HistoryReader struct {
	Sources
	Answer
	Query task.Query
	// First is the first revision that is needed.
	First int64
	// Visit can get a change more than once, and in any order. when has only its times.
	Visit func(etcdID string, row snapshot.Row, when task.Change)
	// Unknown has the revisions of the gaps.
	Unknown []Hole
}

// Read visits the changes in all sources.
func (h *HistoryReader) Read(ctx context.Context) (err error) {
	var spans []archive.Span
	if h.Store != nil {
		if spans, err = archive.Spans(ctx, h.Store, h.Cluster); err != nil {
			return err
		}
	}
	if err := h.readArchive(ctx, spans); err != nil {
		return err
	}
	present := archive.Span{First: math.MaxInt64}
	if h.Live != nil {
		if present.EtcdID, present.Last, err = Position(ctx, h.Live); err != nil {
			return err
		}
		present.First = present.Last + 1
	} else if len(spans) > 0 {
		present.EtcdID = spans[len(spans)-1].EtcdID
	}
	for _, hole := range holesBetween(append(spans, present)) {
		if hole.First = max(hole.First, h.First); h.overlaps(hole.after, hole.Before) {
			if err := h.fill(ctx, hole, present.EtcdID); err != nil {
				return err
			}
		}
	}
	return nil
}

// add visits a change if it is selected. when has its time, or the limits of its time.
func (h *HistoryReader) add(etcdID string, row snapshot.Row, when task.Change) {
	when.Time, when.After, when.Before = roundUp(when.Time), when.After.Truncate(time.Millisecond), roundUp(when.Before)
	if row.Revision >= h.First && h.Query.Selector.Matches(row.KV.Key) && h.overlaps(cmp.Or(when.Time, when.After), cmp.Or(when.Time, when.Before)) {
		h.Visit(etcdID, row, when)
	}
}

func (h *HistoryReader) addGap(unknown Hole) {
	h.Gaps, h.Unknown = append(h.Gaps, unknown.Gap()), append(h.Unknown, unknown)
}

// roundUp rounds to the precision in which times are shown, so that the state at a shown time includes its change.
func roundUp(at time.Time) time.Time {
	return at.Add(time.Millisecond - 1).Truncate(time.Millisecond)
}

// overlaps reports whether a period overlaps with the query's. A zero time is no limit.
func (h *HistoryReader) overlaps(from, until time.Time) bool {
	return (until.IsZero() || !roundUp(until).Before(h.Query.From.Time)) && (h.Query.To.Time.IsZero() || !from.After(h.Query.To.Time))
}

func (h *HistoryReader) readArchive(ctx context.Context, spans []archive.Span) error {
	for _, span := range spans {
		// A span also has the changes that were written while its base backup was taken, before its start.
		if !h.overlaps(time.Time{}, span.Until) {
			continue
		}
		if h.overlaps(span.From, span.Until) {
			h.Notes = append(h.Notes, fmt.Sprintf("Read the archive, which covers %s to %s", human.Time(span.From), human.Time(span.Until)))
		}
		since := h.Query.From.Time.Add(-time.Millisecond)
		err := span.Since(h.First).Rows(ctx, h.Store, h.Identities, since, h.Query.To.Time, func(row snapshot.Row, at archive.Timing) {
			if at.Earliest.IsZero() {
				h.add(span.EtcdID, row, task.Change{Time: at.Received})
			} else {
				h.add(span.EtcdID, row, task.Change{After: at.Earliest, Before: at.Received})
			}
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// fill reads the revisions of a hole, and reports those that no source has.
func (h *HistoryReader) fill(ctx context.Context, hole Hole, liveID string) (err error) {
	if hole.Replaced {
		h.addGap(hole)
	}
	if h.Live != nil && hole.etcdID == liveID && hole.First <= hole.Last {
		if hole.Last, err = h.readLive(ctx, hole); err != nil {
			return err
		}
	}
	if hole.Replaced || hole.First > hole.Last {
		return nil
	}
	// Each backup has to be downloaded, so those from before the archive are read only for a period that reaches back to them.
	beforeArchive := hole.after.IsZero() && !hole.Before.IsZero()
	askedFor := !h.Query.From.Time.IsZero() || !h.Query.To.Time.IsZero() && h.Query.To.Time.Before(hole.Before)
	if h.Store != nil && (!beforeArchive || askedFor) {
		if hole, err = h.readBackups(ctx, hole); err != nil {
			return err
		}
	}
	if hole.First <= hole.Last && h.overlaps(hole.after, hole.Before) {
		h.addGap(hole)
	}
	return nil
}

// readLive reads the end of a hole, and returns the last revision that is compacted.
func (h *HistoryReader) readLive(ctx context.Context, hole Hole) (compacted int64, err error) {
	first, err := h.liveRows(ctx, h.Query.Selector, hole.First, hole.Last, func(row snapshot.Row) {
		h.add(hole.etcdID, row, task.Change{After: hole.after, Before: hole.Before})
	})
	if err != nil {
		return 0, err
	}
	if first <= hole.Last {
		h.Notes = append(h.Notes, fmt.Sprintf("Read revisions %d to %d from the live cluster, which does not record times", first, hole.Last))
	}
	return min(first-1, hole.Last), nil
}

// readBackups reads a hole from its start, and returns the part after the last backup.
func (h *HistoryReader) readBackups(ctx context.Context, rest Hole) (Hole, error) {
	backups, err := h.backups(ctx)
	if err != nil {
		return rest, err
	}
	for _, m := range backups {
		if rest.First > rest.Last || m.State.Revision < rest.First || !rest.after.IsZero() && m.Ended.Before(rest.after) {
			continue
		}
		if h.overlaps(rest.after, m.Ended) {
			compacted, err := snapshot.Scan(ctx, h.Store, m, h.Identities, h.Scratch, func(row snapshot.Row) {
				if rest.First <= row.Revision && row.Revision <= rest.Last {
					h.add(m.Cluster.EtcdID, row, task.Change{After: rest.after, Before: m.Ended})
				}
			})
			if err != nil {
				return rest, err
			}
			h.Notes = append(h.Notes, fmt.Sprintf("Read the backup %s, which has all changes from revision %d to %d, and the last value of each key before",
				m.Name, compacted+1, m.State.Revision))
			if compacted >= rest.First {
				h.addGap(Hole{First: rest.First, Last: min(compacted, rest.Last), after: rest.after, Before: m.Ended})
			}
		}
		rest.First, rest.after = m.State.Revision+1, m.Begun
	}
	return rest, nil
}
