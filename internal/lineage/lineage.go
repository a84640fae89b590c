// Package lineage works out from the listing of a store which data each cluster has there, and which clusters continue
// one another. The agent and the plugin share it. It does no I/O.
package lineage

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Cluster is what a store has of one EtcdCluster.
type Cluster struct {
	task.Cluster

	// Backup is its latest usable backup, and Unusable its latest other one. Either may be zero.
	Backup, Unusable task.FoundBackup
	// Archive is the range of its archive that ends last, or nil.
	Archive *task.FoundArchive
	// BackupSpec and ArchivedSpec are the last specs in its backups and in its archive.
	BackupSpec, ArchivedSpec task.FoundSpec
	Links                    []task.Link

	// revisions has the last backed up revision of each etcd cluster ID that it had.
	revisions map[string]int64
	hadKeys   bool
}

// discarded matches the backup before a rollback. It is the newest one for a while, but its data is not the cluster's.
var discarded = regexp.MustCompile(task.DiscardedSuffix + `-[0-9a-f]{12}$`)

// Clusters groups a listing by cluster, the one with the newest data first.
func Clusters(found []task.Found) []*Cluster {
	all := map[task.Cluster]*Cluster{}
	of := func(cluster task.Cluster) *Cluster {
		if all[cluster] == nil {
			all[cluster] = &Cluster{Cluster: cluster, revisions: map[string]int64{}}
		}
		return all[cluster]
	}
	for _, f := range found {
		switch {
		case f.Backup != nil && !discarded.MatchString(f.Backup.Path):
			cluster, _ := task.AtPath(f.Backup.Path)
			of(cluster).addBackup(*f.Backup)
		case f.Archive != nil:
			if c := of(f.Archive.Cluster); c.Archive == nil || f.Archive.Until.After(c.Archive.Until) {
				c.Archive = f.Archive
			}
		case f.Spec != nil:
			of(f.Spec.Cluster).ArchivedSpec = *f.Spec
		case f.Link != nil:
			c := of(f.Link.Cluster)
			c.Links = append(c.Links, *f.Link)
		}
	}
	return slices.SortedFunc(maps.Values(all), func(a, b *Cluster) int {
		return cmp.Or(b.Time().Compare(a.Time()), strings.Compare(a.Path(), b.Path()))
	})
}

func (c *Cluster) addBackup(b task.FoundBackup) {
	if b.Problem != "" {
		if !b.Modified.Before(c.Unusable.Modified) {
			c.Unusable = b
		}
		return
	}
	if len(b.Spec) > 0 {
		c.BackupSpec = task.FoundSpec{Spec: b.Spec, Stored: b.Stored.Ended}
	}
	newer := b.Stored.Ended.After(c.Backup.Stored.Ended)
	if b.Imported != c.Backup.Imported {
		newer = !b.Imported // An import can be of any etcd, and of any age.
	}
	if newer || !c.Restorable() {
		c.Backup = b
	}
	c.revisions[b.Stored.ClusterID] = max(c.revisions[b.Stored.ClusterID], b.Stored.Revision)
	c.hadKeys = c.hadKeys || b.Stored.Keys > 0
}

// Restorable reports whether it has a usable backup.
func (c *Cluster) Restorable() bool { return c.Backup.Path != "" }

// Archived reports whether the archive has everything that the latest backup has.
func (c *Cluster) Archived() bool {
	a, b := c.Archive, c.Backup.Stored
	return a != nil && a.Last >= max(a.First, b.Revision) && (!a.Until.Before(b.Began) || a.Last == b.Revision)
}

// Revision returns the revision of its newest data.
func (c *Cluster) Revision() int64 {
	if c.Archived() {
		return c.Archive.Last
	}
	return c.Backup.Stored.Revision
}

// Time returns the time of its newest data.
func (c *Cluster) Time() time.Time {
	if c.Archived() {
		return c.Archive.Until
	}
	return cmp.Or(c.Backup.Stored.Ended, c.Unusable.Modified)
}

// Spec returns its last stored spec, which may be empty.
func (c *Cluster) Spec() task.FoundSpec {
	if c.ArchivedSpec.Stored.After(c.BackupSpec.Stored) {
		return c.ArchivedSpec
	}
	return c.BackupSpec
}

// Problem returns why the newest data that it has stored cannot be restored, or "".
func (c *Cluster) Problem() string {
	switch {
	case c.Unusable.Problem != "" && !c.Unusable.Modified.Before(c.Time()):
		return c.Unusable.Problem
	case c.Archive != nil && !c.Restorable():
		return "its archive has no usable base backup"
	case c.Archived() && c.Archive.Missing > 0:
		return fmt.Sprintf("its archive has a gap after revision %d", c.Archive.Last)
	}
	return ""
}

// Empty reports whether it has never stored a key, like a cluster that was created by accident.
func (c *Cluster) Empty() bool {
	return !c.hadKeys && c.Revision() == c.Backup.Stored.Revision && c.Problem() == ""
}

// Continues reports whether the stored data of c includes all stored data of an earlier cluster.
func (c *Cluster) Continues(earlier *Cluster) bool {
	if !c.Restorable() || !earlier.Restorable() || !c.Time().After(earlier.Time()) {
		return false
	}
	// etcd's cluster ID stays the same if an EtcdCluster is recreated on its PVCs.
	if id := earlier.Backup.Stored.ClusterID; id != "" && c.revisions[id] >= earlier.Revision() {
		return true
	}
	return slices.ContainsFunc(c.Links, func(l task.Link) bool {
		storedSince := c.revisions[l.ClusterID] > 0 || c.Backup.Stored.Began.After(l.At)
		return restored(l, earlier) && storedSince
	})
}

func restored(l task.Link, earlier *Cluster) bool {
	return l.Earlier == earlier.Cluster && !l.Dismissed && l.Revision >= earlier.Revision()
}

// Dismisses reports whether the user has told c that the data of an earlier cluster is not wanted.
func (c *Cluster) Dismisses(earlier *Cluster) bool {
	return slices.ContainsFunc(c.Links, func(l task.Link) bool { return l.Earlier == earlier.Cluster && l.Dismissed })
}

// Heads returns the clusters whose data no other cluster continues or has dismissed. An empty cluster counts only if there is
// no other, and its revision shows that clients have used it. own is the cluster that asks, with its etcd cluster ID if it runs.
func Heads(all []*Cluster, own task.Cluster, clusterID string) (heads []*Cluster) {
	var empty []*Cluster
	for _, c := range all {
		superseded := slices.ContainsFunc(all, func(later *Cluster) bool {
			if later.Cluster == own {
				return later.Dismisses(c) || later.Continues(c) || slices.ContainsFunc(later.Links, func(l task.Link) bool { return restored(l, c) })
			}
			// Two clusters that run side by side may have dismissed each other.
			dismissed := later.Dismisses(c) && (!later.Restorable() || later.Time().After(c.Time()))
			return later.Namespace == c.Namespace && later.Name == c.Name && (dismissed || later.Continues(c))
		})
		switch {
		case superseded, c.Cluster == own, clusterID != "" && c.Backup.Stored.ClusterID == clusterID:
		case !c.Empty():
			heads = append(heads, c)
		case c.Revision() > 1 || slices.ContainsFunc(all, c.Continues):
			empty = append(empty, c)
		}
	}
	if len(heads) == 0 && clusterID == "" {
		return empty[:min(len(empty), 1)]
	}
	return heads
}
