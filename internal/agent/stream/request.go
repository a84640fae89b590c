package stream

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/encoding"
	protocodec "google.golang.org/grpc/encoding/proto"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

const (
	// responseLimit is the largest response that is accepted in one piece. fragmentLimit is more than any fragment of etcd.
	responseLimit, fragmentLimit = 64 << 20, 512 << 20
	// pieceBytes is how much of a response is decoded at once. A decoded deletion is about eight times as large.
	pieceBytes = 64 << 10
	// progressInterval is how often a progress notification is requested.
	progressInterval = 50 * time.Millisecond
)

// Range is a range of keys, as etcd takes it. Without an end it is a single key.
type Range struct{ Start, End string }

// AllKeys is the range of all keys.
var AllKeys = Range{"\x00", "\x00"}

// request describes a watch.
type request struct {
	client *clientv3.Client
	keys   Range
	from   int64
	// fragment makes etcd split large responses. Its time for that is quadratic in the events of a fragment (sendFragments in
	// server/etcdserver/api/v3rpc/watch.go), so it needs minutes for a mass deletion.
	fragment bool
	// progress requests progress notifications.
	progress bool
}

// receive passes the responses of a watch to visit, in small fragments, until that returns false.
func (r request) receive(ctx context.Context, visit func(*etcdserverpb.WatchResponse) bool) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	limit := responseLimit
	if r.fragment {
		limit = fragmentLimit
	}
	wire, err := etcdserverpb.NewWatchClient(r.client.ActiveConnection()).Watch(ctx,
		grpc.MaxCallRecvMsgSize(limit), grpc.ForceCodecV2(rawCodec{encoding.GetCodecV2(protocodec.Name)}))
	if err != nil {
		return err
	}
	create := &etcdserverpb.WatchCreateRequest{Key: []byte(r.keys.Start), RangeEnd: []byte(r.keys.End), StartRevision: r.from, Fragment: r.fragment}
	if err := wire.Send(&etcdserverpb.WatchRequest{RequestUnion: &etcdserverpb.WatchRequest_CreateRequest{CreateRequest: create}}); err != nil {
		return err
	}
	if r.progress {
		go func() {
			progress := &etcdserverpb.WatchRequest_ProgressRequest{ProgressRequest: &etcdserverpb.WatchProgressRequest{}}
			for timeutil.Sleep(ctx, progressInterval) == nil {
				_ = wire.Send(&etcdserverpb.WatchRequest{RequestUnion: progress}) // RecvMsg returns the error.
			}
		}()
	}
	var encoded mem.Reader
	defer func() { _ = encoded.Close() }()
	for more := true; more && err == nil; {
		if err = wire.RecvMsg(&encoded); err == nil {
			more, err = split(&encoded, visit)
		}
	}
	return err
}

// isTooLarge reports whether a watch has ended because a response exceeded [responseLimit].
func isTooLarge(err error) bool { return status.Code(err) == codes.ResourceExhausted }

// split decodes a response piece by piece. The events are its last field, so the first piece has all other fields.
func split(encoded *mem.Reader, visit func(*etcdserverpb.WatchResponse) bool) (more bool, err error) {
	var header *etcdserverpb.ResponseHeader
	var fragment bool
	var fields []byte
	for {
		for fields = fields[:0]; err == nil && encoded.Remaining() > 0 && len(fields) < pieceBytes; {
			fields, err = appendField(fields, encoded)
		}
		piece := &etcdserverpb.WatchResponse{}
		if err := cmp.Or(err, proto.Unmarshal(fields, piece)); err != nil {
			return false, fmt.Errorf("decoding a watch response: %w", err)
		}
		if header == nil {
			header, fragment = piece.Header, piece.Fragment
		}
		piece.Header, piece.Fragment = header, fragment || encoded.Remaining() > 0
		if more = visit(piece); !more || encoded.Remaining() == 0 {
			return more, nil
		}
	}
}

// appendField copies the next field of a message. All fields of a watch response are numbers, or have a length.
func appendField(to []byte, from *mem.Reader) ([]byte, error) {
	tag, tagErr := binary.ReadUvarint(from)
	value, valueErr := binary.ReadUvarint(from)
	to = binary.AppendUvarint(binary.AppendUvarint(to, tag), value)
	field, kind := protowire.DecodeTag(tag)
	if err := cmp.Or(tagErr, valueErr); err != nil || kind == protowire.VarintType {
		return to, err
	}
	size := int(min(value, fragmentLimit))
	if kind != protowire.BytesType || size > from.Remaining() {
		return to, fmt.Errorf("field %d is invalid", field)
	}
	to = slices.Grow(to, size)
	_, err := io.ReadFull(from, to[len(to):len(to)+size])
	return to[:len(to)+size], err
}

// rawCodec leaves messages in the buffers in which they have arrived.
type rawCodec struct{ encoding.CodecV2 }

// Unmarshal implements [encoding.CodecV2].
func (rawCodec) Unmarshal(data mem.BufferSlice, to any) error {
	encoded, ok := to.(*mem.Reader)
	if !ok {
		return errors.New("a watch response needs a reader")
	}
	encoded.Reset(data)
	return nil
}
