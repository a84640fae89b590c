package backup

import (
	"context"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/backup/store"
)

// Present checks that the manifest and the snapshot of a backup exist, without downloading the snapshot. If either is missing, the error wraps
// [store.ErrNotFound].
func Present(ctx context.Context, s store.Store, c Cluster, name string) error {
	m, err := Load(ctx, s, c, name)
	if err == nil {
		_, err = s.Stat(ctx, m.Stored.Object)
	}
	return err
}
