// Package stream watches all keys of an etcd, and holds no more of it than one response.
package stream

import (
	"cmp"
	"context"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// Message is what came over a stream and when, or why it ended.
type Message struct {
	Response *etcdserverpb.WatchResponse
	Received time.Time
	Err      error
	// FromSnapshot is set while a backlog is read from a snapshot. LeaseTTLs then has the leases of the events, with 0 for those that have ended.
	FromSnapshot bool
	LeaseTTLs    map[int64]int64
	// NoSnapshot is why a large backlog is not read from a snapshot. With [ErrUnsafeWatch], no watch reads it either.
	NoSnapshot error
	// Allowed is how many revisions the watch of [CatchUp] may lag before the reader should open a new stream, or 0.
	Allowed int64
	// Measuring marks a message that only shows that the stream has not stalled.
	Measuring bool
}

// Stream is a watch of all keys. It is etcd's own and not that of the client's library, which keeps in memory whatever is
// not taken from it, and puts responses together again that etcd has split: here nothing is read before it is asked for.
type Stream struct {
	// Messages are what comes, in the order of revisions. After one with an error there are no more.
	Messages chan Message
	cancel   context.CancelFunc
}

// Open begins a stream at a revision. It ends with the context or when it is closed; what it has started is added to the group.
func Open(ctx context.Context, starting *sync.WaitGroup, client *clientv3.Client, from int64) *Stream {
	return Unmeasured(client).Open(ctx, starting, from)
}

// Open is like the function [Open], and uses what was measured to spare the member's memory.
func (b *Backlog) Open(ctx context.Context, starting *sync.WaitGroup, from int64) *Stream {
	return start(ctx, starting, func(ctx context.Context, s *Stream) error {
		return b.watch(ctx, from, func(response *etcdserverpb.WatchResponse) bool {
			return s.send(ctx, Message{Response: response, Received: time.Now()})
		})
	})
}

func start(ctx context.Context, starting *sync.WaitGroup, read func(context.Context, *Stream) error) *Stream {
	ctx, cancel := context.WithCancel(clientv3.WithRequireLeader(ctx))
	s := &Stream{Messages: make(chan Message), cancel: cancel}
	starting.Go(func() {
		defer cancel()
		s.send(ctx, Message{Err: read(ctx, s)})
	})
	return s
}

// Close ends the stream.
func (s *Stream) Close() { s.cancel() }

func (s *Stream) send(ctx context.Context, m Message) bool {
	select {
	case s.Messages <- m:
		return true
	case <-ctx.Done():
		return false
	}
}

// offer sends a message only if the reader is waiting for one.
func (s *Stream) offer(m Message) bool {
	select {
	case s.Messages <- m:
		return true
	default:
		return false
	}
}

// watch passes all changes from a revision to visit. It requests fragments only after etcd has sent a response that is too large.
func (b *Backlog) watch(ctx context.Context, from int64, visit func(*etcdserverpb.WatchResponse) bool) error {
	r := request{client: b.client, keys: AllKeys, from: from, fragment: b.largeValues}
	err := r.receive(ctx, func(response *etcdserverpb.WatchResponse) bool {
		from = max(from, lastRevision(response)+1)
		return visit(response)
	})
	if isTooLarge(err) && !r.fragment {
		r.from, r.fragment = from, true
		err = r.receive(ctx, visit)
	}
	return cmp.Or(err, ctx.Err())
}

// lastRevision returns the revision of a response's last event, or 0.
func lastRevision(response *etcdserverpb.WatchResponse) int64 {
	if n := len(response.Events); n > 0 {
		return response.Events[n-1].Kv.ModRevision
	}
	return 0
}
