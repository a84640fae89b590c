package core

import "slices"

// fate is what is known of a member while there is no quorum.
//
// A majority that serves on the other side of a cut network looks from here like one that is gone: none of its members answers. This tells the two apart:
//   - Kubernetes has lost a member's volume, or the only node that reaches it does not exist or is said to be out of service. Kubernetes itself takes that for
//     proof that nothing runs there: it gives such volumes to other pods.
//   - The kubelet of a member answers, and does not call its pod ready. Readiness takes a read with a quorum (etcd's /readyz), so that this member serves nobody.
//   - A member that answers and knows no leader shows that the operator is not the one that is cut off, and that there is no majority on this side.
//
// Of a member whose node does not answer nobody knows anything, unless another member hears of it: it may serve whoever reaches it. Only a person can know that
// such a machine is off.
type fate uint8

const (
	// fateAnswers: it answers the operator.
	fateAnswers fate = iota
	// fateDown: its node is there, and it serves nobody. Its data can be reached.
	fateDown
	// fateSilent: its node does not answer.
	fateSilent
	// fateMoves: its node is gone for good, and Kubernetes has yet to make its pod elsewhere. It may come back with its data.
	fateMoves
	// fateGone: its data is gone for good, or out of reach for good.
	fateGone
)

func (v *view) fateOf(m *memberView) fate {
	answers := m.status.Answered && m.problem.Reason != ReasonClusterIDMismatch
	silent := m.Node.Gone && !m.Node.Since.IsZero() && !m.Node.OutOfService
	switch {
	// On a node that does not answer etcd may run on, although Kubernetes has lost its volume, or its claim was deleted.
	case !answers && v.isGone(m) && !silent:
		return fateGone
	case silent:
		return fateSilent
	case m.Node.Gone:
		return fateMoves
	case answers:
		return fateAnswers
	}
	return fateDown
}

// isGone is [view.goneForGood] without what may be mended. A volume that is empty although its claim says that it holds data may be mounted wrongly, as after
// a power failure that a disk has not survived well; damaged data may become readable again; and whom somebody has removed from etcd's list has no vote.
func (v *view) isGone(m *memberView) bool {
	switch m.problem.Reason { //nolint:exhaustive // All others are judged as for the status.
	case ReasonVolumeLost, ReasonVolumeEmpty:
		return m.provenLost() || v.leftBehind(m)
	case ReasonDataCorrupt, ReasonDataDiffers, ReasonMemberRemoved, ReasonClusterIDMismatch:
		return false
	}
	return v.goneForGood(m) != ""
}

// canBeRead is whether a restore can look at the data of a member.
func (m *memberView) canBeRead(of fate) bool {
	return (of == fateAnswers || of == fateDown) && !m.hasLostVolume()
}

// hasLostVolume is whether Kubernetes says that it has lost a volume of the member.
func (m *memberView) hasLostVolume() bool {
	return slices.ContainsFunc(m.Volumes, func(v Volume) bool { return v.Problem.Reason == ReasonVolumeLost })
}

// hasVote is whether a member counts for the quorum, as far as that is known without etcd's list. A learner gets its vote only after it was sealed.
func (v *view) hasVote(m *memberView) (votes, known bool) {
	before, _ := v.Cluster.Recorded.member(m.Name)
	switch {
	case m.status.Answered && m.problem.Reason != ReasonClusterIDMismatch:
		return !m.status.Learner, true
	case before.Role != "":
		return before.Role != RoleLearner, true
	}
	neverRan := !m.marked() && (m.Workload.Start == StartJoin || !m.Workload.Exists())
	return false, neverRan
}

// someoneServes says who has a leader, or had one a moment ago: whoever answers, also if nobody knows yet that it is a member.
func (v *view) someoneServes() Blocker {
	for _, m := range v.Members {
		leads := func(s MemberStatus) bool {
			return s.Member == m.Name && s.Answered && s.LeaderID != "" && s.ClusterID == v.clusterID
		}
		switch {
		case m.Pod.Ready:
			return Blocker{Reason: PodReady, Member: m.Name}
		case slices.ContainsFunc(v.Etcd.Statuses, leads):
			return Blocker{Reason: MemberHasLeader, Member: m.Name}
		}
	}
	return Blocker{}
}

// isHeardOf is whether another member has just received something of a member.
func (v *view) isHeardOf(m *memberView) bool {
	return slices.ContainsFunc(v.members, func(other *memberView) bool {
		reading := v.readingOf(other)
		return other != m && reading != nil && slices.Contains(reading.Hears, v.idOf(m))
	})
}
