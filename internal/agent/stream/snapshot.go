package stream

import (
	"cmp"
	"context"
	"fmt"
	"sync"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

const (
	// messageBytes is the size at which rows of a snapshot are sent as a message.
	messageBytes = 256 << 10
	// minSpoolBytes is how large a spool may grow at least. Beyond the size of the database, another snapshot needs less space.
	minSpoolBytes = 256 << 20
)

// readSnapshot sends the revisions of a snapshot, if it can download one, and then those that were written meanwhile.
// Without those, a large and busy database would need one snapshot after another.
func (s *Stream) readSnapshot(ctx context.Context, source Snapshots, from int64) (downloaded bool, err error) {
	member, err := source.Connect(ctx)
	if err != nil {
		return false, err
	}
	defer func() { _ = member.Close() }()
	// The snapshot is opened afterwards, so it has at least the revision of this status.
	status, err := member.Status(ctx, member.Endpoints()[0])
	if err != nil {
		return false, fmt.Errorf("reading the size of the database: %w", err)
	}
	remaining, err := source.Remaining(status.DbSize)
	if err != nil {
		return false, err
	}
	file, err := source.Create(0)
	if err != nil {
		return false, err
	}
	defer func() { _ = file.Close() }()
	later := &spool{file: file}
	var recording sync.WaitGroup
	defer recording.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	limit := min(remaining/2, max(status.DbSize, minSpoolBytes))
	recording.Go(func() { later.record(ctx, member, status.Header.Revision+1, limit) })
	database, err := source.CopyMember(ctx, member, status.DbSize, func() {
		select { // This shows the reader that the stream has not stalled. It must not wait, because the member holds a transaction open.
		case s.Messages <- messageOf(&etcdserverpb.WatchResponse{Header: status.Header}):
		default:
		}
	})
	if err != nil {
		return false, err
	}
	defer func() { _ = database.Close() }()
	if from < database.Compacted {
		s.send(ctx, messageOf(&etcdserverpb.WatchResponse{Header: status.Header, Canceled: true, CompactRevision: database.Compacted}))
	} else if err = s.sendRows(ctx, database, status.Header, from); err == nil {
		err = later.replay(ctx, s)
	}
	return true, cmp.Or(err, ErrReopen)
}

// sendRows sends what a watch would have sent, up to the header's revision. In a fragment, the last revision may be incomplete.
func (s *Stream) sendRows(ctx context.Context, database *snapshot.Copy, header *etcdserverpb.ResponseHeader, from int64) error {
	var events []*mvccpb.Event
	size, ttls := 0, map[int64]int64{}
	flush := func(fragment bool) {
		m := messageOf(&etcdserverpb.WatchResponse{Header: header, Events: events, Fragment: fragment})
		m.LeaseTTLs = ttls
		s.send(ctx, m)
		events, size, ttls = nil, 0, map[int64]int64{}
	}
	err := database.RowsFrom(ctx, from, func(row snapshot.Row) {
		if row.Revision > header.Revision {
			return
		}
		if size >= messageBytes {
			flush(true)
		}
		event := &mvccpb.Event{Kv: proto.CloneOf(row.KV)}
		if event.Kv.ModRevision = row.Revision; row.Deleted {
			event.Type = mvccpb.Event_DELETE
		}
		if _, known := ttls[event.Kv.Lease]; !known && event.Kv.Lease != 0 {
			ttls[event.Kv.Lease] = database.LeaseTTL(event.Kv.Lease)
		}
		events, size = append(events, event), size+sizeOf(event)
	})
	if err == nil {
		flush(false)
	}
	return err
}
