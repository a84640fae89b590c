package plan

import (
	"cmp"
	"slices"
	"time"

	"github.com/Masterminds/semver/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// rollOut brings the members to what the spec asks: one at a time, those that do not serve first, followers next, the
// leader last, and only as far as the rest keeps a quorum.
func rollOut(v *state.View, p *Plan) bool {
	outdated, refused := outdatedMembers(v), versionRefused(v)
	pending := slices.DeleteFunc(slices.Clone(outdated), func(m *state.MemberView) bool { return updateWaits(v, m) != "" })
	switch urgent := urgentMembers(v); {
	case len(urgent) > 0 && (!refused.IsZero() || len(pending) == 0 && updateWaits(v, urgent[0]) != ""):
		p.Progress = Progress{
			Reason: v1alpha1.ReasonRollingOut, Activity: UrgentRestart, Count: len(urgent), Total: len(v.ClusterMembers), Cause: urgentCause(v, urgent[0]),
		}
		return nextOutdated(v, p, urgent, restartUrgently)
	case len(outdated) > 0 && !refused.IsZero():
		p.Blocked = refused
		return true
	case len(pending) == 0:
		if m := RestartedFor(v, v1alpha1.ReasonRollingOut, v1alpha1.ReasonDowngrading); m != nil {
			p.Progress = Progress{Reason: v1alpha1.ReasonRollingOut, Activity: FinishingUpdate, Waiting: unhealthy(m).list()}
			return true
		}
		return false
	}
	if only := pending[0]; alone(v) && targetSize(v) > 1 && only.Serves && state.MinorOf(only.Status.Version) == state.MinorOf(v.Cluster.Spec.Version) {
		// Others join first, with the new settings: they serve while this one restarts.
		return false
	}
	if !mayGoBack(v) {
		p.Progress = Progress{Reason: v1alpha1.ReasonDowngrading, Activity: AwaitingDowngrade, Version: v.Cluster.Spec.Version}
		return true
	}
	p.Progress = Progress{
		Reason: v1alpha1.ReasonRollingOut, Activity: RollingUpdate, Count: len(pending), Total: len(v.ClusterMembers),
		Version: v.Cluster.Spec.Version, FinalVersion: v.Cluster.Spec.FinalVersion, Remount: slices.ContainsFunc(v.ClusterMembers, v.NeedsRemount),
	}
	return resizeWithoutQuorum(v, p, pending) || nextOutdated(v, p, pending, bringUpToDate)
}

// outdatedMembers returns the members that a rolling update has yet to restart or resize.
func outdatedMembers(v *state.View) (outdated []*state.MemberView) {
	for _, m := range v.ClusterMembers {
		if m.Workload.Exists() && !m.Workload.Stopped && m.Outdated(v.Cluster.Spec.MemberHash) && !mustExchange(v, m) && !runsLaterMinor(v, m) {
			outdated = append(outdated, m)
		}
	}
	return outdated
}

// restartGracePeriod is how long a restart by the rollout may take before the member counts as unhealthy, defragmentGracePeriod how long if it
// defragments its database: etcd's suggested maximum of 8 GiB takes minutes.
const (
	restartGracePeriod    = time.Minute
	defragmentGracePeriod = 10 * time.Minute
)

// RestartedFor is the member that was restarted last, if that was for one of these reasons, and that is on its way.
func RestartedFor(v *state.View, reasons ...reporting.Reason) *state.MemberView {
	if before, ok := v.Cluster.Recorded.Condition(v1alpha1.ConditionProgressing); !ok || before.Status != reporting.True || !slices.Contains(reasons, before.Reason) {
		return nil
	}
	for _, m := range v.ClusterMembers {
		if Restarting(v, m) {
			return m
		}
	}
	return nil
}

// Restarting is whether a member is away as briefly as a restart takes.
func Restarting(v *state.View, m *state.MemberView) bool {
	if m.Healthy || !state.IsStartupReason(m.Problem.Reason) {
		return false
	}
	patience := restartGracePeriod
	if m.Pod.Defragments {
		patience = defragmentGracePeriod
	}
	before, known := v.Cluster.Recorded.Member(m.Name)
	return known && (before.Healthy || v.Now.Sub(reporting.TimeOf(before.HealthySince)) < patience+v.LoadTime(m.Pod))
}

// nextOutdated picks the next member and its next step. Learners may be restarted at any time: they have no vote. Where no
// voter can be spared, the number of members is seen to first.
func nextOutdated(v *state.View, p *Plan, pending []*state.MemberView, step func(*state.View, *Plan, *state.MemberView) bool) bool {
	for _, m := range pending {
		if sparable(v, m) && mayRestart(v, m) && !spreadsBadTemplate(v, m) && !returnsWithOtherMinor(v, m) && !suffersDataLoss(v, m) &&
			!keepsRevision(v, p, m) && step(v, p, m) {
			return true
		}
	}
	if p.Blocked.Reason == v1alpha1.ReasonRestartBlocked {
		p.Progress = Progress{}
		return false
	}
	next := slices.MinFunc(pending, func(a, b *state.MemberView) int { return cmp.Compare(turn(a), turn(b)) })
	if i := slices.IndexFunc(pending, func(m *state.MemberView) bool { return mayStartAbandonedMinor(v, m) }); i >= 0 {
		next = pending[i]
	}
	if p.Progress.Waiting = waitsForOthers(v, next); len(p.Progress.Waiting) > 0 {
		return !p.Progress.WaitsForSlowDisk() && len(withoutHanging(v, p.Progress.Waiting)) > 0 // A later rule may replace that member.
	}
	if p.Progress.Waiting = restartBlockedBy(v, next).list(); len(p.Progress.Waiting) > 0 || preflightBlocksUpdate(v, p, next) {
		return false
	}
	step(v, p, next)
	return true
}

// mayStartAbandonedMinor reports whether a deleted pod could return with the minor version of an abandoned upgrade or downgrade. That can be two
// minor versions away from the updated members, so the template must be replaced, and observed, before any of them restarts.
func mayStartAbandonedMinor(v *state.View, m *state.MemberView) bool {
	runs, next, wanted := state.MinorOf(m.Status.Version), state.MinorOf(m.Workload.Version), state.MinorOf(v.Cluster.Spec.Version)
	if runs == "" || runs == wanted || m.Workload.MemberHash == m.Pod.MemberHash {
		return false
	}
	return !m.Workload.Observed || next != "" && next != runs && next != wanted
}

// turn is when a member that serves is brought up to date, compared with others: first the one that is being resized, and the leader last. Those whose pods are not
// ready come before those whose are: the disruption budget may spare none of these before, as after a bad probe has reached one member.
func turn(m *state.MemberView) int {
	switch {
	case m.Pod.Resizing != "", m.Pod.ResizeRefused:
		return 0
	case (!m.Pod.Ready || m.Disk.State == state.DiskSlow) && !m.Leads:
		return 1
	case !m.Pod.Ready:
		return 2
	case !m.Leads:
		return 3
	}
	return 4
}

// sparable members give nothing that others need: those that do not serve, and learners. One that may serve without our
// hearing it is left alone while another one is away, or is down and about to be brought up to date.
func sparable(v *state.View, m *state.MemberView) bool {
	if m.Listed != nil && m.Listed.Learner || !m.Pod.Running {
		return true
	}
	return !m.Serves && !slices.ContainsFunc(v.ClusterMembers, func(other *state.MemberView) bool {
		mended := !other.Pod.Running && other.Outdated(v.Cluster.Spec.MemberHash) && other.Problem.Reason != v1alpha1.ReasonNodeGone && !returnsWithOtherMinor(v, other)
		return other != m && (other.Pod.Deleting || Restarting(v, other) || mended)
	})
}

// returnsWithOtherMinor is whether a member that is away would come back with another minor: etcd wants all members to be healthy when
// the first one moves. One that is away for longer may follow if it was to move already, or if others have. But one that was just killed does not go
// back to an earlier minor: nobody can ask it whether its data is ready for that.
func returnsWithOtherMinor(v *state.View, m *state.MemberView) bool {
	want, other, later := state.MinorOf(v.Cluster.Spec.Version), false, false
	for _, version := range lastVersions(v, m) {
		had := state.MinorOf(version)
		other = other || had != "" && had != want
		later = later || state.IsLaterMinor(version, v.Cluster.Spec.Version)
	}
	if m.Serves || !other {
		return false
	}
	moved := slices.ContainsFunc(memberVersions(v).answered, func(version *semver.Version) bool { return state.MinorOf(version.String()) == want })
	killed := later && m.Problem.Reason == v1alpha1.ReasonCrashLooping && wasKilled(v, m)
	return state.IsStartupReason(m.Problem.Reason) || killed || !moved && state.MinorOf(m.Workload.Version) != want
}

// wasKilled is whether a member that has run, and has a problem of its own, may just have been killed. Kubernetes starts it again, after five minutes at the latest.
func wasKilled(v *state.View, m *state.MemberView) bool {
	return v.HasRun(m) && v.FailingFor(m) < state.StartGracePeriod
}

// spreadsBadTemplate is whether the new template could be bad and reach another member through a moment's weakness: a member that
// has it already, or is about to get it, does not run. Then only members follow that have a problem of their own; the new template may mend it.
func spreadsBadTemplate(v *state.View, m *state.MemberView) bool {
	if !state.IsStartupReason(m.Problem.Reason) && m.Problem.Reason != v1alpha1.ReasonNodeGone && !wasKilled(v, m) {
		return false
	}
	return slices.ContainsFunc(v.ClusterMembers, func(other *state.MemberView) bool {
		hash := other.Workload.MemberHash
		// If the spec has changed again since the other member was updated, it may still be bad.
		unproven := other.Workload.Exists() && hash != m.Pod.MemberHash && !templateRuns(v, hash)
		has := hash == v.Cluster.Spec.MemberHash || unproven
		return other != m && has && (!other.Pod.Running || other.Pod.Deleting) && other.Problem.Reason != v1alpha1.ReasonVolumeLost
	})
}

// templateRuns reports whether any member's pod runs with the template that has this hash.
func templateRuns(v *state.View, hash string) bool {
	return slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return m.Pod.Running && m.Pod.MemberHash == hash })
}

// bringUpToDate does the next step for one member, if there is one to do now: its StatefulSet first, which restarts
// nothing; then, for a leader, the leadership; then its pod, once the StatefulSet controller has seen the new template.
func bringUpToDate(v *state.View, p *Plan, m *state.MemberView) bool {
	want := v.Cluster.Spec.MemberHash
	switch {
	case m.Workload.MemberHash != want:
		apply := applyMember(v, m)
		apply.Revision, apply.FlushLog = "", entriesToFlush(v, m)
		p.changeRevision(apply)
	case !m.Workload.Observed || !m.Pod.Exists || m.Pod.Deleting || m.Pod.MemberHash == want:
		return false
	case resizable(v, m):
		p.Actions = append(p.Actions, ResizeMember{Member: m.Name, PodUID: m.Pod.UID})
	default:
		restartLeaderLast(v, p, m)
		return true
	}
	p.Progress.Next = m.Name
	return true
}

// restartLeaderLast restarts a member, or first transfers its leadership.
func restartLeaderLast(v *state.View, p *Plan, m *state.MemberView) {
	if m.Leads && m.Pod.Running && !alone(v) {
		moveLeader(v, p, m)
		return
	}
	p.Actions, p.Progress.Next = append(p.Actions, restartMember(v, m)), m.Name
}

// suffersDataLoss reports whether a member is unhealthy because its data is lost, or because the quorum was lost with other members. No update
// helps it, and a recovery needs the revision with which it last ran.
func suffersDataLoss(v *state.View, m *state.MemberView) bool {
	lost := func(other *state.MemberView) bool { return other != m && (other.Node.Gone || hasUnusableData(other)) }
	return !v.Etcd.List.Known && (hasUnusableData(m) || m.Pod.Running && slices.ContainsFunc(v.ClusterMembers, lost))
}

// resizable is whether all that is asked of a running pod is other CPU and memory.
func resizable(v *state.View, m *state.MemberView) bool {
	// A new pod would lose in-memory data, so a crashing one gets its higher limit in place.
	crashes := v.Cluster.Spec.InMemory && m.Pod.Restarts > 0 && !m.Pod.Deleting
	return (m.Pod.Running || crashes) && !m.Pod.ResizeRefused && m.Pod.RestartHash == v.Cluster.Spec.RestartHash
}
