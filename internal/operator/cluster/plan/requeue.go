package plan

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
)

// How long until the next look if nothing happens before: events of Kubernetes and of etcd come first, these are
// the fallback.
const (
	RequeueSettled = 15 * time.Second
	requeueBusy    = time.Second
	requeueSoon    = 20 * time.Millisecond
	requeueBlocked = 5 * time.Second
	// lookOftenFor is for how long a cluster of which nobody answers is looked at that often, and requeueSilent how seldom it is in the end.
	lookOftenFor  = 2 * time.Minute
	requeueSilent = time.Minute
)

// RequeueAfter is the fallback to events.
func RequeueAfter(v *state.View, p Plan) time.Duration {
	switch {
	case p.FixedPhase == v1alpha1.PhaseDeleting || p.FixedPhase == v1alpha1.PhaseHibernated && len(v.ClusterMembers) == 0:
		return 0
	case p.FixedPhase != "" && len(p.Actions) > 0:
		return requeueBusy
	case p.FixedPhase != "":
		return RequeueSettled
	case !p.Blocked.IsZero() && p.Progress.IsZero(), p.Blocked.Reason == v1alpha1.ReasonRestartBlocked && len(p.Actions) == 0:
		return requeueBlocked
	case slices.ContainsFunc(p.Actions, func(a state.Action) bool { return a.Describe().Unwatched }):
		return requeueSoon
	case len(p.Actions) == 0 && (p.Migration == v1alpha1.ReasonAwaitingConfirmation || p.Progress.Reason == v1alpha1.ReasonBackingUp):
		return requeueBlocked
	case peerCheckStalls(v, p):
	case len(p.Actions) > 0 || !p.Progress.IsZero() || len(v.Etcd.Disconnected) > 0:
		return busyInterval(v)
	}
	return idleInterval(v)
}

// idleInterval returns the time until the next reconcile while no change is in progress.
func idleInterval(v *state.View) time.Duration {
	if v.Etcd.HasSuspectDisk() {
		return requeueBlocked
	}
	next := RequeueSettled
	for _, m := range v.ClusterMembers {
		if m.Healthy {
			continue
		}
		silent := silentFor(v, m)
		if silent < lookOftenFor && !failsAgain(v, m) {
			return requeueBlocked
		}
		next = max(next, min(silent/4, requeueSilent))
	}
	if compactsSoon(v) {
		return requeueBlocked // Within a quarter of a minute clients can write a good part of a small quota.
	}
	return next
}

// NextDeadline returns when the next member on a lost node is due for replacement. It is zero if no such time is ahead.
func NextDeadline(v *state.View) (next time.Time) {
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
		return requeueBlocked
	}
	for _, m := range v.ClusterMembers {
		if !m.Pod.Problem.IsZero() || !m.Workload.Problem.IsZero() || m.Problem.Reason == v1alpha1.ReasonStorageClassMissing {
			return requeueBlocked
		}
	}
	return requeueBusy
}
