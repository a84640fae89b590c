package plan

import (
	"fmt"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

const (
	// leastFreed is how much has to be free, in bytes, for a defragmentation by itself, unless half of the quota is taken.
	leastFreed = 100 << 20
	// betweenDefragmentations is how soon a member defragments by itself again: until then, what is free is used again. While etcd refuses writes nothing is, and
	// it is whileFull. If a defragmentation brought nothing, members would restart all the time.
	betweenDefragmentations = 24 * time.Hour
	whileFull               = 10 * time.Minute
)

// defragment has members give back to the disk what is free in their databases, one after the other, the leader last. Each restarts, and defragments
// before it serves: its clients go to the others, while those of a member that is told to do it by a call would have to wait for it.
func defragment(v *state.View, p *Plan) bool {
	if m := defragmenting(v); m != nil {
		p.Progress = Progress{Reason: v1alpha1.ReasonDefragmenting, Activity: DefragmentingMember, Member: m.Name, Waiting: unhealthy(m).list()}
		if m.Pod.DrainedToDefragment {
			p.Progress.Activity = DefragmentingOnline
		}
		return true
	}
	if problem := v.Cluster.Spec.Maintenance.WindowProblem; p.Blocked.IsZero() {
		p.Blocked = problem
	}
	next, why, due := nextToDefragment(v, p)
	if next == nil {
		return false
	}
	p.Progress = Progress{Reason: v1alpha1.ReasonDefragmenting, Activity: Defragmenting, Count: due, Total: len(v.ClusterMembers), Cause: why}
	waiting := waitsForOthers(v, next)
	switch {
	case len(waiting) > 0:
	case v.Backup != "":
		waiting = []Blocker{{Reason: BackupRunning, Other: v.Backup}}
	default:
		waiting = restartBlockedBy(v, next).list()
	}
	if p.Progress.Waiting = waiting; len(waiting) > 0 {
		return true
	}
	switch shrunk := shrunkOnline(v); {
	case preflightBlocks(v, p, next, false):
		return false
	case shrunk != nil:
		moveLeaderTo(p, v.Leader(), shrunk)
	case next.Leads && !alone(v):
		moveLeader(v, p, next)
	case next.Workload.Defragments && next.Workload.Observed && next.Pod.Exists && !next.Pod.Deleting:
		p.Actions = append(p.Actions, restartMember(v, next))
	}
	return true
}

// nextToDefragment is the member that defragments its database next, why, and how many are to. Those that have no room for it are not among them.
func nextToDefragment(v *state.View, p *Plan) (next *state.MemberView, why string, due int) {
	for _, m := range v.ClusterMembers {
		reason := defragmentationDue(v, m)
		switch {
		case reason == "":
			continue
		case LacksRoom(v, m):
			if p.Blocked.IsZero() {
				p.Blocked = noRoom(m)
			}
			continue
		}
		due++
		if next == nil || next.Leads && !m.Leads {
			next, why = m, reason
		}
	}
	return next, why, due
}

// defragmenting is a member that was restarted to defragment its database, and does not serve yet.
func defragmenting(v *state.View) *state.MemberView {
	for _, m := range v.ClusterMembers {
		if m.Pod.Defragments && !m.Serves && !FailedToDefragment(m) {
			return m
		}
	}
	// A member with an alarm has been unhealthy for too long to count as restarting.
	before, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionProgressing)
	for _, m := range v.ClusterMembers {
		if before.Reason == v1alpha1.ReasonDefragmenting && v.RaisedAlarm() == state.AlarmNoSpace && m.Workload.Defragments &&
			(m.Pod.Deleting || !m.Pod.Exists) && state.IsStartupReason(m.Problem.Reason) {
			return m
		}
	}
	return RestartedFor(v, v1alpha1.ReasonDefragmenting)
}

// defragmentationDue is why a member is to defragment its database; empty if it is not. A database in memory would be lost by that, and a member that
// starts forgets the hashes of what was compacted, by which it can be found out whose data is right.
func defragmentationDue(v *state.View, m *state.MemberView) string {
	spec := v.Cluster.Spec
	if !m.Serves || m.Listed == nil || m.Listed.Learner || m.Pod.Defragments || spec.InMemory || v.Waits(operation.Defragmentation) != "" || doubtsData(v) {
		return ""
	}
	if AsksToDefragment(v, m) {
		return "requested by the annotation etcd.etcd.io/defragment"
	}
	return worthDefragmenting(v, m)
}

// AsksToDefragment reports whether a person wants a member to defragment its database, and it has not tried since.
func AsksToDefragment(v *state.View, m *state.MemberView) bool {
	request := v.Cluster.Spec.Maintenance.Request
	before, known := v.Cluster.Recorded.Member(m.Name)
	return known && request != "" && request != before.DefragmentedFor
}

// worthDefragmenting is why the policy has a member defragment its database; empty if it does not. While etcd refuses writes, one that has failed is always
// due again: whether it is tried is for [lacksRoom] to say.
func worthDefragmenting(v *state.View, m *state.MemberView) string {
	before, _ := v.Cluster.Recorded.Member(m.Name)
	passed := v.Now.Sub(reporting.TimeOf(before.DefragmentedAt)).Abs()
	size, free := m.Status.DBSize, m.Status.DBSize-m.Status.DBSizeInUse
	full := v.RaisedAlarm() == state.AlarmNoSpace
	switch policy := v.Cluster.Spec.Maintenance; {
	case policy.FreePercent == 0, free <= 0:
	case full && (passed >= whileFull || reporting.ValueOf(before.NoRoomIn) > 0) && free >= m.Pod.Quota/10 && !stillCompacts(v, m):
		return "a database has reached its quota and has many free pages"
	case full, !policy.WindowOpen, alone(v) && !policy.HasWindow:
		// Nobody has chosen a time at which a cluster of one member may be away.
	case passed < betweenDefragmentations, free < leastFreed && (m.Pod.Quota == 0 || size < m.Pod.Quota/2):
	case free*100 >= size*int64(policy.FreePercent):
		return fmt.Sprintf("more than %d%% of the database is free pages", policy.FreePercent)
	}
	return ""
}

// stillCompacts is whether etcd may still be removing history from the database of a member. A defragmentation would copy the history that is left.
func stillCompacts(v *state.View, m *state.MemberView) bool {
	history := v.Cluster.Recorded.History()
	if history.Compaction != v1alpha1.CompactionPeriodic {
		return false
	}
	available, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionAvailable)
	before, _ := v.Cluster.Recorded.Member(m.Name)
	all := history.CompactedRevision >= m.Status.Revision || reporting.TimeOf(history.CompactedAt).Sub(available.LastTransitionTime.Time) >= shortestRetention
	return !all || v.Now.Sub(reporting.TimeOf(history.CompactedAt)).Abs() < time.Minute || reporting.ValueOf(before.DBSizeInUse) > state.RoundUp(m.Status.DBSizeInUse)
}

// LacksRoom is whether there is no room for the copy that etcd makes of a database to defragment it. If that is not certain it is tried: etcd leaves everything
// as it was if the disk is full. It is tried again once the volume has grown, if a person asks for it, and a day later: other files may be gone by then.
func LacksRoom(v *state.View, m *state.MemberView) bool {
	return volumeTooSmall(m) || !AsksToDefragment(v, m) && hadNoRoom(v, m)
}

// hadNoRoom is whether a member could not defragment its database within the last day, on a volume of the size that it still has.
func hadNoRoom(v *state.View, m *state.MemberView) bool {
	before, _ := v.Cluster.Recorded.Member(m.Name)
	tooSmall := reporting.ValueOf(before.NoRoomIn)
	return tooSmall > 0 && DatabaseVolume(m).Capacity <= tooSmall && v.Now.Sub(reporting.TimeOf(before.DefragmentedAt)).Abs() < betweenDefragmentations
}

// noRoom says what to do about a member that has no room to defragment its database.
func noRoom(m *state.MemberView) reporting.Problem {
	copied := state.RoundUp(m.Status.DBSizeInUse) >> 20
	if volumeTooSmall(m) {
		return reporting.Problem{Reason: v1alpha1.ReasonNoRoomToDefragment, Message: fmt.Sprintf("member %s cannot defragment its database: its volume lacks free space for a %d MiB copy. Increase spec.storage.size", m.Name, copied)}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonNoRoomToDefragment, Message: fmt.Sprintf("member %s failed to defragment its database, probably because its volume lacks free space for a %d MiB copy. Increase spec.storage.size, "+
		"or free up space and set the annotation etcd.etcd.io/defragment. The operator retries daily", m.Name, copied)}
}

// volumeTooSmall is whether there is certainly no room for the copy, by the sizes of the volume and the database.
func volumeTooSmall(m *state.MemberView) bool {
	budget, known := state.BudgetOf(m)
	return known && budget.MaxFree(m.Status.DBSize) < m.Status.DBSizeInUse
}

// defragmentsNext is whether a member is to defragment its database the next time that it starts, for whatever reason it does. While nobody hears it
// that stays as it is: it may be about to start. Members of a cluster that wakes do not: all of them would at once, and nobody would serve for longer.
func defragmentsNext(v *state.View, m *state.MemberView) bool {
	if v.Cluster.Spec.Size == 0 {
		return false
	}
	if !m.Status.Answered {
		return m.Workload.Defragments
	}
	return defragmentationDue(v, m) != "" && !LacksRoom(v, m)
}

// FailedToDefragment is whether etcd has ended instead of starting: for want of room, most likely. It then starts without that.
func FailedToDefragment(m *state.MemberView) bool {
	reason := m.Pod.Problem.Reason
	return m.Pod.Defragments && (reason == v1alpha1.ReasonDiskFull || reason == v1alpha1.ReasonCrashLooping)
}

// endDefragmentations has the pods of members that have defragmented their databases not do so again: a later restart could find the disk full.
func endDefragmentations(v *state.View) []state.Action {
	var actions []state.Action
	for _, m := range v.ClusterMembers {
		if ended, _ := DefragmentationResult(v, m); ended && !m.Pod.Deleting {
			actions = append(actions, EndDefragmentation{Member: m.Name, PodUID: m.Pod.UID})
		}
	}
	return actions
}

// DatabaseVolume is the volume that has the database of a member; empty if it is not known.
func DatabaseVolume(m *state.MemberView) state.Volume {
	if i := slices.IndexFunc(m.Volumes, func(v state.Volume) bool { return !v.OnlyLog }); i >= 0 {
		return m.Volumes[i]
	}
	return state.Volume{}
}
