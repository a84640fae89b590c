package agent

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// maxSkipped is how many unreadable directories a listing names.
const maxSkipped = 10

// list tells all backups whose paths begin with the name of the task, and how far the archives of their clusters reach.
func (a Agent) list(ctx context.Context, s objectstore.Store, t task.Task) error {
	progress := &storeProgress{}
	stop := progress.print(ctx, a.Output)
	all, err := describeStore(ctx, s, t, progress)
	stop()
	if err != nil {
		return err
	}
	out := json.NewEncoder(a.Output)
	for _, found := range all {
		if err := out.Encode(found); err != nil {
			return err
		}
	}
	return nil
}

// describeStore returns the entries of a listing, including its end.
func describeStore(
	ctx context.Context, s objectstore.Store, t task.Task, progress *storeProgress,
) ([]task.Found, error) {
	var only string
	l, err := listJoined(ctx, s, t.Name, progress)
	// A bucket policy may allow only one namespace.
	if own := t.Cluster.Namespace + "/"; errors.Is(err, objectstore.ErrDenied) && own != "/" && strings.HasPrefix(own, t.Name) {
		only = own
		l, err = listJoined(ctx, s, own, progress)
	}
	if err != nil {
		return nil, err
	}
	progress.begin("Reading manifests and records", 0)
	l.Store = countedReads{Store: s, progress: progress}
	all, err := l.describe(ctx, t.ListSpecs)
	if err != nil {
		return nil, err
	}
	if t.ListSpecs {
		for _, directory := range slices.Sorted(maps.Keys(l.clusters)) {
			all = append(all, task.Found{Cluster: l.clusters[directory]})
		}
	}
	end := &task.FoundEnd{Count: len(all), Only: only, Skipped: l.skipped[:min(len(l.skipped), maxSkipped)]}
	return append(all, task.Found{End: end}), nil
}

// listing is a store whose objects under a prefix have been listed. An archive can have too many to list them twice.
type listing struct {
	objectstore.Store

	prefix  string
	objects []objectstore.Object
	// clusters has the totals of each cluster by its directory.
	clusters map[string]*task.FoundCluster
	// skipped are the foreign directories that could not be read.
	skipped []string
	// forRecovery is set if a cluster will choose its data from the listing.
	forRecovery bool
}

// listJoined lists the objects of clusters below a prefix, with the segments of their archives joined.
func listJoined(ctx context.Context, s objectstore.Store, prefix string, progress *storeProgress) (listing, error) {
	l := listing{Store: s, prefix: prefix, clusters: map[string]*task.FoundCluster{}}
	progress.begin("Listing objects", 0)
	err := objectstore.Walk(ctx, s, prefix, func(o objectstore.Object) bool {
		progress.add()
		if task.IsOwnObject(o.Name) {
			l.add(o)
		}
		return true
	})
	if skipped, is := errors.AsType[*objectstore.SkippedError](err); is {
		l.skipped, err = skipped.Directories, nil
	}
	slices.SortFunc(l.objects, func(a, b objectstore.Object) int { return strings.Compare(a.Name, b.Name) })
	return l, err
}

func (l *listing) add(o objectstore.Object) {
	if n := len(l.objects); n == 0 || !archive.Join(&l.objects[n-1], o) {
		l.objects = append(l.objects, o)
	}
	owner, _ := task.AtPath(o.Name)
	c := cmp.Or(l.clusters[owner.Path()], &task.FoundCluster{Cluster: owner})
	l.clusters[owner.Path()] = c
	c.Objects++
	c.Size += o.Size
	c.Modified = timeutil.Later(c.Modified, o.Modified)
	if archive.IsSegment(cluster(task.Task{Cluster: owner}), o.Name) {
		c.ArchiveSize += o.Size
	}
}

// List implements objectstore.Store.
func (l listing) List(ctx context.Context, prefix string) ([]objectstore.Object, error) {
	if !strings.HasPrefix(prefix, l.prefix) {
		return l.Store.List(ctx, prefix)
	}
	return objectstore.WithPrefix(l.objects, prefix), nil
}

// describe returns the backups and archives. With details, it adds the specs and the links.
func (l listing) describe(ctx context.Context, details bool) (all []task.Found, err error) {
	backups, err := snapshot.ListComplete(ctx, l, l.prefix)
	if err != nil {
		return nil, err
	}
	latest, ids := latestWithSpec(backups, details), map[string]string{}
	hasBackup := map[string]bool{}
	for _, b := range backups {
		m := b.Manifest
		ids[b.Path] = m.Cluster.EtcdID
		hasBackup[path.Dir(b.Path)] = true
		described := &task.FoundBackup{Path: b.Path, Stored: describe(m), Modified: b.Modified, Imported: len(m.Spec) == 0 && !task.IsBase(m.Name)}
		if latest[m.Cluster.Folder()].Name == m.Name {
			described.Spec = m.Spec
		}
		if b.Err != nil {
			described.Problem = b.Err.Error()
		}
		all = append(all, task.Found{Backup: described})
	}
	for _, directory := range slices.Sorted(maps.Keys(l.clusters)) {
		found, err := l.describeCluster(ctx, l.clusters[directory].Cluster, ids, hasBackup[directory], details)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	return all, nil
}

// describeCluster returns everything but the backups of a cluster. ids has the etcd cluster ID of each backup.
func (l listing) describeCluster(
	ctx context.Context, owner task.Cluster, ids map[string]string, hasBackup, details bool,
) (all []task.Found, err error) {
	c := cluster(task.Task{Cluster: owner})
	stretches := archive.Restorable
	if l.forRecovery && hasBackup {
		stretches = archive.Stretches // The user must agree before an older backup takes the place of an archive that has lost its base.
	}
	ranges, err := stretches(ctx, l, c)
	for _, r := range ranges {
		id := ""
		for _, base := range r.Bases {
			id = cmp.Or(id, ids[path.Join(owner.Path(), base)])
		}
		found := task.FoundArchive{Cluster: owner, First: r.First, Last: r.Last, From: r.From, Until: r.Until, Missing: r.Missing, ClusterID: id, Size: r.Size}
		for _, lag := range r.Lags {
			found.Lags = append(found.Lags, task.Gap{From: lag.From, Until: lag.Until, Cause: "the archiver lagged"})
		}
		all = append(all, task.Found{Archive: &found})
	}
	if err != nil || !details {
		return all, err
	}
	spec, stored, err := archive.LastSpec(ctx, l, c)
	if spec != nil {
		all = append(all, task.Found{Spec: &task.FoundSpec{Cluster: owner, Stored: stored, Spec: spec}})
	}
	links, errLinks := readRecords(ctx, l, owner)
	return append(all, links...), errors.Join(err, errLinks)
}

// latestWithSpec returns the latest usable backup of each cluster that has a spec, if specs are wanted.
func latestWithSpec(all []snapshot.Listed, wanted bool) map[string]snapshot.Manifest {
	latest := map[string]snapshot.Manifest{}
	for _, found := range all {
		if m := found.Manifest; wanted && found.Err == nil && len(m.Spec) > 0 && m.Ended.After(latest[m.Cluster.Folder()].Ended) {
			latest[m.Cluster.Folder()] = m
		}
	}
	return latest
}
