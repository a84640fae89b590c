package agent

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// list tells all backups whose paths begin with the name of the task, and how far the archives of their clusters reach.
func (a Agent) list(ctx context.Context, s objectstore.Store, t task.Task) error {
	var only string
	objects, err := s.List(ctx, t.Name)
	// A bucket policy may allow only one namespace.
	if own := t.Cluster.Namespace + "/"; errors.Is(err, objectstore.ErrDenied) && own != "/" && strings.HasPrefix(own, t.Name) {
		t.Name, only = own, own
		objects, err = s.List(ctx, t.Name)
	}
	if err != nil {
		return err
	}
	all, err := listing{s, t.Name, objects}.describe(ctx, t.ListSpecs)
	if err != nil {
		return err
	}
	out := json.NewEncoder(a.Output)
	for _, found := range all {
		if err := out.Encode(found); err != nil {
			return err
		}
	}
	return out.Encode(task.Found{End: &task.FoundEnd{Count: len(all), Only: only}})
}

// listing is a store whose objects under a prefix have been listed. An archive can have too many to list them twice.
type listing struct {
	objectstore.Store

	prefix  string
	objects []objectstore.Object
}

// List implements objectstore.Store.
func (l listing) List(ctx context.Context, prefix string) ([]objectstore.Object, error) {
	if !strings.HasPrefix(prefix, l.prefix) {
		return l.Store.List(ctx, prefix)
	}
	return slices.DeleteFunc(slices.Clone(l.objects), func(o objectstore.Object) bool { return !strings.HasPrefix(o.Name, prefix) }), nil
}

// describe returns the backups and archives. With details, it adds the specs and the links.
func (l listing) describe(ctx context.Context, details bool) (all []task.Found, err error) {
	backups, err := snapshot.ListComplete(ctx, l, l.prefix)
	if err != nil {
		return nil, err
	}
	latest, ids := latestWithSpec(backups, details), map[string]string{}
	for _, b := range backups {
		m := b.Manifest
		ids[b.Path] = m.Cluster.EtcdID
		described := &task.FoundBackup{Path: b.Path, Stored: describe(m), Modified: b.Modified, Imported: len(m.Spec) == 0 && !task.IsBase(m.Name)}
		if latest[m.Cluster.Folder()].Name == m.Name {
			described.Spec = m.Spec
		}
		if b.Err != nil {
			described.Problem = b.Err.Error()
		}
		all = append(all, task.Found{Backup: described})
	}
	seen := map[task.Cluster]bool{}
	for _, object := range l.objects {
		if owner, directory := task.AtPath(object.Name); directory != "" && !seen[owner] {
			seen[owner] = true
			found, err := l.describeCluster(ctx, owner, ids, details)
			if err != nil {
				return nil, err
			}
			all = append(all, found...)
		}
	}
	return all, nil
}

// describeCluster returns everything but the backups of a cluster. ids has the etcd cluster ID of each backup.
func (l listing) describeCluster(ctx context.Context, owner task.Cluster, ids map[string]string, details bool) (all []task.Found, err error) {
	c := cluster(task.Task{Cluster: owner})
	ranges, err := archive.Stretches(ctx, l, c)
	for _, r := range ranges {
		id := ""
		for _, base := range r.Bases {
			id = cmp.Or(id, ids[path.Join(owner.Path(), base)])
		}
		all = append(all, task.Found{Archive: &task.FoundArchive{
			Cluster: owner, First: r.First, Last: r.Last, From: r.From, Until: r.Until, Missing: r.Missing, ClusterID: id,
		}})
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
