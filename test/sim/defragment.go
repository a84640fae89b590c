package sim

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// callDefragment starts a Defragment call. The member keeps its vote, but responds to no client until the call ends. No observation has the call,
// as if the operator crashed right after starting it.
func (s *State) callDefragment(a plan.DefragmentMember, p *Pass) bool {
	m := memberOf(a.Member)
	pod := &s.Live.Members[m].Pod
	if !s.runs(m) || pod.Deleting || a.PodUID != uid("pod", m, true) || !pod.Template.Defragments || a.Drained && !pod.Draining {
		return false
	}
	if !pod.Draining {
		p.broke(SparesClients, "%s is defragmented while it is in the client Service", a.Member)
	}
	if int(s.Leader) == m+1 {
		p.broke(SparesClients, "%s is defragmented while it is the leader", a.Member)
	}
	for other := range s.members() {
		if other != m && s.runs(other) && s.Live.Members[other].Pod.Blocked {
			p.broke(SparesClients, "%s is defragmented at the same time as %s", a.Member, memberName(other))
		}
	}
	pod.Blocked = true
	return true
}

func endDefragmentCall(_ *World, s *State, m int, _ *Pass) bool {
	member := &s.Live.Members[m]
	could := member.Pod.Blocked && s.runs(m)
	if could {
		member.Pod.Blocked, member.Claim.Wasteful = false, false
	}
	return could
}

func isDefragment(action state.Action) bool {
	_, is := action.(plan.DefragmentMember)
	return is
}
