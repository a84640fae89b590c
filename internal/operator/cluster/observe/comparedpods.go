package observe

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// ComparedPods are the pods of the members in a comparison, by member, as they were when it started.
type ComparedPods map[string]state.Pod

// PodsOf returns the current pods of some members.
func PodsOf(o state.Observation, members []string) ComparedPods {
	pods := ComparedPods{}
	for i := range o.Members {
		if m := &o.Members[i]; slices.Contains(members, m.Name) {
			pods[m.Name] = m.Pod
		}
	}
	return pods
}

// evicted returns a member whose pod has been deleted since, or "".
func (c ComparedPods) evicted(o state.Observation) string {
	return c.find(o, func(before, now state.Pod) bool {
		return now.UID != before.UID || (now.Deleting && !before.Deleting)
	})
}

// stopped returns a member whose etcd process has exited since, or "".
func (c ComparedPods) stopped(o state.Observation) string {
	return c.find(o, func(before, now state.Pod) bool {
		return now.Restarts != before.Restarts || (before.Running && !now.Running)
	})
}

func (c ComparedPods) find(o state.Observation, changed func(before, now state.Pod) bool) string {
	for member, before := range c {
		if changed(before, PodsOf(o, []string{member})[member]) {
			return member
		}
	}
	return ""
}
