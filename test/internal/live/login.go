package live

import (
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

// Login connects to an endpoint of the local cluster without TLS, and logs in. Unlike [Kubernetes.Dial], it tries only
// once. The caller closes the client.
func (k *Kubernetes) Login(endpoint, user, password string) (*clientv3.Client, error) {
	return clientv3.New(clientv3.Config{
		Endpoints:   []string{endpoint},
		Username:    user,
		Password:    password,
		DialTimeout: 30 * time.Second,
		DialOptions: []grpc.DialOption{grpc.WithContextDialer(dialLocalCluster)},
		Logger:      zap.NewNop(),
	})
}
