// Package etcd talks to the members of etcd clusters: it asks, and it carries out what was decided elsewhere. It
// knows addresses and etcd's API; it knows nothing of Kubernetes.
package etcd

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
)

// callTimeout bounds every call: a member that does not answer within it is unknown until the next look.
const callTimeout = 2 * time.Second

// Endpoint is where a member is reached.
type Endpoint struct {
	// Member is the member's name.
	Member string
	// Address is an [Address]. Its URL has an IP address, because the names of new members take a while to resolve.
	Address string
	// Host is what plain HTTP requests have to name, where etcd does not let in all of them (host-whitelist); empty if any will do.
	Host string
	// Credentials are for members that talk TLS.
	Credentials *Credentials
	// Login is for those that do not know the operator for root by its certificate, if they ask who is there.
	Login *Login
	// MustAcceptToken reports that a learner has to accept the other members' tokens. That is how a migration finds out that it
	// has the signing key of its source.
	MustAcceptToken bool
	// Serves is whether the member has just said that it does: a watch on it that begins at once is no news.
	Serves bool
}

// Credentials are those by which a member is talked to.
type Credentials struct {
	// Version tells them apart from earlier ones.
	Version string
	// TLS makes the settings of a connection.
	TLS func() (*tls.Config, error)
}

// settings are those of a new connection; nil for members that do not talk TLS.
func (c *Credentials) settings() (*tls.Config, error) {
	if c == nil {
		return nil, nil
	}
	return c.TLS()
}

// bufferSize is how much is written at once: members are asked for little, and there may be thousands of them. Reading needs no buffer beside that of TLS.
const bufferSize = 4 << 10

// How long a connection may take: until the member's machine answers, which it does at once or not at all, and until the member itself has. One that is
// frozen takes connections and says nothing. It is not sent another greeting each second, since that takes more than all clusters that answer.
const (
	reachedWithin = time.Second
	greetedWithin = 15 * time.Second
)

// unusedFor is when a connection is closed that nobody has used. An operator that has just started looks at thousands of members, and what it once took for
// their connections Go cannot give back.
const unusedFor = time.Second

// Pool holds the connections to members.
type Pool struct {
	mu      sync.Mutex
	clients map[string]*sharedClient
	// credentials are the newest of each address.
	credentials map[string]*Credentials
	// sessions are those of the addresses that the operator logs in to.
	sessions map[string]*session
	closed   bool
}

// sharedClient is the client of one member. It is closed when it is not used.
type sharedClient struct {
	*clientv3.Client
	users   int
	closing *time.Timer
	// timedOut reports whether the last status query timed out before the member had accepted the connection.
	timedOut atomic.Bool
}

// errClosed is what is left of a pool that is closed.
var errClosed = errors.New("the operator is stopping")

// errNoEtcd is about answers that lack what all of etcd's have. An image may have another program, or an address be another pod's by now.
var errNoEtcd = errors.New("the response is not from etcd")

// NewPool makes an empty pool.
func NewPool() *Pool {
	return &Pool{
		clients:     map[string]*sharedClient{},
		credentials: map[string]*Credentials{}, sessions: map[string]*session{},
	}
}

// SetCredentials makes the pool use the credentials of endpoints from now on. Where they have changed, connections are made anew: whoever is using one at this
// moment is cut off, and asks again.
func (p *Pool) SetCredentials(endpoints []Endpoint) {
	p.mu.Lock()
	p.setLogins(endpoints)
	var outdated []func()
	for _, endpoint := range endpoints {
		before := p.credentials[endpoint.Address]
		if endpoint.Credentials == nil || before != nil && before.Version == endpoint.Credentials.Version {
			continue
		}
		p.credentials[endpoint.Address] = endpoint.Credentials
		outdated = append(outdated, p.disconnect(endpoint.Address))
	}
	p.mu.Unlock()
	for _, end := range outdated {
		end()
	}
}

// disconnect forgets the connection to an address. The caller holds the mutex, and closes it without the mutex: that may
// take long, and all other clusters need the pool.
func (p *Pool) disconnect(address string) (end func()) {
	client := p.clients[address]
	delete(p.clients, address)
	return func() {
		if client != nil {
			_ = client.Close()
		}
	}
}

// client returns the client for an address, which reconnects automatically. The caller calls done after its last use.
func (p *Pool) client(address string) (c *sharedClient, done func(), err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return nil, nil, errClosed
	}
	shared := p.clients[address]
	if shared == nil {
		made, err := p.newClient(address)
		if err != nil {
			return nil, nil, fmt.Errorf("creating an etcd client for %s: %w", URL(address), err)
		}
		shared = &sharedClient{Client: made}
		shared.closing = time.AfterFunc(unusedFor, func() { p.closeUnused(address, shared) })
		p.clients[address] = shared
	}
	shared.users++
	return shared, func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		shared.users--
		if shared.timedOut.Load() {
			shared.closing.Reset(greetedWithin) // A new client would wait for the member again.
		} else {
			shared.closing.Reset(unusedFor)
		}
	}, nil
}

func (p *Pool) closeUnused(address string, shared *sharedClient) {
	p.mu.Lock()
	unused := shared.users == 0
	if unused && p.clients[address] == shared {
		delete(p.clients, address)
	}
	p.mu.Unlock()
	if unused {
		_ = shared.Close()
	}
}

// unshare leaves a client to its current users. Later requests open another connection.
func (p *Pool) unshare(address string, shared *sharedClient) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.clients[address] == shared {
		delete(p.clients, address)
	}
}

// send sends one request, and does not log in. Unlike the methods of etcd's client, it does not wait for a member that
// refuses connections.
func (p *Pool) send(ctx context.Context, address, method string, request, response any) error {
	c, done, err := p.client(address)
	if err != nil {
		return err
	}
	defer done()
	return c.ActiveConnection().Invoke(ctx, method, request, response, withoutLogin{})
}

// query is [Pool.send] with a login if the member requires one. Each attempt gets [callTimeout], and the login has its
// own timeout.
func (p *Pool) query(ctx context.Context, address, method string, request, response any) error {
	return p.loggedIn(ctx, address, func() error {
		ctx, cancel := context.WithTimeout(ctx, callTimeout)
		defer cancel()
		return p.send(ctx, address, method, request, response)
	})
}

func (p *Pool) newClient(address string) (*clientv3.Client, error) {
	secured, err := p.credentials[address].settings()
	if err != nil {
		return nil, err
	}
	bearer := bearer{p, address}
	config := clientv3.Config{
		Endpoints:            []string{URL(address)},
		TLS:                  secured,
		DialKeepAliveTime:    10 * time.Second,
		DialKeepAliveTimeout: 3 * time.Second,
		MaxUnaryRetries:      1,
		Logger:               zap.NewNop(),
		DialOptions: []grpc.DialOption{grpc.WithConnectParams(grpc.ConnectParams{
			// A member that restarts is back within a fraction of a second; gRPC's own back-off grows to two minutes.
			Backoff:           backoff.Config{BaseDelay: 50 * time.Millisecond, Multiplier: 1.5, Jitter: 0.2, MaxDelay: rewatchEvery},
			MinConnectTimeout: greetedWithin,
		}), grpc.WithContextDialer(reach),
			grpc.WithReadBufferSize(0), grpc.WithWriteBufferSize(bufferSize), grpc.WithPerRPCCredentials(bearer), grpc.WithChainUnaryInterceptor(bearer.loggedIn)},
	}
	if secured != nil && secured.ServerName != "" {
		// Otherwise gRPC verifies the certificate against the host that it dials, which may be the IP of a pod.
		config.DialOptions = append(config.DialOptions, grpc.WithAuthority(secured.ServerName))
	}
	return clientv3.New(config)
}

// Forget closes the connections to an address that is no member's any more.
func (p *Pool) Forget(address string) {
	p.mu.Lock()
	end := p.disconnect(address)
	delete(p.credentials, address)
	delete(p.sessions, address)
	p.mu.Unlock()
	end()
}

// reach opens a connection to a member's machine. TCP keepalive notices a network partition within 8 s, whereas gRPC
// sends its own pings at most every 10 s.
func reach(ctx context.Context, address string) (net.Conn, error) {
	keepAlive := net.KeepAliveConfig{Enable: true, Idle: 5 * time.Second, Interval: 3 * time.Second, Count: 1}
	return (&net.Dialer{Timeout: reachedWithin, KeepAliveConfig: keepAlive}).DialContext(ctx, "tcp", address)
}

// Close closes all connections. There are no new ones afterwards.
func (p *Pool) Close() {
	p.mu.Lock()
	p.closed = true
	var open []func()
	for address := range p.clients {
		open = append(open, p.disconnect(address))
	}
	p.mu.Unlock()
	for _, end := range open {
		end()
	}
}
