package snapshot

import (
	"cmp"
	"encoding/binary"
	"fmt"

	"google.golang.org/grpc"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/encoding/proto"
	"google.golang.org/grpc/experimental"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"
)

// gRPC keeps buffers of 32 KiB and of 1 MiB ready. For each answer between the two, as a watch of large values has them, it would clear and fill 1 MiB.
func init() {
	pool, err := mem.NewBinaryTieredBufferPool(8, 12, 14, 15, 16, 20)
	if err != nil {
		panic(err) // Only exponents in the wrong order are refused.
	}
	experimental.SetDefaultBufferPool(pool)
}

// RawMessages is the option for receiving into a [mem.Reader], which leaves each message in the buffers in which it has arrived.
func RawMessages() grpc.CallOption {
	return grpc.ForceCodecV2(rawCodec{encoding.GetCodecV2(proto.Name)})
}

type rawCodec struct{ encoding.CodecV2 }

// Unmarshal implements [encoding.CodecV2].
func (rawCodec) Unmarshal(data mem.BufferSlice, to any) error {
	message, ok := to.(*mem.Reader)
	if !ok {
		return fmt.Errorf("%T cannot hold a raw message", to)
	}
	message.Reset(data)
	return nil
}

// NextField reads the start of a field that is a number or has a length. size is the length of the content that follows.
func NextField(message *mem.Reader) (tag, value uint64, size int, err error) {
	tag, tagErr := binary.ReadUvarint(message)
	value, valueErr := binary.ReadUvarint(message)
	field, kind := protowire.DecodeTag(tag)
	if kind == protowire.BytesType {
		size = int(value) //nolint:gosec // An overflow is rejected below.
	}
	if cmp.Or(tagErr, valueErr) != nil || kind != protowire.VarintType && kind != protowire.BytesType || size < 0 || size > message.Remaining() {
		return 0, 0, 0, fmt.Errorf("field %d is invalid", field)
	}
	return tag, value, size, nil
}
