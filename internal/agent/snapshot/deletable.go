package snapshot

import (
	"context"
	"fmt"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
)

// CheckDeletable fails if [Delete] would remove anything but a manifest and snapshots. It reports whether there are any.
func CheckDeletable(ctx context.Context, s objectstore.Store, c Cluster, name string) (exists bool, err error) {
	prefix := c.folder(name) + "/"
	objects, err := s.List(ctx, prefix)
	if err != nil {
		return false, err
	}
	for _, object := range objects {
		file := strings.TrimPrefix(object.Name, prefix)
		if strings.Contains(file, "/") || file != ManifestName && !strings.HasPrefix(file, snapshotName) {
			return false, fmt.Errorf("%q is a directory, not a backup: it contains %q", c.folder(name), file)
		}
	}
	return len(objects) > 0, nil
}
