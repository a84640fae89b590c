package live

import (
	"context"
	"errors"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/seed"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/history"
)

// Names of the clients of a workload.
const (
	// ByService reaches the cluster as most applications do: by the client Service. One connection leads to one member.
	ByService = "service"
	// ByMembers uses all of status.endpoints, as docs/connecting.md recommends: the members at its start, and the Service.
	ByMembers = "members"
)

// Workload is a client workload that runs against a cluster.
type Workload struct {
	*history.Run
	kubernetes *Kubernetes
	clients    []history.Client
}

// StartWorkload begins to write to and read from a cluster all the time, by two clients with etcd's defaults: their
// backoff and retries are what applications get. The only setting is the keepalive, at gRPC's shortest, as without it a
// client does not notice that a node is gone.
func (k *Kubernetes) StartWorkload(cluster string, options history.Options) *Workload {
	k.T.Helper()
	// On kind a port is forwarded, which ends with the pod it leads to.
	k.RequireLocal("a client that outlives pods")
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	found, err := k.GetCluster(ctx, cluster)
	if err != nil {
		k.T.Fatal(err)
	}
	if len(found.Status.Endpoints) < 2 {
		k.T.Fatalf("status.endpoints of %s is %v, want the Service and its members", cluster, found.Status.Endpoints)
	}
	return k.StartWorkloadAt(cluster, found.Status.Endpoints, options)
}

// StartWorkloadAt is [Kubernetes.StartWorkload] for any etcd with a Service named CLUSTER-client.
func (k *Kubernetes) StartWorkloadAt(cluster string, endpoints []string, options history.Options) *Workload {
	k.T.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	credentials, err := k.credentials(ctx, cluster+"-client")
	if err != nil {
		k.T.Fatal(err)
	}
	w := &Workload{kubernetes: k}
	for _, name := range []string{ByService, ByMembers} {
		config := applicationConfig()
		if name == ByMembers {
			config.Endpoints = endpoints
		}
		client, err := k.etcd(ctx, cluster+"-client", config)
		if err != nil {
			k.T.Fatal(err)
		}
		k.T.Cleanup(func() { _ = client.Close() })
		w.clients = append(w.clients, history.Client{Name: name, Client: client})
	}
	k.Eventually("both clients write", 30*time.Second, func(ctx context.Context) error {
		for _, client := range w.clients {
			trying, done := context.WithTimeout(ctx, time.Second)
			_, err := client.Put(trying, "history/started", client.Name)
			done()
			if err != nil {
				return err
			}
		}
		return nil
	})
	w.start(options, func(address string) (*clientv3.Client, error) {
		config := memberConfig(address)
		config.TLS, config.Username, config.Password = credentials, k.User, k.Password
		return clientv3.New(config)
	})
	return w
}

// applicationConfig is the configuration of a typical client: etcd's defaults and a keepalive.
func applicationConfig() clientv3.Config {
	return clientv3.Config{DialTimeout: 5 * time.Second, DialKeepAliveTime: 10 * time.Second, DialKeepAliveTimeout: 2 * time.Second, PermitWithoutStream: true}
}

// memberConfig is the configuration of a client that stays with one member. It reconnects quickly, to observe the member right after a restart.
func memberConfig(address string) clientv3.Config {
	reconnect := grpc.ConnectParams{Backoff: backoff.Config{BaseDelay: 500 * time.Millisecond, Multiplier: 1.5, MaxDelay: 2 * time.Second}, MinConnectTimeout: 5 * time.Second}
	return clientv3.Config{
		Endpoints: []string{address}, DialTimeout: 5 * time.Second, DialKeepAliveTime: 10 * time.Second, DialKeepAliveTimeout: 2 * time.Second, Logger: zap.NewNop(),
		DialOptions: []grpc.DialOption{grpc.WithContextDialer(dialLocalCluster), grpc.WithConnectParams(reconnect)},
	}
}

func (w *Workload) start(options history.Options, dial func(address string) (*clientv3.Client, error)) {
	k := w.kubernetes
	k.T.Helper()
	var err error
	if w.Run, err = history.Start(history.Cluster{Clients: w.clients, Dial: dial, Processes: k.allEtcdProcesses}, seed.Of(k.T), options); err != nil {
		k.T.Fatal(err)
	}
	k.T.Cleanup(w.Close)
}

// Disconnect closes the clients before the test ends.
func (w *Workload) Disconnect() {
	w.Close()
	for _, client := range w.clients {
		_ = client.Close()
	}
}

// Client is one of the workload's clients.
func (w *Workload) Client() *clientv3.Client { return w.clients[0].Client }

// Finish ends the workload and fails the test if an acknowledged write is lost, the history is not valid, or the members' data differs.
func (w *Workload) Finish() history.Result {
	k := w.kubernetes
	k.T.Helper()
	result := w.Stop()
	k.T.Logf("workload: %s", result)
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	report := func(what string, err error) {
		k.T.Helper()
		if errors.Is(err, history.ErrViolated) {
			guarantee.Violated(k.T, "%s: %v", what, err)
		} else if err != nil {
			k.T.Errorf("%s: %v", what, err)
		}
	}
	report("the history of the clients", w.Check(ctx))
	w.Close()
	report("the data of the members", history.HashKV(ctx, w.Client()))
	if result.Worst().Writes == 0 {
		k.T.Errorf("no write was acknowledged: nothing was tested")
	}
	return result
}
