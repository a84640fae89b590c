package core

import (
	"fmt"
	"slices"
	"time"
)

const (
	// leastFreed is how much has to be free, in bytes, for a defragmentation by itself, unless half of the quota is taken.
	leastFreed = 100 << 20
	// betweenDefragmentations is how soon a member defragments by itself again: until then, what is free is used again. While etcd refuses writes nothing is, and
	// it is whileFull. If a defragmentation brought nothing, members would restart all the time.
	betweenDefragmentations = 24 * time.Hour
	whileFull               = 10 * time.Minute
	// logRoom is what the write-ahead log may take at least of a volume, in bytes.
	logRoom = 128 << 20
)

// defragment has members give back to the disk what is free in their databases, one after the other, the leader last. Each restarts, and defragments
// before it serves: its clients go to the others, while those of a member that is told to do it by a call would have to wait for it.
func defragment(v *view, p *plan) bool {
	if m := v.defragmenting(); m != nil {
		p.doing = Progress{Reason: ReasonDefragmenting, Activity: DefragmentingMember, Member: m.Name, Waiting: unhealthy(m).list()}
		return true
	}
	if problem := v.Cluster.Spec.Maintenance.WindowProblem; p.blocked.IsZero() {
		p.blocked = problem
	}
	next, why, due := v.nextToDefragment(p)
	if next == nil {
		return false
	}
	p.doing = Progress{Reason: ReasonDefragmenting, Activity: Defragmenting, Count: due, Total: len(v.members), Cause: why}
	waiting := v.waitsForOthers(next)
	switch {
	case len(waiting) > 0:
	case v.Backup != "":
		waiting = []Blocker{{Reason: BackupRunning, Other: v.Backup}}
	default:
		waiting = v.restartBlockedBy(next).list()
	}
	if p.doing.Waiting = waiting; len(waiting) > 0 {
		return true
	}
	switch {
	case next.leads && !v.alone():
		v.moveLeader(p, next)
	case next.Workload.Defragments && next.Workload.Observed && next.Pod.Exists && !next.Pod.Deleting:
		p.actions = append(p.actions, v.restart(next))
	}
	return true
}

// nextToDefragment is the member that defragments its database next, why, and how many are to. Those that have no room for it are not among them.
func (v *view) nextToDefragment(p *plan) (next *memberView, why string, due int) {
	for _, m := range v.members {
		reason := v.defragmentationDue(m)
		switch {
		case reason == "":
			continue
		case v.lacksRoom(m):
			if p.blocked.IsZero() {
				p.blocked = m.noRoom()
			}
			continue
		}
		due++
		if next == nil || next.leads && !m.leads {
			next, why = m, reason
		}
	}
	return next, why, due
}

// defragmenting is a member that was restarted to defragment its database, and does not serve yet.
func (v *view) defragmenting() *memberView {
	for _, m := range v.members {
		if m.Pod.Defragments && !m.serves && !m.failedToDefragment() {
			return m
		}
	}
	return v.restartedFor(ReasonDefragmenting)
}

// defragmentationDue is why a member is to defragment its database; empty if it is not. A database in memory would be lost by that, and a member that
// starts forgets the hashes of what was compacted, by which it can be found out whose data is right.
func (v *view) defragmentationDue(m *memberView) string {
	spec := v.Cluster.Spec
	if !m.serves || m.listed == nil || m.listed.Learner || m.Pod.Defragments || spec.InMemory || spec.PinnedFor != "" || v.doubtsData() {
		return ""
	}
	if v.asksToDefragment(m) {
		return "the annotation etcd.etcd.io/defragment asks for it"
	}
	return v.worthDefragmenting(m)
}

// asksToDefragment is whether a person wants a member to defragment its database, and it has not tried since.
func (v *view) asksToDefragment(m *memberView) bool {
	request := v.Cluster.Spec.Maintenance.Request
	before, known := v.Cluster.Recorded.member(m.Name)
	return known && request != "" && request != before.DefragmentedFor
}

// worthDefragmenting is why the policy has a member defragment its database; empty if it does not. While etcd refuses writes, one that has failed is always
// due again: whether it is tried is for [view.lacksRoom] to say.
func (v *view) worthDefragmenting(m *memberView) string {
	before, _ := v.Cluster.Recorded.member(m.Name)
	passed := v.Now.Sub(before.DefragmentedAt).Abs()
	size, free := m.status.DBSize, m.status.DBSize-m.status.DBSizeInUse
	full := v.raisedAlarm() == alarmNoSpace
	switch policy := v.Cluster.Spec.Maintenance; {
	case policy.FreePercent == 0, free <= 0:
	case full && (passed >= whileFull || before.NoRoomIn > 0) && free >= m.Pod.Quota/10 && !v.stillCompacts(m):
		return "etcd refuses writes since a database is full, and much of it is free"
	case full, !policy.WindowOpen, v.alone() && !policy.HasWindow:
		// Nobody has chosen a time at which a cluster of one member may be away.
	case passed < betweenDefragmentations, free < leastFreed && (m.Pod.Quota == 0 || size < m.Pod.Quota/2):
	case free*100 >= size*int64(policy.FreePercent):
		return fmt.Sprintf("more than %d %% of it is free", policy.FreePercent)
	}
	return ""
}

// stillCompacts is whether etcd may still be removing history from the database of a member. A defragmentation would copy the history that is left.
func (v *view) stillCompacts(m *memberView) bool {
	history := v.Cluster.Recorded.History
	if history.Mode != CompactionPeriodic {
		return false
	}
	available, _ := v.Cluster.Recorded.condition(Available)
	before, _ := v.Cluster.Recorded.member(m.Name)
	all := history.Compacted >= m.status.Revision || history.CompactedAt.Sub(available.Since) >= shortestRetention
	return !all || v.Now.Sub(history.CompactedAt).Abs() < time.Minute || before.Figures.DBSizeInUse > roundUp(m.status.DBSizeInUse)
}

// lacksRoom is whether there is no room for the copy that etcd makes of a database to defragment it. If that is not certain it is tried: etcd leaves everything
// as it was if the disk is full. It is tried again once the volume has grown, if a person asks for it, and a day later: other files may be gone by then.
func (v *view) lacksRoom(m *memberView) bool {
	return m.volumeTooSmall() || !v.asksToDefragment(m) && v.hadNoRoom(m)
}

// hadNoRoom is whether a member could not defragment its database within the last day, on a volume of the size that it still has.
func (v *view) hadNoRoom(m *memberView) bool {
	before, _ := v.Cluster.Recorded.member(m.Name)
	return before.NoRoomIn > 0 && m.databaseVolume().Capacity <= before.NoRoomIn && v.Now.Sub(before.DefragmentedAt).Abs() < betweenDefragmentations
}

// noRoom says what to do about a member that has no room to defragment its database.
func (m *memberView) noRoom() Problem {
	copied := roundUp(m.status.DBSizeInUse) >> 20
	if m.volumeTooSmall() {
		return Problem{ReasonNoRoom, fmt.Sprintf("member %s cannot defragment its database: its volume has no room for a copy of %d MiB; raise spec.storage.size", m.Name, copied)}
	}
	return Problem{ReasonNoRoom, fmt.Sprintf("member %s could not defragment its database: most likely its volume had no room for a copy of %d MiB; raise spec.storage.size, "+
		"or make room and ask for it by the annotation etcd.etcd.io/defragment; it tries again every day", m.Name, copied)}
}

// volumeTooSmall is whether there is certainly no room for the copy, by the sizes of the volume and the database.
func (m *memberView) volumeTooSmall() bool {
	ownLog := slices.ContainsFunc(m.Volumes, func(v Volume) bool { return v.OnlyLog })
	size := m.databaseVolume().Size
	room := size
	if !ownLog {
		room -= min(logRoom, size/4)
	}
	return size > 0 && room < m.status.DBSize+m.status.DBSizeInUse
}

// defragmentsNext is whether a member is to defragment its database the next time that it starts, for whatever reason it does. While nobody hears it
// that stays as it is: it may be about to start. Members of a cluster that wakes do not: all of them would at once, and nobody would serve for longer.
func (v *view) defragmentsNext(m *memberView) bool {
	if v.Cluster.Spec.Size == 0 {
		return false
	}
	if !m.status.Answered {
		return m.Workload.Defragments
	}
	return v.defragmentationDue(m) != "" && !v.lacksRoom(m)
}

// failedToDefragment is whether etcd has ended instead of starting: for want of room, most likely. It then starts without that.
func (m *memberView) failedToDefragment() bool {
	reason := m.Pod.Problem.Reason
	return m.Pod.Defragments && (reason == ReasonDiskFull || reason == ReasonCrashLooping)
}

// endDefragmentations has the pods of members that have defragmented their databases not do so again: a later restart could find the disk full.
func (v *view) endDefragmentations() []Action {
	var actions []Action
	for _, m := range v.members {
		if m.Pod.Defragments && !m.Pod.Deleting && (m.serves || m.failedToDefragment()) {
			actions = append(actions, EndDefragmentation{Member: m.Name, PodUID: m.Pod.UID})
		}
	}
	return actions
}

// noteDefragmentation records on a member that it has defragmented its database, or has tried to. A new member has nothing to catch up on.
func (v *view) noteDefragmentation(m *memberView, r *MemberReport, known bool) {
	tried := m.Pod.Defragments && (m.serves || m.failedToDefragment())
	// A clock that was ahead may have dated the last time in advance.
	if tried && (r.DefragmentedAt.Before(m.Pod.Created) || r.DefragmentedAt.After(v.Now)) {
		r.DefragmentedAt, r.NoRoomIn = v.Now, 0
		if !m.serves {
			r.NoRoomIn = m.databaseVolume().Capacity // Its claim may ask for more already.
		}
	}
	if tried || !known {
		r.DefragmentedFor = v.Cluster.Spec.Maintenance.Request
	}
}

// databaseVolume is the volume that has the database of a member; empty if it is not known.
func (m *memberView) databaseVolume() Volume {
	if i := slices.IndexFunc(m.Volumes, func(v Volume) bool { return !v.OnlyLog }); i >= 0 {
		return m.Volumes[i]
	}
	return Volume{}
}

// defragmentationEvents tell what has come of the defragmentations that have ended.
func (v *view) defragmentationEvents(now Report) []Event {
	var events []Event
	for _, r := range now.Members {
		before, known := v.Cluster.Recorded.member(r.Name)
		m := v.byName[r.Name]
		if !known || m == nil || !r.DefragmentedAt.After(before.DefragmentedAt) {
			continue
		}
		if m.failedToDefragment() {
			events = append(events, Event{Warning: true, Member: r.Name, Reason: ReasonNotDefragmented, Message: fmt.Sprintf("member %s could not defragment its database, and starts without that: %s", r.Name, m.Pod.Problem.Message)})
			continue
		}
		events = append(events, Event{Member: r.Name, Reason: ReasonDefragmented, Message: fmt.Sprintf("member %s has defragmented its database, which has %d MiB", r.Name, r.Figures.DBSize>>20)})
	}
	return events
}

// AsksBackups is whether it has to be known if a backup is being made: a member that it reads from could be the next to defragment its database.
func AsksBackups(o Observation) bool {
	v := newView(o)
	return slices.ContainsFunc(v.members, func(m *memberView) bool { return v.defragmentationDue(m) != "" })
}
