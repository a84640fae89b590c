package etcd_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// compactingMember has 1,000 keys that all change with each request, and keeps their last 20 revisions.
type compactingMember struct {
	etcdserverpb.UnimplementedKVServer
	revision *atomic.Int64
	// wrong is a key with another value than on the other members.
	wrong string
}

func (m compactingMember) Range(_ context.Context, r *etcdserverpb.RangeRequest) (*etcdserverpb.RangeResponse, error) {
	page := &etcdserverpb.RangeResponse{Header: &etcdserverpb.ResponseHeader{Revision: m.revision.Add(1)}}
	if r.Revision > 0 && r.Revision < page.Header.Revision-20 {
		return nil, rpctypes.ErrGRPCCompacted
	}
	for n := range 1000 {
		key, end := fmt.Sprintf("key-%04d", n), string(r.RangeEnd)
		if key < string(r.Key) || end != "\x00" && key >= end {
			continue
		}
		if page.Count++; page.Count <= r.Limit {
			page.Kvs = append(page.Kvs, &mvccpb.KeyValue{Key: []byte(key), Value: fmt.Append(nil, r.Revision, key == m.wrong)})
		}
	}
	page.More = page.Count > r.Limit
	return page, nil
}

func TestDigests_OutlastTheHistory(t *testing.T) {
	t.Parallel()
	pool, revision := newPool(t), &atomic.Int64{}
	var endpoints []etcd.Endpoint
	for n, wrong := range []string{"", "key-0999", ""} {
		listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		server := grpc.NewServer()
		etcdserverpb.RegisterKVServer(server, compactingMember{revision: revision, wrong: wrong})
		go func() { _ = server.Serve(listener) }() // It ends with the test.
		t.Cleanup(server.Stop)
		endpoints = append(endpoints, etcd.Endpoint{Member: fmt.Sprint("demo-", n), Address: "http://" + listener.Addr().String()})
	}

	if _, err := etcd.DigestsInParts(pool, t.Context(), endpoints, task.Memory{}, time.Hour); !errors.Is(err, rpctypes.ErrCompacted) {
		t.Errorf("in a single part: %v", err)
	}
	hashes, err := etcd.DigestsInParts(pool, t.Context(), endpoints, task.Memory{}, time.Nanosecond)
	if groups := state.SameData(hashes); err != nil || len(groups) != 2 || len(groups[0]) != 2 || groups[1][0].Member != "demo-1" {
		t.Errorf("only demo-1 should differ: %+v, %v", hashes, err)
	}
}
