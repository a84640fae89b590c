package core

// removeUnneeded removes members that are not wanted any more and that a rollout would otherwise wait for: those that have not
// joined yet, and those that do not serve. One that is being restarted for a change is back in a moment, and not to be removed for that.
func removeUnneeded(v *view, p *plan) bool {
	exchanges := v.exchanges()
	count := len(v.Etcd.List.Members)
	if !v.Etcd.List.Known || v.Cluster.Spec.Size == 0 || !v.foreignMember().IsZero() {
		return false
	}
	if m := v.stuckLearner(); m != nil && v.leader() != nil {
		p.doing = v.scalingProgress(count, exchanges)
		p.doing.Next, p.doing.NextCannotJoin = m.Name, true
		v.remove(p, m)
		return true
	}
	if count <= v.targetSize() {
		return false
	}
	next := v.nextToRemove(exchanges)
	if next == nil || !next.listed.Learner && (next.serves || next == v.restartedFor(ReasonRollingOut, ReasonDowngrading, ReasonDefragmenting)) {
		return false
	}
	p.doing = v.scalingProgress(count, exchanges)
	// Another rule may mend the reason for which this has to wait.
	return v.scaleIn(p, exchanges)
}

// stuckLearner is a learner that cannot join: it would have to be sealed first, for that to be rolled, and it is not rolled but
// exchanged; or only its next pod could be sealed, and it keeps its data in memory; or its pod was to have stopped; or its claim was deleted, on which nothing is recorded any more;
// or its pod finds no node that reaches its volume
// any more. It has no vote, and another one joins as is asked for by now. One that has never reached its volume is left to a person until other volumes are asked for:
// its StorageClass makes them where no node is asked for, and the next member would get such a one, too.
func (v *view) stuckLearner() *memberView {
	for _, m := range v.members {
		sealed := m.Workload.Start == StartSealed && (m.Pod.Start == StartSealed || !m.Pod.StartFixed)
		exchanged := !sealed && m.outdated(v.Cluster.Spec.MemberHash) && v.mustExchange(m)
		away := (m.marked() || m.waitsForOtherStorage(v.Cluster.Spec.StorageHash)) && m.Pod.Problem.Reason == ReasonUnschedulable && m.outOfReach()
		fixed := v.Cluster.Spec.InMemory && m.Pod.StartFixed && m.Pod.Start != StartSealed
		if m.listed != nil && m.listed.Learner && (exchanged || fixed || away || m.Pod.Overdue || m.losesVolume()) {
			return m
		}
	}
	return nil
}
