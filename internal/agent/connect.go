package agent

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/keyscan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// answerLimit is how long a member may take to connect, and to say how it is.
	answerLimit = 5 * time.Second
	// requestLimit is how large a request may be that is sent: more than members take. They have the last word.
	requestLimit = 512 << 20
)

// etcdAccess says how an agent reaches an etcd: the members of a cluster of the operator, or a source outside.
type etcdAccess struct {
	// name is what it is called in errors, and members are where it serves clients.
	name    string
	members []task.Member
	// tls and login are folders; empty if there is none.
	tls, login string
	// anonymous is whether there may be no certificate to show, and doubtful whether the data of members may differ.
	anonymous, doubtful bool
	// external reports whether the operator does not manage this etcd and its passwords.
	external bool
	// memory limits the pages that its clients request.
	memory task.Memory
}

// members are those of the task's cluster.
func (a Agent) members(t task.Task) etcdAccess {
	p := etcdAccess{name: t.Cluster.Namespace + "/" + t.Cluster.Name, members: t.Members, doubtful: t.Doubtful, memory: t.Memory}
	if t.TLS {
		p.tls = a.path(task.ClientTLS)
	}
	if t.Login {
		p.login = a.path(task.Login)
	}
	return p
}

// source is the etcd outside.
func (a Agent) source(t task.Task) etcdAccess {
	p := etcdAccess{name: "the source", anonymous: true, memory: t.Memory} // Its data has to fit into the members too.
	p.external = true
	for n, url := range t.Source.URLs {
		p.members = append(p.members, task.Member{Name: fmt.Sprint("endpoint-", n), URL: url})
	}
	if t.Source.TLS {
		p.tls = a.path(task.SourceTLS)
	}
	if t.Source.Login {
		p.login = a.path(task.SourceLogin)
	}
	return p
}

// connectAll is a client of all its members.
func (p etcdAccess) connectAll(ctx context.Context) (*clientv3.Client, error) {
	var urls []string
	for _, member := range p.members {
		urls = append(urls, member.URL)
	}
	client, err := p.connect(ctx, urls...)
	if err != nil {
		return nil, fmt.Errorf("connecting to the members of %s: %w", p.name, err)
	}
	return client, nil
}

// connectLeader returns a client of the leader that another member reports, or nil if that leader is unreachable.
func (p etcdAccess) connectLeader(ctx context.Context, via *clientv3.Client) *clientv3.Client {
	limited, cancel := context.WithTimeout(ctx, answerLimit)
	defer cancel()
	status, errStatus := via.Status(limited, via.Endpoints()[0])
	list, err := via.MemberList(limited)
	if errStatus != nil || err != nil {
		return nil
	}
	for _, member := range p.members {
		if slices.ContainsFunc(list.Members, func(m *etcdserverpb.Member) bool { return m.ID == status.Leader && m.Name == member.Name }) {
			leader, _ := p.ask(ctx, member)
			return leader.client
		}
	}
	return nil
}

// connect is a client of some of its members.
func (p etcdAccess) connect(ctx context.Context, urls ...string) (*clientv3.Client, error) {
	config := clientv3.Config{
		Endpoints: urls, Context: ctx, DialTimeout: answerLimit, Logger: zap.NewNop(),
		DialKeepAliveTime: 10 * time.Second, DialKeepAliveTimeout: answerLimit, MaxCallSendMsgSize: requestLimit,
		// By default it is only tried every two minutes after a while. Leases may expire sooner.
		// The variables of the agent name a proxy for the way to the store. Members are near, and known to no proxy.
		DialOptions: []grpc.DialOption{grpc.WithNoProxy(), grpc.WithConnectParams(grpc.ConnectParams{
			Backoff:           backoff.Config{BaseDelay: 200 * time.Millisecond, Multiplier: 1.6, Jitter: 0.2, MaxDelay: 2 * time.Second},
			MinConnectTimeout: answerLimit,
		})},
	}
	if p.tls != "" {
		settings, err := p.clientTLS()
		if err != nil {
			return nil, err
		}
		config.TLS = settings
	}
	client, err := p.logIn(ctx, config)
	if err == nil {
		client.KV = keyscan.WithSmallPages(client, p.memory)
	}
	return client, err
}

// logIn returns a client that has logged in with the mounted credentials, if there are any.
func (p etcdAccess) logIn(ctx context.Context, config clientv3.Config) (client *clientv3.Client, err error) {
	if p.login == "" {
		return clientv3.New(config)
	}
	username, errUsername := os.ReadFile(p.login + "/username")
	password, errPassword := os.ReadFile(p.login + "/password")
	if err := cmp.Or(errUsername, errPassword); err != nil {
		return nil, fmt.Errorf("reading the agent's etcd credentials: %w", err)
	}
	passwords := []string{string(password)}
	if p.external {
		passwords = task.SourcePasswords(string(password))
	}
	config.Username = strings.TrimSpace(string(username))
	for _, candidate := range passwords {
		config.Password = candidate
		client, err = clientv3.New(config)
		if errors.Is(err, context.DeadlineExceeded) && hasLeader(ctx, config) {
			config.DialTimeout = loginLimit
			client, err = clientv3.New(config)
		}
		if !errors.Is(err, rpctypes.ErrAuthFailed) {
			break
		}
	}
	return client, err
}

// loginLimit is how long a healthy member may take to check a password. bcrypt can take many seconds on a busy node.
const loginLimit = time.Minute

// hasLeader reports whether a member responds promptly and has a leader. It does not log in, so the expected response is a rejection.
func hasLeader(ctx context.Context, config clientv3.Config) bool {
	config.Username, config.Password = "", ""
	client, err := clientv3.New(config)
	if err != nil {
		return false
	}
	defer func() { _ = client.Close() }()
	ctx, cancel := context.WithTimeout(clientv3.WithRequireLeader(ctx), time.Second)
	defer cancel()
	_, err = client.Get(ctx, "\x00", clientv3.WithSerializable())
	return errors.Is(err, rpctypes.ErrUserEmpty)
}

// checkReachable is why there is no connection to where a member serves clients; nil if there is one.
func (p etcdAccess) checkReachable(ctx context.Context, where string) error {
	at, err := url.Parse(where)
	if err != nil {
		return err
	}
	dialer := &net.Dialer{Timeout: answerLimit}
	dial := dialer.DialContext
	if p.tls != "" {
		settings, err := p.clientTLS()
		if err != nil {
			return err
		}
		dial = (&tls.Dialer{NetDialer: dialer, Config: settings}).DialContext
	}
	connection, err := dial(ctx, "tcp", at.Host)
	if err != nil {
		return err
	}
	return connection.Close()
}

func (p etcdAccess) clientTLS() (*tls.Config, error) {
	authorities, err := os.ReadFile(p.tls + "/" + task.KeyCA)
	if err != nil {
		return nil, fmt.Errorf("reading the etcd CA: %w", err)
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(authorities) {
		return nil, errors.New("reading the etcd CA: ca.crt contains no certificate")
	}
	settings := &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}
	if p.anonymous && missing(p.tls+"/tls.crt") && missing(p.tls+"/tls.key") {
		return settings, nil
	}
	pair, err := tls.LoadX509KeyPair(p.tls+"/tls.crt", p.tls+"/tls.key")
	if err != nil {
		return nil, fmt.Errorf("loading the agent's certificate: %w", err)
	}
	settings.Certificates = []tls.Certificate{pair}
	return settings, nil
}

func missing(path string) bool {
	_, err := os.Stat(path)
	return errors.Is(err, fs.ErrNotExist)
}
