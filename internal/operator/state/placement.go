package state

import "cmp"

// Placement is where the members run, and where they could run. It is empty if the operator cannot read nodes.
type Placement struct {
	// Members has the location of each member whose node is known, by member name.
	Members map[string]Location
	// Nodes and Zones count those that have a member or could take one.
	Nodes, Zones int
}

// Location is a node and its zone, which may be empty.
type Location struct{ Node, Zone string }

// LocationOf returns where a member runs. If its node cannot be read, the location is the one in its pod.
func (o Observation) LocationOf(m Member) Location {
	return cmp.Or(o.Placement.Members[m.Name], Location{Node: m.Pod.Node, Zone: m.Pod.Zone})
}
