package etcd_test

import (
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// delayLogins starts a proxy for a member's unary requests, and counts the logins that it delays. Unlike a high bcrypt cost,
// the delay does not grow on a busy machine.
func delayLogins(t *testing.T, member string, delay time.Duration) (address string, logins *atomic.Int32) {
	t.Helper()
	upstream, err := grpc.NewClient(strings.TrimPrefix(member, "http://"), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	logins = &atomic.Int32{}
	proxy := grpc.NewServer(grpc.UnknownServiceHandler(func(_ any, stream grpc.ServerStream) error {
		request, response := &emptypb.Empty{}, &emptypb.Empty{} // They keep the fields that they do not know.
		if err := stream.RecvMsg(request); err != nil {
			return err
		}
		method, _ := grpc.MethodFromServerStream(stream)
		if method == etcdserverpb.Auth_Authenticate_FullMethodName {
			logins.Add(1)
			time.Sleep(delay)
		}
		headers, _ := metadata.FromIncomingContext(stream.Context())
		if err := upstream.Invoke(metadata.NewOutgoingContext(stream.Context(), headers), method, request, response); err != nil {
			return err
		}
		return stream.SendMsg(response)
	}))
	go func() { _ = proxy.Serve(listener) }()
	t.Cleanup(func() {
		proxy.Stop()
		_ = upstream.Close()
	})
	return "http://" + listener.Addr().String(), logins
}

// The login takes three times as long as any other query may.
func TestSession_WaitsForASlowLogin(t *testing.T) {
	t.Parallel()
	pool, c := newPool(t), newCluster(t, "3.6", 1)
	c.found(pool)
	c.turnOn(pool)
	c.login = login("first", secrets[state.OperatorUser])
	c.await(pool, "the member is healthy", c.allServe)
	step := state.AuthStep{Change: state.SetPassword, User: state.OperatorUser}
	if err := pool.ChangeAuth(t.Context(), c.members[0].address(), step, "slow"); err != nil {
		t.Fatal(err)
	}
	c.login = login("second", "slow")
	address, logins := delayLogins(t, c.members[0].address(), 6*time.Second)
	endpoints := c.endpoints()
	endpoints[0].Address = address
	if seen := newPool(t).Observe(t.Context(), endpoints); !seen.List.Known || logins.Load() == 0 {
		t.Errorf("after %d slow logins, the first query returned %+v", logins.Load(), seen.Statuses)
	}
}
