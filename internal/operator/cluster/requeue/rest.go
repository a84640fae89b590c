package requeue

import (
	"reflect"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// expiresSoon is whether a certificate of the cluster does.
func expiresSoon(v *state.View) bool {
	return slices.ContainsFunc(v.Planes, func(p state.Plane) bool { return !p.Expires.IsZero() && p.Expires.Sub(v.Now) < expiryHorizon })
}

// RestsAmong is for how long a cluster rests at most if the operator has so many. chance, a random number from 0 to 1, makes that up to half as long again, or as short:
// if a thousand clusters were made at the same time, the operator would otherwise look at all of them at the same time, again and again.
func (d Need) RestsAmong(clusters int, chance float64) time.Duration {
	if d.RestsFor < longIdle {
		return d.RestsFor
	}
	usual := fullReconcile.For(clusters)
	return max(d.RestsFor, time.Duration(float64(usual)*(0.5+chance)))
}

// AsksAmong is how soon the members of a settled cluster are asked again if the operator has so many. It is 0 if there is nobody to ask.
func (d Need) AsksAmong(clusters int, quiet bool) time.Duration {
	if d.RequeueAfter == 0 {
		return 0
	}
	every := statusQuery.For(clusters)
	if quiet && d.RestsFor >= longIdle {
		every *= 2 // Each query takes a TLS handshake.
	}
	return max(d.RequeueAfter, every)
}

// Rest is what the operator remembers of a cluster that has settled, see [Need.RestsFor].
type Rest struct {
	// Since is since when nothing has happened to it, and LookedAt when all of it was looked at last.
	Since, LookedAt time.Time
	// AtMost is for how long it rests at most.
	AtMost time.Duration
	// Until, if set, is when it ends at the latest.
	Until time.Time
	// FleetSize is the number of clusters that the operator manages.
	FleetSize int
	// Statuses are what the members said then.
	Statuses []state.MemberStatus
}

// IsLong is whether a cluster rests for long. One that looks after users, say, is looked at again within half a minute.
func (r Rest) IsLong() bool { return r.AtMost >= longIdle }

// WasQuiet is whether no client has written to a cluster since the last look, by what its members say at the next one.
func (r Rest) WasQuiet(statuses []state.MemberStatus) bool {
	return !slices.ContainsFunc(r.Statuses, func(before state.MemberStatus) bool {
		return slices.ContainsFunc(statuses, func(s state.MemberStatus) bool { return s.Revision != before.Revision })
	})
}

// Asks are the members that are asked while the cluster rests if there are many clusters, as they were then: the leader alone, if it rests for long. The leader has
// all alarms, and stops leading when the majority is lost. Readiness probes tell of the others, and Kubernetes of nodes that are lost.
func (r Rest) Asks() []state.MemberStatus {
	leader := slices.IndexFunc(r.Statuses, func(s state.MemberStatus) bool { return s.Answered && s.ID == s.LeaderID })
	if leader < 0 || !r.IsLong() {
		return r.Statuses
	}
	return r.Statuses[leader : leader+1]
}

// Lasts is whether there is nothing to decide anew, by what the members say at a moment. The longer nothing has happened, the longer that is so: whoever
// has just changed something may change more. With many clusters each of these rests is longer, too, or the operator would look at new ones most of the time.
func (r Rest) Lasts(now time.Time, statuses []state.MemberStatus) bool {
	times := max(int(r.AtMost/longIdle), 1)
	age, longest := now.Sub(r.LookedAt), min(max(r.LookedAt.Sub(r.Since), settled)*time.Duration(times), r.AtMost)
	if age < 0 || age > longest || !r.Until.IsZero() && !now.Before(r.Until) || len(statuses) != len(r.Statuses) || !(state.Etcd{Statuses: statuses}).Agrees() {
		return false
	}
	written := false
	for i, s := range statuses {
		before := r.Statuses[i]
		if s.DBSizeInUse > before.DBSizeInUse/10*11+1<<20 {
			return false // At this rate the database may soon be full.
		}
		written = written || s.Revision != before.Revision || s.DBSize != before.DBSize
		if !saysLike(s, before) {
			return false
		}
	}
	return !written || age < Figures.For(r.FleetSize)
}

// saysLike reports whether a member's status is unchanged, apart from the fields that change with every write.
func saysLike(s, before state.MemberStatus) bool {
	s.DBSize, s.DBSizeInUse, s.Revision, s.Behind, s.RaftApplied = before.DBSize, before.DBSizeInUse, before.Revision, before.Behind, before.RaftApplied
	return reflect.DeepEqual(s, before)
}

// restsFor is for how long a cluster rests with which nothing is left to do, and nothing is wrong: whoever has mended that, in a Secret or in etcd's member
// list, waits until it is seen.
func restsFor(v *state.View, p plan.Plan, wrong bool) time.Duration {
	stopped := p.FixedPhase == v1alpha1.PhaseHibernated && len(v.Etcd.Statuses) == 0
	serves := p.FixedPhase == "" && v.Etcd.List.Known && v.Etcd.Agrees() && !v.Etcd.Doubtful && interval(v, p) == settled &&
		!slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return !m.Healthy || m.Pod.Unready.Cause != "" })
	switch {
	case len(p.Actions) > 0, !p.Blocked.IsZero(), len(v.Etcd.Disconnected) > 0, wrong, !stopped && !serves:
		return 0
	case v.Cluster.Recorded.Auth != nil, serves && expiresSoon(v):
		return shortIdle
	}
	return longIdle
}
