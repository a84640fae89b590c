package plan

import (
	"fmt"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// silentGracePeriod is for how long a member whose replacement was asked for has to be silent before it is removed without waiting for
// another one to join: it may have missed one question, or restart.
const silentGracePeriod = 30 * time.Second

// replaceBroken removes a member that can never serve again with what it has; the size rule puts a new one in its place. For a voter
// that is gone, removing comes first: etcd refuses to add one while too few of them are connected
// (https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#replace-a-failed-machine).
func replaceBroken(v *state.View, p *Plan) bool {
	for _, m := range v.ClusterMembers {
		why := irreparable(v, m)
		if why.IsZero() {
			continue
		}
		p.Progress = Progress{Reason: v1alpha1.ReasonReplacingMember, Activity: ReplacingBroken, Member: m.Name, Cause: why.Message, Waiting: removalBlockedBy(v, m).list()}
		if len(p.Progress.Waiting) > 0 {
			// Another rule may mend the reason for which this has to wait.
			continue
		}
		removeMember(v, p, m)
		return true
	}
	return false
}

// irreparable says why a member cannot serve again with what it has, if that is certain, or if the user says so.
func irreparable(v *state.View, m *state.MemberView) reporting.Problem {
	if m.Listed == nil || m.Serves || v.Cluster.Spec.Size == 0 {
		return reporting.Problem{}
	}
	switch {
	case v.Outvoted(m):
		return reporting.Problem{Reason: v1alpha1.ReasonDataDiffers, Message: "its data is inconsistent: " + v.Data.Who}
	case v.IsCorrupt(m) && (m.Listed.Learner || v.ServingWithout(m.Name) >= 2):
		// etcd's periodic check blames the member that differs from the leader, which may be the one that is wrong. So the others
		// have to agree: see IfOthersAgree. A learner has nothing that the others lack.
		return reporting.Problem{Reason: v1alpha1.ReasonDataCorrupt, Message: "it raised the CORRUPT alarm"}
	case v.MustLeave(m) && (m.Listed.Learner || v.UnhealthyFor(m) >= silentGracePeriod):
		return reporting.Problem{Reason: v1alpha1.ReasonReplacementAsked, Message: exchangeReason(v, m)}
	case m.Stalled() && v.UnhealthyFor(m) >= v.Cluster.Spec.UnhealthyAfter:
		return reporting.Problem{Reason: m.Problem.Reason, Message: fmt.Sprintf("its disk has stalled for longer than spec.healing.memberUnhealthyAfter (%s)", v.Cluster.Spec.UnhealthyAfter)}
	case m.Status.Answered && !hasOtherData(m):
		// A member that answers has its data.
		return reporting.Problem{}
	case dataIsLost(v, m, v.FailingFor(m)):
		return m.Problem
	case m.Listed.Learner && m.Listed.Started && failsByItself(v, m):
		// It has no vote, and nothing that the others lack.
		return m.Problem
	}
	return cannotStart(v, m)
}

// cannotStart returns why a member whose data may be intact will never run again.
func cannotStart(v *state.View, m *state.MemberView) reporting.Problem {
	if why := cannotJoin(v, m); !why.IsZero() {
		return why
	}
	if outgrewVolume(v, m) {
		return reporting.Problem{Reason: v1alpha1.ReasonDiskFull, Message: "its volume is full and cannot be expanded"}
	}
	if needsOtherTemplate(v, m) {
		return reporting.Problem{Reason: m.Problem.Reason, Message: "it is unhealthy with its previous configuration, and a restart would lose its in-memory data"}
	}
	return nodeGone(v, m)
}

// outgrewVolume is whether a member does not start since its volume is full, and the larger one that is asked for can only be another one. It goes first:
// with one of three down, etcd lets nobody join.
func outgrewVolume(v *state.View, m *state.MemberView) bool {
	full := m.Problem.Reason == v1alpha1.ReasonDiskFull && !m.Pod.Defragments && v.FailingFor(m) >= incident.CorruptGracePeriod
	return full && slices.ContainsFunc(m.Volumes, func(volume state.Volume) bool {
		return volume.Mismatch != "" && (volume.Size < volume.WantedSize && !volume.Expandable || volume.Expansion.NeedsDetach())
	})
}

// needsOtherTemplate is whether a member in memory has not run for longer than Kubernetes takes to start it again, while something else is asked for by now that may
// mend it. It goes first, for the same reason. One that has never run has no data yet: it is restarted.
func needsOtherTemplate(v *state.View, m *state.MemberView) bool {
	spec := v.Cluster.Spec
	fails := spec.InMemory && v.HasRun(m) && !m.Pod.Running && !m.Pod.Problem.IsZero() && v.FailingFor(m) >= state.StartGracePeriod
	return fails && m.Outdated(spec.MemberHash) && versionRefused(v).IsZero() && mayGoBack(v)
}

// dataIsLost is whether it is certain that a member has lost its data, or that what it has is bad, once that has lasted for some time.
func dataIsLost(v *state.View, m *state.MemberView, lasted time.Duration) bool {
	patient := lasted >= incident.CorruptGracePeriod
	switch m.Problem.Reason {
	case v1alpha1.ReasonVolumeLost:
		return patient || provenLost(m)
	case v1alpha1.ReasonDataCorrupt, v1alpha1.ReasonClusterIDMismatch:
		// The data of another cluster may have a quorum of its own. The Service would lead clients there, too: they would read what is not theirs, and lose writes.
		return patient
	case v1alpha1.ReasonVolumeEmpty:
		// It was lost before anything was recorded on its claim.
		return patient && m.Listed.Started
	case v1alpha1.ReasonDataDiffers:
		// It does not start since its data differs from that of another member. Which of them is wrong the others decide,
		// at the moment of the removal: see IfOthersAgree.
		// If another one is outvoted, that is the one to go: this member may start then.
		return patient && v.ServingWithout(m.Name) >= 2 && v.Data.Who == ""
	}
	return false
}

// hasOtherData is whether a member that etcd lists runs with the data of another cluster.
func hasOtherData(m *state.MemberView) bool {
	return m.Listed != nil && m.Problem.Reason == v1alpha1.ReasonClusterIDMismatch
}

// tellReplacement adds to the problem of a member when it is replaced for that, as long as this has to last first.
func tellReplacement(v *state.View, m *state.MemberView) {
	if mayHaveDamagedData(v, m) {
		m.Problem.Message += ". If its data is damaged, run: " + v.Commands().Replace(m.Name)
	}
	if v.LearnerHangs(m) && !v.RejectsSourceTokens(m) { // A replacement would get the same settings.
		m.Problem.Message += ". It should have joined by now. To start over with a new member, run: " + v.Commands().Replace(m.Name)
	}
	failing, without := v.FailingFor(m), !m.Status.Answered || hasOtherData(m)
	if m.Listed == nil || !without || v.Cluster.Spec.Size == 0 || dataIsLost(v, m, failing) || !dataIsLost(v, m, incident.CorruptGracePeriod) || !removalBlockedBy(v, m).IsZero() {
		return
	}
	m.Problem.Message += fmt.Sprintf("; unless it recovers, the member will be replaced at %s", v.Now.Add(incident.CorruptGracePeriod-failing).UTC().Format(time.RFC3339))
}

// mayHaveDamagedData reports whether a voter keeps crashing, or runs and never serves, although others serve with the same
// settings. That proves nothing about its data, so the user decides.
func mayHaveDamagedData(v *state.View, m *state.MemberView) bool {
	hangs := m.Pod.Running && !m.Pod.Ready && !m.Pod.Defragments && state.IsStartupReason(m.Problem.Reason)
	return isVoter(m) && (hangs || m.Problem.Reason == v1alpha1.ReasonCrashLooping) && v.UnhealthyFor(m) >= restartGracePeriod+v.LoadTime(m.Pod) &&
		v.Now.Sub(m.Pod.LoadedAt) >= restartGracePeriod && provenSettings(v, m) && !v.MustLeave(m) && !v.RepeatsSnapshots(m)
}

// provenLost is whether the volume is certain to be another one: Kubernetes has lost it, or etcd finds nothing on one whose
// claim says nothing. A claim that says that it holds data may only be mounted wrongly for a moment.
func provenLost(m *state.MemberView) bool {
	return hasLostVolume(m) || m.Pod.Problem.Reason == v1alpha1.ReasonVolumeEmpty && !m.Marked()
}

// cannotJoin reports why a member that still has to join never will.
func cannotJoin(v *state.View, m *state.MemberView) reporting.Problem {
	switch {
	case (m.Listed.Learner || !m.Listed.Started) && failsWithOldMemberList(v, m):
		// A learner that has started must join again if it loses its volume before it is sealed.
		return reporting.Problem{Reason: v1alpha1.ReasonCrashLooping, Message: "it cannot join because the member list has changed since it was added"}
	case m.Listed.Started:
	case m.Problem.Reason == v1alpha1.ReasonMemberRemoved:
		return reporting.Problem{Reason: v1alpha1.ReasonMemberRemoved, Message: "it was removed and added again manually, and etcd rejects the data of a removed member"}
	case m.Listed.Learner && m.Workload.State == state.Missing && (!mayGoBack(v) || !versionRefused(v).IsZero()):
		return reporting.Problem{Reason: v1alpha1.ReasonVersionHopRefused, Message: "it was added but cannot start with the current spec.version"}
	}
	return reporting.Problem{}
}

// failsWithOldMemberList reports whether a joining member keeps crashing with an initial cluster that differs from the member list.
// The grace period spares a member that was only killed, and continues with the data that it has copied.
func failsWithOldMemberList(v *state.View, m *state.MemberView) bool {
	return m.Workload.Start == state.StartJoin && m.Problem.Reason == v1alpha1.ReasonCrashLooping && v.FailingFor(m) >= incident.CorruptGracePeriod &&
		!slices.Equal(m.Workload.InitialCluster, listedNames(v))
}

// failsByItself is whether a member's process has been failing for long: on its own data; or, after spec.healing.memberUnhealthyAfter, for any
// reason while another member serves with the same settings.
func failsByItself(v *state.View, m *state.MemberView) bool {
	switch m.Problem.Reason {
	case v1alpha1.ReasonDataCorrupt, v1alpha1.ReasonVolumeEmpty:
		return v.FailingFor(m) >= incident.CorruptGracePeriod
	case v1alpha1.ReasonCrashLooping:
		after := v.Cluster.Spec.UnhealthyAfter
		return after > 0 && v.FailingFor(m) >= after && provenSettings(v, m)
	}
	return false
}

// provenSettings is whether another member serves with the settings of a member.
func provenSettings(v *state.View, m *state.MemberView) bool {
	return slices.ContainsFunc(v.ClusterMembers, func(other *state.MemberView) bool {
		return other != m && other.Serves && other.Pod.MemberHash == m.Pod.MemberHash && !other.Outdated(v.Cluster.Spec.MemberHash)
	})
}

// nodeGone: without its node a member cannot come back, or only with the node. Should it come back after it was removed,
// etcd keeps it out: its ID is never accepted again.
func nodeGone(v *state.View, m *state.MemberView) reporting.Problem {
	after := v.Cluster.Spec.UnhealthyAfter
	if due := v.DueWithoutNode(m); !m.Node.Gone || after == 0 || v.Now.Before(due) {
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonNodeGone, Message: fmt.Sprintf("its node %s has been unavailable for longer than spec.healing.memberUnhealthyAfter (%s)", m.Node.Name, after)}
}
