package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// When a new operator has seen enough of the members' disks, and of whom they reach.
const (
	disksKnownAfter = 6 * time.Minute
	peersKnownAfter = time.Minute
)

// passedLimits are the members that still serve, and may soon cease to.
func passedLimits(v *state.View) []reporting.Problem {
	var problems []reporting.Problem
	for _, m := range v.ClusterMembers {
		if reportsSlow(v, m) {
			problems = append(problems, reporting.Problem{Reason: v1alpha1.ReasonSlowDisk, Message: v.WithSlowWatchers(m, slowMessage(m))})
		}
	}
	return slices.DeleteFunc(append(problems, slowDisks(v), clockDiffers(v)), reporting.Problem.IsZero)
}

// reportsSlow reports whether a slow disk is the member's only problem. The restart that moves its clients is part of that incident.
func reportsSlow(v *state.View, m *state.MemberView) bool {
	return isSlow(m) && (m.Healthy || m == plan.RestartedFor(v, v1alpha1.ReasonMovingClients))
}

func isSlow(m *state.MemberView) bool {
	return m.Disk.State == state.DiskSlow || m.Disk.State == state.DiskRecovering && m.Pod.Excluded
}

// slowMessage describes a member whose disk is slower than the others', or was until recently.
func slowMessage(m *state.MemberView) string {
	if m.Disk.State == state.DiskRecovering {
		return fmt.Sprintf("the disk of member %s was slow; the member returns to the client Service when it has been fast for %s", m.Name, state.DiskRecovery)
	}
	message := fmt.Sprintf("the disk of member %s is slow: a write takes %s, and %s on the other members", m.Name, m.Disk.Latency, m.Disk.Usual)
	if m.Pod.Excluded {
		message += ", so it is out of the client Service"
	}
	return message + "; " + fasterDisk
}

// fasterDisk is what to do about a slow disk.
const fasterDisk = "check what else uses the disk, or choose a faster spec.storage.storageClassName"

// slowDisks names the members of whose writes one in a hundred was too slow, in the log or in the database. A member stays named until it has half as many slow
// writes: otherwise a disk that is about as slow as the limit would come and go with each reading.
func slowDisks(v *state.View) reporting.Problem {
	limit := v.Cluster.Spec.Limits.DiskLatency
	var named []string
	if before, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionDegraded); before.Reason == v1alpha1.ReasonSlowDisk {
		named = strings.FieldsFunc(before.Message, func(r rune) bool { return r == ' ' || r == ',' })
	}
	slow := func(m *state.MemberView, d state.Durations) bool {
		few, oneIn := uint64(5), uint64(100) // A few slow writes may have any cause.
		if slices.Contains(named, m.Name) {
			few, oneIn = few/2, oneIn*2
		}
		late := d.LongerThan(limit)
		return late >= few && late*oneIn >= d.Total()
	}
	var names []string
	for _, m := range v.ClusterMembers {
		if r := v.ReadingOf(m); r != nil && limit > 0 && !isSlow(m) && !m.Stalled() && (slow(m, r.Log) || slow(m, r.Database)) {
			names = append(names, m.Name)
		}
	}
	switch len(names) {
	case 0:
		return reporting.Problem{}
	case 1:
		return reporting.Problem{Reason: v1alpha1.ReasonSlowDisk, Message: fmt.Sprintf("the disk of member %s is slow: the p99 write latency exceeds %s, which can cause leader elections; "+fasterDisk, names[0], limit)}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonSlowDisk, Message: fmt.Sprintf("the disks of members %s are slow: the p99 write latency exceeds %s, which can cause leader elections; "+fasterDisk, state.Enumerate(names), limit)}
}

// tooEarly is whether a new operator cannot know yet that what was reported is over.
func tooEarly(v *state.View, before reporting.Condition) bool {
	watched := v.Now.Sub(v.WatchedSince)
	return before.Reason == v1alpha1.ReasonSlowDisk && watched < disksKnownAfter || before.Reason == v1alpha1.ReasonPeersCutOff && watched < peersKnownAfter
}

// clock is by how much a clock is ahead of the operator's, at least and at most.
type clock struct {
	of       string
	min, max time.Duration
}

// clockDiffers names the clocks that differ from most others, the operator's among them. A difference is reported until it is half of
// the limit, since etcd tells whole seconds.
func clockDiffers(v *state.View) reporting.Problem {
	limit := v.Cluster.Spec.Limits.ClockDifference
	if limit <= 0 {
		return reporting.Problem{}
	}
	tolerated := limit
	if before, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionDegraded); before.Reason == v1alpha1.ReasonClockDiffers {
		tolerated /= 2
	}
	clocks := []clock{{of: "the operator"}}
	for _, m := range v.ClusterMembers {
		if r := v.ReadingOf(m); r != nil {
			clocks = append(clocks, clock{"member " + m.Name, r.ClockAheadMin, r.ClockAheadMax})
		}
	}
	inOrder := slices.SortedStableFunc(slices.Values(clocks), func(a, b clock) int { return cmp.Compare(a.min+a.max, b.min+b.max) })
	usual := inOrder[(len(inOrder)-1)/2]
	var wrong []string
	for _, c := range clocks {
		switch {
		case c.min-usual.max > tolerated:
			wrong = append(wrong, fmt.Sprintf("the clock of %s is more than %s ahead of the others", c.of, limit))
		case usual.min-c.max > tolerated:
			wrong = append(wrong, fmt.Sprintf("the clock of %s is more than %s behind the others", c.of, limit))
		}
	}
	if len(wrong) == 0 {
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonClockDiffers, Message: strings.Join(wrong, "; ") + "; check NTP"}
}
