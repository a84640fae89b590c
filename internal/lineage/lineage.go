// Package lineage works out from the listing of a store what a total loss would bring back. The recovery, kubectl etcd recover
// and the RPO all use it. It does no I/O.
package lineage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Cluster is what a store has of one EtcdCluster.
type Cluster struct {
	task.Cluster

	// Data is its current data. If Replaced is set, the store lacks that, and Data is the newest other data.
	Data
	Replaced bool
	// Unusable is its latest backup that cannot be restored. It may be zero.
	Unusable task.FoundBackup
	// BackupSpec and ArchivedSpec are the last specs in its backups and in its archive.
	BackupSpec, ArchivedSpec task.FoundSpec
	Links                    []task.Link
	// Alive is the last time at which the cluster is known to have existed.
	Alive time.Time

	backups   []task.FoundBackup
	archives  []task.FoundArchive
	timelines []task.Timeline
	// unreadable is the error of a link or a timeline record.
	unreadable string
	// stored is when it last stored data of its own.
	stored time.Time
	// revisions has the last backed up revision of each etcd cluster ID that it had.
	revisions map[string]int64
	hadKeys   bool
}

// Data is a backup, and the archived changes to add to it.
type Data struct {
	Backup task.FoundBackup
	// Archive may be nil, or end before the backup.
	Archive *task.FoundArchive
	// Exact reports that the archive is restored to its Last revision or to Moment, even if the backup is newer.
	Exact  bool
	Moment time.Time
}

// Clusters returns each cluster of a listing with the data that a recovery of it restores, the newest first.
func Clusters(found []task.Found) (all []*Cluster) {
	bad, byPath := map[string]bool{}, map[task.Cluster]*Cluster{}
	of := func(cluster task.Cluster) *Cluster {
		if byPath[cluster] == nil {
			byPath[cluster] = &Cluster{Cluster: cluster, revisions: map[string]int64{}}
			all = append(all, byPath[cluster])
		}
		return byPath[cluster]
	}
	for _, f := range found {
		if f.Timeline != nil {
			of(f.Timeline.Of).addTimeline(*f.Timeline, bad)
		}
	}
	for _, f := range found {
		switch {
		case f.Backup != nil:
			cluster, _ := task.AtPath(f.Backup.Path)
			of(cluster).addBackup(*f.Backup, bad[f.Backup.Path])
		case f.Archive != nil:
			c := of(f.Archive.Cluster)
			c.archives, c.stored = append(c.archives, *f.Archive), later(c.stored, f.Archive.Until)
		case f.Spec != nil:
			of(f.Spec.Cluster).ArchivedSpec = *f.Spec
		case f.Link != nil:
			c := of(f.Link.Cluster)
			c.Links = append(c.Links, *f.Link)
		}
	}
	for _, c := range all {
		c.Alive = later(c.Alive, c.stored)
		if c.resolve(all); c.Restorable() && len(c.Spec().Spec) == 0 {
			c.BackupSpec, c.ArchivedSpec = byPath[c.Owner()].BackupSpec, byPath[c.Owner()].ArchivedSpec
		}
	}
	slices.SortFunc(all, func(a, b *Cluster) int { return cmp.Or(b.Time().Compare(a.Time()), strings.Compare(a.UID, b.UID)) })
	return all
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

func (c *Cluster) addTimeline(t task.Timeline, bad map[string]bool) {
	if t.Problem != "" {
		c.unreadable = t.Problem
		return
	}
	c.timelines, c.Alive = append(c.timelines, t), later(c.Alive, t.At)
	for _, path := range t.Bad {
		bad[path] = true
	}
}

func (c *Cluster) addBackup(b task.FoundBackup, bad bool) {
	if bad {
		b.Problem = "the backup " + b.Path + " failed verification, or is from a member whose data had diverged"
	}
	if b.Problem != "" {
		if !b.Modified.Before(c.Unusable.Modified) {
			c.Unusable = b
		}
		return
	}
	if len(b.Spec) > 0 {
		c.BackupSpec = task.FoundSpec{Spec: b.Spec, Stored: b.Stored.Ended}
	}
	c.backups, c.stored = append(c.backups, b), later(c.stored, b.Stored.Ended)
	c.revisions[b.Stored.ClusterID] = max(c.revisions[b.Stored.ClusterID], b.Stored.Revision)
	c.hadKeys = c.hadKeys || b.Stored.Keys > 0
}

// Owner returns the cluster whose directory has the data.
func (d Data) Owner() task.Cluster {
	owner, _ := task.AtPath(d.Backup.Path)
	return owner
}

// Restorable reports whether there is a usable backup.
func (d Data) Restorable() bool { return d.Backup.Path != "" }

// Archived reports whether the archive is restored, because it has everything that the backup has.
func (d Data) Archived() bool {
	a, b := d.Archive, d.Backup.Stored
	return d.Exact || a != nil && a.Last >= max(a.First, b.Revision) && (!a.Until.Before(b.Began) || a.Last == b.Revision)
}

// Revision returns the revision of the data, or 0 for a point in time.
func (d Data) Revision() int64 {
	if d.Archived() {
		return d.Archive.Last
	}
	return d.Backup.Stored.Revision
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
	case c.unreadable != "":
		return "a record of its history cannot be read: " + c.unreadable
	case c.Replaced && c.Restorable():
		return "the store has only data that a restore has replaced"
	case c.Unusable.Problem != "" && !c.Unusable.Modified.Before(c.Time()):
		return c.Unusable.Problem
	case c.Archive != nil && !c.Restorable(), slices.ContainsFunc(c.archives, c.isNewerWithoutBase):
		return "its archive has no usable base backup"
	case c.Replaced:
		return "the cluster had data, but this store has no backup of it; check whether spec.backup.store was changed"
	case c.Archived() && c.Archive.Missing > 0:
		return fmt.Sprintf("its archive has a gap after revision %d", c.Archive.Last)
	}
	return ""
}

// isNewerWithoutBase reports whether an archive has newer data than a recovery would use. Its base backup had its cluster ID.
func (c *Cluster) isNewerWithoutBase(a task.FoundArchive) bool {
	return a.ClusterID == "" && a.Until.After(c.Time())
}

// Empty reports whether it has never stored a key, like a cluster that was created by accident.
func (c *Cluster) Empty() bool {
	return !c.hadKeys && c.Backup.Stored.Keys == 0 && c.Revision() == c.Backup.Stored.Revision && c.Problem() == ""
}
