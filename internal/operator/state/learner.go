package state

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// LearnerMetrics are the parts of a member's status that its metrics have too. They need no token.
type LearnerMetrics struct {
	ID, Version                   string
	HasLeader                     bool
	RaftApplied                   uint64
	Revision, DBSize, DBSizeInUse int64
}

// LearnerStatus returns the status of a learner that rejects the operator's token. A learner issues no tokens, so that
// lasts until its promotion if no voter has the same token type and signing key.
//
// The rejection shows that the learner serves requests. Its metrics supply what is particular to it, and a voter's
// status what all members share. The status is returned unchanged for any member that is not a listed learner.
func (l MemberList) LearnerStatus(rejected, voter MemberStatus, metrics LearnerMetrics) MemberStatus {
	if !slices.ContainsFunc(l.Members, func(m ListedMember) bool { return m.Learner && m.ID == metrics.ID }) {
		return rejected
	}
	status := MemberStatus{
		Member: rejected.Member, Answered: true, Learner: true, ID: metrics.ID, Version: metrics.Version,
		RaftApplied: metrics.RaftApplied, Revision: metrics.Revision, DBSize: metrics.DBSize, DBSizeInUse: metrics.DBSizeInUse,
		ClusterID: voter.ClusterID, RaftTerm: voter.RaftTerm, DowngradeTarget: voter.DowngradeTarget,
		ClusterAlarms: voter.ClusterAlarms, AlarmIDs: voter.AlarmIDs,
	}
	if metrics.HasLeader {
		status.LeaderID = voter.LeaderID
	}
	for i, id := range voter.AlarmIDs {
		if id == metrics.ID {
			status.Alarms = append(status.Alarms, voter.ClusterAlarms[i])
		}
	}
	return status
}

// joinGracePeriod is how long a learner may be unhealthy once it has its data.
const joinGracePeriod = time.Minute

// LearnerHangs reports whether a learner has been running for longer than it takes to join, and is still not healthy. One
// that responds with an error has already copied and loaded its database.
func (v *View) LearnerHangs(m *MemberView) bool {
	limit := joinGracePeriod
	if !m.Status.Responds() {
		limit += v.LoadTime(m.Pod)
	}
	waited := min(v.UnhealthyFor(m), v.Now.Sub(m.Pod.ListeningSince()))
	return m.Listed != nil && m.Listed.Learner && m.Pod.Running && !m.Pod.Deleting && IsStartupReason(m.Problem.Reason) &&
		waited >= limit && !v.MustLeave(m) && !v.RepeatsSnapshots(m)
}

// JoinNeedsUser reports whether a learner hangs, and a slow copy of a large database does not explain that.
func (v *View) JoinNeedsUser(m *MemberView) bool {
	return v.LearnerHangs(m) && (m.Status.Responds() || v.LoadTime(m.Pod) <= task.MostHashed/loadRate*time.Second)
}

// RejectsSourceTokens reports whether a new member of a migration has other token settings than the source.
func (v *View) RejectsSourceTokens(m *MemberView) bool {
	return m.Status.TokenRejected && v.Migrating()
}

// Responds reports whether the member has returned its status or an error.
func (s MemberStatus) Responds() bool { return s.Answered || s.Rejects }
