package plan

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// ExcludeMember takes a member with a slow or stalled disk out of the client Service, without a restart.
type ExcludeMember struct{ Member, PodUID string }

// Describe implements [Action].
func (a ExcludeMember) Describe() state.Description {
	return state.Description{Step: "ExcludeMember", Text: fmt.Sprintf("Took member %s out of the client Service because of its disk", a.Member), Optional: true, Announced: true}
}

// IncludeMember returns a member to the client Service.
type IncludeMember struct{ Member, PodUID string }

// Describe implements [Action].
func (a IncludeMember) Describe() state.Description {
	return state.Description{Step: "IncludeMember", Text: fmt.Sprintf("Returned member %s to the client Service", a.Member), Optional: true, Announced: true}
}

// avoidedFrom returns the best state of a disk whose member is kept out of the client Service. A quorum of better members has to remain in it.
func avoidedFrom(v *state.View) (from state.DiskState, avoids bool) {
	if v.Cluster.Spec.SlowMembers == v1alpha1.SlowMembersReport || !v.Etcd.List.Known {
		return 0, false
	}
	for _, from := range []state.DiskState{state.DiskRecovering, state.DiskSlow} {
		better := 0
		for _, m := range v.ClusterMembers {
			if isVoter(m) && m.Serves && m.Pod.Ready && !m.Pod.Unselectable && !m.Pod.Draining && !m.Leaves() && m.Disk.State < from {
				better++
			}
		}
		if better >= state.Quorum(v.Voters()) {
			return from, true
		}
	}
	return 0, false
}

func isVoter(m *state.MemberView) bool { return m.Listed != nil && !m.Listed.Learner }

// excludeSlow keeps new connections away from slow and stalled members. A backup may slow a disk down, so none is excluded for that meanwhile.
func excludeSlow(v *state.View) (actions []state.Action) {
	from, avoids := avoidedFrom(v)
	for _, m := range v.ClusterMembers {
		unmeasured := m.Disk.Member == "" && restartedWhileSlow(v, m)
		switch avoided := avoids && (m.Disk.State >= from || unmeasured); {
		case !m.Pod.Exists || m.Pod.Deleting || m.Pod.Draining:
		case m.Pod.Excluded && !avoided:
			actions = append(actions, IncludeMember{Member: m.Name, PodUID: m.Pod.UID})
		case !m.Pod.Excluded && avoided && isVoter(m) && (m.Stalled() || restartedWhileSlow(v, m) || m.Disk.State == state.DiskSlow && v.Backup == ""):
			actions = append(actions, ExcludeMember{Member: m.Name, PodUID: m.Pod.UID})
		}
	}
	return actions
}

// leaveSlowLeader transfers the leadership from a slow member, for whose disk every write waits. A stalled leader cannot transfer it, and the
// others elect a new one.
func leaveSlowLeader(v *state.View, p *Plan) bool {
	leader := v.Leader()
	if leader == nil || leader.Disk.State != state.DiskSlow || !leader.Serves || v.Backup != "" {
		return false
	}
	if _, avoids := avoidedFrom(v); !avoids {
		return false
	}
	moveLeader(v, p, leader)
	return true
}

// slowOthers returns a blocker for each other member that is slow. Without the member, every write would wait for such a disk.
func slowOthers(v *state.View, m *state.MemberView) (blockers []Blocker) {
	if v.Cluster.Spec.SlowMembers == v1alpha1.SlowMembersReport {
		return nil
	}
	for _, other := range v.ClusterMembers {
		if other != m && other.Disk.State == state.DiskSlow && m.Disk.State != state.DiskSlow {
			blockers = append(blockers, Blocker{Reason: MemberSlow, Member: other.Name, Cause: v.Commands().Replace(other.Name)})
		}
	}
	return blockers
}

// slowForTooLong reports whether spec.healing asks to replace a slow member.
func slowForTooLong(v *state.View, m *state.MemberView) bool {
	spec := v.Cluster.Spec
	return spec.SlowMembers == v1alpha1.SlowMembersReplace && m.Disk.State == state.DiskSlow && v.Now.Sub(m.Disk.Since) >= spec.UnhealthyAfter
}

// nodeToAvoid returns the node of the member with a bad disk that a new member replaces.
func nodeToAvoid(v *state.View) string {
	for _, m := range slices.Concat(v.Leftovers, v.ClusterMembers) {
		if m.Pod.Exists && (m.Pod.Excluded || m.Disk.State >= state.DiskSlow) {
			return m.Pod.Node
		}
	}
	return ""
}
