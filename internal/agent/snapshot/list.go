package snapshot

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Listed is a backup that is in a store.
type Listed struct {
	// Path is <namespace>/<cluster>/<uid>/<name>, as ParsePath takes it.
	Path     string
	Manifest Manifest
	// Modified is when the manifest was stored.
	Modified time.Time
	// Err is why the manifest cannot be used, if it cannot.
	Err error
}

// List tells all backups of a store whose path begins with a prefix, in the order of their paths. One that cannot be used, or that the store does not give out,
// is listed with the reason. Only failures of the store as a whole end the listing.
func List(ctx context.Context, s objectstore.Store, prefix string) ([]Listed, error) {
	objects, err := s.List(ctx, prefix)
	if err != nil {
		return nil, err
	}
	return loadAll(ctx, s, objects)
}

// ListComplete is like [List], and also reports a backup as unusable if its snapshot is missing.
func ListComplete(ctx context.Context, s objectstore.Store, prefix string) ([]Listed, error) {
	objects, err := s.List(ctx, prefix)
	if err != nil {
		return nil, err
	}
	present := map[string]bool{}
	for _, object := range objects {
		present[object.Name] = true
	}
	all, err := loadAll(ctx, s, objects)
	for i, b := range all {
		if b.Err != nil || present[b.Manifest.Stored.Object] {
			continue
		}
		// It may have been stored during the listing.
		switch _, err := s.Stat(ctx, b.Manifest.Stored.Object); {
		case errors.Is(err, objectstore.ErrNotFound):
			all[i].Err = fmt.Errorf("its snapshot %q is missing from the store", b.Manifest.Stored.Object)
		case isOfOne(err):
			all[i].Err = err
		case err != nil:
			return nil, err
		}
	}
	return all, err
}

func loadAll(ctx context.Context, s objectstore.Store, objects []objectstore.Object) ([]Listed, error) {
	var all []Listed
	for _, object := range objects {
		location := path.Dir(object.Name)
		if _, _, err := ParsePath(location); err == nil && path.Base(object.Name) == ManifestName {
			all = append(all, Listed{Path: location, Modified: object.Modified})
		}
	}
	err := objectstore.ForEach(ctx, len(all), func(ctx context.Context, i int) error {
		b := &all[i]
		cluster, name, _ := ParsePath(b.Path)
		b.Manifest, b.Err = Load(ctx, s, cluster, name)
		if errors.Is(b.Err, ErrNoBackup) || isOfOne(b.Err) {
			return nil
		}
		return b.Err
	})
	if err != nil {
		return nil, err
	}
	slices.SortFunc(all, func(a, b Listed) int { return strings.Compare(a.Path, b.Path) })
	deletedMeanwhile := func(b Listed) bool { return errors.Is(b.Err, ErrNoBackup) }
	return slices.DeleteFunc(all, deletedMeanwhile), nil
}

// isOfOne is whether an error is about a single manifest, so that others can be read all the same. A store may have moved old objects to cold storage, or have
// encrypted them with a key that is gone.
func isOfOne(err error) bool {
	return errors.Is(err, ErrUnusable) || errors.Is(err, objectstore.ErrCold) || errors.Is(err, objectstore.ErrDenied)
}

// ParsePath tells whose a backup is, and its name, from where it is in its store.
func ParsePath(location string) (Cluster, string, error) {
	elements := strings.Split(location, "/")
	if len(elements) != 4 || slices.ContainsFunc(elements, func(e string) bool { return e == "" || e == "." || e == ".." }) {
		return Cluster{}, "", fmt.Errorf("%q is not a backup path; use <namespace>/<cluster>/<uid>/<name>, "+
			"with the UID of the EtcdCluster that was backed up", location)
	}
	return Cluster{Namespace: elements[0], Name: elements[1], UID: elements[2]}, elements[3], nil
}

// AbandonedAfter is how old a snapshot without a manifest is before it is taken for one that nobody will finish. [Take] gives up some
// hours earlier, so that none is removed whose manifest may be about to be written.
const AbandonedAfter = 24 * time.Hour

// unfinished tells which snapshots under a prefix no manifest refers to, of those that are more than a day older than what was stored
// last under the prefix: all of these times are the store's. They are left by tries that failed or were killed, and by deletions that
// did not come to their end, and can be removed. Nothing is told that is less than a day old by our own clock, now: what was stored
// while the store's was wrong may seem newer than all else. Objects of a manifest that cannot be used are left out.
// It also tells before what time something has to have been written for that.
func unfinished(ctx context.Context, s objectstore.Store, prefix string, now time.Time) (left []objectstore.Object, before time.Time, err error) {
	objects, err := s.List(ctx, prefix)
	if err != nil {
		return nil, before, err
	}
	before = lastStored(objects, now).Add(-AbandonedAfter)
	manifests, snapshots := map[string]bool{}, map[string]int{}
	for _, object := range objects {
		switch folder, base := path.Split(object.Name); {
		case base == ManifestName:
			manifests[folder] = true
		case task.IsBackupFile(base):
			snapshots[folder]++
		}
	}
	for _, object := range objects {
		folder, base := path.Split(object.Name)
		cluster, name, err := ParsePath(strings.TrimSuffix(folder, "/"))
		if err != nil || base == ManifestName || !task.IsBackupFile(base) || !object.Modified.Before(before) {
			continue
		}
		if manifests[folder] && snapshots[folder] == 1 {
			continue // The manifest names it. To read that of each backup would take minutes where thousands are kept.
		}
		m, err := Load(ctx, s, cluster, name)
		switch {
		case errors.Is(err, ErrNoBackup), err == nil && m.Stored.Object != object.Name:
			left = append(left, object)
		case err != nil && !isOfOne(err):
			return nil, before, err
		}
	}
	return left, before, nil
}

// LastStored is when something of a cluster was stored last, by the store's clock, or now if that is earlier. The age of what is removed for its age counts
// from here. So a clock that is wrong removes nothing too early, nor does a cluster that is lost, of which nothing new is stored.
func LastStored(ctx context.Context, s objectstore.Store, c Cluster, now time.Time) (time.Time, error) {
	objects, err := s.List(ctx, c.Folder()+"/")
	if err != nil {
		return time.Time{}, fmt.Errorf("finding the latest object of cluster %s/%s: %w", c.Namespace, c.Name, err)
	}
	return lastStored(objects, now), nil
}

func lastStored(objects []objectstore.Object, now time.Time) (last time.Time) {
	for _, object := range objects {
		if object.Modified.After(last) {
			last = object.Modified
		}
	}
	if now.Before(last) {
		return now
	}
	return last
}

// RemoveUnfinished removes what [unfinished] tells of a cluster and, of stores that can do so, what is as old and never became an object,
// and returns how many objects that were. Objects that the store was told to keep are left to the next time. After an error the rest is still
// there: call it again.
func RemoveUnfinished(ctx context.Context, s objectstore.Store, c Cluster, now time.Time) (removed int, err error) {
	prefix := c.Folder() + "/"
	left, before, err := unfinished(ctx, s, prefix, now)
	if err != nil {
		return 0, fmt.Errorf("looking for unfinished backups of the cluster %s/%s: %w", c.Namespace, c.Name, err)
	}
	for _, object := range left {
		switch err := s.Delete(ctx, object.Name); {
		case errors.Is(err, objectstore.ErrRetained):
		case err != nil:
			return removed, fmt.Errorf("removing an unfinished backup of the cluster %s/%s: %w", c.Namespace, c.Name, err)
		default:
			removed++
		}
	}
	tidier, can := s.(objectstore.Tidier)
	if !can {
		return removed, nil
	}
	partial, err := tidier.RemovePartial(ctx, prefix, before)
	if err != nil {
		err = fmt.Errorf("removing unfinished objects of the cluster %s/%s: %w", c.Namespace, c.Name, err)
	}
	return removed + partial, err
}
