package agent

import (
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// deleter deletes what a user has named.
type deleter struct {
	store    objectstore.Store
	progress *storeProgress
}

// deleteNamed deletes backups by their paths, after it has checked all of them, and whole clusters.
func (a Agent) deleteNamed(ctx context.Context, s objectstore.Store, deletion task.BackupDeletion) error {
	d := deleter{store: s, progress: &storeProgress{}}
	defer d.progress.print(ctx, a.Output)()
	backups, err := d.findBackups(ctx, deletion.Paths)
	if err != nil || deletion.DryRun {
		return err
	}
	d.progress.begin("Deleting backups", len(backups))
	err = objectstore.ForEach(ctx, len(backups), func(ctx context.Context, i int) error {
		defer d.progress.add()
		for _, object := range backups[i] {
			if err := s.Delete(ctx, object.Name); err != nil {
				return err
			}
		}
		return nil
	})
	for i := 0; i < len(deletion.Clusters) && err == nil; i++ {
		err = d.deleteCluster(ctx, deletion.Clusters[i])
	}
	return err
}

// findBackups returns the objects of each backup. paths reports for each one whether it must exist.
func (d deleter) findBackups(ctx context.Context, paths map[string]bool) ([][]objectstore.Object, error) {
	sorted := slices.Sorted(maps.Keys(paths))
	backups := make([][]objectstore.Object, len(sorted))
	d.progress.begin("Checking backups", len(sorted))
	return backups, objectstore.ForEach(ctx, len(sorted), func(ctx context.Context, i int) error {
		defer d.progress.add()
		owner, name, err := snapshot.ParsePath(sorted[i])
		if err == nil && task.InClusterDirectory(sorted[i]) {
			backups[i], err = snapshot.Objects(ctx, d.store, owner, name)
		}
		if err == nil && len(backups[i]) == 0 && paths[sorted[i]] {
			return fmt.Errorf("%s has no backup %q: pass a whole path as backups list prints it, not a prefix",
				d.store, sorted[i])
		}
		return err
	})
}

// deleteCluster deletes the objects of a cluster, and leaves any others in its directory.
func (d deleter) deleteCluster(ctx context.Context, c task.FoundCluster) error {
	d.progress.begin("Listing the objects of "+c.Path(), 0)
	var objects []objectstore.Object
	err := objectstore.Walk(ctx, d.store, c.Path()+"/", func(o objectstore.Object) bool {
		d.progress.add()
		if task.IsOwnObject(o.Name) {
			objects = append(objects, o)
		}
		return true
	})
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(objects, func(o objectstore.Object) bool { return o.Modified.After(c.Modified) }); i >= 0 {
		return fmt.Errorf("%s was stored after the listing, so its cluster may be running elsewhere; "+
			"nothing of %s was deleted", objects[i].Name, c.Path())
	}
	d.progress.begin("Deleting the objects of "+c.Path(), len(objects))
	for _, stage := range deletionStages(c.Cluster, objects) {
		err := objectstore.ForEach(ctx, len(stage), func(ctx context.Context, i int) error {
			defer d.progress.add()
			return d.store.Delete(ctx, stage[i].Name)
		})
		if err != nil {
			return err
		}
	}
	if tidier, can := d.store.(objectstore.Tidier); can {
		_, err = tidier.RemovePartial(ctx, c.Path()+"/", time.Now())
	}
	return err
}

// deletionStages orders the objects of a cluster. The manifests are first and the latest is the last of them, so that
// an interruption leaves no backup without its data, and no older one in the place of the latest. The lineage records
// are last, one at a time, because they keep replaced data from being recovered.
func deletionStages(c task.Cluster, objects []objectstore.Object) [][]objectstore.Object {
	var manifests, data, records []objectstore.Object
	slices.SortFunc(objects, func(a, b objectstore.Object) int { return strings.Compare(a.Name, b.Name) })
	for _, o := range objects {
		switch {
		case path.Base(o.Name) == snapshot.ManifestName:
			manifests = append(manifests, o)
		case strings.HasPrefix(o.Name, linkDirectory(c)):
			records = append(records, o)
		default:
			data = append(data, o)
		}
	}
	slices.SortStableFunc(manifests, func(a, b objectstore.Object) int { return a.Modified.Compare(b.Modified) })
	latest := max(len(manifests)-1, 0)
	stages := [][]objectstore.Object{manifests[:latest], manifests[latest:], data}
	return slices.AppendSeq(stages, slices.Chunk(records, 1))
}
