package snapshot

import (
	"context"
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Delete removes a backup, starting with its manifest. It is idempotent. If the store's retention protects an object,
// it removes the others and returns that error.
func Delete(ctx context.Context, s objectstore.Store, c Cluster, name string) error {
	if err := s.Delete(ctx, path.Join(c.folder(name), ManifestName)); err != nil {
		return err
	}
	objects, err := Objects(ctx, s, c, name)
	if err != nil {
		return err
	}
	var retained error
	for _, object := range objects {
		switch err := s.Delete(ctx, object.Name); {
		case errors.Is(err, objectstore.ErrRetained):
			retained = err
		case err != nil:
			return err
		}
	}
	return retained
}

// Objects returns the manifest and then the snapshots of a backup. It omits any other object in its directory.
func Objects(ctx context.Context, s objectstore.Store, c Cluster, name string) ([]objectstore.Object, error) {
	prefix := c.folder(name) + "/"
	objects, err := s.List(ctx, prefix)
	isForeign := func(o objectstore.Object) bool { return !task.IsBackupFile(strings.TrimPrefix(o.Name, prefix)) }
	return slices.DeleteFunc(objects, isForeign), err
}
