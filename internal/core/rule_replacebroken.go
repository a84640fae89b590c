package core

import (
	"fmt"
	"slices"
	"time"
)

// corruptGracePeriod is for how long a member has to fail on its own data before that counts: a disk may hang for a moment.
const corruptGracePeriod = 30 * time.Second

// silentGracePeriod is for how long a member whose replacement was asked for has to be silent before it is removed without waiting for
// another one to join: it may have missed one question, or restart.
const silentGracePeriod = 30 * time.Second

// replaceBroken removes a member that can never serve again with what it has; the size rule puts a new one in its place. For a voter
// that is gone, removing comes first: etcd refuses to add one while too few of them are connected
// (https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#replace-a-failed-machine).
func replaceBroken(v *view, p *plan) bool {
	for _, m := range v.members {
		why := v.irreparable(m)
		if why.IsZero() {
			continue
		}
		p.doing = Progress{Reason: ReasonReplacing, Activity: ReplacingBroken, Member: m.Name, Cause: why.Message, Waiting: v.removalBlockedBy(m).list()}
		if len(p.doing.Waiting) > 0 {
			// Another rule may mend the reason for which this has to wait.
			continue
		}
		v.remove(p, m)
		return true
	}
	return false
}

// irreparable says why a member cannot serve again with what it has, if that is certain, or if the user says so.
func (v *view) irreparable(m *memberView) Problem {
	if m.listed == nil || m.serves || v.Cluster.Spec.Size == 0 {
		return Problem{}
	}
	switch {
	case v.outvoted(m):
		return Problem{ReasonDataDiffers, "its data is wrong: " + v.data.who}
	case v.isCorrupt(m) && (m.listed.Learner || v.servingWithout(m.Name) >= 2):
		// etcd's periodic check blames the member that differs from the leader, which may be the one that is wrong. So the others
		// have to agree: see IfOthersAgree. A learner has nothing that the others lack.
		return Problem{ReasonDataCorrupt, "its data is corrupt, it has raised the alarm CORRUPT"}
	case slices.Contains(v.Cluster.Spec.Replace, m.Name) && (m.listed.Learner || v.unhealthyFor(m) >= silentGracePeriod):
		return Problem{ReasonReplacementAsked, "its replacement was asked for"}
	case m.status.Answered && !m.hasOtherData():
		// A member that answers has its data.
		return Problem{}
	case v.dataIsLost(m, v.failingFor(m)):
		return m.problem
	case m.listed.Learner && m.listed.Started && v.failsByItself(m):
		// It has no vote, and nothing that the others lack.
		return m.problem
	}
	if why := v.cannotJoin(m); !why.IsZero() {
		return why
	}
	if v.outgrewVolume(m) {
		return Problem{ReasonDiskFull, "its volume is full, and has to be exchanged for a larger one"}
	}
	if v.needsOtherTemplate(m) {
		return Problem{m.problem.Reason, "it does not run as it was made, and keeps its data in memory, which it would lose by a restart with what is asked for by now"}
	}
	return v.nodeGone(m)
}

// outgrewVolume is whether a member does not start since its volume is full, and the larger one that is asked for can only be another one. It goes first:
// with one of three down, etcd lets nobody join.
func (v *view) outgrewVolume(m *memberView) bool {
	full := m.problem.Reason == ReasonDiskFull && !m.Pod.Defragments && v.failingFor(m) >= corruptGracePeriod
	return full && slices.ContainsFunc(m.Volumes, func(volume Volume) bool {
		return volume.Mismatch != "" && (volume.Size < volume.WantedSize && !volume.Expandable || volume.Expansion.NeedsDetach())
	})
}

// needsOtherTemplate is whether a member in memory has not run for longer than Kubernetes takes to start it again, while something else is asked for by now that may
// mend it. It goes first, for the same reason. One that has never run has no data yet: it is restarted.
func (v *view) needsOtherTemplate(m *memberView) bool {
	spec := v.Cluster.Spec
	fails := spec.InMemory && v.hasRun(m) && !m.Pod.Running && !m.Pod.Problem.IsZero() && v.failingFor(m) >= startGracePeriod
	return fails && m.outdated(spec.MemberHash) && v.versionRefused().IsZero() && v.mayGoBack()
}

// dataIsLost is whether it is certain that a member has lost its data, or that what it has is bad, once that has lasted for some time.
func (v *view) dataIsLost(m *memberView, lasted time.Duration) bool {
	patient := lasted >= corruptGracePeriod
	switch m.problem.Reason { //nolint:exhaustive // All others say nothing of the data.
	case ReasonVolumeLost:
		return patient || m.provenLost()
	case ReasonDataCorrupt, ReasonClusterIDMismatch:
		// The data of another cluster may have a quorum of its own. The Service would lead clients there, too: they would read what is not theirs, and lose writes.
		return patient
	case ReasonVolumeEmpty:
		// It was lost before anything was recorded on its claim.
		return patient && m.listed.Started
	case ReasonDataDiffers:
		// It does not start since its data differs from that of another member. Which of them is wrong the others decide,
		// at the moment of the removal: see IfOthersAgree.
		// If another one is outvoted, that is the one to go: this member may start then.
		return patient && v.servingWithout(m.Name) >= 2 && v.data.who == ""
	}
	return false
}

// hasOtherData is whether a member that etcd lists runs with the data of another cluster.
func (m *memberView) hasOtherData() bool {
	return m.listed != nil && m.problem.Reason == ReasonClusterIDMismatch
}

// tellReplacement adds to the problem of a member when it is replaced for that, as long as this has to last first.
func (v *view) tellReplacement(m *memberView) {
	failing, without := v.failingFor(m), !m.status.Answered || m.hasOtherData()
	if m.listed == nil || !without || v.Cluster.Spec.Size == 0 || v.dataIsLost(m, failing) || !v.dataIsLost(m, corruptGracePeriod) || !v.removalBlockedBy(m).IsZero() {
		return
	}
	m.problem.Message += fmt.Sprintf("; if that lasts, the member is replaced at %s", v.Now.Add(corruptGracePeriod-failing).UTC().Format(time.RFC3339))
}

// provenLost is whether the volume is certain to be another one: Kubernetes has lost it, or etcd finds nothing on one whose
// claim says nothing. A claim that says that it holds data may only be mounted wrongly for a moment.
func (m *memberView) provenLost() bool {
	return m.hasLostVolume() || m.Pod.Problem.Reason == ReasonVolumeEmpty && !m.marked()
}

// cannotJoin says why a member that has never started will not.
func (v *view) cannotJoin(m *memberView) Problem {
	switch {
	case m.listed.Started:
	case m.problem.Reason == ReasonMemberRemoved:
		return Problem{ReasonMemberRemoved, "somebody has removed it and added it again, and etcd lets nobody in with the data of a removed member"}
	case m.Workload.Start == StartJoin && m.problem.Reason == ReasonCrashLooping && v.failingFor(m) >= corruptGracePeriod &&
		!slices.Equal(m.Workload.InitialCluster, v.listedNames()):
		// One that was only killed goes on with what it has copied.
		return Problem{ReasonCrashLooping, "the members have changed since it was to join them, so that it does not start"}
	case m.listed.Learner && m.Workload.State == Missing && (!v.mayGoBack() || !v.versionRefused().IsZero()):
		return Problem{ReasonVersionHopRefused, "it was added but cannot start with the version that is asked for by now"}
	}
	return Problem{}
}

// failsByItself is whether a member's process has been failing for long: on its own data; or, after spec.healing.memberUnhealthyAfter, for any
// reason while another member serves with the same settings.
func (v *view) failsByItself(m *memberView) bool {
	switch m.problem.Reason { //nolint:exhaustive // All others say nothing of its process.
	case ReasonDataCorrupt, ReasonVolumeEmpty:
		return v.failingFor(m) >= corruptGracePeriod
	case ReasonCrashLooping:
		after := v.Cluster.Spec.UnhealthyAfter
		return after > 0 && v.failingFor(m) >= after && v.provenSettings(m)
	}
	return false
}

// provenSettings is whether another member serves with the settings of a member.
func (v *view) provenSettings(m *memberView) bool {
	return slices.ContainsFunc(v.members, func(other *memberView) bool {
		return other != m && other.serves && other.Pod.MemberHash == m.Pod.MemberHash && !other.outdated(v.Cluster.Spec.MemberHash)
	})
}

// nodeGone: without its node a member cannot come back, or only with the node. Should it come back after it was removed,
// etcd keeps it out: its ID is never accepted again.
func (v *view) nodeGone(m *memberView) Problem {
	after := v.Cluster.Spec.UnhealthyAfter
	if due := v.dueWithoutNode(m); !m.Node.Gone || after == 0 || v.Now.Before(due) {
		return Problem{}
	}
	return Problem{ReasonNodeGone, fmt.Sprintf("its node %s has been gone for longer than spec.healing.memberUnhealthyAfter (%s)", m.Node.Name, after)}
}

// dueWithoutNode is when a member whose node is gone is replaced: both the node and the member have been away for long
// enough then.
func (v *view) dueWithoutNode(m *memberView) time.Time {
	away := v.Now.Add(-v.unhealthyFor(m))
	if m.Node.Since.After(away) {
		away = m.Node.Since
	}
	return away.Add(v.Cluster.Spec.UnhealthyAfter)
}
