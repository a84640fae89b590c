package core

import (
	"slices"
	"time"
)

// assessHealth works out whether a member is healthy, and if not, why.
func (v *view) assessHealth(m *memberView) {
	m.problem = v.memberProblem(m)
	m.healthy = m.problem.IsZero()
	m.serves = m.healthy || m.problem.Reason == ReasonAlarmRaised && !v.isCorrupt(m)
	m.starting = isStartupReason(m.problem.Reason) && (v.waking() || !m.marked() && !v.everAnswered(m.Name) && !v.overdue(m.Name))
	s := m.status
	if !s.Answered || v.clusterID != "" && s.ClusterID != v.clusterID {
		return
	}
	m.leads = s.LeaderID != "" && s.LeaderID == s.ID && !m.wrongMember
	m.lag, m.caughtUp = v.Etcd.lag(s)
}

// caughtUpEntries is how many raft entries a member may be behind and still count as caught up. Members are asked
// at slightly different moments, so that a busy cluster shows differences of some hundreds.
const caughtUpEntries = 1000

// lag is how many raft entries a member is behind the newest, and whether that is little enough to count as caught up.
func (e Etcd) lag(s MemberStatus) (entries uint64, caughtUp bool) {
	var newest uint64
	for _, other := range e.Statuses {
		if other.Answered && other.ClusterID == s.ClusterID && other.RaftApplied > newest {
			newest = other.RaftApplied
		}
	}
	entries = newest - s.RaftApplied
	// etcd itself promotes a learner that has nine tenths of the leader's log
	// (https://etcd.io/docs/v3.6/learning/design-learner/).
	return entries, entries <= caughtUpEntries && s.RaftApplied >= newest/10*9
}

// Promotable is whether a learner may become a voter at any moment: it answers, knows a leader and has caught up.
func (e Etcd) Promotable(l ListedMember) bool {
	return l.Learner && slices.ContainsFunc(e.Statuses, func(s MemberStatus) bool {
		_, caughtUp := e.lag(s)
		return s.Answered && s.ID == l.ID && s.LeaderID != "" && caughtUp
	})
}

// startGracePeriod is how long a first start may take without a known problem before that is one.
const startGracePeriod = 5 * time.Minute

// overdue is whether a member has been reported as unhealthy for longer than a first start takes.
func (v *view) overdue(name string) bool {
	before, known := v.Cluster.Recorded.member(name)
	return known && !before.Healthy && v.Now.Sub(before.HealthySince) > startGracePeriod
}

// wakes is whether the cluster was stopped until now: it slept, or a restore had it stopped.
func (v *view) wakes() bool {
	before, _ := v.Cluster.Recorded.condition(Progressing)
	return v.Cluster.Spec.Size > 0 && v.clusterID != "" && (before.Reason == ReasonHibernated || before.Reason == ReasonRestoring)
}

// returns is whether members come back after the cluster could not serve for long: it wakes, or it has a majority again that was lost for longer than the node
// of a member may be gone. Others may come a little later, so that the time for which they have been away begins anew. The kubelets may be the first to say that
// the majority is back. QuorumLostSince does not tell: it is empty while the cluster is paused.
func (v *view) returns() bool {
	before, _ := v.Cluster.Recorded.condition(Available)
	lost := before.Reason == ReasonQuorumLost && v.Now.Sub(before.Since) >= v.Cluster.Spec.UnhealthyAfter
	return v.wakes() || lost && (v.Etcd.List.Known || v.mayServe())
}

// waking is whether the cluster has been woken from hibernation, or was given its data, a short while ago.
func (v *view) waking() bool {
	before, _ := v.Cluster.Recorded.condition(Progressing)
	woken := before.Reason == ReasonWaking && v.Now.Sub(before.Since) < startGracePeriod
	return v.wakes() || woken && v.Cluster.Spec.Size > 0 && v.clusterID != ""
}

// everAnswered is whether a member was ever reported with an ID.
func (v *view) everAnswered(name string) bool {
	before, _ := v.Cluster.Recorded.member(name)
	return before.ID != ""
}

// hasRun is whether the etcd of a member ever ran, as far as anything shows it: its StatefulSet is sealed once it serves.
func (v *view) hasRun(m *memberView) bool {
	return v.everAnswered(m.Name) || m.Workload.Start == StartSealed
}

// listedStarted is whether etcd lists the member and says that it has run.
func (m *memberView) listedStarted() bool { return m.listed != nil && m.listed.Started }

// outdated is whether the member is not what the spec asks for.
func (m *memberView) outdated(want string) bool {
	return m.Workload.MemberHash != want || m.Pod.Exists && m.Pod.MemberHash != want
}

// failingFor is for how long a member has had the problem that it has. It may have been away for another reason before: when a node has started
// again, its disks may not all be mounted yet.
func (v *view) failingFor(m *memberView) time.Duration {
	failing := v.unhealthyFor(m)
	if since := m.Pod.ProblemSince; !since.IsZero() {
		failing = min(failing, v.Now.Sub(since))
	}
	return failing
}

// unhealthyFor is for how long a member has been reported as unhealthy while this operator has been watching. A time that another clock has
// written, or this one before it jumped, does not say how long ago that was. Nor does the time count for which the cluster could not serve.
func (v *view) unhealthyFor(m *memberView) time.Duration {
	before, known := v.Cluster.Recorded.member(m.Name)
	if !known || before.Healthy || v.returns() {
		return 0
	}
	since := before.HealthySince
	if watched := v.WatchedSince; !watched.IsZero() && (since.Before(watched) || since.After(v.Now)) {
		since = watched
	}
	return v.Now.Sub(since)
}
