package observe

import (
	"maps"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// slowWatchersTTL is how long a reading of slow watchers is reported if the member's metrics cannot be read again.
const slowWatchersTTL = 90 * time.Second

// slowWatchers has the time of each member's last reading, if that reading had slow watchers.
type slowWatchers map[string]time.Time

func (s slowWatchers) add(read map[string]etcd.Metrics, now time.Time) {
	for name, metrics := range read {
		if delete(s, name); metrics.SlowWatchers > 0 {
			s[name] = now
		}
	}
}

// members drops the readings that have expired or are from an earlier process, and returns the remaining members.
func (s slowWatchers) members(o state.Observation) []string {
	maps.DeleteFunc(s, func(name string, at time.Time) bool {
		restarted := func(m state.Member) bool { return m.Name == name && (!m.Pod.Running || m.Pod.RunningSince.After(at)) }
		return o.Now.Sub(at).Abs() > slowWatchersTTL || slices.ContainsFunc(o.Members, restarted)
	})
	return slices.SortedFunc(maps.Keys(s), state.CompareNames)
}
