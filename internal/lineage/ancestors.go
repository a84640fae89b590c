package lineage

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// inheritedLinks returns the links of the predecessors of c as its own. A recovery then needs none of the clusters in between, which may be
// deleted, or missing from a secondary store. links are those that c has, or is about to write.
func (c *Cluster) inheritedLinks(all []*Cluster, links []task.Link, clusterID string) []task.Link {
	own := len(links)
	for _, other := range all { // The newest come first, so an inherited link can lead to further ones.
		continued := c.Continues(other) || slices.ContainsFunc(links, func(l task.Link) bool { return c.restored(l, other) })
		recreated := other.clusterID() == clusterID
		if other == c || !c.hasNameOf(other) || other.linksTo(c) || c.concurrent(other) || !continued && !recreated {
			continue
		}
		inherited := other.validLinks(all)
		// The PVCs that c was recreated on may be older than the backups of that etcd cluster, but not than the data that it started with.
		if other.Restorable() && !other.Replaced && (continued || other.Backup.Stored.ClusterID != clusterID) {
			inherited = append(inherited, task.Link{Earlier: other.Cluster, Revision: other.Revision()})
		}
		for _, l := range inherited {
			if l.Cluster, l.ClusterID = c.Cluster, clusterID; l.Earlier != c.Cluster && !implied(links, l) {
				links = append(links, l)
			}
		}
	}
	return links[own:]
}

// implied reports whether one of the links says at least as much as another one.
func implied(links []task.Link, l task.Link) bool {
	return slices.ContainsFunc(links, func(has task.Link) bool {
		return has.Earlier == l.Earlier && has.Dismissed == l.Dismissed && has.Revision >= l.Revision
	})
}

// validLinks returns the links of c that still apply, in a form that also holds for its successor.
func (c *Cluster) validLinks(all []*Cluster) (valid []task.Link) {
	for _, l := range c.Links {
		earlier := Find(all, l.Earlier)
		if c.Continues(earlier) && !l.Dismissed && !earlier.Replaced {
			l.Revision = max(l.Revision, earlier.Revision()) // The link of a recreated cluster has none.
		}
		if c.covers(l, earlier) {
			l.At = later(l.At, earlier.Alive)
			valid = append(valid, l)
		}
		if c.Replaced && !l.Dismissed {
			valid = append(valid, task.Link{Earlier: c.Cluster, Revision: l.Revision}) // Another store may still have c with the data that it started with.
		}
	}
	return valid
}

// Obsolete returns the clusters whose directories can be deleted, in any order, without changing the result of a recovery. A cluster that
// has been alive within the last day of its successor may be the original of a copy, so it is not among them.
func Obsolete(all []*Cluster) []*Cluster {
	heads := Heads(all, task.Cluster{}, "")
	return slices.DeleteFunc(slices.Clone(all), func(c *Cluster) bool {
		continued := slices.ContainsFunc(heads, func(head *Cluster) bool {
			linked := slices.ContainsFunc(head.Links, func(l task.Link) bool { return head.restored(l, c) }) // The secondary store keeps its copy of c.
			return linked && head.hasNameOf(c) && head.Continues(c) && head.Owner() == head.Cluster && head.stored.Sub(c.Alive) > retiredAfter
		})
		return !continued || slices.ContainsFunc(all, func(other *Cluster) bool {
			onlyThroughC := c.supersedes(other) && !slices.ContainsFunc(heads, func(head *Cluster) bool { return head.supersedes(other) })
			return other != c && (other.Owner() == c.Cluster || onlyThroughC || c.concurrent(other))
		})
	})
}

// Affected returns the remaining clusters for which the deletion of some directories changes a recovery. The dependents would get other data.
// The resurfacing ones are no longer superseded, so a recovery would return their older data, or ask about it.
func Affected(found []task.Found, deleted func(task.Cluster) bool) (dependents, resurfacing []*Cluster) {
	all := Clusters(found)
	rest := Clusters(slices.DeleteFunc(slices.Clone(found), func(f task.Found) bool { return deleted(f.Owner()) }))
	heads := Heads(all, task.Cluster{}, "")
	for _, c := range rest {
		if before := Find(all, c.Cluster); before.Backup.Path != c.Backup.Path && slices.Contains(heads, before) {
			dependents = append(dependents, c)
		}
	}
	for _, c := range Heads(rest, task.Cluster{}, "") {
		if !c.Empty() && !slices.Contains(heads, Find(all, c.Cluster)) {
			resurfacing = append(resurfacing, c)
		}
	}
	return dependents, resurfacing
}
