package report

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// minFailureDomains is the number of nodes or zones from which on members can be spread so that none has a majority.
const minFailureDomains = 3

// reportSpread adds the condition MembersSpread, unless there are too few members or nodes to spread. While members are added or removed, or a voter's node
// is unknown, the previous condition stays.
func reportSpread(v *state.View, r *state.Report) {
	if v.Cluster.Spec.Size < minFailureDomains {
		return
	}
	voters, known := placedVoters(v)
	c, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionMembersSpread)
	if known {
		c = spreadOf(v, voters)
	}
	if c.Type != "" {
		r.SetCondition(c, v.Cluster.Recorded, v.Now)
	}
}

// placedVoters returns the voters whose node is known, and whether these are exactly the members that the spec requests.
func placedVoters(v *state.View) (voters []string, complete bool) {
	for _, m := range v.ClusterMembers {
		if _, placed := v.Placement.Members[m.Name]; placed && m.Listed != nil && !m.Listed.Learner {
			voters = append(voters, m.Name)
		}
	}
	return voters, len(voters) == v.Cluster.Spec.Size && len(voters) == len(v.Etcd.List.Members)
}

func spreadOf(v *state.View, voters []string) reporting.Condition {
	if v.Placement.Nodes < minFailureDomains {
		return reporting.Condition{}
	}
	if c, found := majorityIn(v, voters, v1alpha1.ReasonMajorityOnOneNode, "Node", func(l state.Location) string { return l.Node }); found {
		return c
	}
	if v.Placement.Zones < minFailureDomains {
		return reporting.Condition{Type: v1alpha1.ConditionMembersSpread, Status: reporting.True, Reason: v1alpha1.ReasonWellSpread, Message: "No node has a majority of the members. Fewer than 3 zones are available"}
	}
	if c, found := majorityIn(v, voters, v1alpha1.ReasonMajorityInOneZone, "Zone", func(l state.Location) string { return l.Zone }); found {
		return c
	}
	return reporting.Condition{Type: v1alpha1.ConditionMembersSpread, Status: reporting.True, Reason: v1alpha1.ReasonWellSpread, Message: "No node or zone has a majority of the members"}
}

// majorityIn returns the condition for a node or a zone that has a majority of the voters, if there is one.
func majorityIn(v *state.View, voters []string, reason reporting.Reason, kind string, domainOf func(state.Location) string) (reporting.Condition, bool) {
	for _, voter := range voters {
		domain := domainOf(v.Placement.Members[voter])
		together := slices.DeleteFunc(slices.Clone(voters), func(name string) bool { return domainOf(v.Placement.Members[name]) != domain })
		if domain != "" && len(together) >= state.Quorum(len(voters)) {
			message := fmt.Sprintf("%s %s has %d of %d members (%s), so its failure loses the quorum. To move one, run: %s",
				kind, domain, len(together), len(voters), state.Enumerate(together), v.Commands().Replace(together[len(together)-1]))
			return reporting.Condition{Type: v1alpha1.ConditionMembersSpread, Status: reporting.False, Reason: reason, Message: message}, true
		}
	}
	return reporting.Condition{}, false
}
