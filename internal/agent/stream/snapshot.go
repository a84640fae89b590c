package stream

import (
	"bytes"
	"context"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

const (
	// messageBytes is the size at which rows of a snapshot are sent as a message.
	messageBytes = 256 << 10
	// minSpoolBytes is how large a spool may grow at least. Beyond the size of the database, another snapshot needs less space.
	minSpoolBytes = 256 << 20
)

// readSnapshot sends the revisions of a snapshot, if it can download one.
func (s *Stream) readSnapshot(ctx context.Context, source Snapshots, from int64) (downloaded bool, err error) {
	b := &snapshotReader{stream: s}
	defer b.close()
	if err := b.download(ctx, source); err != nil {
		return false, err
	}
	return true, b.send(ctx, from)
}

// snapshotReader reads a snapshot, and the revisions that are written meanwhile. Without those, a large and busy database would need one
// snapshot after another.
type snapshotReader struct {
	stream *Stream
	header *etcdserverpb.ResponseHeader
	member *clientv3.Client
	copy   *snapshot.Copy
	later  *spool
}

func (b *snapshotReader) download(ctx context.Context, source Snapshots) (err error) {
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
	if b.later, err = startSpool(ctx, b.member, b.header.Revision+1, source.Space, min(remaining/2, max(status.DbSize, minSpoolBytes))); err != nil {
		return err
	}
	var reported time.Time
	b.copy, err = source.CopyMember(ctx, b.member, status.DbSize, func() {
		if time.Since(reported) < time.Second {
			return
		}
		// This shows the reader that the stream has not stalled. It must not wait, because the member holds a transaction open.
		if b.stream.offer(messageOf(&etcdserverpb.WatchResponse{Header: b.header})) {
			reported = time.Now()
		}
	})
	return err
}

// send sends what a watch from a revision would have sent.
func (b *snapshotReader) send(ctx context.Context, from int64) error {
	if from < b.copy.Compacted {
		b.stream.send(ctx, messageOf(&etcdserverpb.WatchResponse{Header: b.header, Canceled: true, CompactRevision: b.copy.Compacted}))
		return ErrReopen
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
	if err := b.later.replay(func(response *etcdserverpb.WatchResponse) bool { return b.stream.send(ctx, messageOf(response)) }); err != nil {
		return err
	}
	return ErrReopen
}

// sendEvents sends rows of the snapshot. In a fragment, the last revision may be incomplete.
func (b *snapshotReader) sendEvents(ctx context.Context, events []*mvccpb.Event, fragment bool) {
	ttls := map[int64]int64{}
	for _, e := range events {
		if _, known := ttls[e.Kv.Lease]; !known && e.Kv.Lease != 0 {
			ttls[e.Kv.Lease] = b.copy.LeaseTTL(e.Kv.Lease)
		}
	}
	m := messageOf(&etcdserverpb.WatchResponse{Header: b.header, Events: events, Fragment: fragment})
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

func (b *snapshotReader) close() {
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
