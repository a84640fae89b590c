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

// Delete removes a backup: first its manifest, by which it ends to be one. It can be repeated, and is no error if there is
// nothing. If the store was told to keep an object, the error says so, and the others are removed.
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
