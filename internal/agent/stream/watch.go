package stream

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

const (
	// pieceBytes is how much of a response is decoded in one step. A decoded deletion is about eight times as large.
	pieceBytes = 64 << 10
	// fragmentTimeout is how long etcd may take for one fragment.
	fragmentTimeout = 5 * time.Second
	// progressInterval is how often a progress notification is requested.
	progressInterval = 50 * time.Millisecond
)

// ErrCostly ends a watch with CheapOnly.
var ErrCostly = errors.New("the backlog is too large for a cheap watch")

var errStalled = errors.New("etcd is too slow at splitting a response")

// Mode is how a watch receives large responses.
type Mode int

const (
	// Limited accepts responses up to cheapBytes, which bounds the agent's memory.
	Limited Mode = iota
	// Fragmented makes etcd split them. Its time for that is quadratic in the events of a fragment (sendFragments in
	// server/etcdserver/api/v3rpc/watch.go), so it needs minutes for a mass deletion.
	Fragmented
	// unlimited accepts any response.
	unlimited
)

// Range is a range of keys, as etcd takes it. Without an end it is a single key.
type Range struct{ Start, End string }

// AllKeys is the range of all keys.
var AllKeys = Range{"\x00", "\x00"}

// Watch is a watch that reads no response before the previous one is processed. etcd's client would buffer them without a limit.
type Watch struct {
	Client *clientv3.Client
	Keys   Range
	// From is the first revision that has not been received completely.
	From int64
	// Progress requests progress notifications, which show that a range has no further changes.
	Progress bool
	// CheapOnly is for a reader that can get a snapshot. The watch then ends with [ErrCostly] if it lags by more than cheapBytes.
	CheapOnly bool
	// Mode is how the next stream receives large responses.
	Mode Mode

	send func(*etcdserverpb.WatchRequest)
}

// Run passes the responses to visit, in small pieces, until that returns false. It leaves [Limited] only until it has caught up.
func (w *Watch) Run(ctx context.Context, visit func(*etcdserverpb.WatchResponse) bool) error {
	var seen, lagging int // The events of revision From that were visited, and the bytes since the watch was last current.
	for {
		skip, reopen := seen, false
		err := w.receive(ctx, func(response *etcdserverpb.WatchResponse) bool {
			repeated := min(skip, len(response.Events))
			response.Events, skip = response.Events[repeated:], skip-repeated
			for _, event := range response.Events {
				if event.Kv.ModRevision > w.From {
					w.From, seen = event.Kv.ModRevision, 0
				}
				seen, lagging = seen+1, lagging+sizeOf(event)
			}
			if more := visit(response); !more || response.Fragment || len(response.Events) == 0 {
				return more
			}
			if w.From, seen = w.From+1, 0; w.From > response.Header.Revision {
				lagging = 0
			}
			reopen = lagging == 0 && w.Mode != Limited || lagging > cheapBytes && w.CheapOnly
			return !reopen
		})
		switch {
		case w.CheapOnly && (reopen || isTooLarge(err)):
			return ErrCostly
		case reopen:
			w.Mode = Limited
		case errors.Is(err, errStalled), isTooLarge(err) && w.Mode == Limited:
			w.Mode = min(w.Mode+1, unlimited)
		default:
			return cmp.Or(err, ctx.Err())
		}
	}
}

// sizeOf returns the member's memory for sending an event.
func sizeOf(event *mvccpb.Event) int { return len(event.Kv.Key) + len(event.Kv.Value) + eventBytes }

func isTooLarge(err error) bool { return status.Code(err) == codes.ResourceExhausted }

// receive opens one stream, which costs one login, and passes its responses to visit until that returns false.
func (w *Watch) receive(ctx context.Context, visit func(*etcdserverpb.WatchResponse) bool) error {
	ctx, cancel := context.WithCancel(clientv3.WithRequireLeader(ctx))
	defer cancel()
	limit := cheapBytes
	if w.Mode != Limited {
		limit = math.MaxInt32
	}
	wire, err := etcdserverpb.NewWatchClient(w.Client.ActiveConnection()).Watch(ctx, grpc.MaxCallRecvMsgSize(limit), snapshot.RawMessages())
	if err != nil {
		return err
	}
	var sending sync.Mutex
	send := func(request *etcdserverpb.WatchRequest) {
		sending.Lock()
		defer sending.Unlock()
		_ = wire.Send(request) // RecvMsg returns the error.
	}
	w.send = send
	if w.create(); w.Progress {
		go func() {
			for timeutil.Sleep(ctx, progressInterval) == nil {
				send(&etcdserverpb.WatchRequest{RequestUnion: &etcdserverpb.WatchRequest_ProgressRequest{ProgressRequest: &etcdserverpb.WatchProgressRequest{}}})
			}
		}()
	}
	var encoded mem.Reader
	defer func() { _ = encoded.Close() }()
	for more := true; more && err == nil; {
		stop := func() bool { return true }
		if w.Mode == Fragmented {
			stop = time.AfterFunc(fragmentTimeout, cancel).Stop
		}
		if err = wire.RecvMsg(&encoded); !stop() {
			return errStalled
		} else if err == nil {
			more, err = split(&encoded, visit)
		}
	}
	return err
}

// create starts a watch on the stream.
func (w *Watch) create() {
	create := &etcdserverpb.WatchCreateRequest{Key: []byte(w.Keys.Start), RangeEnd: []byte(w.Keys.End), StartRevision: w.From, Fragment: w.Mode == Fragmented}
	w.send(&etcdserverpb.WatchRequest{RequestUnion: &etcdserverpb.WatchRequest_CreateRequest{CreateRequest: create}})
}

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

// appendField copies the next field of a message.
func appendField(to []byte, from *mem.Reader) ([]byte, error) {
	tag, value, size, err := snapshot.NextField(from)
	if err != nil {
		return to, err
	}
	to = slices.Grow(binary.AppendUvarint(binary.AppendUvarint(to, tag), value), size)
	_, err = io.ReadFull(from, to[len(to):len(to)+size])
	return to[:len(to)+size], err
}
