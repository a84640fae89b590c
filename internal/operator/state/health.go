package state

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// assessHealth works out whether a member is healthy, and if not, why.
func (v *View) assessHealth(m *MemberView) {
	m.Problem = v.stallProblem(m, v.memberProblem(m))
	m.Healthy = m.Problem.IsZero()
	if reason := m.Problem.Reason; reason == v1alpha1.ReasonNotAnswering || reason == v1alpha1.ReasonMemberUnhealthy || m.Stalled() {
		m.Problem.Message = v.WithSlowWatchers(m, m.Problem.Message)
	}
	if pvc := v.VolumeCopies[m.Name]; pvc != "" && !m.Healthy && !m.Status.Answered {
		m.Problem.Message = "the data of member " + m.Name + " is being moved through PVC " + pvc + ", which must be kept"
	}
	m.Serves = m.Healthy || m.Problem.Reason == v1alpha1.ReasonAlarmRaised && !v.IsCorrupt(m)
	m.Starting = v.isStarting(m)
	s := m.Status
	if !s.Answered || v.ClusterID != "" && s.ClusterID != v.ClusterID {
		return
	}
	m.Leads = s.LeaderID != "" && s.LeaderID == s.ID && !m.WrongMember && !v.Etcd.HasStaleTerm(s)
	m.Lag, m.CaughtUp = v.Etcd.lag(s)
}

// isStarting reports whether a member is unhealthy only because it is starting for the first time, or after a stop.
func (v *View) isStarting(m *MemberView) bool {
	expected := v.Waking() && !v.hangsAtStart(m) || !m.Marked() && !v.everAnswered(m.Name) && !v.overdue(m)
	return IsStartupReason(m.Problem.Reason) && expected && !v.JoinNeedsUser(m)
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

// StartGracePeriod is how long a first start may take without a known problem before that is one.
const StartGracePeriod = 5 * time.Minute

// hangsAtStart reports whether a member has loaded its data, and has had a minute to join the quorum.
func (v *View) hangsAtStart(m *MemberView) bool {
	available, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionAvailable)
	return m.Pod.Running && m.Pod.Started && available.Status == reporting.True &&
		min(v.Now.Sub(available.LastTransitionTime.Time), v.Now.Sub(m.Pod.ListeningSince())) >= time.Minute
}

// overdue is whether a member has been reported as unhealthy for longer than a first start takes.
func (v *View) overdue(m *MemberView) bool {
	before, known := v.Cluster.Recorded.Member(m.Name)
	return known && !before.Healthy && v.Now.Sub(reporting.TimeOf(before.HealthySince)) > StartGracePeriod+v.LoadTime(m.Pod)
}

// wakes is whether the cluster was stopped until now: it slept, or a restore had it stopped.
func (v *View) wakes() bool {
	before, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionProgressing)
	available, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionAvailable) // Progressing does not show the hibernation of a paused cluster.
	stopped := before.Reason == v1alpha1.ReasonHibernated || before.Reason == v1alpha1.ReasonRestoring || available.Reason == v1alpha1.ReasonHibernated
	return v.Cluster.Spec.Size > 0 && v.ClusterID != "" && (stopped || v.isRecreated())
}

// isRecreated reports whether a new EtcdCluster has just found enough PVCs of an earlier one for a quorum, and has not started a member yet.
func (v *View) isRecreated() bool {
	return v.Cluster.Recorded.ClusterID == "" && !v.Etcd.List.Known && len(v.Members) >= Quorum(min(v.Cluster.Spec.Size, len(v.Founders))) &&
		!slices.ContainsFunc(v.Members, func(m Member) bool { return m.Workload.Exists() })
}

// Returns is whether members come back after the cluster could not serve for long: it wakes, or it has a majority again that was lost for longer than the node
// of a member may be gone. Others may come a little later, so that the time for which they have been away begins anew. The kubelets may be the first to say that
// the majority is back. QuorumLostSince does not tell: it is empty while the cluster is paused.
func (v *View) Returns() bool {
	before, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionAvailable)
	lost := (before.Reason == v1alpha1.ReasonQuorumLost || before.Reason == v1alpha1.ReasonWakingUp) && v.Now.Sub(before.LastTransitionTime.Time) >= v.Cluster.Spec.UnhealthyAfter
	return v.wakes() || lost && (v.Etcd.List.Known || v.MayServe())
}

// Waking is whether the cluster has been woken from hibernation, or was given its data, a short while ago.
func (v *View) Waking() bool {
	before, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionProgressing)
	woken := before.Reason == v1alpha1.ReasonWakingUp && v.Now.Sub(before.LastTransitionTime.Time) < v.WakeGracePeriod()
	return v.wakes() || woken && v.Cluster.Spec.Size > 0 && v.ClusterID != ""
}

// everAnswered is whether a member was ever reported with an ID.
func (v *View) everAnswered(name string) bool {
	before, _ := v.Cluster.Recorded.Member(name)
	return before.ID != ""
}

// HasRun is whether the etcd of a member ever ran, as far as anything shows it: its StatefulSet is sealed once it serves.
func (v *View) HasRun(m *MemberView) bool {
	return v.everAnswered(m.Name) || m.Workload.Start == StartSealed
}

// ListedStarted is whether etcd lists the member and says that it has run.
func (m *MemberView) ListedStarted() bool { return m.Listed != nil && m.Listed.Started }

// Outdated is whether the member is not what the spec asks for.
func (m *MemberView) Outdated(want string) bool {
	return m.Workload.MemberHash != want || m.Pod.Exists && m.Pod.MemberHash != want
}

// FailingFor is for how long a member has had the problem that it has. It may have been away for another reason before: when a node has started
// again, its disks may not all be mounted yet.
func (v *View) FailingFor(m *MemberView) time.Duration {
	failing := v.UnhealthyFor(m)
	if since := m.Pod.ProblemSince; !since.IsZero() {
		failing = min(failing, v.Now.Sub(since))
	}
	return failing
}

// UnhealthyFor is for how long a member has been reported as unhealthy while this operator has been watching. A time that another clock has
// written, or this one before it jumped, does not say how long ago that was. Nor does the time count for which the cluster could not serve.
func (v *View) UnhealthyFor(m *MemberView) time.Duration {
	before, known := v.Cluster.Recorded.Member(m.Name)
	if !known || before.Healthy || v.Returns() {
		return 0
	}
	since := reporting.TimeOf(before.HealthySince)
	if watched := v.WatchedSince; !watched.IsZero() && (since.Before(watched) || since.After(v.Now)) {
		since = watched
	}
	return v.Now.Sub(since)
}

// AllUpToDate is whether every member runs with the present spec.
func (v *View) AllUpToDate() bool {
	return !slices.ContainsFunc(v.ClusterMembers, func(m *MemberView) bool {
		return !m.Workload.Exists() || m.Outdated(v.Cluster.Spec.MemberHash) || !m.Pod.Running || m.Pod.Deleting
	})
}

// IsStartupReason is whether every member has this problem for a moment when it starts.
func IsStartupReason(reason reporting.Reason) bool {
	return reason == v1alpha1.ReasonMemberDown || reason == v1alpha1.ReasonNotAnswering || reason == v1alpha1.ReasonMemberUnhealthy || reason == v1alpha1.ReasonVolumePending
}

// TakesPart is whether the leader is connected with a member, as far as it was asked.
func (v *View) TakesPart(m *MemberView) bool {
	return m.Listed != nil && slices.Contains(v.Etcd.Connected.IDs, m.Listed.ID)
}
