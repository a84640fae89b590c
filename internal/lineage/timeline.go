package lineage

import (
	"cmp"
	"maps"
	"regexp"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// discarded matches the backup before a rollback. It is the newest one for a while, but its data is not the cluster's.
var discarded = regexp.MustCompile(task.DiscardedSuffix + `-[0-9a-f]{12}$`)

// timeline returns the last record, or a zero one. The operator can forget where data came from, so earlier records complete it.
func (c *Cluster) timeline() (last task.Timeline) {
	for i, t := range slices.Backward(c.timelines) {
		ids := last.Origin.ClusterIDs
		switch {
		case i == len(c.timelines)-1:
			last = t
		case last.Origin.Path == "" && len(ids) > 0 && slices.Index(t.Origin.ClusterIDs, ids[len(ids)-1]) == 0:
			until := map[string]int64{}
			maps.Copy(until, t.Origin.Until)
			maps.Copy(until, last.Origin.Until)
			last.Origin = t.Origin
			last.Origin.ClusterIDs, last.Origin.Until = slices.Concat(ids, t.Origin.ClusterIDs[1:]), until
		}
		last.Required = last.Required || t.Required
	}
	return last
}

// clusterID returns etcd's ID of the data that the cluster had last.
func (c *Cluster) clusterID() string {
	if ids := c.timeline().Origin.ClusterIDs; len(ids) > 0 {
		return ids[0]
	}
	return c.Backup.Stored.ClusterID
}

// resolve chooses the data that the last timeline record calls current. Without a record, or if the cluster has stored other
// data since, that is the newest data.
func (c *Cluster) resolve(all []*Cluster) {
	t := c.timeline()
	c.Data = c.newest("", 0)
	if c.isOutdated(t) {
		return
	}
	if current := c.current(t, all); current.Restorable() {
		c.Data = current
	} else {
		c.Replaced = t.Required || c.Restorable() && !c.Backup.Imported
	}
}

// isOutdated reports whether a timeline record is missing, or the cluster has stored other data since.
func (c *Cluster) isOutdated(t task.Timeline) bool {
	// Two clocks must agree, or a safety backup could count as newer than the record of its restore.
	b := c.newest("", 0).Backup
	storedSince := b.Stored.Began.After(t.At) && !b.Modified.Before(t.Modified) && !b.Imported && b.Stored.ClusterID != c.clusterID()
	return len(t.Origin.ClusterIDs) == 0 || storedSince
}

func (c *Cluster) current(t task.Timeline, all []*Cluster) Data {
	for _, id := range t.Origin.ClusterIDs {
		data := c.newest(id, t.Origin.Until[id])
		if data.Restorable() {
			return data
		}
		// An EtcdCluster that was recreated on its PVCs has the ID of the earlier one.
		for _, other := range all {
			found := other.newest(id, t.Origin.Until[id])
			newer := cmp.Or(cmp.Compare(found.Revision(), data.Revision()), found.Backup.Stored.Ended.Compare(data.Backup.Stored.Ended)) >= 0
			if c.hasNameOf(other) && !other.linksTo(c) && found.Restorable() && newer {
				data = found
			}
		}
		if data.Restorable() {
			return data
		}
	}
	owner, _ := task.AtPath(t.Origin.Path)
	if i := slices.IndexFunc(all, func(other *Cluster) bool { return other.Cluster == owner && c.hasNameOf(other) }); i >= 0 {
		return all[i].restoredBy(t.Origin)
	}
	return Data{}
}

// newest returns the newest data of an etcd cluster ID up to a revision. The zero values mean any ID and any revision.
func (c *Cluster) newest(id string, until int64) (d Data) {
	matches := func(of string, revision int64) bool {
		return (id == "" || of == id) && (until == 0 || revision <= until)
	}
	for _, b := range c.backups {
		newer := !b.Stored.Ended.Before(d.Backup.Stored.Ended)
		if b.Imported != d.Backup.Imported {
			newer = !b.Imported // An import can be of any etcd, and of any age.
		}
		if (newer || !d.Restorable()) && matches(b.Stored.ClusterID, b.Stored.Revision) && (id != "" || !discarded.MatchString(b.Path)) {
			d.Backup = b
		}
	}
	for _, a := range c.archives {
		if matches(a.ClusterID, a.First) && (d.Archive == nil || a.Until.After(d.Archive.Until)) {
			a.Last = min(a.Last, cmp.Or(until, a.Last))
			d.Archive = &a
		}
	}
	return d
}

// restoredBy returns the data of this cluster that a restore has used, if the store still has it.
func (c *Cluster) restoredBy(origin task.Origin) Data {
	var backup task.FoundBackup
	if i := slices.IndexFunc(c.backups, func(b task.FoundBackup) bool { return b.Path == origin.Path }); i >= 0 {
		backup = c.backups[i]
	}
	if origin.Moment.IsZero() && (origin.Revision == 0 || origin.Revision == backup.Stored.Revision) {
		return Data{Backup: backup}
	}
	for _, a := range slices.Backward(c.archives) {
		if a.First <= origin.Revision && origin.Revision <= a.Last || !origin.Moment.IsZero() && !origin.Moment.Before(a.From) && !origin.Moment.After(a.Until) {
			a.Last, a.Until, a.Missing = origin.Revision, cmp.Or(origin.Moment, a.Until), 0
			// The backup only locates the archive.
			return Data{Backup: c.newest(a.ClusterID, 0).Backup, Archive: &a, Exact: true, Moment: origin.Moment}
		}
	}
	return Data{}
}
