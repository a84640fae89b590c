package archive

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// LagError reports a time that cannot be mapped to a revision, because the archiver received the changes around it late.
type LagError struct {
	Since, Until time.Time
	// Revision is the last one that is known to precede the time.
	Revision int64
}

func (e *LagError) Error() string {
	return fmt.Sprintf("%s: the archiver lagged from %s until %s, so the times of the changes in between are unknown; "+
		"choose an earlier or later time, or revision %d, the last one before that period",
		ErrUnrecoverable, e.Since.Format(time.RFC3339), e.Until.Format(time.RFC3339), e.Revision)
}

// Unwrap makes it an [ErrUnrecoverable].
func (e *LagError) Unwrap() error { return ErrUnrecoverable }

// Timing is when a change was written.
type Timing struct {
	// Received is when the archiver received it. If that was late, it was written between Earliest and then.
	Earliest, Received time.Time
}

// earliest returns the time after which a revision was written, or zero if it was received without delay.
func (h header) earliest(revision record) time.Time {
	switch {
	case revision.revision <= h.LateLast:
		return h.LateSince
	case revision.received.After(h.BehindSince):
		return h.BehindSince
	}
	return time.Time{}
}

// Revision returns the revision that a recovery leads to. It reads at most the last segment.
func (r Recovery) Revision(ctx context.Context, s objectstore.Store, identities string) (int64, error) {
	if r.Target.Revision != 0 {
		return r.Target.Revision, nil
	}
	if r.Target.Time.IsZero() || len(r.segments) == 0 || !r.segments[len(r.segments)-1].until.After(r.Target.Time) {
		return r.Last, nil
	}
	r.segments = r.segments[len(r.segments)-1:]
	revision, beyond := r.segments[0].first-1, false
	err := r.fetchAll(ctx, s, func(seg segment, h header, content []byte) error {
		return refusedUnlessUnrecoverable(s, seg, r.read(h, content, identities, func(next record) error {
			if beyond = beyond || next.mark == revisionMark && next.received.After(r.Target.Time); next.mark == revisionMark && !beyond {
				revision = next.revision
			}
			return nil
		}))
	})
	return max(revision, r.Base.State.LastRevision), err
}

// Rows visits the changes in the segments of a recovery, in order. They may overlap with the base, and continue beyond the target.
func (r Recovery) Rows(ctx context.Context, s objectstore.Store, identities string, visit func(snapshot.Row, Timing)) error {
	var kv mvccpb.KeyValue
	var current record
	done := int64(0) // The segments of two archivers may overlap.
	return r.fetchAll(ctx, s, func(seg segment, h header, content []byte) error {
		err := h.read(content, identities, func(next record) error {
			switch {
			case next.mark == revisionMark:
				current = next
			case next.mark != leaseMark && current.revision > done:
				if err := snapshot.ReadRow(next.row, &kv); err != nil {
					return err
				}
				visit(snapshot.Row{Revision: current.revision, Deleted: next.mark == tombstoneMark, KV: &kv}, Timing{h.earliest(current), current.received})
			}
			return nil
		})
		done = max(done, seg.last)
		return refusedUnlessUnrecoverable(s, seg, err)
	})
}

func refusedUnlessUnrecoverable(s objectstore.Store, seg segment, err error) error {
	if err == nil || errors.Is(err, ErrUnrecoverable) {
		return err
	}
	return refused(s, seg.object, err)
}

// Span is a range of revisions whose changes are all archived. It is empty if Last is below First.
type Span struct {
	EtcdID      string
	First, Last int64
	From, Until time.Time

	recovery Recovery
}

// Spans lists the archived changes of a cluster, the oldest first. It reads no segment.
func Spans(ctx context.Context, s objectstore.Store, c snapshot.Cluster) ([]Span, error) {
	all, err := list(ctx, s, c)
	if err != nil {
		return nil, err
	}
	var spans []Span
	for _, h := range all {
		if c.EtcdID, err = etcdIDOf(ctx, s, c, h); err != nil {
			return nil, err
		}
		reached := int64(-1)
		for _, b := range h.bases {
			if b.revision <= reached || c.EtcdID == "" {
				continue
			}
			chain := h.chain(b)
			reached = chain.last
			spans = append(spans, Span{
				EtcdID: c.EtcdID, First: b.revision + 1, Last: chain.last, From: b.ended, Until: chain.until,
				recovery: Recovery{History: h.name, Base: snapshot.Manifest{Cluster: c}, segments: chain.segments},
			})
		}
	}
	return spans, nil
}

// Since returns the span without the segments that end before a revision.
func (p Span) Since(revision int64) Span {
	p.recovery.segments = slices.DeleteFunc(slices.Clone(p.recovery.segments), func(seg segment) bool { return seg.last < revision })
	return p
}

// Rows visits at least the changes that were written between two times. A zero time is no limit. It skips the segments that cannot have one.
func (p Span) Rows(ctx context.Context, s objectstore.Store, identities string, since, until time.Time, visit func(snapshot.Row, Timing)) error {
	r := p.recovery
	rest := slices.DeleteFunc(slices.Clone(r.segments), func(seg segment) bool { return seg.until.Before(since) })
	count := len(rest)
	if last := slices.IndexFunc(rest, func(seg segment) bool { return seg.until.After(until) }); last >= 0 && !until.IsZero() {
		count = last + 1
	}
	// A backlog can fill several segments that were stored long after the period.
	for backlog := true; backlog && len(rest) > 0; count = 1 {
		r.segments, rest = rest[:count], rest[count:]
		err := r.Rows(ctx, s, identities, func(row snapshot.Row, at Timing) {
			backlog = !at.Earliest.IsZero() && !at.Earliest.After(until)
			visit(row, at)
		})
		if err != nil {
			return err
		}
	}
	return nil
}
