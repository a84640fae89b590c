package archive

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// inEarlierArchive returns an error that leads to the archive of an earlier cluster with this name, if one that the cluster is linked to has
// the target. It only improves another error, so it returns nil if the store cannot be read.
func inEarlierArchive(ctx context.Context, s objectstore.Store, c snapshot.Cluster, t Target) error {
	if t.IsLast() {
		return nil
	}
	links, _ := s.List(ctx, path.Join(c.Folder(), task.LinkDirectory)+"/")
	checked := map[string]bool{}
	for _, link := range links {
		// A link is named UID.TIME.json. The other records in its directory have no second dot.
		parts := strings.Split(path.Base(link.Name), ".")
		if len(parts) != 3 || checked[parts[0]] {
			continue
		}
		earlier := snapshot.Cluster{Namespace: c.Namespace, Name: c.Name, UID: parts[0]}
		checked[earlier.UID] = true
		all, _ := list(ctx, s, earlier)
		if slices.ContainsFunc(all, func(h history) bool {
			return slices.ContainsFunc(h.bases, func(b base) bool { return t.reachable(b, h.chain(b)) })
		}) {
			return fmt.Errorf("%w for this cluster, but for the earlier cluster %s. Select that archive with one of its EtcdBackups, in --backup of a restore "+
				"or as the argument of a download. This command lists them: %s", ErrUnrecoverable, earlier.Folder(), kubectl.Cluster(c.Namespace, c.Name).ListBackups())
		}
	}
	return nil
}
