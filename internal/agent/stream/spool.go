package stream

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"sync/atomic"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/protobuf/encoding/protodelim"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// spool records a watch in a temporary file, so that the watch never lags. It stops recording once it has reached its size limit or at any error, which loses nothing:
// the reader opens a new stream where the spool ends.
type spool struct {
	file *snapshot.ScratchFile
	// size is the length of the complete responses in the file.
	size atomic.Int64
}

// record returns when the context ends, or when it has stopped recording.
func (s *spool) record(ctx context.Context, client *clientv3.Client, from, limit int64) {
	watch := Watch{Client: client, Keys: AllKeys, From: from, CheapOnly: true}
	_ = watch.Run(ctx, func(response *etcdserverpb.WatchResponse) bool {
		if response.Canceled {
			return false
		}
		n, err := protodelim.MarshalTo(s.file, response)
		return err == nil && s.size.Add(int64(n)) < limit
	})
}

// replay sends the responses until it has caught up with the watch.
func (s *spool) replay(ctx context.Context, to *Stream) error {
	for offset, size := int64(0), s.size.Load(); offset < size; offset, size = size, s.size.Load() {
		for reader := bufio.NewReader(io.NewSectionReader(s.file, offset, size-offset)); ctx.Err() == nil; {
			response := &etcdserverpb.WatchResponse{}
			if err := (protodelim.UnmarshalOptions{MaxSize: -1}).UnmarshalFrom(reader, response); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				return fmt.Errorf("reading the revisions after the snapshot: %w", err)
			}
			to.send(ctx, messageOf(response))
		}
	}
	return ctx.Err()
}
