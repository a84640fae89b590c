package plan

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// stopRehashing transfers the leadership to a follower that hashes its whole database every minute. etcd keeps the hash of a compaction only in
// memory, and a leader requests it until all members have responded with the same one (CompactHashCheck in server/etcdserver/corrupt.go). A member
// that has restarted since never does. As the leader, it has no hash to compare until the next compaction.
//
// Another compaction would end the requests too, but would discard history that the retention or the archive still needs.
func stopRehashing(v *state.View, p *Plan) bool {
	leader, m := v.Leader(), v.ByName[v.Etcd.Rehashing]
	if m == nil || leader == nil || m == leader || !isVoter(m) || m.Disk.State >= state.DiskRecovering || m.Node.Draining || len(waitsForNodes(v)) > 0 || doubtsData(v) {
		return false
	}
	moveLeaderTo(p, leader, m)
	p.Progress.Activity = StoppingRehashing
	return true
}
