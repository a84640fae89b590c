package etcd

// ProcessMetrics count the work on the whole database that a member has done since its process started.
type ProcessMetrics struct {
	Leads bool
	// Compactions counts the completed compactions, and FullHashes the hashes that had to read the whole database.
	Compactions, FullHashes uint64
	// SnapshotsSent counts the snapshots that it has sent, by the ID of the receiver.
	SnapshotsSent map[string]uint64
}

func (m *ProcessMetrics) add(name, label string, value func() float64) {
	switch name {
	case "etcd_server_is_leader":
		m.Leads = value() > 0
	case "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds_count":
		m.Compactions = uint64(value())
	case "etcd_mvcc_hash_rev_duration_seconds_count":
		m.FullHashes = uint64(value())
	case "etcd_network_snapshot_send_success":
		if m.SnapshotsSent == nil {
			m.SnapshotsSent = map[string]uint64{}
		}
		m.SnapshotsSent[label] = uint64(value())
	}
}
