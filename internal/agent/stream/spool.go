package stream

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/protobuf/encoding/protodelim"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// spool records a watch in a temporary file, so that the watch never lags. It stops recording at its size limit or at any error, which loses nothing:
// the reader opens a new stream where the spool ends.
type spool struct {
	file *snapshot.ScratchFile
	// size is the length of the complete responses in the file.
	size    atomic.Int64
	stop    context.CancelFunc
	running sync.WaitGroup
}

func startSpool(ctx context.Context, client *clientv3.Client, from int64, space snapshot.Space, limit int64) (*spool, error) {
	file, err := space.Create(0)
	if err != nil {
		return nil, err
	}
	s := &spool{file: file}
	ctx, s.stop = context.WithCancel(ctx)
	watch := Watch{Client: client, Keys: AllKeys, From: from, CheapOnly: true}
	s.running.Go(func() {
		_ = watch.Run(ctx, func(response *etcdserverpb.WatchResponse) bool {
			return !response.Canceled && s.record(response, limit)
		})
	})
	return s, nil
}

func (s *spool) record(response *etcdserverpb.WatchResponse, limit int64) bool {
	var encoded bytes.Buffer
	if _, err := protodelim.MarshalTo(&encoded, response); err != nil || s.size.Load()+int64(encoded.Len()) > limit {
		return false
	}
	if _, err := s.file.Write(encoded.Bytes()); err != nil {
		return false
	}
	s.size.Add(int64(encoded.Len()))
	return true
}

// replay passes the responses to send until it has caught up with the watch, or send returns false.
func (s *spool) replay(send func(*etcdserverpb.WatchResponse) bool) error {
	reader, decoder := bufio.NewReader(bytes.NewReader(nil)), protodelim.UnmarshalOptions{MaxSize: -1}
	for offset := int64(0); ; {
		response := &etcdserverpb.WatchResponse{}
		switch err := decoder.UnmarshalFrom(reader, response); {
		case errors.Is(err, io.EOF):
			size := s.size.Load()
			if offset == size {
				return nil
			}
			reader.Reset(io.NewSectionReader(s.file, offset, size-offset))
			offset = size
		case err != nil:
			return fmt.Errorf("reading the revisions after the snapshot: %w", err)
		case !send(response):
			return nil
		}
	}
}

func (s *spool) close() {
	s.stop()
	s.running.Wait()
	_ = s.file.Close()
}
