package lineage

import "slices"

// Successor returns the cluster that has the latest continuation of the data of c, or nil if none has stored data of its own.
func (c *Cluster) Successor(all []*Cluster) (last *Cluster) {
	// A successor has newer data than its predecessor, so a chain is in order.
	for _, other := range slices.Backward(all) {
		continues := other.Continues(c) || last != nil && other.Continues(last)
		if continues && c.hasNameOf(other) && other.Owner() == other.Cluster {
			last = other
		}
	}
	return last
}

// HasReplaced reports whether the records of c show that a restore or a rollback has replaced a revision of an etcd cluster ID.
func (c *Cluster) HasReplaced(clusterID string, revision int64) bool {
	t := c.timeline()
	if c.isOutdated(t) {
		return false
	}
	until := t.Origin.Until[clusterID]
	return !slices.Contains(t.Origin.ClusterIDs, clusterID) || until > 0 && revision > until
}
