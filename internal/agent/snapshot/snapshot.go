package snapshot

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/encoding/proto"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"
)

// snapshot reads what a member sends. etcd's client would copy each piece three times more, and leave it for the garbage collector: that is a fifth of all
// processor time that a backup takes.
type snapshot struct {
	ctx    context.Context //nolint:containedctx // That of the stream, which lasts until all is read.
	stream grpc.ClientStream
	piece  snapshotPiece
}

// openSnapshot asks a member for a snapshot, and returns when the first of it has come: then the member has opened it. The stream ends with the context.
func openSnapshot(ctx context.Context, client *clientv3.Client) (io.Reader, error) {
	stream, err := client.ActiveConnection().NewStream(ctx, &etcdserverpb.Maintenance_ServiceDesc.Streams[0],
		etcdserverpb.Maintenance_Snapshot_FullMethodName, grpc.ForceCodecV2(pieceCodec{encoding.GetCodecV2(proto.Name)}))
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

// next waits for the next piece. Only a bare io.EOF is the end.
func (s *snapshot) next() error {
	err := s.stream.RecvMsg(&s.piece)
	if err == nil || err == io.EOF { //nolint:errorlint // As above.
		return err
	}
	return clientv3.ContextError(s.ctx, err)
}

// Read implements io.Reader.
func (s *snapshot) Read(p []byte) (int, error) {
	for s.piece.left == 0 {
		if err := s.next(); err != nil {
			return 0, err
		}
	}
	n, err := s.piece.message.Read(p[:min(len(p), s.piece.left)])
	s.piece.left -= n
	return n, err
}

// snapshotPiece is a message of the stream, of which so many bytes are left that belong to the snapshot.
type snapshotPiece struct {
	message mem.Reader
	left    int
}

// pieceCodec is how messages are read: they stay in the buffers in which they came.
type pieceCodec struct{ encoding.CodecV2 }

// blobField is that of the snapshot's bytes in etcd's message SnapshotResponse.
const blobField = 3

// Unmarshal implements encoding.CodecV2.
func (pieceCodec) Unmarshal(data mem.BufferSlice, to any) error {
	p, ok := to.(*snapshotPiece)
	if !ok {
		return fmt.Errorf("%T is not a snapshot chunk", to)
	}
	p.message.Reset(data)
	p.left = 0
	for p.message.Remaining() > 0 {
		tag, err := binary.ReadUvarint(&p.message)
		if err != nil {
			return err
		}
		value, err := binary.ReadUvarint(&p.message)
		if err != nil {
			return err
		}
		field, kind := protowire.DecodeTag(tag)
		size := int(value) //nolint:gosec // One that is too large is refused, and so is what it may become here.
		switch {
		case kind == protowire.VarintType:
		case kind != protowire.BytesType || size < 0 || size > p.message.Remaining():
			return fmt.Errorf("the member sent an invalid snapshot chunk: its field %d cannot be read", field)
		case field == blobField:
			p.left = size
			return nil // What follows is the version, of each piece the same.
		default:
			if _, err := p.message.Discard(size); err != nil {
				return err
			}
		}
	}
	return nil
}
