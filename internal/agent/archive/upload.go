package archive

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

const (
	// leaseLimit is how long the cluster may take to tell of the leases of a segment.
	leaseLimit = 5 * time.Second
	// leaseQueries is how many leases are queried in parallel. Each query waits for the leader to apply its pending writes.
	leaseQueries = 32
	// mostBehind is how far an archiver is behind at most if what it receives counts as made at that moment, beside two looks at the cluster.
	mostBehind = time.Minute
)

// batch is a segment that is not stored yet.
type batch struct {
	first, last int64
	until       time.Time
	behindSince time.Time
	lateSince   time.Time
	lateLast    int64
	term        uint64
	shape       string
	events      int64
	leases      []int64
	writer      *writer
}

func (b *batch) empty() bool { return b.last < b.first }

// newBatch also asks again for the leases of which the cluster could not tell.
func (r *run) newBatch() *batch {
	b := &batch{first: r.position.revision + 1, leases: r.unknown, writer: newWriter()}
	r.unknown = nil
	r.noteBehind(b)
	return b
}

// noteBehind has a batch say since when the archiver is behind, if it is. That may have begun after the batch: on a node without a network, neither the
// cluster nor the store answers, and the batch is kept until both do.
func (r *run) noteBehind(b *batch) {
	// Without the monotonic clock, which stands still while a machine sleeps: the other one dates what is received.
	now := time.Now().Round(0)
	isBehind := func() bool { return now.Sub(r.confirmed) > mostBehind+2*r.a.options.FlushEvery }
	if !b.behindSince.IsZero() || !isBehind() {
		return
	}
	// More may have been received since the cluster was last asked.
	if r.resolveAnswers(); isBehind() {
		b.behindSince = r.confirmed.UTC().Round(0)
	}
}

// noteLate marks a revision that may have been written while no watch was open. That is possible until a query of the cluster confirms that
// the new watch has caught up.
func (r *run) noteLate(b *batch, revision int64) {
	if !r.confirmed.Before(r.opened) {
		return
	}
	if r.resolveAnswers(); r.confirmed.Before(r.opened) {
		b.lateSince, b.lateLast = cmp.Or(b.lateSince, r.confirmed.UTC().Round(0)), revision
	}
}

// add takes a whole revision.
func (b *batch) add(p pending, received time.Time) error {
	b.events += p.events
	if err := b.writer.revision(p.revision, received); err != nil {
		return err
	}
	return b.writer.write(p.rows)
}

// seal says what it ends with.
func (b *batch) seal(at position, confirmed time.Time) {
	b.last, b.shape, b.term, b.until = at.revision, at.shape, at.term, at.received
	if confirmed.After(b.until) {
		b.until = confirmed
	}
	b.until = b.until.UTC().Round(0)
}

// upload stores a segment, and tries again until the context ends.
func (r *run) upload(ctx context.Context, b *batch) uploaded {
	out := uploaded{batch: b, object: segmentObject(r.cluster, r.history, b.first, b.last, b.until)}
	if !b.behindSince.IsZero() && b.last >= b.first { // A listing then shows which times cannot be restored.
		out.object += "-" + b.behindSince.Format(moment)
	}
	out.unknown, out.err = r.writeLeases(ctx, b)
	if out.err != nil {
		return out
	}
	head, content, err := b.writer.seal(header{
		Operator: r.a.options.Operator, Cluster: r.cluster, History: r.history, First: b.first, Last: b.last, Until: b.until, BehindSince: b.behindSince,
		LateSince: b.lateSince, LateLast: b.lateLast, RaftTerm: b.term, Shape: b.shape, Events: b.events, Recipients: r.a.options.Recipients,
	}, r.a.recipients)
	if err != nil {
		out.err = err
		return out
	}
	out.size = int64(len(head) + len(content))
	// A store's client may retry for minutes before it returns an error.
	slow := time.AfterFunc(stallLimit, func() {
		r.a.setProblem(problemStoring, fmt.Errorf("%s has not accepted an upload for %s", r.a.store, stallLimit))
	})
	backoff := newBackoff()
	for {
		out.err = r.a.store.Put(ctx, out.object, io.MultiReader(bytes.NewReader(head), bytes.NewReader(content)))
		slow.Stop()
		if errors.Is(out.err, objectstore.ErrExists) {
			// The answer to an earlier try may have been lost.
			existing, err := r.a.store.Stat(ctx, out.object)
			switch {
			case err != nil:
				out.err = err
			case existing.Size == out.size:
				out.err = nil
			default:
				out.err = fmt.Errorf("%w: %w, with different content", ErrDiverged, out.err)
				return out
			}
		}
		r.a.setProblem(problemStoring, out.err)
		if out.err == nil || ctx.Err() != nil {
			return out
		}
		_ = timeutil.Sleep(ctx, backoff.Step())
	}
}

// writeLeases asks for the TTL of the leases that were first seen in a segment. The TTL of a lease that is gone by now is 0.
func (r *run) writeLeases(ctx context.Context, b *batch) (unknown []int64, err error) {
	if b.empty() {
		return b.leases, nil // The next upload deletes this segment.
	}
	ctx, cancel := context.WithTimeout(ctx, leaseLimit)
	defer cancel()
	leases := make([]*clientv3.LeaseTimeToLiveResponse, len(b.leases))
	var queries errgroup.Group
	queries.SetLimit(leaseQueries)
	for n := 0; n < len(b.leases) && ctx.Err() == nil; n++ {
		queries.Go(func() (err error) {
			leases[n], err = r.a.client.TimeToLive(ctx, clientv3.LeaseID(b.leases[n]))
			return err
		})
	}
	_ = queries.Wait() // The next segment retries the queries that failed.
	for n, id := range b.leases {
		if leases[n] == nil {
			unknown = append(unknown, id)
		} else if err := b.writer.lease(id, leases[n].GrantedTTL); err != nil {
			return nil, err
		}
	}
	return unknown, nil
}

// uploader is the part of a run that writes segments to the store, one at a time.
type uploader struct {
	// batch collects the next segment.
	batch               *batch
	uploading, flushDue bool
	uploads             chan uploaded
	// unknown are the leases whose TTL the cluster has not reported yet.
	unknown []int64
	// flushed is the last revision in the store, and stored the end time of the last segment. idle is the name of that segment if it is empty.
	flushed int64
	stored  time.Time
	idle    string
	// fresh is set while the history has no segment.
	fresh bool
}

type uploaded struct {
	batch *batch
	size  int64
	// unknown are leases of which the cluster could not tell.
	unknown []int64
	object  string
	err     error
}

// full is whether no more is held: there is a whole segment, and another one is being stored.
func (r *run) full() bool {
	return r.uploading && r.batch != nil && r.batch.writer.size >= r.a.options.FlushBytes
}

// flush hands a segment over to be stored, if it is time for it and no other one is being stored. It leaves out the pending revision.
func (r *run) flush() {
	b := r.batch
	if b == nil || r.uploading || (!r.flushDue && b.writer.size < r.a.options.FlushBytes) {
		return
	}
	b.seal(r.position, r.confirmed)
	r.batch, r.flushDue, r.uploading = nil, false, true
	r.starting.Go(func() { r.uploads <- r.upload(r.storing, b) })
}

func (r *run) uploaded(u uploaded) error {
	r.uploading = false
	if u.err != nil {
		return u.err
	}
	r.unknown = append(r.unknown, u.unknown...)
	r.unknown = r.unknown[max(0, len(r.unknown)-maxLeases):]
	if r.idle != "" {
		// The new mark says the same. The old one does no harm if it stays.
		_ = r.a.store.Delete(r.storing, r.idle)
	}
	r.idle = ""
	if u.batch.empty() {
		r.idle = u.object
	}
	now := time.Now()
	r.flushed, r.stored, r.fresh = u.batch.last, u.batch.until, false
	r.sinceBase += u.size
	// Nothing may have been read in the meantime.
	r.lastMessage = now
	r.a.note(func(s *Status) {
		s.Flushed, s.Segments, s.Bytes = now, s.Segments+1, s.Bytes+u.size
		if !u.batch.empty() { // An empty segment is deleted by the next upload.
			r.a.probed[1] = u.object
		}
	})
	r.resolveAnswers()
	if r.nextBase != nil {
		r.adoptNext()
	}
	return nil
}
