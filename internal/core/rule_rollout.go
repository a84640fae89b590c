package core

import (
	"cmp"
	"slices"
	"time"

	"github.com/Masterminds/semver/v3"
)

// rollOut brings the members to what the spec asks: one at a time, those that do not serve first, followers next, the
// leader last, and only as far as the rest keeps a quorum.
func rollOut(v *view, p *plan) bool {
	var pending []*memberView
	for _, m := range v.members {
		if m.Workload.Exists() && !m.Workload.Stopped && m.outdated(v.Cluster.Spec.MemberHash) && !v.mustExchange(m) && !v.runsLaterMinor(m) {
			pending = append(pending, m)
		}
	}
	if len(pending) == 0 {
		if m := v.restartedFor(ReasonRollingOut, ReasonDowngrading); m != nil {
			p.doing = Progress{Reason: ReasonRollingOut, Activity: FinishingUpdate, Waiting: unhealthy(m).list()}
			return true
		}
		return false
	}
	if refused := v.versionRefused(); !refused.IsZero() {
		p.blocked = refused
		return true
	}
	if only := pending[0]; v.alone() && v.targetSize() > 1 && only.serves && minorOf(only.status.Version) == minorOf(v.Cluster.Spec.Version) {
		// Others join first, with the new settings: they serve while this one restarts.
		return false
	}
	if !v.mayGoBack() {
		p.doing = Progress{Reason: ReasonDowngrading, Activity: AwaitingDowngrade, Version: v.Cluster.Spec.Version}
		return true
	}
	return v.nextOutdated(p, pending)
}

// restartGracePeriod is how long a restart by the rollout may take before the member counts as unhealthy, defragmentGracePeriod how long if it
// defragments its database: etcd's suggested maximum of 8 GiB takes minutes.
const (
	restartGracePeriod    = time.Minute
	defragmentGracePeriod = 10 * time.Minute
)

// restartedFor is the member that was restarted last, if that was for one of these reasons, and that is on its way.
func (v *view) restartedFor(reasons ...Reason) *memberView {
	if before, ok := v.Cluster.Recorded.condition(Progressing); !ok || before.Status != True || !slices.Contains(reasons, before.Reason) {
		return nil
	}
	for _, m := range v.members {
		if v.restarting(m) {
			return m
		}
	}
	return nil
}

// restarting is whether a member is away as briefly as a restart takes.
func (v *view) restarting(m *memberView) bool {
	if m.healthy || !isStartupReason(m.problem.Reason) {
		return false
	}
	patience := restartGracePeriod
	if m.Pod.Defragments {
		patience = defragmentGracePeriod
	}
	before, known := v.Cluster.Recorded.member(m.Name)
	return known && (before.Healthy || v.Now.Sub(before.HealthySince) < patience)
}

// nextOutdated picks the next member and its next step. Learners may be restarted at any time: they have no vote. Where no
// voter can be spared, the number of members is seen to first.
func (v *view) nextOutdated(p *plan, pending []*memberView) bool {
	p.doing = Progress{
		Reason: ReasonRollingOut, Activity: RollingUpdate, Count: len(pending), Total: len(v.members),
		Version: v.Cluster.Spec.Version, FinalVersion: v.Cluster.Spec.FinalVersion, Remount: slices.ContainsFunc(v.members, v.needsRemount),
	}
	for _, m := range pending {
		if v.sparable(m) && v.mayRestart(m) && !v.spreadsBadTemplate(m) && !v.returnsWithOtherMinor(m) && v.bringUpToDate(p, m) {
			return true
		}
	}
	next := slices.MinFunc(pending, func(a, b *memberView) int { return cmp.Compare(a.turn(), b.turn()) })
	if p.doing.Waiting = v.waitsForOthers(next); len(p.doing.Waiting) > 0 {
		return true
	}
	if p.doing.Waiting = v.restartBlockedBy(next).list(); len(p.doing.Waiting) > 0 {
		return false
	}
	v.bringUpToDate(p, next)
	return true
}

// turn is when a member that serves is brought up to date, compared with others: first the one that is being resized, and the leader last. Those whose pods are not
// ready come before those whose are: the disruption budget may spare none of these before, as after a bad probe has reached one member.
func (m *memberView) turn() int {
	switch {
	case m.Pod.Resizing != "":
		return 0
	case !m.Pod.Ready && !m.leads:
		return 1
	case !m.Pod.Ready:
		return 2
	case !m.leads:
		return 3
	}
	return 4
}

// sparable members give nothing that others need: those that do not serve, and learners. One that may serve without our
// hearing it is left alone while another one is away, or is down and about to be brought up to date.
func (v *view) sparable(m *memberView) bool {
	if m.listed != nil && m.listed.Learner || !m.Pod.Running {
		return true
	}
	return !m.serves && !slices.ContainsFunc(v.members, func(other *memberView) bool {
		mended := !other.Pod.Running && other.outdated(v.Cluster.Spec.MemberHash) && other.problem.Reason != ReasonNodeGone && !v.returnsWithOtherMinor(other)
		return other != m && (other.Pod.Deleting || v.restarting(other) || mended)
	})
}

// returnsWithOtherMinor is whether a member that is away would come back with another minor: etcd wants all members to be healthy when
// the first one moves. One that is away for longer may follow if it was to move already, or if others have. But one that was just killed does not go
// back to an earlier minor: nobody can ask it whether its data is ready for that.
func (v *view) returnsWithOtherMinor(m *memberView) bool {
	want, other, later := minorOf(v.Cluster.Spec.Version), false, false
	for _, version := range v.lastVersions(m) {
		had := minorOf(version)
		other = other || had != "" && had != want
		later = later || isLaterMinor(version, v.Cluster.Spec.Version)
	}
	if m.serves || !other {
		return false
	}
	moved := slices.ContainsFunc(v.knownVersions().answered, func(version *semver.Version) bool { return minorOf(version.String()) == want })
	killed := later && m.problem.Reason == ReasonCrashLooping && v.wasKilled(m)
	return isStartupReason(m.problem.Reason) || killed || !moved && minorOf(m.Workload.Version) != want
}

// wasKilled is whether a member that has run, and has a problem of its own, may just have been killed. Kubernetes starts it again, after five minutes at the latest.
func (v *view) wasKilled(m *memberView) bool {
	return v.hasRun(m) && v.failingFor(m) < startGracePeriod
}

// spreadsBadTemplate is whether the new template could be bad and reach another member through a moment's weakness: a member that
// has it already, or is about to get it, does not run. Then only members follow that have a problem of their own; the new template may mend it.
func (v *view) spreadsBadTemplate(m *memberView) bool {
	if !isStartupReason(m.problem.Reason) && m.problem.Reason != ReasonNodeGone && !v.wasKilled(m) {
		return false
	}
	return slices.ContainsFunc(v.members, func(other *memberView) bool {
		has := other.Workload.MemberHash == v.Cluster.Spec.MemberHash
		return other != m && has && !other.Pod.Running && other.problem.Reason != ReasonVolumeLost
	})
}

// bringUpToDate does the next step for one member, if there is one to do now: its StatefulSet first, which restarts
// nothing; then, for a leader, the leadership; then its pod, once the StatefulSet controller has seen the new template.
func (v *view) bringUpToDate(p *plan, m *memberView) bool {
	want := v.Cluster.Spec.MemberHash
	switch {
	case m.Workload.MemberHash != want:
		apply := v.apply(m)
		apply.FlushLog = v.entriesToFlush(m)
		p.actions = append(p.actions, apply)
	case !m.Workload.Observed || !m.Pod.Exists || m.Pod.Deleting || m.Pod.MemberHash == want:
		return false
	case v.resizable(m):
		p.actions = append(p.actions, ResizeMember{Member: m.Name, PodUID: m.Pod.UID})
	case m.leads && m.Pod.Running && !v.alone():
		v.moveLeader(p, m)
		return true
	default:
		p.actions = append(p.actions, v.restart(m))
	}
	p.doing.Next = m.Name
	return true
}

// resizable is whether all that is asked of a running pod is other CPU and memory.
func (v *view) resizable(m *memberView) bool {
	return m.Pod.Running && !m.Pod.ResizeRefused && m.Pod.RestartHash == v.Cluster.Spec.RestartHash
}
