package requeue

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
)

// Need is how much attention a cluster needs, regardless of the fleet.
type Need struct {
	// RequeueAfter is the regular interval. Meanwhile replaces the backoff of a failing step while members change, or is 0.
	RequeueAfter, Meanwhile time.Duration
	// RestsFor is how long the cluster may be idle, see [Rest]. It is 0 if something is left to do.
	RestsFor time.Duration
	// Deadline is when the next member on a lost node is due for replacement. WakeAt is when the closed maintenance
	// window opens, or a failure of backups becomes an incident. Both may be zero.
	Deadline, WakeAt time.Time
	// AwaitsDeadline reports whether nothing else is wrong or left to do until the deadline.
	AwaitsDeadline bool
}

// NeedOf returns the need of a cluster with a plan. A cluster whose status has a problem is never idle.
func NeedOf(v *state.View, p plan.Plan, hasProblem bool) Need {
	need := Need{
		RequeueAfter: interval(v, p), RestsFor: restsFor(v, p, hasProblem),
		Deadline: nextDeadline(v), WakeAt: wakeAt(v), AwaitsDeadline: awaitsDeadline(v, p),
	}
	if p.MemberProgress != nil {
		if soon := interval(v, plan.Plan{Progress: *p.MemberProgress}); soon < settled {
			need.Meanwhile = soon
		}
	}
	return need
}

func wakeAt(v *state.View) time.Time {
	if _, at := v.BackupIncidents(); !at.IsZero() && (v.Rollout.OpensAt.IsZero() || at.Before(v.Rollout.OpensAt)) {
		return at
	}
	return v.Rollout.OpensAt
}

// IsUnreachable reports whether no member has responded for minutes.
func (d Need) IsUnreachable() bool { return d.RequeueAfter > settled }

func interval(v *state.View, p plan.Plan) time.Duration {
	switch {
	case p.FixedPhase == v1alpha1.PhaseDeleting || p.FixedPhase == v1alpha1.PhaseHibernated && len(v.ClusterMembers) == 0:
		return 0
	case p.FixedPhase != "" && len(p.Actions) > 0:
		return busy
	case p.Progress.Reason == v1alpha1.ReasonCheckingStore:
		return blocked
	case p.FixedPhase != "":
		return settled
	case !p.Blocked.IsZero() && p.Progress.IsZero(), p.Blocked.Reason == v1alpha1.ReasonRestartBlocked && len(p.Actions) == 0:
		return blocked
	case slices.ContainsFunc(p.Actions, func(a state.Action) bool { return a.Describe().Unwatched }):
		return unwatched
	case len(p.Actions) == 0 && (p.Migration == v1alpha1.ReasonAwaitingConfirmation || p.Progress.Reason == v1alpha1.ReasonBackingUp):
		return blocked
	case plan.PeerCheckStalls(v, p):
	case len(p.Actions) > 0 || !p.Progress.IsZero() || len(v.Etcd.Disconnected) > 0:
		return busyInterval(v)
	}
	return idleInterval(v)
}

// idleInterval returns the time until the next reconcile while no change is in progress.
func idleInterval(v *state.View) time.Duration {
	if v.Etcd.HasSuspectDisk() || plan.AwaitsRaftEntry(v) != nil {
		return blocked
	}
	next := settled
	for _, m := range v.ClusterMembers {
		if m.Healthy {
			continue
		}
		silent := silentFor(v, m)
		if silent < unreachableAfter && !failsAgain(v, m) {
			return blocked
		}
		next = max(next, min(silent/4, unreachable))
	}
	if plan.CompactsSoon(v) {
		return blocked // Within a quarter of a minute clients can write a good part of a small quota.
	}
	return next
}

// nextDeadline returns when the next member on a lost node is due for replacement. It is zero if no such time is ahead.
func nextDeadline(v *state.View) (next time.Time) {
	for _, m := range v.ClusterMembers {
		if due := v.DueWithoutNode(m); m.Node.Gone && !m.Serves && due.After(v.Now) && (next.IsZero() || due.Before(next)) {
			next = due
		}
	}
	return next
}

// failsAgain is whether a member fails again and again: there is nothing new to be seen by looking often.
func failsAgain(v *state.View, m *state.MemberView) bool {
	return slices.ContainsFunc(v.Cluster.Recorded.Incidents, func(i v1alpha1.Incident) bool {
		return slices.Contains(i.Members, m.Name) && state.IsRecent(i, v.Now) && state.Repeats(i)
	})
}

// silentFor is for how long a member has had a problem while nobody of its cluster answers, although the cluster serves by its kubelets. Events tell when that
// ends. It is 0 as long as others answer: they say whom they reach, for which they have to be asked often.
func silentFor(v *state.View, m *state.MemberView) (longest time.Duration) {
	incidents := v.Cluster.Recorded.Incidents
	if slices.ContainsFunc(v.Etcd.Statuses, func(s state.MemberStatus) bool { return s.Answered }) ||
		slices.ContainsFunc(incidents, func(i v1alpha1.Incident) bool { return state.Lasts(i) && state.IsOutage(i) }) {
		return 0
	}
	for _, i := range incidents {
		if state.Lasts(i) && slices.Contains(i.Members, m.Name) {
			longest = max(longest, v.Now.Sub(state.LastStart(i)))
		}
	}
	return longest
}

// busyInterval is how soon to look while something is under way: seldom if a person, or a client, has to act first.
func busyInterval(v *state.View) time.Duration {
	if tlsplan.WaitsForClients(v) {
		return blocked
	}
	for _, m := range v.ClusterMembers {
		if !m.Pod.Problem.IsZero() || !m.Workload.Problem.IsZero() || m.Problem.Reason == v1alpha1.ReasonStorageClassMissing {
			return blocked
		}
	}
	return busy
}

func awaitsDeadline(v *state.View, p plan.Plan) bool {
	otherProblem := slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return !m.Healthy && !m.Node.Gone })
	return !otherProblem && v.Etcd.List.Known && len(p.Actions) == 0 && p.Progress.IsZero() && !nextDeadline(v).IsZero()
}
