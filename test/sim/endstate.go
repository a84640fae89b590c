package sim

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// checkEnd checks a state in which nothing happens any more.
func (w *World) checkEnd(s *State, p *Pass) {
	cluster := s.Live.Cluster.asRestored()
	if !cluster.Exists {
		return
	}
	v := w.decide(s, false)
	switch {
	case len(v.actions) > 0 || v.disruptive != nil:
		p.broke(Settles, "nothing changes any more, but the operator still acts: %v %v", v.actions, v.disruptive)
	case w.restless(s):
		p.broke(Settles, "the report changes although nothing else does")
	case v.record != cluster.Status:
		p.broke(Settles, "the status cannot be recorded")
	}
	switch {
	case cluster.Deleting && w.anyGone(s):
		// Its pod stays until the node is back or deleted.
		return
	case cluster.Deleting:
		p.broke(Settles, "the deletion never ends")
	case cluster.Paused:
	case cluster.isStopped(), cluster.Restored == unsettled:
		w.checkAsleep(s, v, p)
	case w.checkRevived(s, v, p) && !cluster.memberSpec(NextTemplate{}).fails():
		w.checkDelivered(s, v, p)
	}
	w.checkRestored(s, v, p)
	w.checkReport(s, v, p)
}

func conditionOf(r state.Report, kind string) reporting.Condition {
	for _, c := range r.Conditions {
		if c.Type == kind {
			return c
		}
	}
	return reporting.Condition{}
}

// checkReport compares the status with the truth.
func (w *World) checkReport(s *State, v *verdict, p *Pass) {
	available, degraded := v.available, v.degraded
	// Without its certificate the operator cannot know.
	if unknown := s.known().Lost && available.Status != reporting.True; !unknown && (available.Status == reporting.True) != (s.Leader != 0 && s.Alarms == 0 && !s.NoSpace) {
		p.broke(TellsTruth, "Available is %s (%s), leader %d", available.Status, available.Message, s.Leader)
	}
	cluster := s.Live.Cluster.asRestored()
	if cluster.PinnedSpec.Waits && !cluster.Paused && !cluster.Deleting && degraded.Status != reporting.True {
		p.broke(TellsTruth, "what the user asks for waits for a restore, but nothing is Degraded")
	}
	if cluster.isStopped() || cluster.awaitsFirstData() {
		return
	}
	for m := range s.members() {
		member := &s.Live.Members[m]
		ran := member.Claim.Marked != 0 || member.Workload.Exists && member.Workload.Want.Start == state.StartSealed
		counts := s.list().has(m) || s.Formed == 0
		if ran && counts && !s.serves(m) && degraded.Status != reporting.True {
			p.broke(TellsTruth, "%s has run and does not serve, but nothing is Degraded", memberName(m))
		}
	}
}

// checkAsleep checks a cluster that is hibernated, or waits for its first data again: nothing runs, and nothing is lost.
func (w *World) checkAsleep(s *State, v *verdict, p *Pass) {
	for m := range s.members() {
		member := &s.Live.Members[m]
		if member.Pod.Exists && member.Node == Present && !w.blockedByVolumes(s, v) {
			p.broke(Delivers, "the cluster is hibernated, but %s has a pod", memberName(m))
		}
	}
}

// checkRevived checks that every founder, and every member with data, has a StatefulSet.
func (w *World) checkRevived(s *State, v *verdict, p *Pass) bool {
	all := true
	for m := range s.members() {
		member := &s.Live.Members[m]
		wanted := s.Formed == 0 && s.Live.Cluster.Status.Founders.has(m) || s.hasData(m) && s.list().has(m) && member.Claim.Marked != 0 && member.Node == Present
		if wanted && !member.Workload.Exists && !w.blockedByVolumes(s, v) && !w.waitsForLeaving(s) {
			p.broke(Revives, "the StatefulSet of %s is never made again", memberName(m))
			all = false
		}
	}
	return all
}

// waitsForLeaving is whether a StatefulSet of an earlier object is stuck on a node that is gone.
func (w *World) waitsForLeaving(s *State) bool {
	for m := range s.members() {
		if s.Live.Members[m].Node != Present && s.Live.Members[m].Pod.Orphan {
			return true
		}
	}
	return false
}

// checkDelivered checks that the members are those that the spec asks for, and run as it asks.
func (w *World) checkDelivered(s *State, v *verdict, p *Pass) {
	cluster := s.Live.Cluster.asRestored()
	// Without a quorum, the operator cannot read the member list, and does not delete the PVC of a member that etcd may list.
	waits, listed := false, s.list()
	if s.recoverable() < s.quorum() {
		listed = 0
	}
	for m := range s.members() {
		claim := &s.Live.Members[m].Claim
		if claim.Exists && !claim.Bound && (s.Formed == 0 || listed.has(m)) && claim.Storage != cluster.Storage && !w.blockedByVolumes(s, v) {
			waits = true
			p.broke(Follows, "the claim of %s waits for a volume that the spec does not ask for", memberName(m))
		}
	}
	if s.Formed == 0 {
		if !waits && !w.excused(s, v) && !w.anyGone(s) {
			p.broke(Delivers, "the cluster was never formed: %s", v.degraded.Message)
		}
		return
	}
	if w.Minor != 0 && s.stranded() || s.recoverable() < s.quorum() || w.blockedByVolumes(s, v) || w.excused(s, v) || w.waitsForLeaving(s) {
		return
	}
	if cluster.Status.ID != s.Formed {
		p.broke(Delivers, "cluster %d is not recorded", s.Formed)
	}
	if s.Voters.size() != int(cluster.Size) || s.Learners != 0 || s.Leader == 0 {
		p.broke(Delivers, "there are %d voters and %d learners (leader %d) instead of %d: %s; %s; %s", s.Voters.size(), s.Learners.size(),
			s.Leader, cluster.Size, v.available.Message, v.progressing.Message, v.degraded.Message)
		return
	}
	if cluster.PinnedSpec.By != 0 {
		w.checkPending(s, v, p)
		return
	}
	w.checkSecured(s, p)
	for m := range s.members() {
		if s.list().has(m) {
			w.checkMember(s, m, p)
		} else {
			w.checkGone(s, m, p)
		}
	}
	if s.Version != cluster.Minor || s.Downgrade != 0 {
		p.broke(Delivers, "the cluster version is %s and the downgrade to %q is enabled, but spec.version is %s", s.Version, s.Downgrade.data(), cluster.Minor)
	}
	if s.Alarms != 0 {
		p.broke(Delivers, "an alarm is raised for %s", join(s.Alarms))
	}
}

// checkPending checks a cluster whose changes wait: its members serve, and the status does not call it settled if one of them differs from the spec.
func (w *World) checkPending(s *State, v *verdict, p *Pass) {
	cluster := s.Live.Cluster.asRestored()
	for m := range s.members() {
		member := &s.Live.Members[m]
		differs := member.Pod.Template.MemberSpec != cluster.memberSpec(w.final(s)) || w.misfit(&cluster, &member.Claim) != ""
		switch {
		case !s.list().has(m):
			w.checkGone(s, m, p)
		case !s.serves(m) || member.Claim.Old:
			p.broke(Delivers, "%s does not serve", memberName(m))
		case differs && v.progressing.Reason == v1alpha1.ReasonSettled:
			p.broke(TellsTruth, "%s differs from the spec, but Progressing is %s", memberName(m), v.progressing.Reason)
		}
	}
}

// final is what members are to run in the end.
func (w *World) final(s *State) NextTemplate {
	next := w.heading(s)
	next.Minor = s.Live.Cluster.Minor
	return next
}

// checkMember checks a member that is in the list.
func (w *World) checkMember(s *State, m int, p *Pass) {
	cluster, member := s.Live.Cluster.asRestored(), &s.Live.Members[m]
	want := cluster.memberSpec(w.final(s))
	switch {
	case !s.serves(m) || member.Claim.Old:
		p.broke(Delivers, "%s does not serve", memberName(m))
	case member.Claim.Harm == Corrupt && !s.anyLives():
		p.broke(Delivers, "%s has wrong data", memberName(m))
	case !s.anyLives() && (member.Workload.Want.MemberSpec != want || member.Pod.Template.MemberSpec != want || member.Pod.Resize != Given):
		p.broke(Delivers, "%s does not run what the spec asks", memberName(m))
	case member.Claim.Marked != s.Formed || member.Claim.Owner != cluster.Incarnation || member.Claim.Removed:
		p.broke(Delivers, "%s is not marked", memberName(m))
	case member.Workload.Want.Start != state.StartSealed || member.Pod.Template.Start != state.StartSealed:
		p.broke(Delivers, "%s is not sealed", memberName(m))
	case member.Claim.Storage != cluster.Storage || member.Claim.Growing:
		p.broke(Delivers, "%s has a volume that the spec does not ask for", memberName(m))
	case member.Claim.Wasteful && !s.anyLives():
		p.broke(Delivers, "%s never defragments its database", memberName(m))
	case member.Pod.Template.Defragments || member.Workload.Want.Defragments:
		p.broke(Delivers, "%s would defragment its database again", memberName(m))
	case member.Pod.ToDefragment:
		p.broke(Delivers, "%s does not return to the client Service", memberName(m))
	case cluster.Replace.has(m):
		p.broke(Delivers, "%s is not replaced", memberName(m))
	}
}

// checkGone checks that nothing is left of a member that is not in the list.
func (w *World) checkGone(s *State, m int, p *Pass) {
	member := &s.Live.Members[m]
	if member.Node != Present {
		// Its pod stays until the node is back or deleted, and with it its claim.
		return
	}
	// What holds the data of another cluster, from before a restore, is left to the user.
	other := w.Restores > 0 && member.Claim.Marked != 0 && member.Claim.Marked != s.Formed
	kept := other || (w.Retain || s.Live.Cluster.PinnedSpec.By != 0) && member.Claim.Removed || member.Claim.Kept || member.Claim.Owner != s.Live.Cluster.Incarnation
	if member.Workload.Exists || member.Pod.Exists || member.Claim.Exists && !kept {
		p.broke(CleansUp, "%s was removed, but something is left of it", memberName(m))
	}
}

// anyLives is whether an etcd runs on without its kubelet. Then what is asked of members that run waits until that is back.
func (s *State) anyLives() bool {
	return slices.ContainsFunc(s.Nodes[:], func(node Node) bool { return node.Lives })
}

func (w *World) anyGone(s *State) bool {
	for m := range s.members() {
		if s.Live.Members[m].Node != Present {
			return true
		}
	}
	return false
}

// blockedByVolumes is whether volumes of an earlier object of the same name, that do not say whose data they hold,
// or that a restore has left half done, are in the way, and reported. A person has to decide.
func (w *World) blockedByVolumes(s *State, v *verdict) bool {
	blocked, marked := false, false
	if v.degraded.Reason != v1alpha1.ReasonDataVolumesExist {
		return false
	}
	for m := range s.members() {
		claim := &s.Live.Members[m].Claim
		if claim.Marked == unsettled || claim.Unlabeled {
			return true
		}
		marked = marked || claim.Marked != 0
		blocked = blocked || claim.Bound && claim.Owner != s.Live.Cluster.Incarnation
	}
	return blocked && !marked
}

// excused is whether there is a reason why no cluster has formed, or no member can be made.
func (w *World) excused(s *State, v *verdict) bool {
	if s.known().Lost || s.leftToUser() || s.Live.Cluster.awaitsFirstData() || w.blockedByVolumes(s, v) || w.ClassMissing && s.Live.Cluster.Storage.Class == 0 {
		return true
	}
	if v.degraded.Reason == v1alpha1.ReasonRemovalUnconfirmed && s.Voters.size() == 1 && (w.Topics == 0 || w.Topics&Deletions != 0 || s.unretired() == 1) {
		// The user has to confirm manual removals that leave no majority. The simulated status does not record that the operator removes one of two
		// voters, so the same applies if the size is raised at that moment.
		return true
	}
	if v.degraded.Reason == v1alpha1.ReasonRemovalUnconfirmed && s.Voters.size() == 2 && (w.Topics == 0 || w.Topics&Deletions != 0) {
		// A manual removal right after the operator's own leaves two of four recorded voters, which is no majority either.
		return true
	}
	for m := range s.members() {
		workload := &s.Live.Members[m].Workload
		if w.ClassMissing && workload.Exists && workload.Storage != s.Live.Cluster.Storage {
			return true
		}
	}
	return false
}

// unretired counts the removed members whose PVCs have the cluster's data and are not marked as removed.
func (s *State) unretired() (count int) {
	for m := range s.members() {
		if claim := &s.Live.Members[m].Claim; claim.Exists && claim.Marked == s.Formed && !claim.Removed && !s.list().has(m) {
			count++
		}
	}
	return count
}
