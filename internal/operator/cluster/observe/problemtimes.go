package observe

import (
	"cmp"
	"maps"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// podProblemOf is what may be wrong with a member's pod, or with its node.
type podProblemOf struct {
	member string
	reason reporting.Reason
}

// timePods adds the durations that Kubernetes does not record. now and steady are the start of the observation.
func (mem *memory) timePods(o *state.Observation, now, steady time.Time) {
	mem.timeProblems(o.Members, now, steady)
	mem.timeStarts(o.Members, o.Now)
	mem.timeLoads(o.Members, steady)
	mem.timeDrains(o.Members, time.Now())
}

// timeProblems works out since when pods have had their problems. Between two tries of a container there may seem to be none, or another one, so that
// only a pod that is ready has got over them. Kubernetes says since when a node is gone. If that is yet to come, another clock has written it, or this one was set
// back: then it is since the operator first saw it. steady is the same moment as now, by a clock that does not jump.
func (mem *memory) timeProblems(members []state.Member, now, steady time.Time) {
	waiting, gone := map[string]bool{}, map[string]bool{}
	for i := range members {
		waiting[members[i].Name], gone[members[i].Name] = !members[i].Pod.Ready, members[i].Node.Gone
	}
	seen := maps.Clone(mem.problems)
	maps.DeleteFunc(seen, func(p podProblemOf, _ time.Time) bool {
		return !waiting[p.member] || p.reason == v1alpha1.ReasonNodeGone && !gone[p.member]
	})
	firstSeen := func(member string, reason reporting.Reason) time.Time {
		problem := podProblemOf{member, reason}
		if seen == nil {
			seen = map[podProblemOf]time.Time{}
		}
		if _, is := seen[problem]; !is {
			seen[problem] = steady
		}
		return now.Add(-steady.Sub(seen[problem])).Round(time.Second)
	}
	for i := range members {
		m := &members[i]
		if !m.Pod.Problem.IsZero() && !m.Pod.Ready {
			m.Pod.ProblemSince = firstSeen(m.Name, m.Pod.Problem.Reason)
		}
		if m.Node.Gone {
			if first := firstSeen(m.Name, v1alpha1.ReasonNodeGone); m.Node.Since.After(now) {
				m.Node.Since = first
			}
		}
	}
	mem.problems = seen
}

// timeDrains sets how long each pod has been draining, by a clock that does not jump.
func (mem *memory) timeDrains(members []state.Member, steady time.Time) {
	since := map[string]time.Time{}
	for i := range members {
		if pod := &members[i].Pod; pod.Draining {
			since[pod.UID] = cmp.Or(mem.drainingSince[pod.UID], steady)
			pod.DrainingFor = steady.Sub(since[pod.UID])
		}
	}
	mem.drainingSince = since
}

// timeStarts sets when the pods that were observed while they started have passed their startup probe. Kubernetes does not record that.
func (mem *memory) timeStarts(members []state.Member, now time.Time) {
	loadedAt := map[string]time.Time{}
	for i := range members {
		m := &members[i]
		if at, watched := mem.loadedAt[m.Name]; !m.Pod.Started {
			loadedAt[m.Name] = time.Time{}
		} else if watched && !at.After(now) { // The clock may have been set back.
			m.Pod.LoadedAt = cmp.Or(at, now)
			loadedAt[m.Name] = m.Pod.LoadedAt
		}
	}
	mem.loadedAt = loadedAt
}
