//go:build linux

package live

import (
	"context"
	"errors"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
)

// LoginLoad is a [Load] from a single client that logs in with a password. Its writes are evenly spaced.
type LoginLoad struct {
	*Load

	callsMutex sync.Mutex
	calls      LoginCalls
}

// LoginCalls summarizes the gRPC calls of a [LoginLoad], including the client's own retries.
type LoginCalls struct {
	// Rejected counts the calls whose token etcd rejected, and Logins the attempts to get another token.
	Rejected, Logins int
	// LastFailure is when a call last failed for any reason.
	LastFailure time.Time
}

// StartLoginLoad logs in through a Service as k.User, and starts to send rate writes per second, each with a timeout.
func (k *Kubernetes) StartLoginLoad(service string, rate int, timeout time.Duration) *LoginLoad {
	k.T.Helper()
	l := &LoginLoad{Load: k.newLoad(time.Second/time.Duration(rate), timeout)}
	config := applicationConfig()
	config.DialOptions = []grpc.DialOption{
		grpc.WithContextDialer(dialFromControlPlane), grpc.WithChainUnaryInterceptor(l.countCall),
	}
	k.Eventually("logging in through "+service, time.Minute, func(ctx context.Context) error {
		etcd, err := k.etcd(ctx, service, config)
		if err == nil {
			l.clients = append(l.clients, etcd)
		}
		return err
	})
	l.start(k, rate)
	return l
}

// Calls summarizes the calls that have ended so far.
func (l *LoginLoad) Calls() LoginCalls {
	l.callsMutex.Lock()
	defer l.callsMutex.Unlock()
	return l.calls
}

// countCall runs inside the client's retry interceptor, so it sees every attempt.
func (l *LoginLoad) countCall(
	ctx context.Context, method string, request, reply any,
	connection *grpc.ClientConn, invoke grpc.UnaryInvoker, options ...grpc.CallOption,
) error {
	err := invoke(ctx, method, request, reply, connection, options...)
	l.callsMutex.Lock()
	defer l.callsMutex.Unlock()
	if method == pb.Auth_Authenticate_FullMethodName {
		l.calls.Logins++
	}
	if err != nil {
		l.calls.LastFailure = time.Now()
	}
	cause := rpctypes.Error(err)
	if errors.Is(cause, rpctypes.ErrAuthOldRevision) || errors.Is(cause, rpctypes.ErrInvalidAuthToken) {
		l.calls.Rejected++
	}
	return err
}
