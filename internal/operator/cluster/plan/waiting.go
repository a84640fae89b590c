package plan

import (
	"github.com/Masterminds/semver/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// waitsFor returns what has to be resolved before a healthy member may be disrupted.
func waitsFor(v *state.View) (blockers []Blocker) {
	leaders := map[string]bool{}
	for _, m := range v.ClusterMembers {
		switch {
		case !m.Serves:
			blockers = append(blockers, unhealthy(m))
		case m.Leaves():
			blockers = append(blockers, Blocker{Reason: PodStopping, Member: m.Name})
		case !m.CaughtUp:
			blockers = append(blockers, Blocker{Reason: MemberLagging, Member: m.Name, Cause: v.WithSlowWatchers(m, "")})
		case m.Listed != nil && m.Listed.Learner:
			blockers = append(blockers, joinBlocker(m))
		}
		if m.Serves {
			leaders[m.Status.LeaderID] = true
		}
	}
	blockers = append(blockers, peerBlockers(v)...)
	if len(leaders) > 1 {
		blockers = append(blockers, Blocker{Reason: LeaderDisputed})
	}
	if v.Data.Undecided {
		blockers = append(blockers, Blocker{Reason: DataUndecided})
	}
	if !v.Etcd.List.Known {
		blockers = append(blockers, Blocker{Reason: MemberListUnknown})
	}
	return append(blockers, unfinishedUpgrade(v).list()...)
}

// waitsForNodes also waits for a pod that is overdue to stop, before healthy members are restarted or change their version. That pod stops
// whenever its kubelet responds again.
func waitsForNodes(v *state.View) []Blocker {
	blockers := waitsFor(v)
	for _, m := range v.ClusterMembers {
		if m.Pod.Overdue && len(blockers) == 0 {
			blockers = []Blocker{{Reason: NodeUnreachable, Member: m.Name, Other: m.Node.Name}}
		}
	}
	return blockers
}

// waitsForOthers also waits for the in-place resize of another member before a healthy member is updated, so that a memory limit that is too
// low does not reach the next one. It ignores a resize that the spec no longer requests.
func waitsForOthers(v *state.View, next *state.MemberView) []Blocker {
	blockers := waitsForNodes(v)
	if urgentCause(v, next) == "" && !v.IsOutOfSpace() {
		blockers = append(blockers, slowOthers(v, next)...)
	}
	for _, m := range v.ClusterMembers {
		if m != next && m.Pod.Resizing != "" && !m.Outdated(v.Cluster.Spec.MemberHash) && len(blockers) == 0 {
			blockers = []Blocker{{Reason: ResizeInProgress, Member: m.Name, Cause: m.Pod.Resizing}}
		}
		if m != next && m.Pod.DrainedToDefragment && len(blockers) == 0 {
			blockers = []Blocker{{Reason: MemberReturning, Member: m.Name}}
		}
	}
	return blockers
}

// unhealthyVoters returns a blocker for each listed member that does not serve.
func unhealthyVoters(v *state.View) (blockers []Blocker) {
	for _, m := range v.ClusterMembers {
		if m.Listed != nil && !m.Serves {
			blockers = append(blockers, unhealthy(m))
		}
	}
	return blockers
}

func hangingLearners(v *state.View) (blockers []Blocker) {
	for _, m := range v.ClusterMembers {
		if v.LearnerHangs(m) {
			blockers = append(blockers, unhealthy(m))
		}
	}
	return blockers
}

func unhealthy(m *state.MemberView) Blocker {
	return Blocker{Reason: MemberUnhealthy, Member: m.Name, Cause: m.Problem.Message}
}

// joinBlocker returns what a member that is joining waits for.
func joinBlocker(m *state.MemberView) Blocker {
	switch {
	case !m.Serves:
		return Blocker{Reason: LearnerUnhealthy, Member: m.Name, Cause: m.Problem.Message}
	case !m.CaughtUp:
		return Blocker{Reason: LearnerLagging, Member: m.Name}
	}
	return Blocker{Reason: LearnerUnpromoted, Member: m.Name}
}

// ForeignMember returns a blocker if etcd lists a member that the operator did not add.
func ForeignMember(v *state.View) Blocker {
	for _, l := range v.Etcd.List.Members {
		if l.Name == "" && l.Source == "" {
			return Blocker{Reason: UnknownMember, Member: l.ID, Other: l.PeerURL}
		}
	}
	return Blocker{}
}

// unfinishedUpgrade names what the last upgrade still waits for before the next minor may follow: etcd moves its cluster
// version, and with it the version of the data, some seconds after the last member has moved, and only while all of them
// run (https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/).
func unfinishedUpgrade(v *state.View) Blocker {
	target, err := semver.StrictNewVersion(v.Cluster.Spec.Version)
	if err != nil {
		return Blocker{}
	}
	for _, m := range v.ClusterMembers {
		if !m.Status.Answered || m.Status.StorageVersion == "" {
			continue
		}
		runs, errRuns := semver.StrictNewVersion(m.Status.Version)
		stored, errStored := semver.StrictNewVersion(m.Status.StorageVersion)
		if errRuns == nil && errStored == nil && target.Minor() > runs.Minor() && stored.Minor() < runs.Minor() {
			return Blocker{Reason: UpgradeUnfinished, Member: m.Name, Version: state.MinorOf(m.Status.Version), StorageVersion: state.MinorOf(m.Status.StorageVersion)}
		}
	}
	return Blocker{}
}
