package snapshot

import (
	"bytes"
	"io"
	"testing"
	"testing/iotest"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/proto"
)

// sentPieces is a stream with messages, each of which comes in buffers of so many bytes.
type sentPieces struct {
	grpc.ClientStream
	messages [][]byte
	buffer   int
}

func (s *sentPieces) RecvMsg(to any) error {
	if len(s.messages) == 0 {
		return io.EOF
	}
	var data mem.BufferSlice
	for rest := s.messages[0]; len(rest) > 0; {
		size := min(s.buffer, len(rest))
		data, rest = append(data, mem.SliceBuffer(rest[:size])), rest[size:]
	}
	s.messages = s.messages[1:]
	return rawCodec{}.Unmarshal(data, to)
}

// A snapshot is read as it was sent, however the network cuts it, and whatever else is in the messages.
func TestPiecesOfASnapshot(t *testing.T) {
	var messages [][]byte
	var whole []byte
	for n, size := range []int{32 << 10, 0, 1, 32 << 10, 300} {
		blob := bytes.Repeat([]byte{byte(n + 1)}, size)
		whole = append(whole, blob...)
		message, err := proto.Marshal(&etcdserverpb.SnapshotResponse{
			Header: &etcdserverpb.ResponseHeader{ClusterId: 1 << 63, Revision: 5}, RemainingBytes: uint64(1000 - n), Blob: blob, Version: "3.6.0",
		})
		if err != nil {
			t.Fatal(err)
		}
		messages = append(messages, message)
	}
	for _, buffer := range []int{1, 7, 16 << 10, 1 << 20} {
		got, err := io.ReadAll(iotest.HalfReader(&snapshot{ctx: t.Context(), stream: &sentPieces{messages: messages, buffer: buffer}}))
		if err != nil || !bytes.Equal(got, whole) {
			t.Errorf("in buffers of %d bytes: %d bytes of %d, %v", buffer, len(got), len(whole), err)
		}
	}
	for what, message := range map[string][]byte{
		"cut off":            messages[0][:1000],
		"cut off in a field": {0x10, 0x80},
		"of another type":    {0x1d, 1, 2, 3, 4},
	} {
		if _, err := io.ReadAll(&snapshot{ctx: t.Context(), stream: &sentPieces{messages: [][]byte{message}, buffer: 100}}); err == nil {
			t.Errorf("a message that is %s is taken for a piece", what)
		}
	}
}
