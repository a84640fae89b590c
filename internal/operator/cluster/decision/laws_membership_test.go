package decision_test

import (
	"fmt"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// membershipLaws are about who is a member, and about what is deleted.
var membershipLaws = []law{
	{"the membership changes only by a list that was read linearizably, and by way of the leader", func(o state.Observation, d decision.Decision) bool {
		for _, action := range d.Actions {
			via, isAsked := viaOf(action)
			s := statusOf(o, via)
			if isAsked && (!o.Etcd.List.Known || s == nil || s.ID != s.LeaderID || listedAs(o, via) == nil) {
				return false
			}
		}
		return true
	}},
	{"a voter is removed only if the others that serve are a quorum of those that remain", func(o state.Observation, d decision.Decision) bool {
		remove, ok := disruption(d).(plan.RemoveMember)
		if l := listedAs(o, remove.Member); !ok || l != nil && l.Learner {
			return true
		}
		voters, serving := votersOf(o, remove.Member)
		return serving >= state.Quorum(voters) && voters > 0 && remove.Needs >= state.Quorum(voters)
	}},
	{"while a voter serves that is not heard, no voter is removed for being silent, unless there are too many", func(o state.Observation, d decision.Decision) bool {
		remove, ok := disruption(d).(plan.RemoveMember)
		l := listedAs(o, remove.Member)
		voters, _ := votersOf(o, "")
		if !ok || l.Learner || voters > o.Cluster.Spec.Size {
			return true
		}
		s := statusOf(o, remove.Member)
		corrupt := s != nil && isCorrupt(o, *s)
		return corrupt || heard(o) >= state.Quorum(voters) && remove.NeedsIfServing >= o.Cluster.Spec.Size
	}},
	{"a voter that serves by the leader's word is removed only if as many others serve as are asked for", func(o state.Observation, d decision.Decision) bool {
		remove, ok := disruption(d).(plan.RemoveMember)
		if !ok || remove.NeedsIfServing == 0 || !slices.Contains(o.Etcd.Connected.IDs, remove.ID) && o.Etcd.Connected.Error == "" {
			return true
		}
		others := heard(o)
		if s := statusOf(o, remove.Member); s != nil && s.ID == remove.ID && s.LeaderID != "" {
			others--
		}
		return others >= o.Cluster.Spec.Size
	}},
	{"who is removed is in the list, is ours, does not lead, and is named by its ID", func(o state.Observation, d decision.Decision) bool {
		remove, ok := disruption(d).(plan.RemoveMember)
		if !ok {
			return true
		}
		l, s := listedAs(o, remove.Member), statusOf(o, remove.Member)
		return l != nil && l.ID == remove.ID && slices.Equal(remove.ExpectedIDs, idsOf(o)) && (s == nil || s.ID != l.ID || s.LeaderID != s.ID)
	}},
	{"who serves is removed only if there are too many, or if it was exchanged", func(o state.Observation, d decision.Decision) bool {
		remove, ok := disruption(d).(plan.RemoveMember)
		l := listedAs(o, remove.Member)
		return !ok || !serves(o, *l) || l.Learner || len(o.Etcd.List.Members) > o.Cluster.Spec.Size
	}},
	{"members are added under the names that are next, never used before", func(o state.Observation, d decision.Decision) bool {
		add, ok := disruption(d).(plan.AddMember)
		next := int(d.Report.NextOrdinal)
		ordinal := next
		for slices.Contains(o.Cluster.Spec.Replace, fmt.Sprintf("demo-%d", ordinal)) {
			ordinal++
		}
		return !ok || add.Member == fmt.Sprintf("demo-%d", ordinal) && next >= nextOrdinal(o) && slices.Equal(add.ExpectedIDs, idsOf(o))
	}},
	{"a member is added only while all others have started, and etcd would not refuse it", func(o state.Observation, d decision.Decision) bool {
		_, ok := disruption(d).(plan.AddMember)
		voters, serving := votersOf(o, "")
		if heard(o) < state.Quorum(voters) {
			// The list took a quorum to be read.
			serving = state.Quorum(voters)
		}
		unstarted := slices.ContainsFunc(o.Etcd.List.Members, func(l state.ListedMember) bool {
			begun := slices.ContainsFunc(o.Members, func(m state.Member) bool { return m.Name == l.Name && l.Learner && m.Pod.Running && m.Pod.Started })
			return !l.Started && !begun
		})
		return !ok || !unstarted && (voters == 1 || serving >= state.Quorum(voters+1)) && learners(o) < max(o.Cluster.Spec.MaxLearners, 1)
	}},
	{"there is never more than one member more than asked for, by our adding", func(o state.Observation, d decision.Decision) bool {
		_, ok := disruption(d).(plan.AddMember)
		return !ok || len(o.Etcd.List.Members) <= o.Cluster.Spec.Size
	}},
	{"nobody is added beside a foreign member", func(o state.Observation, d decision.Decision) bool {
		_, ok := disruption(d).(plan.AddMember)
		return !ok || !slices.ContainsFunc(o.Etcd.List.Members, func(l state.ListedMember) bool { return nameOf(l) == "stranger" })
	}},
	{"a learner is promoted only if it serves, has caught up and is sealed, and if there is a quorum then", func(o state.Observation, d decision.Decision) bool {
		promote, ok := disruption(d).(plan.PromoteMember)
		if !ok {
			return true
		}
		l := listedAs(o, promote.Member)
		voters, serving := votersOf(o, "")
		m := memberOf(o, promote.Member)
		sealed := m.Workload.Start == state.StartSealed && m.Pod.Start == state.StartSealed
		return l != nil && l.Learner && l.Started && l.ID == promote.ID && serves(o, *l) && sealed && serving+1 >= state.Quorum(voters+1)
	}},
	{"who is promoted was counted by the disruption budget", func(o state.Observation, d decision.Decision) bool {
		promote, ok := disruption(d).(plan.PromoteMember)
		l := listedAs(o, promote.Member)
		return !ok || l != nil && o.Etcd.Promotable(*l)
	}},
	{"what is put away is of no member that is listed, and the list is known", func(o state.Observation, d decision.Decision) bool {
		for _, action := range d.Actions {
			if member, isPutAway := putAway(action); isPutAway && (!o.Etcd.List.Known || listedAs(o, member) != nil) {
				return false
			}
		}
		return true
	}},
	{"claims are deleted only if they are marked as removed, are ours, are not to be kept, and no pod uses them", func(o state.Observation, d decision.Decision) bool {
		doomed, ok := disruption(d).(plan.DeleteVolumes)
		return !ok || !o.Cluster.Spec.KeepRemovedVolumes && !memberOf(o, doomed.Member).Pod.Exists && !slices.ContainsFunc(doomed.Volumes, func(v state.Volume) bool {
			return !v.Removed || v.OwnerUID != o.Cluster.UID || v.ClusterID == "c9"
		})
	}},
	{"a member that would lose its volume is stopped only if the others have the data", func(o state.Observation, d decision.Decision) bool {
		member, again := "", false
		for _, action := range d.Actions {
			switch step := action.(type) {
			case plan.RestartMember:
				member, again = step.Member, true
			case plan.ApplyMember:
				isMember := slices.ContainsFunc(d.Report.Members, func(m v1alpha1.MemberStatus) bool { return m.Name == step.Member })
				if step.Stopped && o.Cluster.Spec.Restore == "" && isMember {
					member = step.Member
				}
			}
		}
		m := memberOf(o, member)
		doomed := m.Pod.Exists && !m.Pod.Deleting && slices.ContainsFunc(m.Volumes, func(v state.Volume) bool { return v.Deleting && v.Bound })
		voters, _ := votersOf(o, "")
		_, others := votersOf(o, member)
		return !doomed || again && others >= state.Quorum(voters)
	}},
	{"no pod is to start on a node from which its volume cannot be reached", func(o state.Observation, d decision.Decision) bool {
		for _, action := range d.Actions {
			member, wanted := "", o.Cluster.Spec.MemberHash
			switch step := action.(type) {
			case plan.RestartMember:
				if m := memberOf(o, step.Member); m.Workload.MemberHash == wanted && m.Pod.MemberHash != wanted {
					member = step.Member
				}
			case plan.ApplyMember:
				if w := memberOf(o, step.Member).Workload; w.Exists() && !w.Stopped && !step.Stopped && w.MemberHash != wanted && step.Revision == "" {
					member = step.Member
				}
			}
			if slices.ContainsFunc(memberOf(o, member).Volumes, func(v state.Volume) bool { return v.OutOfReach != "" && !v.Deleting && !o.Cluster.Spec.InMemory }) {
				return false
			}
		}
		return true
	}},
	{"at most one member moves to the spec, and not while it stops or starts", func(o state.Observation, d decision.Decision) bool {
		moved := 0
		for _, action := range d.Actions {
			step, applies := action.(plan.ApplyMember)
			if w := memberOf(o, step.Member).Workload; applies && step.Revision == "" && w.Exists() && w.MemberHash != o.Cluster.Spec.MemberHash {
				if moved++; moved > 1 || w.Stopped || step.Stopped {
					return false
				}
			}
		}
		return true
	}},
	{"a StatefulSet goes only after the claims are marked", func(o state.Observation, d decision.Decision) bool {
		remove, ok := disruption(d).(plan.DeleteMember)
		return !ok || !slices.ContainsFunc(memberOf(o, remove.Member).Volumes, func(v state.Volume) bool {
			return !v.Removed && !v.Deleting && v.OwnerUID == o.Cluster.UID && v.ClusterID != "c9"
		})
	}},
	{"nothing is made of a removed member, and its claims are not marked as a member's", func(o state.Observation, d decision.Decision) bool {
		for _, action := range d.Actions {
			name := ""
			switch step := action.(type) {
			case plan.ApplyMember:
				if m := memberOf(o, step.Member); !m.Workload.Exists() || m.Workload.Stopped && !step.Stopped {
					name = step.Member
				}
			case plan.MarkVolumes:
				name = step.Member
			}
			removed := slices.ContainsFunc(memberOf(o, name).Volumes, func(v state.Volume) bool { return v.Removed })
			if removed && listedAs(o, name) == nil {
				return false
			}
		}
		return true
	}},
	{"only who is listed, has never started and never had a volume joins", func(o state.Observation, d decision.Decision) bool {
		for _, action := range d.Actions {
			apply, ok := action.(plan.ApplyMember)
			m := memberOf(o, apply.Member)
			if !ok || apply.Start != state.StartJoin || m.Workload.Exists() {
				continue
			}
			l := listedAs(o, apply.Member)
			bound := slices.ContainsFunc(m.Volumes, func(v state.Volume) bool { return v.Bound })
			if l == nil || l.Started || bound || len(apply.InitialCluster) != len(o.Etcd.List.Members) {
				return false
			}
		}
		return true
	}},
	{"an alarm is cleared only for who is not listed", func(o state.Observation, d decision.Decision) bool {
		disarm, ok := disruption(d).(plan.DisarmAlarm)
		return !ok || !slices.Contains(idsOf(o), disarm.ID)
	}},
	{"claims only grow, and none that is no member's", func(_ state.Observation, d decision.Decision) bool {
		for _, action := range d.Actions {
			expand, ok := action.(plan.ExpandVolumes)
			if ok && slices.ContainsFunc(expand.Volumes, func(v state.Volume) bool { return v.WantedSize <= v.Size || !v.Expandable || v.Deleting }) {
				return false
			}
		}
		return true
	}},
	{"only a pod that runs, and needs no restart, is resized", func(o state.Observation, d decision.Decision) bool {
		for _, action := range d.Actions {
			resize, ok := action.(plan.ResizeMember)
			if pod := memberOf(o, resize.Member).Pod; ok && (!pod.Running || pod.Deleting || pod.UID != resize.PodUID || pod.RestartHash != o.Cluster.Spec.RestartHash) {
				return false
			}
		}
		return true
	}},
	{"the leadership goes to a voter that serves", func(o state.Observation, d decision.Decision) bool {
		move, ok := disruption(d).(plan.MoveLeader)
		if !ok {
			return true
		}
		to := listedAs(o, move.To)
		return to != nil && !to.Learner && serves(o, *to) && move.ToID == to.ID
	}},
	{"members in memory are not restarted while they have something to lose", func(o state.Observation, d decision.Decision) bool {
		restart, ok := disruption(d).(plan.RestartMember)
		return !ok || !o.Cluster.Spec.InMemory || restart.OnlyIfDown || !serves(o, state.ListedMember{Name: restart.Member, ID: "id-" + restart.Member})
	}},
	{"a cluster that is to sleep is only marked and stopped; what never had a volume may go. If it cannot, its history may", func(o state.Observation, d decision.Decision) bool {
		doomed := slices.ContainsFunc(o.Members, func(m state.Member) bool {
			return m.Pod.Exists && slices.ContainsFunc(m.Volumes, func(v state.Volume) bool { return v.Deleting && v.Bound })
		})
		return o.Cluster.Spec.Size > 0 || o.Cluster.Spec.InMemory || !slices.ContainsFunc(d.Actions, func(action state.Action) bool {
			apply, applies := action.(plan.ApplyMember)
			_, marks := action.(plan.MarkVolumes)
			_, recreates := action.(plan.RecreateMember)
			_, compacts := action.(plan.Compact)
			return !marks && !recreates && (!applies || !apply.Stopped) && (!compacts || !doomed)
		})
	}},
	{"etcd is told to go back only when all members are available, and by one minor", func(o state.Observation, d decision.Decision) bool {
		enable, ok := disruption(d).(plan.EnableDowngrade)
		if !ok {
			return true
		}
		for _, l := range o.Etcd.List.Members {
			if s := statusOf(o, nameOf(l)); s == nil || !serves(o, l) || minorsApart(s.Version, enable.Target) != 1 || minorsApart(s.Version, s.DowngradeTarget) > 0 {
				return false
			}
		}
		return true
	}},
	{"no member goes back before etcd is ready, once none runs the older minor any more", goesBackWhenReady},
}

// viaOf is the member that an action is asked of.
func viaOf(action state.Action) (via string, isAsked bool) {
	switch step := action.(type) {
	case plan.AddMember:
		return step.Via, true
	case plan.PromoteMember:
		return step.Via, true
	case plan.RemoveMember:
		return step.Via, true
	case plan.DeleteMember:
		return step.Via, true
	case plan.RetireVolumes:
		return step.Via, true
	case plan.DeleteVolumes:
		return step.Via, true
	case plan.DisarmAlarm:
		return step.Via, true
	case plan.EnableDowngrade:
		return step.Via, true
	case plan.CancelDowngrade:
		return step.Via, true
	}
	return "", false
}

// putAway is the member whose remains an action deletes, or prepares to.
func putAway(action state.Action) (member string, isPutAway bool) {
	switch step := action.(type) {
	case plan.DeleteMember:
		return step.Member, true
	case plan.RetireVolumes:
		return step.Member, true
	case plan.DeleteVolumes:
		return step.Member, true
	}
	return "", false
}

// nameOf is whose entry of the list that is, as imagined: also if somebody changed its peer URL.
func nameOf(l state.ListedMember) string { return strings.TrimPrefix(l.ID, "id-") }

func listedAs(o state.Observation, name string) *state.ListedMember {
	for i := range o.Etcd.List.Members {
		if l := &o.Etcd.List.Members[i]; nameOf(*l) == name {
			return l
		}
	}
	return nil
}

func memberOf(o state.Observation, name string) state.Member {
	for _, m := range o.Members {
		if m.Name == name {
			return m
		}
	}
	return state.Member{}
}

// serves is whether a member of the list can be counted on.
func serves(o state.Observation, l state.ListedMember) bool {
	s := statusOf(o, nameOf(l))
	return s != nil && s.ID == l.ID && counts(o, *s) && !memberOf(o, nameOf(l)).Pod.Deleting
}

// votersOf counts the voters, and those of them that serve, without one.
func votersOf(o state.Observation, without string) (voters, serving int) {
	for _, l := range o.Etcd.List.Members {
		if l.Learner || nameOf(l) == without {
			continue
		}
		voters++
		if serves(o, l) {
			serving++
		}
	}
	return voters, serving
}

// heard counts the voters that answer and know a leader.
func heard(o state.Observation) int {
	count := 0
	for _, l := range o.Etcd.List.Members {
		if s := statusOf(o, nameOf(l)); !l.Learner && s != nil && s.ID == l.ID && s.LeaderID != "" {
			count++
		}
	}
	return count
}

func learners(o state.Observation) int {
	count := 0
	for _, l := range o.Etcd.List.Members {
		if l.Learner {
			count++
		}
	}
	return count
}

func idsOf(o state.Observation) []string {
	var ids []string
	for _, l := range o.Etcd.List.Members {
		ids = append(ids, l.ID)
	}
	slices.Sort(ids)
	return ids
}

// nextOrdinal is one more than any ordinal that shows anywhere.
func nextOrdinal(o state.Observation) int {
	names := slices.Clone(o.Cluster.Recorded.BootstrapMembers)
	for _, m := range o.Members {
		names = append(names, m.Name)
		names = append(names, m.Workload.InitialCluster...)
	}
	for _, l := range o.Etcd.List.Members {
		names = append(names, nameOf(l))
	}
	for _, m := range o.Cluster.Recorded.Members {
		names = append(names, m.Name)
	}
	next := int(o.Cluster.Recorded.NextOrdinal)
	for _, name := range names {
		if _, ordinal, ok := strings.Cut(name, "-"); ok {
			next = max(next, number(ordinal)+1)
		}
	}
	return next
}

// minorsApart is by how many minors a version is newer than another one.
func minorsApart(newer, older string) int64 {
	a, errA := semver.NewVersion(newer)
	b, errB := semver.NewVersion(older)
	if errA != nil || errB != nil {
		return 0
	}
	return int64(a.Minor()) - int64(b.Minor())
}

// goesBackWhenReady: one member that answers, and runs the older minor still, proves that the cluster's version has not moved.
func goesBackWhenReady(o state.Observation, d decision.Decision) bool {
	want, answered, told, toldOnce, ready := o.Cluster.Spec.Version, 0, false, false, true
	for _, m := range o.Members {
		s := statusOf(o, m.Name)
		ours := slices.ContainsFunc(d.Report.Members, func(r v1alpha1.MemberStatus) bool { return r.Name == m.Name })
		if s == nil || s.ClusterID != "c1" || !ours || o.Cluster.Recorded.ClusterID == "" {
			continue
		}
		if answered++; minorsApart(s.Version, want) <= 0 {
			return true
		}
		goesBack := s.DowngradeTarget != "" && minorsApart(s.DowngradeTarget, want) == 0
		told, toldOnce = told || goesBack && s.LeaderID != "", toldOnce || goesBack
		ready = ready && (s.StorageVersion == "" || minorsApart(s.StorageVersion, want) == 0)
	}
	if answered == 0 || told && ready {
		return true
	}
	for _, action := range d.Actions {
		switch step := action.(type) {
		case plan.RestartMember:
			return false
		case plan.ApplyMember:
			w := memberOf(o, step.Member).Workload
			neededForLeader := toldOnce && ready && d.Report.Leader == "" && (!w.Exists() || w.Stopped)
			if step.Revision == "" && w.MemberHash != o.Cluster.Spec.MemberHash && !step.Stopped && !neededForLeader {
				return false
			}
		}
	}
	return true
}
