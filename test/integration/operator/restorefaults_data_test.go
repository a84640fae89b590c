//go:build integration

package operator

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// dataSet is the previous or the restored data of a cluster, with all acknowledged writes.
type dataSet struct {
	// keys does not include [deletedKey], which a restore of keys can write at any time.
	keys []string
	// clusterID and revision are those of the last write.
	clusterID string
	revision  int64
}

// withEtcd retries a request, each time on a new connection to the current members.
func (r *faultyRestore) withEtcd(what string, request func(context.Context, *clientv3.Client) error) {
	r.Helper()
	r.eventually(what, patience, func() error {
		cluster := r.cluster()
		if len(cluster.Status.Endpoints) < 2 {
			return unmet("there are no endpoints: " + summary(cluster))
		}
		connection, err := r.try(cluster.Status.Endpoints[1:])
		if err != nil {
			return err
		}
		defer connection.Close()
		ctx, cancel := context.WithTimeout(r.Context(), 5*time.Second)
		defer cancel()
		return request(ctx, connection)
	})
}

// writeTo writes a new key, and records it in the data that the cluster currently serves.
func (u *restoreUser) writeTo(data *dataSet) {
	u.Helper()
	key := fmt.Sprintf("%s-%d", u.name, len(u.previous.keys)+len(u.restored.keys))
	u.withEtcd("put "+key, func(ctx context.Context, connection *clientv3.Client) error {
		response, err := connection.Put(ctx, key, "value")
		if err != nil {
			return err
		}
		data.keys = append(data.keys, key)
		data.clusterID = strconv.FormatUint(response.Header.ClusterId, 16)
		data.revision = response.Header.Revision
		return nil
	})
}

// expectData fails the test unless the cluster has exactly this data. state is why it should.
func (r *faultyRestore) expectData(want dataSet, state string) {
	r.Helper()
	var keys []string
	r.withEtcd(state+", so the keys can be read", func(ctx context.Context, connection *clientv3.Client) error {
		response, err := connection.Get(ctx, "", clientv3.WithPrefix(), clientv3.WithKeysOnly())
		if err != nil {
			return err
		}
		for _, pair := range response.Kvs {
			if string(pair.Key) != deletedKey {
				keys = append(keys, string(pair.Key))
			}
		}
		return nil
	})
	if wanted := slices.Sorted(slices.Values(want.keys)); !slices.Equal(keys, wanted) {
		guarantee.Violated(r, "%s, but the cluster has the keys %v instead of %v", state, keys, wanted)
	}
}
