package snapshot

import (
	"context"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
)

// Present checks that the manifest and the snapshot of a backup exist, without downloading the snapshot. If either is missing, the error wraps
// [store.ErrNotFound].
func Present(ctx context.Context, s objectstore.Store, c Cluster, name string) error {
	m, err := Load(ctx, s, c, name)
	if err == nil {
		_, err = s.Stat(ctx, m.Stored.Object)
	}
	return err
}
