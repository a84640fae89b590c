package etcd_test

import (
	"context"
	"net"
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
)

// otherProgram answers as etcd does, but with nothing.
type otherProgram struct {
	etcdserverpb.UnimplementedMaintenanceServer
	etcdserverpb.UnimplementedClusterServer
}

func (otherProgram) Status(context.Context, *etcdserverpb.StatusRequest) (*etcdserverpb.StatusResponse, error) {
	return &etcdserverpb.StatusResponse{Leader: 1}, nil
}

func (otherProgram) HashKV(context.Context, *etcdserverpb.HashKVRequest) (*etcdserverpb.HashKVResponse, error) {
	return &etcdserverpb.HashKVResponse{}, nil
}

func (otherProgram) MemberList(context.Context, *etcdserverpb.MemberListRequest) (*etcdserverpb.MemberListResponse, error) {
	return &etcdserverpb.MemberListResponse{}, nil
}

// TestWhoIsNoEtcd: the image that a cluster names may have another program, and an address be another pod's by now. What that answers must not end the
// operator, which looks after other clusters, too.
func TestWhoIsNoEtcd(t *testing.T) {
	t.Parallel()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := grpc.NewServer()
	etcdserverpb.RegisterMaintenanceServer(server, otherProgram{})
	etcdserverpb.RegisterClusterServer(server, otherProgram{})
	go func() { _ = server.Serve(listener) }()
	t.Cleanup(server.Stop)
	pool, endpoints := newPool(t), []etcd.Endpoint{{Member: "demo-0", Address: "http://" + listener.Addr().String()}}
	const want = "the response is not from etcd"
	if seen := pool.Observe(t.Context(), endpoints); seen.List.Known || seen.Statuses[0].Answered || seen.Statuses[0].Error != want {
		t.Errorf("%+v", seen)
	}
	if list, err := pool.MemberList(t.Context(), endpoints[0].Address); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%+v, %v", list, err)
	}
	if hashes, err := pool.Hashes(t.Context(), endpoints, 1); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%+v, %v", hashes, err)
	}
}
