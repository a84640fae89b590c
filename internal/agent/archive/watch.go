package archive

import (
	"errors"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
)

// pending is a revision of which there may be more to come.
type pending struct {
	revision int64
	rows     []byte
	events   int64
	shape    fingerprint
	leases   []int64
}

// take adds what came over the stream. An error says that the history cannot be continued.
func (r *run) take(m stream.Message) error {
	if errors.Is(m.Err, stream.ErrReopen) {
		r.reopenSoon()
		return nil
	}
	if m.Err != nil {
		r.reopenLater(m.Err)
		return nil //nolint:nilerr // It is told by the status, and tried again.
	}
	w := m.Response
	if r.lastMessage = m.Received; w == nil {
		return r.wait(m)
	}
	if id := fmt.Sprintf("%x", w.Header.GetClusterId()); id != r.cluster.EtcdID {
		return fmt.Errorf("%w: its etcd cluster ID is %s instead of %s", errReplaced, id, r.cluster.EtcdID)
	}
	if w.CompactRevision > 0 {
		return fmt.Errorf("%w: it is compacted up to %d, but the archive needs %d and later", ErrCompacted, w.CompactRevision, r.position.revision)
	}
	if w.Canceled {
		r.reopenLater(errors.New("etcd canceled the watch: " + w.CancelReason))
		return nil
	}
	if err := r.noteSource(m); err != nil {
		return err
	}
	for _, e := range w.Events {
		if err := r.event(e, m.Received); err != nil {
			return err
		}
	}
	if len(w.Events) > 0 && !w.Fragment {
		if err := r.complete(m.Received); err != nil {
			return err
		}
	}
	r.streamWait = newBackoff()
	r.a.setProblem(problemWatching, nil)
	return nil
}

func (r *run) event(e *mvccpb.Event, received time.Time) error {
	revision := e.Kv.ModRevision
	if r.pending.revision != 0 && r.pending.revision != revision {
		if err := r.complete(received); err != nil {
			return err
		}
	}
	first := r.position.revision + 1
	if r.position.shape == "" || !r.verified {
		first--
	}
	switch {
	case revision < first && r.pending.revision == 0:
		return nil
	case !r.verified && revision > r.position.revision:
		return fmt.Errorf("%w: it has no revision %d, which is archived", ErrDiverged, r.position.revision)
	case revision > r.position.revision+1:
		return fmt.Errorf("%w: %d comes after %d", ErrGap, revision, r.position.revision)
	}
	mark := byte(putMark)
	if e.Type == mvccpb.Event_DELETE {
		mark = tombstoneMark
	}
	p := &r.pending
	if p.revision == 0 {
		p.revision, p.shape = revision, newFingerprint()
	}
	r.scratch = encodeRow(r.scratch[:0], e)
	p.rows = appendRow(p.rows, mark, r.scratch)
	p.shape.add(e)
	p.events++
	if id := e.Kv.Lease; id != 0 && !r.seen[id] {
		p.leases = append(p.leases, id)
	}
	return nil
}

// complete takes a whole revision: that of the position, by which it is known again, or the next one.
func (r *run) complete(received time.Time) error {
	p := r.pending
	if p.revision == 0 {
		return nil
	}
	r.pending = pending{}
	if cap(p.rows) <= 1<<20 {
		r.pending.rows = p.rows[:0]
	}
	shape := p.shape.String()
	if p.revision == r.position.revision {
		if !r.verified && r.position.shape != shape {
			return fmt.Errorf("%w: its revision %d differs from the archived one", ErrDiverged, p.revision)
		}
		r.position.shape, r.verified = shape, true
		r.resolveAnswers()
		return nil
	}
	if r.batch == nil {
		r.batch = r.newBatch()
	}
	r.noteBehind(r.batch) // Before the position says that this revision was received.
	r.noteLate(r.batch, p.revision)
	r.position = position{revision: p.revision, shape: shape, term: r.position.term, received: received}
	for _, id := range p.leases {
		if r.seen[id] {
			continue
		}
		if len(r.seen) == maxLeases {
			clear(r.seen)
		}
		r.seen[id] = true
		if ttl, known := r.leaseTTLs[id]; !known {
			r.batch.leases = append(r.batch.leases, id)
		} else if err := r.batch.writer.lease(id, ttl); err != nil {
			return err
		}
	}
	return r.batch.add(p, received)
}

// receiver is the part of a run that watches the cluster.
type receiver struct {
	stream      *stream.Stream
	streamWait  wait.Backoff
	reopen      <-chan time.Time
	opened      time.Time
	lastMessage time.Time
	// position is the last revision that was received completely. Until it is verified on a new stream, that stream may be from another cluster.
	position position
	verified bool
	// intact is set if the last stream had verified the position, and the cluster has not failed since.
	intact  bool
	pending pending
	scratch []byte
	// seen are the leases whose TTL is stored, or about to be.
	seen map[int64]bool
}

// position is a revision and by what it is known again.
type position struct {
	revision int64
	shape    string
	term     uint64
	received time.Time
}

// open begins to watch at the position itself, by which it is seen whether the cluster's data continues it. An archive that is
// current continues after it instead, unless the last stream has failed: that revision may be too large for a watch.
func (r *run) open() {
	from := r.position.revision
	if r.intact && r.a.Status().ClusterRevision <= from {
		from++
	} else {
		// Whatever follows a base directly is taken for its continuation.
		r.verified = r.position.shape == ""
	}
	r.reopen, r.pending, r.intact = nil, pending{}, false
	r.opened, r.lastMessage = time.Now(), time.Now()
	r.allowed, r.noSnapshot = 0, nil
	r.stream = stream.CatchUp(r.work, &r.starting, r.a.client, r.position.revision, from, r.a.options.Snapshots)
}

// reopenLater has the stream opened again after a while.
func (r *run) reopenLater(err error) {
	r.stream.Close()
	r.stream, r.pending = nil, pending{}
	// The cluster may have lost its quorum. Store the received revisions now, since a restore may need them before the next flush.
	r.flushDue = r.batch != nil
	r.reopen = time.After(r.streamWait.Step())
	r.setProblem(problemWatching, fmt.Errorf("watching the cluster %s/%s from revision %d: %w", r.cluster.Namespace, r.cluster.Name, r.position.revision, err))
}

// stalled is whether the stream sends nothing, although it is known that there is something.
func (r *run) stalled(now time.Time) bool {
	return len(r.answers) > 0 && r.answers[0].revision > r.position.revision && now.Sub(r.answers[0].at) > stallLimit &&
		now.Sub(r.lastMessage) > stallLimit && !r.full()
}
