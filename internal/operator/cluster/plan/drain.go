package plan

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// DrainMember takes a healthy member out of the client Services before it is removed or defragmented.
type DrainMember struct {
	Member, PodUID string
	ToDefragment   bool
}

// Describe implements [Action].
func (a DrainMember) Describe() state.Description {
	text := fmt.Sprintf("Took member %s out of the client Service before its removal", a.Member)
	if a.ToDefragment {
		text = fmt.Sprintf("Took member %s out of the client Service to defragment it", a.Member)
	}
	return state.Description{Step: "DrainMember", Text: text, Optional: true, Announced: true}
}

// drain reports whether the removal of a member has to wait until the nodes no longer route clients to it. etcd exits
// when it is removed. A client that reconnects to the same address then backs off, often for longer than its leases last.
func drain(v *state.View, p *Plan, m *state.MemberView) bool {
	return awaitDrain(v, p, m, DrainMember{Member: m.Name, PodUID: m.Pod.UID})
}

// awaitDrain takes a member out of the client Services, and reports whether nodes may still route clients to it.
func awaitDrain(v *state.View, p *Plan, m *state.MemberView, step DrainMember) bool {
	if v.DrainDelay == 0 || !m.Serves || !isVoter(m) || !m.Pod.Exists || m.Pod.Deleting || !hasOtherEndpoint(v, m) {
		return false
	}
	if p.draining = m.Name; !m.Pod.Draining {
		if v.Failure.Step == step.Describe().Step && v.Failure.PostponedSince.IsZero() {
			return false // An admission policy may reject every change of the pod.
		}
		p.Actions = append(p.Actions, step)
	}
	// The status stays the same until the removal, so an operator that restarts after each write still gets there.
	p.Progress.Waiting = []Blocker{{Reason: MemberDraining, Member: m.Name}}
	return !m.Pod.Draining || m.Pod.DrainingFor < v.DrainDelay
}

// cancelDrains returns members to the client Services if they are no longer going to be removed or defragmented, or if
// clients have no other member. A removal that only waits for another step keeps its member drained.
func cancelDrains(v *state.View, p *Plan) {
	surplus := v.Voters() > v.Cluster.Spec.Size || v.Migration.Stage == state.StageAbort || !v.Etcd.List.Known
	for _, m := range v.ClusterMembers {
		waits := surplus
		if m.Pod.DrainedToDefragment {
			waits = staysOutToDefragment(v, m)
		}
		leaves := p.draining == m.Name || p.draining == "" && waits && hasOtherEndpoint(v, m)
		if m.Pod.Draining && !m.Pod.Deleting && !leaves {
			p.Actions = slices.Insert(p.Actions, 0, state.Action(IncludeMember{Member: m.Name, PodUID: m.Pod.UID}))
		}
	}
}

// hasOtherEndpoint reports whether the client Service has an endpoint without the member.
func hasOtherEndpoint(v *state.View, m *state.MemberView) bool {
	return slices.ContainsFunc(v.ClusterMembers, func(other *state.MemberView) bool {
		pod := other.Pod
		return other != m && pod.Ready && !pod.Deleting && !pod.Excluded && !pod.Draining && !pod.Unselectable
	})
}
