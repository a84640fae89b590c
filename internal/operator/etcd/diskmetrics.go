package etcd

import (
	"time"
)

// DiskMetrics show how fast a member writes, and whether it makes progress. A write that has not completed is in none of them.
type DiskMetrics struct {
	// Fsyncs are the writes of the WAL, and Commits those of the database.
	Fsyncs, Commits Writes
	// Applied is the last raft index that the member has applied, and Pending the number of its proposals that wait.
	Applied, Pending uint64
	HasLeader        bool
	Learner          bool
	// Busy reports that it is defragmenting, or receiving a snapshot.
	Busy bool
}

// Writes are a number of writes and their total time.
type Writes struct {
	Count uint64
	Took  time.Duration
}

// Mean returns the mean latency, or 0 without writes.
func (w Writes) Mean() time.Duration {
	return time.Duration(float64(w.Took) / float64(max(w.Count, 1)))
}

func (w Writes) since(before Writes) Writes {
	return Writes{w.Count - min(before.Count, w.Count), max(w.Took-before.Took, 0)}
}

// Since returns the metrics with the counters reduced to what has happened since an earlier reading.
func (m DiskMetrics) Since(before DiskMetrics) DiskMetrics {
	m.Fsyncs, m.Commits, m.Applied = m.Fsyncs.since(before.Fsyncs), m.Commits.since(before.Commits), m.Applied-min(before.Applied, m.Applied)
	m.HasLeader, m.Busy = m.HasLeader && before.HasLeader, m.Busy || before.Busy
	return m
}

// ResetSince reports whether a counter has decreased. A restart resets the number of writes, and a restore also the raft index.
func (m DiskMetrics) ResetSince(before DiskMetrics) bool {
	return m.Fsyncs.Count < before.Fsyncs.Count || m.Applied < before.Applied
}

func (m *DiskMetrics) add(name string, value func() float64) {
	switch name {
	case "etcd_disk_wal_fsync_duration_seconds_count":
		m.Fsyncs.Count = uint64(value())
	case "etcd_disk_wal_fsync_duration_seconds_sum":
		m.Fsyncs.Took = time.Duration(value() * float64(time.Second))
	case "etcd_disk_backend_commit_duration_seconds_count":
		m.Commits.Count = uint64(value())
	case "etcd_disk_backend_commit_duration_seconds_sum":
		m.Commits.Took = time.Duration(value() * float64(time.Second))
	case "etcd_server_proposals_applied_total":
		m.Applied = uint64(value())
	case "etcd_server_proposals_pending":
		m.Pending = uint64(value())
	case "etcd_server_has_leader":
		m.HasLeader = value() > 0
	case "etcd_server_is_learner":
		m.Learner = value() > 0
	case "etcd_disk_defrag_inflight", "etcd_server_snapshot_apply_in_progress_total", "etcd_network_snapshot_receive_inflights_total":
		m.Busy = m.Busy || value() > 0
	}
}
