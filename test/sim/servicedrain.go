package sim

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"

// drain takes a pod out of the client Service before its member is removed or defragmented.
func (s *State) drain(a plan.DrainMember) bool {
	m := memberOf(a.Member)
	pod := &s.Live.Members[m].Pod
	if !pod.Exists || a.PodUID != uid("pod", m, true) {
		return false
	}
	pod.Excluded, pod.Draining, pod.ToDefragment = false, true, a.ToDefragment
	return true
}

// checkDrained checks that no voter is removed from a healthy cluster while all of them are in the client Service.
func (s *State) checkDrained(m int, p *Pass) {
	endpoints := s.count(func(m int) bool {
		member := &s.Live.Members[m]
		healthy := !s.Nodes[m].Unreachable && !s.Alarms.has(m) && member.Claim.Harm == Intact && member.Node == Present
		return healthy && !member.Pod.Deleting && !member.Pod.Excluded && !member.Pod.Draining
	})
	if !p.late && !p.stale && !p.unready && s.Voters.has(m) && endpoints == s.Voters.size() && endpoints > int(p.seen.Size) {
		p.broke(DrainsFirst, "%s is removed while it is in the client Service", memberName(m))
	}
}
