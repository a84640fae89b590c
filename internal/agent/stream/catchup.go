package stream

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// ErrBacklogRead ends a stream that has read its backlog from a snapshot. Open another one to continue.
var ErrBacklogRead = errors.New("the backlog was read from a snapshot")

const (
	// snapshotAttempts is how often a download is attempted before a watch reads the backlog.
	snapshotAttempts = 3
	// messageBytes is the size at which rows of a snapshot are sent as a message. eventBytes is the memory of an event without its key and value.
	messageBytes, eventBytes = 256 << 10, 200
	// minSpoolBytes is how large a spool may grow at least. Beyond the size of the database, another snapshot needs less space.
	minSpoolBytes = 256 << 20
)

// Snapshots is where a stream gets a snapshot, and where it keeps it.
type Snapshots struct {
	// Connect returns a new client of one member that has all acknowledged writes.
	Connect func(context.Context) (*clientv3.Client, error)
	snapshot.Space
}

// CatchUp is like [Open], but reads a backlog that [NeedsSnapshot] from a snapshot, and then ends with [ErrBacklogRead]. If it gets no snapshot, it
// watches anyway, and its messages have the cause.
func CatchUp(ctx context.Context, starting *sync.WaitGroup, client *clientv3.Client, from int64, source Snapshots) *Stream {
	return start(ctx, starting, func(ctx context.Context, s *Stream) error {
		needed, err := NeedsSnapshot(ctx, client, from, from)
		if err != nil {
			return err
		}
		for attempt := 1; needed; attempt++ {
			b := &backlog{stream: s}
			err = b.download(ctx, source)
			downloaded := err == nil
			if downloaded {
				err = b.send(ctx, from)
			}
			if b.close(); downloaded {
				return err
			}
			if attempt == snapshotAttempts || errors.Is(err, snapshot.ErrNoScratch) || timeutil.Sleep(ctx, time.Second) != nil {
				break
			}
		}
		return s.receive(ctx, client, from, err)
	})
}

// backlog is a snapshot, and the revisions that are written while it is read. Without those, a large and busy database would need one snapshot after
// another.
type backlog struct {
	stream *Stream
	header *etcdserverpb.ResponseHeader
	member *clientv3.Client
	copy   *snapshot.Copy
	later  *spool
}

func (b *backlog) download(ctx context.Context, source Snapshots) (err error) {
	if source.Connect == nil {
		return errors.New("no member was configured for snapshots")
	}
	if b.member, err = source.Connect(ctx); err != nil {
		return err
	}
	status, err := b.member.Status(ctx, b.member.Endpoints()[0])
	if err != nil {
		return fmt.Errorf("reading the size of the database: %w", err)
	}
	remaining, err := source.Remaining(status.DbSize)
	if err != nil {
		return err
	}
	// The snapshot is opened afterwards, so it has at least this revision.
	b.header = status.Header
	if b.later, err = startSpool(ctx, b.member, b.header.Revision+1, source.Directory, min(remaining, max(status.DbSize, minSpoolBytes))); err != nil {
		return err
	}
	var reported time.Time
	b.copy, err = source.CopyMember(ctx, b.member, func() {
		if time.Since(reported) < time.Second {
			return
		}
		// This shows the reader that the stream has not stalled. It must not wait, because the member holds a transaction open.
		select {
		case b.stream.Messages <- b.message(&etcdserverpb.WatchResponse{Header: b.header}):
			reported = time.Now()
		default:
		}
	})
	return err
}

func (b *backlog) message(response *etcdserverpb.WatchResponse) Message {
	return Message{Response: response, Received: time.Now(), FromSnapshot: true}
}

// send sends what a watch from a revision would have sent.
func (b *backlog) send(ctx context.Context, from int64) error {
	if from < b.copy.Compacted {
		b.stream.send(ctx, b.message(&etcdserverpb.WatchResponse{Header: b.header, Canceled: true, CompactRevision: b.copy.Compacted}))
		return ErrBacklogRead
	}
	var events []*mvccpb.Event
	size := 0
	err := b.copy.RowsFrom(ctx, from, func(row snapshot.Row) {
		if row.Revision > b.header.Revision {
			return
		}
		if size >= messageBytes {
			b.sendEvents(ctx, events, true)
			events, size = nil, 0
		}
		events, size = append(events, eventOf(row)), size+len(row.KV.Key)+len(row.KV.Value)+eventBytes
	})
	if err != nil {
		return err
	}
	b.sendEvents(ctx, events, false)
	if err := b.later.replay(func(response *etcdserverpb.WatchResponse) bool { return b.stream.send(ctx, b.message(response)) }); err != nil {
		return err
	}
	return ErrBacklogRead
}

// sendEvents sends rows of the snapshot. In a fragment, the last revision may be incomplete.
func (b *backlog) sendEvents(ctx context.Context, events []*mvccpb.Event, fragment bool) {
	ttls := map[int64]int64{}
	for _, e := range events {
		if _, known := ttls[e.Kv.Lease]; !known && e.Kv.Lease != 0 {
			ttls[e.Kv.Lease] = b.copy.LeaseTTL(e.Kv.Lease)
		}
	}
	m := b.message(&etcdserverpb.WatchResponse{Header: b.header, Events: events, Fragment: fragment})
	m.LeaseTTLs = ttls
	b.stream.send(ctx, m)
}

// eventOf copies a row into the event that a watch has for it.
func eventOf(row snapshot.Row) *mvccpb.Event {
	kv := row.KV
	e := &mvccpb.Event{Kv: &mvccpb.KeyValue{
		Key: bytes.Clone(kv.Key), Value: bytes.Clone(kv.Value), CreateRevision: kv.CreateRevision, ModRevision: row.Revision, Version: kv.Version, Lease: kv.Lease,
	}}
	if row.Deleted {
		e.Type = mvccpb.Event_DELETE
	}
	return e
}

func (b *backlog) close() {
	if b.later != nil {
		b.later.close()
	}
	if b.copy != nil {
		_ = b.copy.Close()
	}
	if b.member != nil {
		_ = b.member.Close()
	}
}
