package agent

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/time/rate"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// parallelDeletions is how many objects of a cluster are deleted at a time.
const parallelDeletions = 32

// deleteNamed deletes backups by their paths, after it has checked all of them, and whole clusters.
func (a Agent) deleteNamed(ctx context.Context, s objectstore.Store, deletion task.BackupDeletion) error {
	var steps []func() error
	for _, location := range slices.Sorted(maps.Keys(deletion.Paths)) {
		owner, name, err := snapshot.ParsePath(location)
		if err != nil {
			return err
		}
		exists, err := snapshot.CheckDeletable(ctx, s, owner, name)
		if err != nil {
			return err
		}
		if !exists && deletion.Paths[location] {
			return fmt.Errorf("%s has no backup %q: pass a whole path as backups list prints it, not a prefix", s, location)
		}
		if exists && !deletion.DryRun {
			steps = append(steps, func() error { return snapshot.Delete(ctx, s, owner, name) })
		}
	}
	for _, c := range deletion.Clusters {
		steps = append(steps, func() error { return a.deleteCluster(ctx, s, c) })
	}
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// deleteCluster deletes the directory of a cluster. The manifests are first, the oldest first, so that an interruption leaves no backup without
// its data, and no older one in the place of the latest. The lineage records are last, because they keep replaced data from being recovered.
func (a Agent) deleteCluster(ctx context.Context, s objectstore.Store, c task.FoundCluster) error {
	objects, err := s.List(ctx, c.Path()+"/")
	if err != nil {
		return err
	}
	var manifests, data, records []objectstore.Object
	for _, o := range objects {
		switch {
		case o.Modified.After(c.Modified):
			return fmt.Errorf("%s was stored after the listing, so its cluster may be running elsewhere; nothing of %s was deleted", o.Name, c.Path())
		case path.Base(o.Name) == snapshot.ManifestName:
			manifests = append(manifests, o)
		case strings.HasPrefix(o.Name, linkDirectory(c.Cluster)):
			records = append(records, o)
		default:
			data = append(data, o)
		}
	}
	slices.SortStableFunc(manifests, func(a, b objectstore.Object) int { return a.Modified.Compare(b.Modified) })
	done, progress := 0, rate.Sometimes{Interval: 2 * time.Second}
	for i, stage := range [][]objectstore.Object{manifests, data, records} {
		group, running := errgroup.WithContext(ctx)
		group.SetLimit([]int{1, parallelDeletions, 1}[i])
		for _, o := range stage {
			if running.Err() != nil {
				break
			}
			progress.Do(func() {
				fmt.Fprintf(a.Output, "%s%s: %d of %d objects\n", task.DeletionProgress, c.Path(), done, len(objects))
			})
			group.Go(func() error { return s.Delete(running, o.Name) })
			done++
		}
		if err := cmp.Or(group.Wait(), ctx.Err()); err != nil {
			return err
		}
	}
	if tidier, can := s.(objectstore.Tidier); can {
		_, err = tidier.RemovePartial(ctx, c.Path()+"/", time.Now())
	}
	return err
}
