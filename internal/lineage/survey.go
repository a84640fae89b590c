package lineage

import (
	"cmp"
	"encoding/json"
	"path"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Records is what a cluster has to add to its store.
type Records struct {
	Links []task.Link
	// Timeline is nil if the last record is up to date.
	Timeline *task.Timeline
	// Notify are the clusters for which these records matter if they are still running.
	Notify []task.Cluster
}

// Found returns the records as a listing has them.
func (r Records) Found() (found []task.Found) {
	for i := range r.Links {
		found = append(found, task.Found{Link: &r.Links[i]})
	}
	if r.Timeline != nil {
		found = append(found, task.Found{Timeline: r.Timeline})
	}
	return found
}

// MissingRecords compares a listing with what a cluster knows. A cluster whose data was never replaced, and which has nothing
// to do with another cluster, needs no record.
func MissingRecords(found []task.Found, own task.Cluster, in task.SurveyInput, now time.Time) (r Records) {
	all := Clusters(found)
	c, wanted := Find(all, own), in.Timeline
	last := c.timeline()
	wanted.Format, wanted.Of, wanted.At = task.TimelineFormat, own, later(now, last.At)
	r.Links = c.missingLinks(all, in, now)
	for _, other := range all {
		notify := slices.ContainsFunc(r.Links, func(l task.Link) bool { return l.Earlier == other.Cluster })
		for _, l := range other.Links {
			// The record is the sign of life, so it must be later than the link, whatever the two clocks say.
			if l.Earlier == own && in.ClusterID != "" && !last.At.After(l.At) {
				wanted.At, notify = later(wanted.At, l.At.Add(time.Millisecond)), true
			}
		}
		if notify {
			r.Notify = append(r.Notify, other.Cluster)
		}
	}
	if len(r.Notify) > 0 || c.lacks(wanted) {
		r.Timeline = &wanted
	}
	return r
}

func (c *Cluster) missingLinks(all []*Cluster, in task.SurveyInput, now time.Time) (missing []task.Link) {
	wanted := slices.Clone(in.Links)
	for _, other := range all {
		// A cluster on copies of the PVCs must make itself known to the original too.
		if other != c && in.ClusterID != "" && other.clusterID() == in.ClusterID && !other.linksTo(c) {
			wanted = append(wanted, task.Link{Cluster: c.Cluster, Earlier: other.Cluster, ClusterID: in.ClusterID})
		}
	}
	if in.ClusterID != "" {
		wanted = append(wanted, c.inheritedLinks(all, slices.Concat(c.Links, in.Links), in.ClusterID)...)
	}
	for _, l := range wanted {
		if !slices.ContainsFunc(slices.Concat(c.Links, missing), func(has task.Link) bool {
			return has.Earlier == l.Earlier && has.Dismissed == l.Dismissed && has.Revision >= l.Revision && has.ClusterID == l.ClusterID && !has.At.Before(l.At)
		}) {
			l.At = cmp.Or(l.At, now)
			missing = append(missing, l)
		}
	}
	return missing
}

// lacks reports whether a record says something that the cluster's last one does not.
func (c *Cluster) lacks(wanted task.Timeline) bool {
	if len(c.timelines) == 0 {
		return wanted.Required || len(wanted.Bad) > 0
	}
	last := c.timelines[len(c.timelines)-1]
	return !slices.Equal(last.Origin.ClusterIDs, wanted.Origin.ClusterIDs) || wanted.Origin.Path != "" && last.Origin.Path == "" ||
		wanted.Restored != last.Restored || wanted.Required && !last.Required ||
		slices.ContainsFunc(wanted.Bad, func(path string) bool { return !slices.Contains(last.Bad, path) })
}

// Earlier returns the data that a total loss would bring back to a cluster, or that a running cluster does not continue. A
// recovery proceeds unasked only if there is one entry, and no doubt about it.
func Earlier(found []task.Found, own task.Cluster, in task.SurveyInput, now time.Time) (earlier []task.EarlierData) {
	all := Clusters(olderThan(found, in.Failed))
	for _, c := range Heads(all, own, in.ClusterID) {
		earlier = append(earlier, c.Summary(all, now))
	}
	return earlier
}

// olderThan removes from a listing the data whose restore has failed, and the newer data of that cluster.
func olderThan(found []task.Found, failed task.Origin) (older []task.Found) {
	i := slices.IndexFunc(found, func(f task.Found) bool { return f.Backup != nil && f.Backup.Path == failed.Path })
	if i < 0 {
		return found
	}
	owner, _ := task.AtPath(failed.Path)
	// If the restore used the archive, the backup alone may be intact.
	archived := failed.Revision > 0 || !failed.Moment.IsZero()
	for j, f := range found {
		if b := f.Backup; b != nil && path.Dir(b.Path) == owner.Path() && (j == i && !archived || b.Stored.Ended.After(found[i].Backup.Stored.Ended)) {
			f.Backup = new(*b)
			f.Backup.Problem = "the restore of " + failed.Path + " has failed"
		}
		if f.Archive == nil || f.Archive.Cluster != owner {
			older = append(older, f)
		}
	}
	return older
}

// Summary describes the data of one of the clusters, and the doubts about it.
func (c *Cluster) Summary(all []*Cluster, now time.Time) task.EarlierData {
	var spec struct {
		Maintenance struct{ Compaction struct{ Mode string } }
		Security    struct {
			Auth struct{ Tokens struct{ Type string } }
		}
	}
	_ = json.Unmarshal(c.Spec().Spec, &spec) // Without a spec, the defaults for a new cluster apply.
	data := task.EarlierData{
		UID: c.UID, Keys: c.Backup.Stored.Keys, Revision: c.Revision(), Archived: c.Archived(), Time: cmp.Or(c.Time(), c.Alive), Moment: c.Moment,
		Compaction: spec.Maintenance.Compaction.Mode, TokenType: spec.Security.Auth.Tokens.Type, Imported: c.Backup.Imported && !c.Archived(),
		Problem: c.Problem(), Incomplete: c.Problem() != "" && c.Restorable(), Concurrent: slices.ContainsFunc(all, c.concurrent),
	}
	if _, data.Backup = task.AtPath(c.Backup.Path); c.Owner() != c.Cluster {
		data.Directory = c.Owner().UID
	}
	if archive := c.newest("", 0).Archive; archive != nil {
		data.ArchiveIdle = new(now.Sub(archive.Until))
	}
	for _, other := range all {
		if other.Dismisses(c) && !c.Dismisses(other) {
			data.DismissedBy = other.UID
		}
	}
	return data
}
