// Package stream reads the changes of an etcd from a watch or a snapshot, within the memory of the member and of the agent.
package stream

import (
	"context"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// Message is what came over a stream and when, or why it ended.
type Message struct {
	// Response is nil, with NoSnapshot, while no watch may read the backlog.
	Response *etcdserverpb.WatchResponse
	Received time.Time
	Err      error
	// LeaseTTLs has the leases of events from a snapshot, with 0 for those that have ended.
	LeaseTTLs map[int64]int64
	// NoSnapshot is why a large backlog is not read from a snapshot.
	NoSnapshot error
	// Allowed is how many revisions the watch of [CatchUp] may lag before the reader should open a new stream, or 0 without a watch.
	Allowed int64
}

func messageOf(response *etcdserverpb.WatchResponse) Message {
	return Message{Response: response, Received: time.Now()}
}

// Stream delivers a [Watch] of all keys over a channel.
type Stream struct {
	// Messages are what comes, in the order of revisions. After one with an error there are no more.
	Messages chan Message
	cancel   context.CancelFunc
}

// Open starts a stream at a revision. It ends with the context or when it is closed, and its goroutine is added to the group.
func Open(ctx context.Context, starting *sync.WaitGroup, client *clientv3.Client, from int64, mode Mode) *Stream {
	return start(ctx, starting, func(ctx context.Context, s *Stream) error {
		watch := Watch{Client: client, Keys: AllKeys, From: from, Mode: mode}
		return watch.Run(ctx, func(response *etcdserverpb.WatchResponse) bool { return s.send(ctx, messageOf(response)) })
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
