package plan

import (
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// promote makes a learner a voter once it has caught up. It is sealed first, and so is its pod: from then on its vote
// counts, and it must not be able to start over on an empty volume. If a policy lets nobody change pods, the next one is made sealed.
func promote(v *state.View, p *Plan) bool {
	voters, serving := v.Voters(), v.ServingVoters()
	if !v.Etcd.List.Known || v.Leader() == nil || !wantsVoter(v) || v.Data.Undecided {
		return false
	}
	for _, m := range v.ClusterMembers {
		if !isCaughtUpLearner(m) || m.Pod.Deleting {
			continue
		}
		if m.Workload.Start != state.StartSealed || !m.Workload.Observed || serving+1 < state.Quorum(voters+1) {
			continue
		}
		if m.Pod.Start != state.StartSealed {
			if !cannotBeSealed(v, m) {
				continue
			}
			p.Progress = Progress{Reason: v1alpha1.ReasonMemberJoining, Activity: RestartingLearner, Member: m.Name}
			p.Actions = append(p.Actions, restartMember(v, m))
			return true
		}
		p.Progress = Progress{Reason: v1alpha1.ReasonMemberJoining, Activity: Promoting, Member: m.Name}
		p.Actions = append(p.Actions, PromoteMember{
			Member: m.Name, ID: m.Listed.ID, Via: v.Leader().Name, ExpectedIDs: v.ListedIDs(), Needs: state.Quorum(voters+1) - 1,
		})
		return true
	}
	return false
}

// wantsVoter reports whether the cluster should have one more voter.
func wantsVoter(v *state.View) bool {
	if v.Migrating() {
		return ownVoters(v) < votersToJoin(v) && (!keepsSourceMajority(v) || len(unhealthySource(v)) == 0)
	}
	return v.Voters() < targetSize(v)
}

// sealGracePeriod is for how long a learner serves before its pod is made again to be sealed: one try may fail for any reason.
const sealGracePeriod = 30 * time.Second

// cannotBeSealed is whether the next pod of a member has to be the one that is sealed. In memory it would have no data.
func cannotBeSealed(v *state.View, m *state.MemberView) bool {
	before, _ := v.Cluster.Recorded.Member(m.Name)
	refused := m.Pod.StartFixed || refusalOf(v, SealPod{}.Describe().Step).Step != ""
	return refused && !v.Cluster.Spec.InMemory && before.Healthy && v.Now.Sub(reporting.TimeOf(before.HealthySince)).Abs() >= sealGracePeriod
}

// isCaughtUpLearner is whether a learner serves and is caught up. etcd may list it as started only seconds later: the learner announces itself
// by a write, and if that is part of the data it copies, it waits for the request to time out (publishV3 in server/etcdserver/server.go).
func isCaughtUpLearner(m *state.MemberView) bool {
	return m.Listed != nil && m.Listed.Learner && m.Serves && m.CaughtUp
}
