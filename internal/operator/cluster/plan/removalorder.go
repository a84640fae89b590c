package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// nextToRemove returns the member that a scale-in removes next: the least healthy, then the one that adds least to the
// spread, then the newest follower. Each node is in one zone, so repeating this choice leaves the best possible spread.
func nextToRemove(v *state.View, exchanges []Replacement) (chosen *state.MemberView) {
	var best []int
	for _, m := range v.ClusterMembers {
		if m.Listed == nil {
			continue
		}
		urgency := removalUrgency(v, m, exchanges)
		order := slices.Concat([]int{urgency}, redundancy(v, m), []int{rank(urgency > 0 || !m.Leads)})
		if slices.Compare(order, best) >= 0 {
			chosen, best = m, order
		}
	}
	return chosen
}

// removalUrgency is 0 for a healthy voter that could stay, and higher the less a member contributes to the cluster.
func removalUrgency(v *state.View, m *state.MemberView, exchanges []Replacement) int {
	switch {
	case !m.Listed.Started:
		return 5
	case m.Listed.Learner:
		return 4
	case !m.Serves && !v.TakesPart(m):
		return 3
	case !m.Serves, !m.CaughtUp && !m.Leads, m.Pod.Overdue, m.Leaves():
		return 2
	case m.LosesVolume(), m.Disk.State == state.DiskSlow, slices.ContainsFunc(exchanges, func(e Replacement) bool { return e.member == m }):
		return 1
	}
	return 0
}

// redundancy returns a sort key: whether the other members cover as many zones without a member, whether they cover as
// many nodes, and how many of them share its zone and its node. The counts keep a majority out of one zone or node.
func redundancy(v *state.View, m *state.MemberView) []int {
	if v.Cluster.Spec.Size == 1 {
		return nil // A single member has no spread.
	}
	here, inZone, onNode := v.LocationOf(m.Member), 0, 0
	for _, other := range v.ClusterMembers {
		if there := v.LocationOf(other.Member); other != m && other.Listed != nil {
			inZone += rank(there.Zone == here.Zone)
			onNode += rank(there.Node == here.Node)
		}
	}
	return []int{rank(inZone > 0 || here.Zone == ""), rank(onNode > 0 || here.Node == ""), inZone, onNode}
}
