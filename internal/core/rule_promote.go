package core

import "time"

// promote makes a learner a voter once it has caught up. It is sealed first, and so is its pod: from then on its vote
// counts, and it must not be able to start over on an empty volume. If a policy lets nobody change pods, the next one is made sealed.
func promote(v *view, p *plan) bool {
	voters, serving := v.voters(), v.servingVoters()
	if !v.Etcd.List.Known || v.leader() == nil || voters >= v.targetSize() || v.data.undecided {
		return false
	}
	for _, m := range v.members {
		if !m.isCaughtUpLearner() || m.Pod.Deleting {
			continue
		}
		if m.Workload.Start != StartSealed || !m.Workload.Observed || serving+1 < Quorum(voters+1) {
			continue
		}
		if m.Pod.Start != StartSealed {
			if !v.cannotBeSealed(m) {
				continue
			}
			p.doing = Progress{Reason: ReasonJoining, Activity: RestartingLearner, Member: m.Name}
			p.actions = append(p.actions, v.restart(m))
			return true
		}
		p.doing = Progress{Reason: ReasonJoining, Activity: Promoting, Member: m.Name}
		p.actions = append(p.actions, PromoteMember{
			Member: m.Name, ID: m.listed.ID, Via: v.leader().Name, ExpectedIDs: v.listedIDs(), Needs: Quorum(voters+1) - 1,
		})
		return true
	}
	return false
}

// sealGracePeriod is for how long a learner serves before its pod is made again to be sealed: one try may fail for any reason.
const sealGracePeriod = 30 * time.Second

// cannotBeSealed is whether the next pod of a member has to be the one that is sealed. In memory it would have no data.
func (v *view) cannotBeSealed(m *memberView) bool {
	before, _ := v.Cluster.Recorded.member(m.Name)
	refused := m.Pod.StartFixed || v.refusalOf(SealPod{}.Describe().Step).Step != ""
	return refused && !v.Cluster.Spec.InMemory && before.Healthy && v.Now.Sub(before.HealthySince).Abs() >= sealGracePeriod
}

// isCaughtUpLearner is whether a learner serves and is caught up. etcd may list it as started only seconds later: the learner announces itself
// by a write, and if that is part of the data it copies, it waits for the request to time out (publishV3 in server/etcdserver/server.go).
func (m *memberView) isCaughtUpLearner() bool {
	return m.listed != nil && m.listed.Learner && m.serves && m.caughtUp
}
