package observe

import (
	"maps"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// repetitions finds the work on the whole database that etcd repeats without making progress.
type repetitions struct {
	// last is the previous reading of each member.
	last       map[string]process
	containers map[string]container
	// mayRehash reports that a follower may lack the hash of the leader's last compaction. rehashing is a follower that has therefore hashed
	// its database since the previous reading.
	mayRehash bool
	rehashing string
	// snapshots counts the snapshots for each member ID since all members were last in sync.
	snapshots map[string]uint64
}

// process is a reading of a member's metrics, with its container.
type process struct {
	etcd.ProcessMetrics
	container
}

type container struct {
	started         time.Time
	initialCheckOff bool
}

// recordStarts remembers the members' containers, because an idle cluster is observed without them.
func (r *repetitions) recordStarts(members []state.Member) {
	if len(members) == 0 {
		return
	}
	r.containers = map[string]container{}
	for i := range members {
		r.containers[members[i].Name] = container{members[i].Pod.RunningSince, members[i].Pod.InitialCheckOff}
	}
}

// add compares a reading of the members' metrics with the previous one.
func (r *repetitions) add(read map[string]etcd.Metrics, large bool) {
	now := map[string]process{}
	for name := range read {
		now[name] = process{read[name].Process, r.containers[name]}
		if before, known := r.last[name]; known && before.started.Equal(now[name].started) {
			r.countSnapshots(before.SnapshotsSent, now[name].SnapshotsSent)
		}
	}
	if r.mayRehash, r.rehashing = false, ""; large {
		r.findRehashing(now)
	}
	for name, before := range r.last { // A member that is restarting has no reading.
		_, isRead := now[name]
		if _, exists := r.containers[name]; exists && !isRead {
			now[name] = before
		}
	}
	r.last = now
}

func (r *repetitions) countSnapshots(before, now map[string]uint64) {
	for id, sent := range now {
		if sent > before[id] {
			counts := map[string]uint64{}
			maps.Copy(counts, r.snapshots) // Earlier observations share that map.
			counts[id] += sent - before[id]
			r.snapshots = counts
		}
	}
}

// findRehashing looks for followers that have started after the leader's last compaction, or during it. Other checks that hash the database, such
// as etcd's initial one, involve the leader too.
func (r *repetitions) findRehashing(now map[string]process) {
	for name, leader := range now {
		if !leader.Leads || leader.Compactions == 0 {
			continue
		}
		leaderHashed := leader.FullHashes != r.last[name].FullHashes
		for _, member := range slices.Sorted(maps.Keys(now)) {
			follower := now[member]
			if !follower.started.After(leader.started) || follower.Compactions > 1 {
				continue
			}
			if r.mayRehash = true; !leaderHashed && r.hasHashed(member, follower) && follower.started.After(now[r.rehashing].started) {
				r.rehashing = member
			}
		}
	}
}

// hasHashed reports whether a member has hashed its database since the previous reading, apart from its initial corruption check.
func (r *repetitions) hasHashed(member string, now process) bool {
	switch before, known := r.last[member]; {
	case !known:
		return false
	case before.started.Equal(now.started):
		return now.FullHashes > before.FullHashes
	case now.initialCheckOff:
		return now.FullHashes > 0
	}
	return now.FullHashes > 1
}
