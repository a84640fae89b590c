package preview

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// Simulate is like [Play], but starts at a given time and also returns the objects that the operator leaves. It lets
// test/upgrade compare releases.
func Simulate(ctx context.Context, live client.Client, before, cluster *v1alpha1.EtcdCluster, start time.Time) (*Preview, client.Client, error) {
	p, err := begin(ctx, live, before, cluster)
	if err != nil {
		return nil, nil, err
	}
	p.now, p.started, p.acted = start, start, start
	err = p.run(ctx)
	return p.found, p.kubernetes, err
}
