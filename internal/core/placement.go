package core

import (
	"fmt"
	"slices"
)

// Placement is where the members run, and where they could run. It is empty if the operator cannot read nodes.
type Placement struct {
	// Members has the location of each member whose node is known, by member name.
	Members map[string]Location
	// Nodes and Zones count those that have a member or could take one.
	Nodes, Zones int
}

// Location is a node and its zone, which may be empty.
type Location struct{ Node, Zone string }

// minFailureDomains is the number of nodes or zones from which on members can be spread so that none has a majority.
const minFailureDomains = 3

// departing returns the members that the scheduler should ignore when it places a new one: the member that it replaces, and removed members whose pods
// still exist. Otherwise their nodes look as occupied as the others, and the new member may share a node or a zone with a member that stays.
func (v *view) departing(joining *memberView) []string {
	var names []string
	for _, m := range v.leftovers {
		if m.Pod.Exists {
			names = append(names, m.Name)
		}
	}
	if others := slices.DeleteFunc(v.exchanges(), func(e exchange) bool { return e.member == joining }); len(others) > 0 {
		names = append(names, v.nextToExchange(others).Name)
	}
	slices.SortFunc(names, CompareNames)
	return names
}

// reportSpread adds the condition MembersSpread, unless there are too few members or nodes to spread. While members are added or removed, or a voter's node
// is unknown, the previous condition stays.
func (v *view) reportSpread(r *Report) {
	if v.Cluster.Spec.Size < minFailureDomains {
		return
	}
	voters, known := v.placedVoters()
	c, _ := v.Cluster.Recorded.condition(MembersSpread)
	if known {
		c = v.spreadOf(voters)
	}
	if c.Type != "" {
		r.setCondition(c, v.Cluster.Recorded, v.Now)
	}
}

// placedVoters returns the voters whose node is known, and whether these are exactly the members that the spec requests.
func (v *view) placedVoters() (voters []string, complete bool) {
	for _, m := range v.members {
		if _, placed := v.Placement.Members[m.Name]; placed && m.listed != nil && !m.listed.Learner {
			voters = append(voters, m.Name)
		}
	}
	return voters, len(voters) == v.Cluster.Spec.Size && len(voters) == len(v.Etcd.List.Members)
}

func (v *view) spreadOf(voters []string) Condition {
	if v.Placement.Nodes < minFailureDomains {
		return Condition{}
	}
	if c, found := v.majorityIn(voters, ReasonMajorityOnOneNode, "Node", func(l Location) string { return l.Node }); found {
		return c
	}
	if v.Placement.Zones < minFailureDomains {
		return Condition{Type: MembersSpread, Status: True, Reason: ReasonSpread, Message: "No node has a majority of the members. Fewer than 3 zones are available"}
	}
	if c, found := v.majorityIn(voters, ReasonMajorityInOneZone, "Zone", func(l Location) string { return l.Zone }); found {
		return c
	}
	return Condition{Type: MembersSpread, Status: True, Reason: ReasonSpread, Message: "No node or zone has a majority of the members"}
}

// majorityIn returns the condition for a node or a zone that has a majority of the voters, if there is one.
func (v *view) majorityIn(voters []string, reason Reason, kind string, domainOf func(Location) string) (Condition, bool) {
	for _, voter := range voters {
		domain := domainOf(v.Placement.Members[voter])
		together := slices.DeleteFunc(slices.Clone(voters), func(name string) bool { return domainOf(v.Placement.Members[name]) != domain })
		if domain != "" && len(together) >= Quorum(len(voters)) {
			message := fmt.Sprintf("%s %s has %d of %d members (%s), so its failure loses the quorum. To move one, run: kubectl etcd replace %s %s",
				kind, domain, len(together), len(voters), enumerate(together), v.Cluster.Name, together[len(together)-1])
			return Condition{Type: MembersSpread, Status: False, Reason: reason, Message: message}, true
		}
	}
	return Condition{}, false
}
