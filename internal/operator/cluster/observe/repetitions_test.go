package observe

import (
	"slices"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func readingOf(leader, follower etcd.ProcessMetrics) map[string]etcd.Metrics {
	leader.Leads = true
	return map[string]etcd.Metrics{"leader": {Process: leader}, "follower": {Process: follower}}
}

func TestRepetitions_FindsRehashing(t *testing.T) {
	type process = etcd.ProcessMetrics
	leader, restarted := process{StartTime: 10, Compactions: 3}, process{StartTime: 20}
	for name, test := range map[string]struct {
		before, leader, follower process
		small, checkOff, want    bool
	}{
		"restarted after the compaction":     {before: restarted, leader: leader, follower: process{StartTime: 20, FullHashes: 1}, want: true},
		"restarted during the compaction":    {before: restarted, leader: leader, follower: process{StartTime: 20, Compactions: 1, FullHashes: 1}, want: true},
		"hashed before its first reading":    {before: process{StartTime: 5}, leader: leader, follower: process{StartTime: 20, FullHashes: 1}, checkOff: true, want: true},
		"only its initial check":             {before: process{StartTime: 5}, leader: leader, follower: process{StartTime: 20, FullHashes: 1}},
		"the leader has compared it already": {before: restarted, leader: leader, follower: restarted},
		"the leader has hashed too":          {before: restarted, leader: process{StartTime: 10, Compactions: 3, FullHashes: 1}, follower: process{StartTime: 20, FullHashes: 1}},
		"the leader has not compacted":       {before: restarted, leader: process{StartTime: 10}, follower: process{StartTime: 20, FullHashes: 1}},
		"older than the leader":              {before: process{StartTime: 5}, leader: leader, follower: process{StartTime: 5, FullHashes: 1}},
		"a small database":                   {before: restarted, leader: leader, follower: process{StartTime: 20, FullHashes: 1}, small: true},
	} {
		o := &state.Observation{Members: []state.Member{{Name: "leader"}, {Name: "follower"}}}
		if o.Members[1].Pod.InitialCheckOff = test.checkOff; !test.small {
			o.Etcd.Statuses = []state.MemberStatus{{DBSize: 1 << 30}}
		}
		var r repetitions
		r.add(readingOf(leader, test.before), o)
		if r.add(readingOf(test.leader, test.follower), o); slices.Equal(r.rehashing, []string{"follower"}) != test.want {
			t.Errorf("%s: got %q, want the follower: %t", name, r.rehashing, test.want)
		}
	}
}

func TestRepetitions_CountsOnlyNewSnapshots(t *testing.T) {
	var r repetitions
	for i, step := range []struct {
		start      float64
		sent, want uint64
	}{{10, 5, 0}, {10, 6, 1}, {10, 8, 3}, {20, 0, 3}, {20, 1, 4}} {
		r.add(readingOf(etcd.ProcessMetrics{StartTime: step.start, SnapshotsSent: map[string]uint64{"a": step.sent}}, etcd.ProcessMetrics{}), &state.Observation{})
		if r.snapshots["a"] != step.want {
			t.Errorf("reading %d: got %d snapshots, want %d", i, r.snapshots["a"], step.want)
		}
	}
}
