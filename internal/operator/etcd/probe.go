package etcd

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// ProbeAuth reports how an etcd authenticates clients, and whether it accepts a root password.
func (p *Pool) ProbeAuth(ctx context.Context, address, rootPassword string) (auth state.SourceAuth) {
	// Unlike [Pool.AuthStatus], this may be the first query that needs a login.
	status := &etcdserverpb.AuthStatusResponse{}
	err := p.query(ctx, address, etcdserverpb.Auth_AuthStatus_FullMethodName, &etcdserverpb.AuthStatusRequest{}, status)
	if auth.Enabled = status.GetEnabled(); auth.Enabled && rootPassword != "" {
		var token string
		if token, err = p.authenticate(ctx, address, UserPassword{User: state.RootUser, Password: rootPassword}); err == nil {
			auth.RootPassword, auth.TokenMethod = state.ProofTaken, signingMethod(token)
		}
	}
	if errorContains(err, loginFailedText) && auth.Enabled {
		auth.RootPassword = state.ProofRefused
	} else if err != nil {
		auth.Error = errtext.Line(rpctypes.Error(err))
	}
	return auth
}

// signingMethod returns the algorithm in the header of a JWT, or "" for a simple token.
func signingMethod(token string) string {
	var header struct {
		Algorithm string `json:"alg"`
	}
	encoded, _, _ := strings.Cut(token, ".")
	if text, err := base64.RawURLEncoding.DecodeString(encoded); err != nil || json.Unmarshal(text, &header) != nil {
		return ""
	}
	return header.Algorithm
}

// HasV2Data reports whether a member serves the v2 API, and has keys or users there.
func (*Pool) HasV2Data(ctx context.Context, endpoint Endpoint) (bool, error) {
	secured, err := endpoint.Credentials.settings()
	if err != nil {
		return false, err
	}
	ctx, cancel := context.WithTimeout(ctx, 5*callTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, URL(endpoint.Address)+"/v2/keys", http.NoBody)
	if err != nil {
		return false, err
	}
	response, err := (&http.Transport{DisableKeepAlives: true, TLSClientConfig: secured}).RoundTrip(request)
	if err != nil {
		return false, errors.New(plainError(err))
	}
	defer func() { _ = response.Body.Close() }()
	// An empty root directory has no list of nodes.
	start, err := io.ReadAll(io.LimitReader(response.Body, 1<<10))
	return response.StatusCode == http.StatusUnauthorized || response.StatusCode == http.StatusOK && bytes.Contains(start, []byte(`"nodes":`)), err
}

// Resolve returns the addresses of a DNS name, or none if the lookup fails.
func (*Pool) Resolve(ctx context.Context, host string) []string {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	addresses, _ := net.DefaultResolver.LookupHost(ctx, host)
	return addresses
}

// ProbePeer connects to a peer URL as a member with this certificate and these CAs would. Both are nil without peer TLS. address is the host and
// port to dial.
func (*Pool) ProbePeer(ctx context.Context, peerURL, address string, own []tls.Certificate, trusted *x509.CertPool) (state.PeerFault, error) {
	location, err := url.Parse(peerURL)
	if err != nil {
		return state.PeerUnreachable, err
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	plain, err := reach(ctx, address)
	if err != nil {
		return state.PeerUnreachable, errors.New(plainError(err))
	}
	defer func() { _ = plain.Close() }()
	if location.Scheme != "https" {
		return "", nil
	}
	deadline, _ := ctx.Deadline()
	_ = plain.SetDeadline(deadline) // It fails only on a closed connection.
	secured := tls.Client(plain, &tls.Config{MinVersion: tls.VersionTLS12, ServerName: location.Hostname(), RootCAs: trusted, Certificates: own})
	if err := secured.HandshakeContext(ctx); err != nil {
		if isAutoTLS(err) {
			return state.PeerAutoTLS, err
		}
		return state.PeerUntrusted, withoutAddresses(err)
	}
	// With TLS 1.3, a rejected client certificate shows only in the first read. A connection that is merely closed proves nothing: etcd does
	// that when the certificate's names do not resolve to the caller, and the operator is not a member.
	_, _ = secured.Write([]byte("GET /version HTTP/1.0\r\n\r\n"))
	var alert *net.OpError
	if _, err := secured.Read(make([]byte, 1)); errors.As(err, &alert) && alert.Op == "remote error" {
		return state.PeerUntrusted, err
	}
	return "", nil
}

// isAutoTLS reports whether a handshake failed on a certificate that etcd has generated for itself (SelfCert in client/pkg/transport).
func isAutoTLS(err error) bool {
	var failed *tls.CertificateVerificationError
	if !errors.As(err, &failed) {
		return false
	}
	leaf := failed.UnverifiedCertificates[0]
	return bytes.Equal(leaf.RawIssuer, leaf.RawSubject) && leaf.Subject.String() == "O=etcd"
}

// withoutAddresses drops the local port from a network error, which would change the status at every reconcile.
func withoutAddresses(err error) error {
	var network *net.OpError
	if errors.As(err, &network) && network.Source != nil {
		return network.Err
	}
	return err
}
