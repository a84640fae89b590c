package etcd_test

import (
	"context"
	"crypto/tls"
	"net"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
)

type listingMember struct{ pb.UnimplementedClusterServer }

func (listingMember) MemberList(context.Context, *pb.MemberListRequest) (*pb.MemberListResponse, error) {
	return &pb.MemberListResponse{Header: &pb.ResponseHeader{ClusterId: 1}}, nil
}

func teamTLS(t *testing.T, name string) *tls.Config {
	t.Helper()
	ca, _ := pki.NewAuthority(name, time.Now(), 24*time.Hour)
	pair, _ := ca.Issue(pki.Request{CommonName: "root", DNSNames: []string{"localhost"}, Server: true, Life: time.Hour}, time.Now())
	trusted, _ := pki.ParseBundle(ca.Certificate)
	own, err := tls.X509KeyPair(pair.Certificate, pair.Key)
	if err != nil {
		t.Fatal(err)
	}
	return &tls.Config{Certificates: []tls.Certificate{own}, RootCAs: trusted.Pool(), ClientCAs: trusted.Pool(), ClientAuth: tls.RequireAndVerifyClientCert, ServerName: "localhost"}
}

func TestPool_KeepsCredentialsByClusterAndAddress(t *testing.T) {
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ofA, address := teamTLS(t, "a"), "https://"+listener.Addr().String()
	server := grpc.NewServer(grpc.Creds(credentials.NewTLS(ofA)))
	pb.RegisterClusterServer(server, listingMember{})
	go func() { _ = server.Serve(listener) }()
	defer server.Stop()
	endpoint := func(cluster string, config *tls.Config) []etcd.Endpoint {
		return []etcd.Endpoint{{Address: etcd.Address(cluster, address), Credentials: &etcd.Credentials{Version: cluster, TLS: func() (*tls.Config, error) { return config.Clone(), nil }}}}
	}
	member, source, pool := endpoint("a", ofA), endpoint("b", teamTLS(t, "b")), etcd.NewPool()
	defer pool.Close()

	pool.Statuses(t.Context(), member)
	if _, err := pool.MemberList(t.Context(), member[0].Address); err != nil {
		t.Fatalf("set-up: %v", err)
	}
	pool.Statuses(t.Context(), source) // B is observed during A's reconcile.
	if _, err := pool.MemberList(t.Context(), member[0].Address); err != nil {
		t.Errorf("A's step fails after B was observed: %v", err)
	}
	pool.Statuses(t.Context(), member) // A is observed during B's reconcile.
	if _, err := pool.MemberList(t.Context(), source[0].Address); err == nil {
		t.Error("B's request was sent with A's root certificate")
	}
}
