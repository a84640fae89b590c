package core

// waitsFor returns what has to be resolved before a healthy member may be disrupted.
func (v *view) waitsFor() (blockers []Blocker) {
	leaders := map[string]bool{}
	for _, m := range v.members {
		switch {
		case !m.serves:
			blockers = append(blockers, unhealthy(m))
		case m.leaves():
			blockers = append(blockers, Blocker{Reason: PodStopping, Member: m.Name})
		case !m.caughtUp:
			blockers = append(blockers, Blocker{Reason: MemberLagging, Member: m.Name})
		case m.listed != nil && m.listed.Learner:
			blockers = append(blockers, joinBlocker(m))
		}
		if m.serves {
			leaders[m.status.LeaderID] = true
		}
	}
	for _, pair := range v.Etcd.Disconnected {
		if a, b := v.byName[pair.From], v.byName[pair.To]; a != nil && b != nil && a.serves && b.serves {
			blockers = append(blockers, Blocker{Reason: PeersDisconnected, Member: pair.From, Other: pair.To})
		}
	}
	if len(leaders) > 1 {
		blockers = append(blockers, Blocker{Reason: LeaderDisputed})
	}
	if v.data.undecided {
		blockers = append(blockers, Blocker{Reason: DataUndecided})
	}
	if !v.Etcd.List.Known {
		blockers = append(blockers, Blocker{Reason: MemberListUnknown})
	}
	return append(blockers, v.unfinishedUpgrade().list()...)
}

// waitsForNodes also waits for a pod that is overdue to stop, before healthy members are restarted or change their version. That pod stops
// whenever its kubelet responds again.
func (v *view) waitsForNodes() []Blocker {
	blockers := v.waitsFor()
	for _, m := range v.members {
		if m.Pod.Overdue && len(blockers) == 0 {
			blockers = []Blocker{{Reason: NodeUnreachable, Member: m.Name, Other: m.Node.Name}}
		}
	}
	return blockers
}

// waitsForOthers also waits for the in-place resize of another member before a healthy member is updated, so that a memory limit that is too
// low does not reach the next one. It ignores a resize that the spec no longer requests.
func (v *view) waitsForOthers(next *memberView) []Blocker {
	blockers := v.waitsForNodes()
	for _, m := range v.members {
		if m != next && m.Pod.Resizing != "" && !m.outdated(v.Cluster.Spec.MemberHash) && len(blockers) == 0 {
			blockers = []Blocker{{Reason: ResizeInProgress, Member: m.Name, Cause: m.Pod.Resizing}}
		}
	}
	return blockers
}

// unhealthyVoters returns a blocker for each listed member that does not serve.
func (v *view) unhealthyVoters() (blockers []Blocker) {
	for _, m := range v.members {
		if m.listed != nil && !m.serves {
			blockers = append(blockers, unhealthy(m))
		}
	}
	return blockers
}

func unhealthy(m *memberView) Blocker {
	return Blocker{Reason: MemberUnhealthy, Member: m.Name, Cause: m.problem.Message}
}

// joinBlocker returns what a member that is joining waits for.
func joinBlocker(m *memberView) Blocker {
	switch {
	case !m.serves:
		return Blocker{Reason: LearnerUnhealthy, Member: m.Name, Cause: m.problem.Message}
	case !m.caughtUp:
		return Blocker{Reason: LearnerLagging, Member: m.Name}
	}
	return Blocker{Reason: LearnerUnpromoted, Member: m.Name}
}

// foreignMember returns a blocker if etcd lists a member that the operator did not add.
func (v *view) foreignMember() Blocker {
	for _, l := range v.Etcd.List.Members {
		if l.Name == "" {
			return Blocker{Reason: UnknownMember, Member: l.ID, Other: l.PeerURL}
		}
	}
	return Blocker{}
}
