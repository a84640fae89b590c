//go:build bench

package scale

import (
	"context"
	"crypto/tls"
	"fmt"
	"hash/fnv"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"
)

// stand is what stands in for all members: one server that tells them apart by the address at which it is reached. It holds no data.
type stand struct {
	etcdserverpb.UnimplementedMaintenanceServer
	etcdserverpb.UnimplementedClusterServer
	etcdserverpb.UnimplementedKVServer
	etcdserverpb.UnimplementedWatchServer
	etcdserverpb.UnimplementedAuthServer

	grpc, http *accepted
	server     *grpc.Server

	mutex    sync.RWMutex
	members  map[string]*member  // by IP address
	clusters map[string]*cluster // by namespace/name
}

// cluster is one etcd cluster.
type cluster struct {
	name    string
	id      uint64
	members []*member
	// silent clusters take connections and never say a word, as frozen ones do.
	silent atomic.Bool
	// asked is whether anybody has asked one of the members since the last call of forget.
	asked atomic.Bool
}

// member is one member of a cluster.
type member struct {
	*cluster
	id            uint64
	name, peerURL string
	certificate   *tls.Certificate
	// up is whether it has started. Until then others only know of it.
	up bool
}

func newStand() *stand {
	s := &stand{grpc: newAccepted(), http: newAccepted(), members: map[string]*member{}, clusters: map[string]*cluster{}}
	// As etcd does: without it, gRPC takes a client for rude that asks every few seconds whether the connection lasts.
	s.server = grpc.NewServer(grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: 5 * time.Second}))
	etcdserverpb.RegisterMaintenanceServer(s.server, s)
	etcdserverpb.RegisterClusterServer(s.server, s)
	etcdserverpb.RegisterKVServer(s.server, s)
	etcdserverpb.RegisterWatchServer(s.server, s)
	etcdserverpb.RegisterAuthServer(s.server, s)
	go func() { _ = s.server.Serve(s.grpc) }()
	encrypted := &http.Server{Handler: s, ReadHeaderTimeout: time.Minute}
	go func() { _ = encrypted.Serve(s.http) }()
	return s
}

// ServeHTTP serves gRPC and the metrics on one TLS connection, as etcd does.
func (s *stand) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/metrics" {
		s.serveMetrics(w, r)
		return
	}
	s.server.ServeHTTP(w, r)
}

// start starts a member of a cluster at an address. urls are the peer URLs of all members, as --initial-cluster has them.
func (s *stand) start(key, name, urls, address string, certificate *tls.Certificate) error {
	listener, err := net.Listen("tcp4", net.JoinHostPort(address, "2379"))
	if err != nil {
		return err
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	c := s.clusters[key]
	if c == nil {
		c = &cluster{name: key, id: idOf(key)}
		for _, founder := range strings.Split(urls, ",") {
			member, url, _ := strings.Cut(founder, "=")
			c.members = append(c.members, newMember(c, member, url))
		}
		s.clusters[key] = c
	}
	for _, m := range c.members {
		if m.name == name {
			m.up, m.certificate, s.members[address] = true, certificate, m
			go s.accept(listener, m)
			return nil
		}
	}
	return fmt.Errorf("%s is none of the members %s of %s", name, urls, key)
}

func newMember(c *cluster, name, url string) *member {
	return &member{cluster: c, name: name, peerURL: url, id: idOf(c.name + "/" + name)}
}

func idOf(name string) uint64 {
	sum := fnv.New64a()
	_, _ = sum.Write([]byte(name))
	return sum.Sum64()
}

// accept takes the connections to one member, and hands them on by what the client wants to speak. As etcd does, it serves both on one port.
func (s *stand) accept(listener net.Listener, m *member) {
	config := &tls.Config{MinVersion: tls.VersionTLS12, ClientAuth: tls.RequestClientCert, NextProtos: []string{"h2", "http/1.1"}}
	if m.certificate != nil {
		config.Certificates = []tls.Certificate{*m.certificate}
	}
	for {
		connection, err := listener.Accept()
		if err != nil {
			return
		}
		go func() {
			m.asked.Store(true)
			var speaks net.Conn = muted{connection, m.cluster}
			if m.certificate == nil {
				s.grpc.connections <- speaks // Without TLS nobody is told what follows; metrics are not read then.
				return
			}
			encrypted := tls.Server(speaks, config)
			if err := encrypted.Handshake(); err != nil {
				_ = connection.Close()
				return
			}
			s.http.connections <- encrypted
		}()
	}
}

// muted is a connection of which nothing more is heard once the cluster is silent.
type muted struct {
	net.Conn
	cluster *cluster
}

// Read implements net.Conn.
func (m muted) Read(into []byte) (int, error) {
	for {
		n, err := m.Conn.Read(into)
		if err != nil || !m.cluster.silent.Load() {
			return n, err
		}
	}
}

// accepted is a listener for connections that were accepted elsewhere.
type accepted struct{ connections chan net.Conn }

func newAccepted() *accepted { return &accepted{make(chan net.Conn)} }

// Accept implements net.Listener.
func (a *accepted) Accept() (net.Conn, error) { return <-a.connections, nil }

// Close implements net.Listener.
func (*accepted) Close() error { return nil }

// Addr implements net.Listener.
func (*accepted) Addr() net.Addr { return &net.TCPAddr{} }

// asked finds out which member a call is for.
func (s *stand) asked(ctx context.Context) (*member, *etcdserverpb.ResponseHeader, error) {
	from, _ := peer.FromContext(ctx)
	host, _, _ := net.SplitHostPort(from.LocalAddr.String())
	s.mutex.RLock()
	defer s.mutex.RUnlock()
	m := s.members[host]
	if m == nil {
		return nil, nil, status.Errorf(codes.Unavailable, "there is no member at %s", host)
	}
	m.asked.Store(true)
	return m, &etcdserverpb.ResponseHeader{ClusterId: m.cluster.id, MemberId: m.id, Revision: 1, RaftTerm: 2}, nil
}

// leader is the first member, once a majority runs; 0 before.
func (c *cluster) leader() uint64 {
	up := 0
	for _, m := range c.members {
		if m.up {
			up++
		}
	}
	if up <= len(c.members)/2 || !c.members[0].up {
		return 0
	}
	return c.members[0].id
}

// Status implements etcdserverpb.MaintenanceServer.
func (s *stand) Status(ctx context.Context, _ *etcdserverpb.StatusRequest) (*etcdserverpb.StatusResponse, error) {
	m, header, err := s.asked(ctx)
	if err != nil {
		return nil, err
	}
	s.mutex.RLock()
	defer s.mutex.RUnlock()
	return &etcdserverpb.StatusResponse{
		Header: header, Version: version, StorageVersion: version[:strings.LastIndex(version, ".")] + ".0", Leader: m.leader(),
		DbSize: 20 << 10, DbSizeInUse: 20 << 10, RaftIndex: 9, RaftAppliedIndex: 9, RaftTerm: 2,
	}, nil
}

// HashKV implements etcdserverpb.MaintenanceServer: no member has any data.
func (s *stand) HashKV(ctx context.Context, _ *etcdserverpb.HashKVRequest) (*etcdserverpb.HashKVResponse, error) {
	_, header, err := s.asked(ctx)
	return &etcdserverpb.HashKVResponse{Header: header, Hash: 1, HashRevision: 1}, err
}

// MemberList implements etcdserverpb.ClusterServer.
func (s *stand) MemberList(ctx context.Context, _ *etcdserverpb.MemberListRequest) (*etcdserverpb.MemberListResponse, error) {
	m, header, err := s.asked(ctx)
	if err != nil {
		return nil, err
	}
	s.mutex.RLock()
	defer s.mutex.RUnlock()
	answer := &etcdserverpb.MemberListResponse{Header: header}
	for _, other := range m.members {
		listed := &etcdserverpb.Member{ID: other.id, Name: other.name, PeerURLs: []string{other.peerURL}}
		if other.up {
			listed.ClientURLs = []string{"https://" + other.name}
		}
		answer.Members = append(answer.Members, listed)
	}
	return answer, nil
}

// Range implements etcdserverpb.KVServer.
func (s *stand) Range(ctx context.Context, _ *etcdserverpb.RangeRequest) (*etcdserverpb.RangeResponse, error) {
	_, header, err := s.asked(ctx)
	return &etcdserverpb.RangeResponse{Header: header}, err
}

// AuthStatus implements etcdserverpb.AuthServer.
func (s *stand) AuthStatus(ctx context.Context, _ *etcdserverpb.AuthStatusRequest) (*etcdserverpb.AuthStatusResponse, error) {
	_, header, err := s.asked(ctx)
	return &etcdserverpb.AuthStatusResponse{Header: header}, err
}

// Watch implements etcdserverpb.WatchServer. Nothing ever changes.
func (s *stand) Watch(stream etcdserverpb.Watch_WatchServer) error {
	_, header, err := s.asked(stream.Context())
	if err != nil {
		return err
	}
	for {
		request, err := stream.Recv()
		if err != nil {
			<-stream.Context().Done() // As in etcd, watches go on after the last request.
			return nil
		}
		if request.GetCreateRequest() != nil {
			if err := stream.Send(&etcdserverpb.WatchResponse{Header: header, Created: true}); err != nil {
				return err
			}
		}
	}
}

// metricsOfOthers are as many lines as etcd has that the operator does not need.
var metricsOfOthers = strings.Repeat("grpc_server_handled_total{grpc_code=\"Aborted\",grpc_method=\"Alarm\",grpc_service=\"etcdserverpb.Maintenance\",grpc_type=\"unary\"} 0\n", 1300)

func (s *stand) serveMetrics(w http.ResponseWriter, r *http.Request) {
	host, _, _ := net.SplitHostPort(r.Context().Value(http.LocalAddrContextKey).(net.Addr).String())
	s.mutex.RLock()
	m := s.members[host]
	s.mutex.RUnlock()
	for _, other := range m.members {
		_, _ = fmt.Fprintf(w, "etcd_network_active_peers{Local=\"%x\",Remote=\"%x\"} 1\n", m.id, other.id)
	}
	_, _ = fmt.Fprint(w, metricsOfOthers, "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.001\"} 9\netcd_disk_wal_fsync_duration_seconds_bucket{le=\"+Inf\"} 9\n",
		"etcd_disk_backend_commit_duration_seconds_bucket{le=\"0.001\"} 9\netcd_disk_backend_commit_duration_seconds_bucket{le=\"+Inf\"} 9\n")
}
