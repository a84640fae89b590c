package archive

import (
	"context"
	"errors"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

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
func (r Recovery) Rows(ctx context.Context, s objectstore.Store, identities string, visit func(row snapshot.Row, received time.Time)) error {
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
				visit(snapshot.Row{Revision: current.revision, Deleted: next.mark == tombstoneMark, KV: &kv}, current.received)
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

// Rows visits the changes that the archiver received between two times. A zero time is no limit. Segments outside of the range are not read.
func (p Span) Rows(ctx context.Context, s objectstore.Store, identities string, since, until time.Time, visit func(snapshot.Row, time.Time)) error {
	r := p.recovery
	if last := slices.IndexFunc(r.segments, func(seg segment) bool { return seg.until.After(until) }); last >= 0 && !until.IsZero() {
		r.segments = r.segments[:last+1]
	}
	r.segments = slices.DeleteFunc(slices.Clone(r.segments), func(seg segment) bool { return seg.until.Before(since) })
	return r.Rows(ctx, s, identities, func(row snapshot.Row, received time.Time) {
		if !received.Before(since) && (until.IsZero() || !received.After(until)) {
			visit(row, received)
		}
	})
}
