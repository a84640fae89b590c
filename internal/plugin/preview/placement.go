package preview

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"

// keepLocations assumes that a restarted member returns to its node, because the preview has no scheduler. The order of
// a scale-in depends on that.
func (p *play) keepLocations(o *state.Observation) {
	for i := range o.Members {
		m := &o.Members[i]
		if m.Pod.Node == "" {
			m.Pod.Node, m.Pod.Zone = p.locations[m.Name].Node, p.locations[m.Name].Zone
			continue
		}
		p.locations[m.Name] = o.LocationOf(*m)
		size, recorded := o.Cluster.Spec.Size, int(o.Cluster.Recorded.MemberCount)
		if size > 1 && recorded > size+1 && o.Placement.Nodes == 0 && m.Pod.Zone == "" {
			p.note("the nodes cannot be listed, so the members' zones are unknown: the operator may remove other members to keep all zones")
		}
	}
}
