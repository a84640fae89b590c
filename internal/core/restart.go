package core

import "slices"

// mayRestart is the one guard of every restart. The others have to serve on without the member; or it does not run at all; or no member serves
// anyway, which the kubelets have to confirm. A single member is restarted although none serves on, since the user asked for it. One whose volume
// would go with its pod is restarted only if the others are a quorum: nobody else may have what it has.
func (v *view) mayRestart(m *memberView) bool {
	switch {
	case m.losesVolume() && !v.keepsQuorum(m.Name):
		return false
	case !m.Pod.Exists || !m.Pod.Running:
		return true
	case v.keepsQuorum(m.Name):
		return true
	case !v.Etcd.List.Known:
		return !m.serves && v.noneReady() && (v.clusterID == "" || v.cannotElect(m))
	}
	return v.alone()
}

// restartBlockedBy says why a member may not be restarted; nothing if it may.
func (v *view) restartBlockedBy(m *memberView) Blocker {
	switch {
	case v.mayRestart(m):
		return Blocker{}
	case m.losesVolume():
		return Blocker{Reason: RestartLosesData, Member: m.Name}
	}
	return Blocker{Reason: RestartLosesQuorum, Member: m.Name}
}

// alone is whether the cluster has this one member only.
func (v *view) alone() bool { return len(v.Etcd.List.Members) == 1 && len(v.members) == 1 }

// cannotElect is whether too few members run for a leader, and none of the others is about to come back: while a
// majority runs, an election may end at any moment.
func (v *view) cannotElect(without *memberView) bool {
	running := 0
	for _, m := range v.members {
		if m.Pod.Running && !m.Pod.Deleting {
			running++
		} else if m != without && isStartupReason(m.problem.Reason) {
			return false
		}
	}
	return running < Quorum(v.expectedVoters())
}

func (v *view) noneReady() bool {
	return !slices.ContainsFunc(v.members, func(m *memberView) bool { return m.Pod.Ready })
}

// restart is the action, with the conditions that have to hold still when it is carried out.
func (v *view) restart(m *memberView) RestartMember {
	restart := RestartMember{Member: m.Name, PodUID: m.Pod.UID, OnlyIfDown: !m.Pod.Running, LosesVolume: m.losesVolume()}
	switch {
	case restart.OnlyIfDown:
	case m.listed != nil && m.listed.Learner:
	case v.keepsQuorum(m.Name):
		restart.Needs = Quorum(v.voters())
	case !v.Etcd.List.Known:
		restart.OnlyIfNoneReady = true
	}
	restart.FlushLog = v.entriesToFlush(m)
	return restart
}

// moveLeader hands the leadership to the healthy voter with the newest data, if possible one whose kubelet answers. Otherwise clients could
// not write until an election has ended.
func (v *view) moveLeader(p *plan, from *memberView) {
	var to *memberView
	for _, m := range v.members {
		if m == from || !m.serves || m.listed == nil || m.listed.Learner || m.leaves() {
			continue
		}
		if to == nil || to.Pod.Overdue && !m.Pod.Overdue || to.Pod.Overdue == m.Pod.Overdue && m.lag < to.lag {
			to = m
		}
	}
	if to == nil {
		p.doing.Waiting = []Blocker{{Reason: NoLeaderCandidate, Member: from.Name}}
		return
	}
	p.doing = Progress{Reason: ReasonLeaderMoving, Activity: MovingLeader, Member: from.Name, Name: to.Name}
	p.actions = append(p.actions, MoveLeader{From: from.Name, FromID: from.status.ID, To: to.Name, ToID: to.listed.ID})
}
