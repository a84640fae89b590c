package observe

import (
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func processOf(started int64, compactions, hashes uint64) process {
	return process{ProcessMetrics: etcd.ProcessMetrics{Compactions: compactions, FullHashes: hashes}, container: container{started: time.Unix(started, 0)}}
}

// read adds a reading of the members a, b and so on, of which a is the leader.
func (r *repetitions) read(size int64, processes ...process) {
	var members []state.Member
	metrics := map[string]etcd.Metrics{}
	for i, p := range processes {
		m := state.Member{Name: string(rune('a' + i))}
		m.Pod.RunningSince, m.Pod.InitialCheckOff, p.Leads = p.started, p.initialCheckOff, i == 0
		members, metrics[m.Name] = append(members, m), etcd.Metrics{Process: p.ProcessMetrics}
	}
	r.recordStarts(members)
	r.recordStarts(nil) // The reading may come while the cluster is idle.
	r.add(metrics, state.Etcd{Statuses: []state.MemberStatus{{DBSize: size}}}.IsLarge())
}

func TestRepetitions_FindsRehashing(t *testing.T) {
	leader, old, restarted, hashed := processOf(10, 3, 0), processOf(5, 3, 0), processOf(20, 0, 0), processOf(20, 0, 1)
	unchecked := hashed
	unchecked.initialCheckOff = true
	for name, test := range map[string]struct {
		before, leader, follower process
		size                     int64
		want                     string
	}{
		"restarted after the compaction":     {restarted, leader, hashed, 1 << 30, "b"},
		"restarted during the compaction":    {restarted, leader, processOf(20, 1, 1), 1 << 30, "b"},
		"hashed before its first reading":    {old, leader, unchecked, 1 << 30, "b"},
		"only its initial check":             {old, leader, hashed, 1 << 30, ""},
		"the leader has compared it already": {restarted, leader, restarted, 1 << 30, ""},
		"the leader has hashed too":          {restarted, processOf(10, 3, 1), hashed, 1 << 30, ""},
		"the leader has not compacted":       {restarted, processOf(10, 0, 0), hashed, 1 << 30, ""},
		"older than the leader":              {old, leader, processOf(5, 1, 1), 1 << 30, ""},
		"a small database":                   {restarted, leader, hashed, 1 << 20, ""},
	} {
		var r repetitions
		r.read(test.size, leader, test.before)
		if r.read(test.size, test.leader, test.follower); r.rehashing != test.want {
			t.Errorf("%s: got %q, want %q", name, r.rehashing, test.want)
		}
	}
}

// The result lasts until the next reading, so two followers would pass the leadership back and forth.
func TestRepetitions_NamesOnlyTheFollowerThatStartedLast(t *testing.T) {
	var r repetitions
	for hashes := range uint64(2) {
		r.read(1<<30, processOf(10, 1, 0), processOf(20, 0, hashes), processOf(40, 0, hashes), processOf(30, 0, hashes))
	}
	if r.rehashing != "c" {
		t.Errorf("got %q, want c", r.rehashing)
	}
}

func TestRepetitions_CountsOnlyNewSnapshots(t *testing.T) {
	var r repetitions
	for i, step := range []struct {
		started    int64
		sent, want uint64
	}{{10, 5, 0}, {10, 6, 1}, {10, 8, 3}, {20, 0, 3}, {20, 1, 4}} {
		leader := processOf(step.started, 0, 0)
		leader.SnapshotsSent = map[string]uint64{"id": step.sent}
		if r.read(0, leader); r.snapshots["id"] != step.want {
			t.Errorf("reading %d: got %d snapshots, want %d", i, r.snapshots["id"], step.want)
		}
	}
}
