package core

import (
	"slices"
	"time"
)

// How long until the next look if nothing happens before: events of Kubernetes and of etcd come first, these are
// the fallback.
const (
	requeueSettled = 15 * time.Second
	requeueBusy    = time.Second
	requeueSoon    = 20 * time.Millisecond
	requeueBlocked = 5 * time.Second
	// lookOftenFor is for how long a cluster of which nobody answers is looked at that often, and requeueSilent how seldom it is in the end.
	lookOftenFor  = 2 * time.Minute
	requeueSilent = time.Minute
)

// requeueAfter is the fallback to events.
func (v *view) requeueAfter(p plan) time.Duration {
	switch {
	case p.fixedPhase == PhaseDeleting || p.fixedPhase == PhaseHibernated && len(v.members) == 0:
		return 0
	case p.fixedPhase != "" && len(p.actions) > 0:
		return requeueBusy
	case p.fixedPhase != "":
		return requeueSettled
	case !p.blocked.IsZero() && p.doing.IsZero():
		return requeueBlocked
	case slices.ContainsFunc(p.actions, func(a Action) bool { return a.Describe().Unwatched }):
		return requeueSoon
	case len(p.actions) > 0 || !p.doing.IsZero() || len(v.Etcd.Disconnected) > 0:
		return v.busyInterval()
	}
	next := requeueSettled
	for _, m := range v.members {
		if m.healthy {
			continue
		}
		silent := v.silentFor(m)
		if silent < lookOftenFor && !v.failsAgain(m) {
			return requeueBlocked
		}
		next = max(next, min(silent/4, requeueSilent))
	}
	if v.compactsSoon() {
		return requeueBlocked // Within a quarter of a minute clients can write a good part of a small quota.
	}
	return next
}

// IsLongSilent is whether no member has answered for minutes. Nothing else has the operator look less often than at a settled cluster.
func (d Decision) IsLongSilent() bool { return d.RequeueAfter > requeueSettled }

// failsAgain is whether a member fails again and again: there is nothing new to be seen by looking often.
func (v *view) failsAgain(m *memberView) bool {
	return slices.ContainsFunc(v.Cluster.Recorded.Incidents, func(i Incident) bool {
		return slices.Contains(i.Members, m.Name) && i.isRecent(v.Now) && i.Repeats()
	})
}

// silentFor is for how long a member has had a problem while nobody of its cluster answers, although the cluster serves by its kubelets. Events tell when that
// ends. It is 0 as long as others answer: they say whom they reach, for which they have to be asked often.
func (v *view) silentFor(m *memberView) (longest time.Duration) {
	incidents := v.Cluster.Recorded.Incidents
	if slices.ContainsFunc(v.Etcd.Statuses, func(s MemberStatus) bool { return s.Answered }) ||
		slices.ContainsFunc(incidents, func(i Incident) bool { return i.Lasts() && i.isOutage() }) {
		return 0
	}
	for _, i := range incidents {
		if i.Lasts() && slices.Contains(i.Members, m.Name) {
			longest = max(longest, v.Now.Sub(i.Since()))
		}
	}
	return longest
}

// busyInterval is how soon to look while something is under way: seldom if a person, or a client, has to act first.
func (v *view) busyInterval() time.Duration {
	if v.waitsForClients() {
		return requeueBlocked
	}
	for _, m := range v.members {
		if !m.Pod.Problem.IsZero() || !m.Workload.Problem.IsZero() || m.problem.Reason == ReasonStorageClassMissing {
			return requeueBlocked
		}
	}
	return requeueBusy
}
