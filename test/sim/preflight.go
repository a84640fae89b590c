package sim

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"

// quotaExceeded is the result of every preflight check while no pod can be created.
const quotaExceeded = "the quota is exceeded"

// preflight returns the results of all checks that the operator could request.
func (s *State) preflight() map[state.Successor]string {
	if !s.Quota {
		return nil
	}
	results := map[state.Successor]string{}
	for m := range s.members() {
		results[state.Successor{Member: memberName(m)}] = quotaExceeded
		results[state.Successor{Member: memberName(m), FromSpec: true}] = quotaExceeded
	}
	return results
}

// checkReturns checks the restart of a healthy voter. The quota may run out after a decision, and an unreachable member does not look healthy.
func (s *State) checkReturns(m int, p *Pass) {
	healthy := s.Leader != 0 && s.serves(m) && s.Voters.has(m) && !s.Nodes[m].Unreachable && !s.Alarms.has(m) && s.Live.Members[m].Claim.Harm == Intact
	if s.Quota && healthy && !p.late && !p.stale {
		p.broke(CanReturn, "%s is restarted while no pod can be created", memberName(m))
	}
}

// checkClusterReturns checks a restore or a rollback that stops a cluster.
func (s *State) checkClusterReturns(p *Pass) {
	c := &s.Live.Cluster
	if s.Quota && s.Leader != 0 && c.Status.Available && c.Holder == 0 && s.Restore.Earlier != 0 && !s.Restore.Survives {
		p.broke(CanReturn, "restore %d stops the cluster while no pod can be created", s.Restore.Number)
	}
}
