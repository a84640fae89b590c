package plan

import (
	"cmp"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// mayRestart is the one guard of every restart. The others have to serve on without the member; or it does not run at all; or no member serves
// anyway, which the kubelets have to confirm. A single member is restarted although none serves on, since the user asked for it. One whose volume
// would go with its pod is restarted only if the others are a quorum: nobody else may have what it has.
func mayRestart(v *state.View, m *state.MemberView) bool {
	switch {
	case m.LosesVolume() && !v.KeepsQuorum(m.Name):
		return false
	case !m.Pod.Exists || !m.Pod.Running:
		return true
	case v.KeepsQuorum(m.Name):
		return true
	case !v.Etcd.List.Known:
		return !m.Serves && noneReady(v) && (v.ClusterID == "" || cannotElect(v, m))
	}
	return alone(v)
}

// restartBlockedBy says why a member may not be restarted; nothing if it may.
func restartBlockedBy(v *state.View, m *state.MemberView) Blocker {
	switch {
	case mayRestart(v, m):
		return Blocker{}
	case m.LosesVolume():
		return Blocker{Reason: RestartLosesData, Member: m.Name}
	}
	return Blocker{Reason: RestartLosesQuorum, Member: m.Name}
}

// alone is whether the cluster has this one member only.
func alone(v *state.View) bool { return len(v.Etcd.List.Members) == 1 && len(v.ClusterMembers) == 1 }

// cannotElect is whether too few members run for a leader, and none of the others is about to come back: while a
// majority runs, an election may end at any moment.
func cannotElect(v *state.View, without *state.MemberView) bool {
	running := 0
	for _, m := range v.ClusterMembers {
		if m.Pod.Running && !m.Pod.Deleting {
			running++
		} else if m != without && state.IsStartupReason(m.Problem.Reason) {
			return false
		}
	}
	return running < state.Quorum(v.ExpectedVoters())
}

func noneReady(v *state.View) bool {
	return !slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return m.Pod.Ready })
}

// restartMember is the action, with the conditions that have to hold still when it is carried out.
func restartMember(v *state.View, m *state.MemberView) RestartMember {
	restart := RestartMember{Member: m.Name, PodUID: m.Pod.UID, OnlyIfDown: !m.Pod.Running, LosesVolume: m.LosesVolume()}
	switch {
	case restart.OnlyIfDown:
	case m.Listed != nil && m.Listed.Learner:
	case v.KeepsQuorum(m.Name):
		restart.Needs = state.Quorum(v.Voters())
	case !v.Etcd.List.Known:
		restart.OnlyIfNoneReady = true
	}
	restart.FlushLog = entriesToFlush(v, m)
	return restart
}

// moveLeader hands the leadership to the healthy voter with the newest data, if possible one with a fast disk whose kubelet answers. Otherwise clients could
// not write until an election has ended.
func moveLeader(v *state.View, p *Plan, from *state.MemberView) {
	var to *state.MemberView
	for _, m := range v.ClusterMembers {
		if m == from || !m.Serves || m.Listed == nil || m.Listed.Learner || m.Leaves() {
			continue
		}
		if to == nil || cmp.Or(cmp.Compare(m.Disk.State, to.Disk.State), rank(m.Pod.Overdue)-rank(to.Pod.Overdue), cmp.Compare(m.Lag, to.Lag)) < 0 {
			to = m
		}
	}
	if to == nil {
		p.Progress.Waiting = []Blocker{{Reason: NoLeaderCandidate, Member: from.Name}}
		return
	}
	moveLeaderTo(p, from, to)
}

func moveLeaderTo(p *Plan, from, to *state.MemberView) {
	p.Progress = Progress{Reason: v1alpha1.ReasonMovingLeader, Activity: MovingLeader, Member: from.Name, Name: to.Name}
	p.Actions = append(p.Actions, MoveLeader{From: from.Name, FromID: from.Status.ID, To: to.Name, ToID: to.Listed.ID})
}
