package sim

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"

// rejectsTokens reports whether a member is a learner that shares its signing key with no voter that could issue a token.
func (w *World) rejectsTokens(v *State, m int) bool {
	if !w.Passwords || !v.Learners.has(m) || v.Nodes[m].Unreachable {
		return false
	}
	for voter := range v.members() {
		pod := &v.Live.Members[voter].Pod
		issues := v.Voters.has(voter) && pod.Phase == Running && !v.Nodes[voter].Unreachable && !v.Nodes[voter].Cut
		if issues && pod.Template.Hash == v.Live.Members[m].Pod.Template.Hash {
			return false
		}
	}
	return true
}

// observeRejections replaces the status of each learner that rejects the operator's token, as etcd.Pool.Observe does.
func (w *World) observeRejections(v *State, etcd *state.Etcd) {
	for i, own := range etcd.Statuses {
		if !w.rejectsTokens(v, memberOf(own.Member)) {
			continue
		}
		rejected := state.MemberStatus{Member: own.Member, Error: "invalid auth token", Rejects: true, TokenRejected: true}
		etcd.Statuses[i] = rejected
		metrics := state.LearnerMetrics{
			ID: own.ID, Version: own.Version, HasLeader: own.LeaderID != "", RaftApplied: own.RaftApplied,
			DBSize: own.DBSize, DBSizeInUse: own.DBSizeInUse,
		}
		for _, voter := range etcd.Statuses {
			if voter.LeaderID != "" && !voter.Learner && !w.IgnoresLearnerMetrics {
				etcd.Statuses[i] = etcd.List.LearnerStatus(rejected, voter, metrics)
				break
			}
		}
	}
}
