package snapshot

import (
	"context"
	"fmt"
	"io"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"
)

// snapshot reads what a member sends. etcd's client would copy each piece three times more, and leave it for the garbage collector: that is a fifth of all
// processor time that a backup takes.
type snapshot struct {
	ctx    context.Context //nolint:containedctx // That of the stream, which lasts until all is read.
	stream grpc.ClientStream
	// message is the current message, of which left bytes belong to the snapshot.
	message mem.Reader
	left    int
}

// openSnapshot asks a member for a snapshot, and returns when the first of it has come: then the member has opened it. The stream ends with the context.
func openSnapshot(ctx context.Context, client *clientv3.Client) (io.Reader, error) {
	stream, err := client.ActiveConnection().NewStream(ctx, &etcdserverpb.Maintenance_ServiceDesc.Streams[0],
		etcdserverpb.Maintenance_Snapshot_FullMethodName, RawMessages())
	if err == nil {
		err = stream.SendMsg(&etcdserverpb.SnapshotRequest{})
	}
	if err == nil {
		err = stream.CloseSend()
	}
	if err != nil {
		return nil, clientv3.ContextError(ctx, err)
	}
	s := &snapshot{ctx: ctx, stream: stream}
	if err := s.next(); err != nil {
		return nil, err
	}
	return s, nil
}

// blobField is the field with the snapshot's bytes in etcd's message SnapshotResponse.
const blobField = 3

// next waits for the next piece. Only a bare io.EOF is the end.
func (s *snapshot) next() error {
	if err := s.stream.RecvMsg(&s.message); err == io.EOF { //nolint:errorlint // As above.
		return err
	} else if err != nil {
		return clientv3.ContextError(s.ctx, err)
	}
	for s.message.Remaining() > 0 {
		tag, _, size, err := NextField(&s.message)
		if err != nil {
			return fmt.Errorf("the member sent an invalid snapshot chunk: %w", err)
		}
		if field, _ := protowire.DecodeTag(tag); field == blobField {
			s.left = size
			break // Only the version follows.
		}
		_, _ = s.message.Discard(size) // NextField has checked the size.
	}
	return nil
}

// Read implements io.Reader.
func (s *snapshot) Read(p []byte) (int, error) {
	for s.left == 0 {
		if err := s.next(); err != nil {
			return 0, err
		}
	}
	n, err := s.message.Read(p[:min(len(p), s.left)])
	s.left -= n
	return n, err
}
