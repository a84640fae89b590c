package observe

import (
	"maps"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// repetitions finds the work on the whole database that etcd repeats without making progress.
type repetitions struct {
	// last are the previous metrics of each member.
	last map[string]etcd.ProcessMetrics
	// mayRehash reports that a follower may lack the hash of the leader's last compaction. rehashing are the followers that have therefore hashed
	// their database since the previous reading.
	mayRehash bool
	rehashing []string
	// snapshots counts the snapshots for each member ID since all members were last in sync.
	snapshots map[string]uint64
}

// add compares a reading of the members' metrics with the previous one.
func (r *repetitions) add(read map[string]etcd.Metrics, o *state.Observation) {
	r.findRehashing(read, o)
	if r.last == nil {
		r.last = map[string]etcd.ProcessMetrics{}
	}
	for name := range read {
		now := read[name].Process
		if before, known := r.last[name]; known && before.StartTime == now.StartTime {
			r.countSnapshots(before, now)
		}
		r.last[name] = now
	}
	if len(o.Members) > 0 { // An idle cluster is observed without them.
		maps.DeleteFunc(r.last, func(name string, _ etcd.ProcessMetrics) bool {
			return !slices.ContainsFunc(o.Members, func(m state.Member) bool { return m.Name == name })
		})
	}
}

func (r *repetitions) countSnapshots(before, now etcd.ProcessMetrics) {
	for id, sent := range now.SnapshotsSent {
		if sent > before.SnapshotsSent[id] {
			r.snapshots = maps.Clone(r.snapshots) // Earlier observations share it.
			if r.snapshots == nil {
				r.snapshots = map[string]uint64{}
			}
			r.snapshots[id] += sent - before.SnapshotsSent[id]
		}
	}
}

// findRehashing looks for followers that have started after the leader's last compaction, or during it. Other checks that hash the database, such
// as etcd's initial one, involve the leader too.
func (r *repetitions) findRehashing(read map[string]etcd.Metrics, o *state.Observation) {
	r.mayRehash, r.rehashing = false, nil
	for leader := range read {
		leads := read[leader].Process
		if !leads.Leads || leads.Compactions == 0 || !o.Etcd.IsLarge() {
			continue
		}
		for _, name := range slices.Sorted(maps.Keys(read)) {
			follower := read[name].Process
			if follower.StartTime <= leads.StartTime || follower.Compactions > 1 {
				continue
			}
			if r.mayRehash = true; r.hasHashed(name, follower, o) && leads.FullHashes == r.last[leader].FullHashes {
				r.rehashing = append(r.rehashing, name)
			}
		}
	}
}

// hasHashed reports whether a member has hashed its database since the previous reading, apart from its initial corruption check.
func (r *repetitions) hasHashed(name string, now etcd.ProcessMetrics, o *state.Observation) bool {
	before, known := r.last[name]
	switch {
	case !known:
		return false
	case before.StartTime == now.StartTime:
		return now.FullHashes > before.FullHashes
	case slices.ContainsFunc(o.Members, func(m state.Member) bool { return m.Name == name && m.Pod.InitialCheckOff }):
		return now.FullHashes > 0
	}
	return now.FullHashes > 1
}
