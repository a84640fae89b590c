package etcd

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// Login is how the operator makes itself known to members that do not know it by a certificate: it asks for a token by a password.
type Login struct {
	// Version tells it apart from earlier ones, and from those of other clusters.
	Version string
	// Users are tried one after the other.
	Users []UserPassword
}

// UserPassword is a user's password.
type UserPassword struct{ User, Password string }

// session is that of one login with the members of one cluster. A token that one voter gives is good for all members, since it
// goes through the raft log: also for learners, which give none. A member that has started since may not know it.
// While a rolling update changes the token type or the JWT signing key, members reject each other's tokens and need their own.
type session struct {
	login *Login

	// renewing is held by who asks for another token: what is asked meanwhile goes by the one that there is.
	renewing sync.Mutex

	mu        sync.Mutex
	addresses []string
	token     string
	// user is the one of the login's that the token is for.
	user int
	// overrides are the tokens for members that reject the shared one, by address.
	overrides map[string]string
}

func (s *session) current() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.token
}

// tokenFor returns the token to send to a member.
func (s *session) tokenFor(address string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return cmp.Or(s.overrides[address], s.token)
}

// dropOverride discards a member's own token if it is the rejected one.
func (s *session) dropOverride(address, rejected string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.overrides[address] == rejected {
		delete(s.overrides, address)
	}
}

// setLogins makes the pool log in as the endpoints say from now on. A session stays if its login is the same.
func (p *Pool) setLogins(endpoints []Endpoint) {
	var all []string
	known := map[string]*session{}
	for _, endpoint := range endpoints {
		all = append(all, endpoint.Address)
		if s := p.sessions[endpoint.Address]; s != nil {
			known[s.login.Version] = s
		}
	}
	for _, endpoint := range endpoints {
		if endpoint.Login == nil {
			delete(p.sessions, endpoint.Address)
			continue
		}
		s := known[endpoint.Login.Version]
		if s == nil {
			s = &session{login: endpoint.Login, overrides: map[string]string{}}
			known[endpoint.Login.Version] = s
		}
		s.mu.Lock()
		s.addresses = all
		maps.DeleteFunc(s.overrides, func(address, _ string) bool { return !slices.Contains(all, address) })
		s.mu.Unlock()
		p.sessions[endpoint.Address] = s
	}
}

func (p *Pool) session(address string) *session {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.sessions[address]
}

// token is that of the session with an address; empty if there is none.
func (p *Pool) token(address string) string {
	if s := p.session(address); s != nil {
		return s.tokenFor(address)
	}
	return ""
}

// refresh gets another token for an address where this one is no good. If it gets none, the next call fails.
func (p *Pool) refresh(ctx context.Context, address, stale string) {
	if s := p.session(address); s != nil {
		s.dropOverride(address, stale)
		_ = p.logIn(ctx, s, stale, false)
	}
}

// bearer gives calls to one address the token of its session.
type bearer struct {
	pool    *Pool
	address string
}

// GetRequestMetadata implements credentials.PerRPCCredentials.
func (b bearer) GetRequestMetadata(context.Context, ...string) (map[string]string, error) {
	if token := b.pool.token(b.address); token != "" {
		return map[string]string{rpctypes.TokenFieldNameGRPC: token}, nil
	}
	return nil, nil
}

// RequireTransportSecurity implements credentials.PerRPCCredentials. Without TLS a token is as visible as all that is read by it.
func (bearer) RequireTransportSecurity() bool { return false }

// withoutLogin marks a request whose caller decides about the login.
type withoutLogin struct{ grpc.EmptyCallOption }

// loggedIn does the same for a call of gRPC's client.
func (b bearer) loggedIn(ctx context.Context, method string, request, answer any, connection *grpc.ClientConn, call grpc.UnaryInvoker, options ...grpc.CallOption) error {
	invoke := func() error { return call(ctx, method, request, answer, connection, options...) }
	if method == etcdserverpb.Auth_Authenticate_FullMethodName || slices.Contains(options, grpc.CallOption(withoutLogin{})) {
		return invoke()
	}
	return b.pool.loggedIn(ctx, b.address, invoke)
}

// loggedIn makes a call again with a new token if it was refused for want of one.
func (p *Pool) loggedIn(ctx context.Context, address string, call func() error) error {
	s := p.session(address)
	if s == nil {
		return call()
	}
	token := s.tokenFor(address)
	err := call()
	if !isAboutLogin(err) {
		return err
	}
	s.dropOverride(address, token)
	if err := p.logIn(ctx, s, token, errorContains(err, deniedText)); err != nil {
		return err
	}
	// A member that is asked right after another one gave the token may not know it for a moment: it waits for the log entry
	// before the one that the token is in (https://github.com/etcd-io/etcd/issues/18437).
	for wait := shortestWait; ; wait *= 2 {
		err = call()
		if !isTokenRejected(err) {
			return err
		}
		if wait > longestWait {
			return p.withOwnToken(ctx, s, address, call, err)
		}
		if timeutil.Sleep(ctx, wait) != nil {
			return err
		}
	}
}

// withOwnToken retries a call with a token from the member itself. A learner issues none, so the other members' tokens are tried next.
func (p *Pool) withOwnToken(ctx context.Context, s *session, address string, call func() error, rejected error) error {
	s.mu.Lock()
	others, user := slices.DeleteFunc(slices.Clone(s.addresses), func(other string) bool { return other == address }), s.user
	s.mu.Unlock()
	for _, issuer := range slices.Insert(others, 0, address) {
		token, _, err := p.tryLogins(ctx, s.login.Users, user, issuer)
		if err != nil {
			continue
		}
		s.mu.Lock()
		s.overrides[address] = token
		s.mu.Unlock()
		if err := call(); !isTokenRejected(err) {
			return err
		}
	}
	return rejected
}

// For how long a member is given to hear of a token before it is asked again: at first, and at last.
const (
	shortestWait = 5 * time.Millisecond
	longestWait  = 160 * time.Millisecond
)

// What members say of those whom they do not let in. Some versions of etcd say it in other words to gRPC than to its client.
const (
	noUserText       = "user name is empty"
	invalidTokenText = "invalid auth token" //nolint:gosec // An error message.
	oldRevisionText  = "revision of auth store is old"
	deniedText       = "permission denied"
	loginFailedText  = "authentication failed"
	userMissingText  = "user name not found"
)

func errorContains(err error, text string) bool {
	return err != nil && strings.Contains(err.Error(), text)
}

// isTokenRejected reports whether a new token would help. etcd rejects a JWT that was issued before the last change to users or roles.
func isTokenRejected(err error) bool {
	return errorContains(err, invalidTokenText) || errorContains(err, oldRevisionText)
}

func isAboutLogin(err error) bool {
	return errorContains(err, noUserText) || isTokenRejected(err) || errorContains(err, deniedText) || errorContains(err, userMissingText)
}

// IsLoginRefused is whether a member does not let the operator in, whatever it waits for.
func IsLoginRefused(err error) bool {
	return isAboutLogin(err) && !isTokenRejected(err) || errorContains(err, loginFailedText)
}

// logIn gets another token than the one that is no good: for another user if this one may not do what was asked for.
func (p *Pool) logIn(ctx context.Context, s *session, stale string, another bool) error {
	s.renewing.Lock()
	defer s.renewing.Unlock()
	if s.current() != stale {
		return nil
	}
	s.mu.Lock()
	addresses, first := s.addresses, 0
	if another {
		first = s.user + 1
	}
	s.mu.Unlock()
	var failed error
	for _, address := range addresses {
		token, user, err := p.tryLogins(ctx, s.login.Users, first, address)
		if err == nil {
			s.mu.Lock()
			s.token, s.user = token, user
			s.mu.Unlock()
			return nil
		}
		// The passwords are the same on all members.
		if failed = err; errorContains(err, loginFailedText) {
			break
		}
	}
	return failed
}

// tryLogins asks a member for a token, for one user after the other until it takes the password of one.
func (p *Pool) tryLogins(ctx context.Context, users []UserPassword, first int, address string) (token string, user int, err error) {
	for i := range users {
		user = (first + i) % len(users)
		token, err = p.authenticate(ctx, address, users[user])
		if err == nil || errorContains(err, "authentication is not enabled") {
			return token, user, nil
		}
		if !errorContains(err, loginFailedText) {
			break
		}
	}
	return "", 0, err
}

// authenticate requests a token from a member. bcrypt can take many seconds on a busy node, so a member that responds and has a leader gets
// [loginTimeout]. Any other fails quickly, and the next one is tried.
func (p *Pool) authenticate(ctx context.Context, address string, as UserPassword) (string, error) {
	if err := p.checkResponds(ctx, address); err != nil {
		return "", err
	}
	limited, cancel := context.WithTimeout(ctx, loginTimeout)
	defer cancel()
	request, answer := &etcdserverpb.AuthenticateRequest{Name: as.User, Password: as.Password}, &etcdserverpb.AuthenticateResponse{}
	// Without a leader, a login would wait for its timeout.
	err := p.send(clientv3.WithRequireLeader(limited), address, etcdserverpb.Auth_Authenticate_FullMethodName, request, answer)
	if err != nil && ctx.Err() == nil && limited.Err() != nil {
		return "", errSlowLogin
	}
	if err != nil {
		return "", rpctypes.Error(err)
	}
	return answer.Token, nil
}

// loginTimeout is how long a member may take to check a password.
const loginTimeout = time.Minute

var errSlowLogin = fmt.Errorf("the login took longer than %s: give etcd more CPU, or lower its bcrypt-cost", loginTimeout)

// checkResponds returns an error unless a member responds promptly. A rejection for lack of a token is a response.
func (p *Pool) checkResponds(ctx context.Context, address string) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout/2)
	defer cancel()
	err := p.send(ctx, address, etcdserverpb.Maintenance_Status_FullMethodName, &etcdserverpb.StatusRequest{}, &etcdserverpb.StatusResponse{})
	if err != nil && !isAboutLogin(err) {
		return rpctypes.Error(err)
	}
	return nil
}
