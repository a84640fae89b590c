package observe

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// lastEntry is the highest applied index of a cluster, and when it was first observed.
type lastEntry struct {
	index  uint64
	seenAt time.Time
}

// idleFor returns how long that index has been unchanged. steady is the time of a monotonic clock.
func (l *lastEntry) idleFor(o state.Observation, steady time.Time) time.Duration {
	var index uint64
	for _, s := range slices.Concat(o.Etcd.Statuses, o.Migration.Statuses) {
		if s.ClusterID == o.Etcd.List.ClusterID {
			index = max(index, s.RaftApplied)
		}
	}
	if index != l.index || index == 0 {
		*l = lastEntry{index: index, seenAt: steady}
	}
	return steady.Sub(l.seenAt)
}
