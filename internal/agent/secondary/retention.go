package secondary

import (
	"context"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// union is a read-only view of the objects of both stores. Retention is applied to it, so that an object which has expired is not copied again.
type union struct {
	objectstore.Store // The primary store.

	secondary objectstore.Store
	objects   map[string]located
	// dropped are the objects that retention does not keep, in an order in which they can be deleted.
	dropped []located
	// originals are the objects of the primary store.
	originals []objectstore.Object
}

// located is an object, and whether the secondary store has it. Its time is that of the primary store, if it is there.
type located struct {
	objectstore.Object
	copied bool
}

func listBoth(ctx context.Context, primary, secondary objectstore.Store, c snapshot.Cluster) (*union, error) {
	u := &union{Store: primary, secondary: secondary, objects: map[string]located{}}
	copies, err := secondary.List(ctx, c.Folder()+"/")
	if err != nil {
		return nil, fmt.Errorf("listing the secondary store: %w", err)
	}
	for _, object := range copies {
		u.objects[object.Name] = located{Object: object, copied: true}
	}
	originals, err := primary.List(ctx, c.Folder()+"/")
	if err != nil {
		return nil, fmt.Errorf("listing the primary store: %w", err)
	}
	u.originals = originals
	for _, object := range originals {
		u.objects[object.Name] = located{Object: object, copied: u.objects[object.Name].copied}
	}
	return u, nil
}

// List implements objectstore.Store.
func (u *union) List(_ context.Context, prefix string) (objects []objectstore.Object, err error) {
	for _, name := range slices.Sorted(maps.Keys(u.objects)) {
		if strings.HasPrefix(name, prefix) {
			objects = append(objects, u.objects[name].Object)
		}
	}
	return objects, nil
}

// Get implements objectstore.Store.
func (u *union) Get(ctx context.Context, name string, offset int64) (io.ReadCloser, error) {
	if u.objects[name].copied {
		return u.secondary.Get(ctx, name, offset)
	}
	return u.Store.Get(ctx, name, offset)
}

// Delete implements objectstore.Store. It only removes the object from the view.
func (u *union) Delete(_ context.Context, name string) error {
	u.dropped = append(u.dropped, u.objects[name])
	delete(u.objects, name)
	return nil
}

// plan returns the backups, by their manifests, and the archive objects that the secondary store lacks, and those that have expired there. Ages count from the last stored
// object, so that nothing of a lost cluster expires. The latest backup is always kept.
func (u *union) plan(ctx context.Context, c snapshot.Cluster, keepFor time.Duration, now time.Time) (missing []objectstore.Object, expired []string, err error) {
	last, err := snapshot.LastStored(ctx, u, c, now)
	if err != nil {
		return nil, nil, err
	}
	keepFrom := last.Add(-keepFor)
	if _, err := archive.Prune(ctx, u, c, keepFrom); err != nil {
		return nil, nil, err
	}
	bases, err := archive.Bases(ctx, u, c)
	if err != nil {
		return nil, nil, err
	}
	var manifests, archived []located
	for _, name := range slices.Sorted(maps.Keys(u.objects)) {
		if _, is := backupOf(name); is {
			manifests = append(manifests, u.objects[name])
		} else if isCopiedAlone(c, name) {
			archived = append(archived, u.objects[name])
		}
	}
	slices.SortFunc(manifests, func(a, b located) int { return b.Modified.Compare(a.Modified) })
	var kept []located
	hasLatest := false
	for _, manifest := range manifests {
		name, _ := backupOf(manifest.Name)
		if latest := !hasLatest && !task.IsBase(name); latest || slices.Contains(bases, name) || !manifest.Modified.Before(keepFrom) {
			kept, hasLatest = append(kept, manifest), hasLatest || latest
		} else {
			u.dropped = append(u.dropped, manifest)
		}
	}
	missing = u.uncopied(kept, archived)
	for _, object := range u.dropped {
		if object.copied {
			expired = append(expired, object.Name)
		}
	}
	return missing, expired, nil
}

// uncopied returns the manifests of backups that are incomplete in the secondary store, and the archive objects that it lacks.
func (u *union) uncopied(manifests, archived []located) (missing []objectstore.Object) {
	copies := map[string]int{}
	for name, object := range u.objects {
		if object.copied {
			copies[path.Dir(name)]++
		}
	}
	for _, manifest := range manifests {
		// The directory of a backup has its manifest and its snapshot.
		if !manifest.copied || copies[path.Dir(manifest.Name)] != 2 {
			missing = append(missing, manifest.Object)
		}
	}
	for _, object := range archived {
		if !object.copied {
			missing = append(missing, object.Object)
		}
	}
	return missing
}

// isCopiedAlone reports whether an object is copied although it is no part of a backup.
func isCopiedAlone(c snapshot.Cluster, name string) bool {
	return archive.Contains(c, name) || path.Dir(name) == path.Join(c.Folder(), task.LinkDirectory)
}
