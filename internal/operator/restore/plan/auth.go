package plan

// recordAuth records how agents adapt the restored data to authentication. The decision is stored before the first volume is written,
// so that all members get the same data even if the operator is upgraded during the restore.
func (o Observation) recordAuth(r *Report) {
	r.DropsRemovedUsers = true
	if o.Cluster.SimpleTokens {
		r.RaftIndex = max(o.Recorded.RaftIndex, o.unseenIndex(r.RaisedTo))
	}
}

// unseenIndex is a raft index above the one in any simple token that the cluster has issued. Like a raised revision, it is the time in
// microseconds, or the raised revision if that is ahead of the clock.
func (o Observation) unseenIndex(raisedRevision int64) int64 {
	return max(o.Now.UnixMicro(), raisedRevision)
}

// rollBackIndex is the raft index for the earlier data in a rollback, or 0 to leave it unchanged. It is needed if the restored cluster may
// have issued tokens with a raised index, and possible only for members that were frozen and have a snapshot.
func (o Observation) rollBackIndex() int64 {
	if o.Recorded.RaftIndex == 0 || !o.served() || o.Recorded.EarlierRevision == 0 {
		return 0
	}
	return o.unseenIndex(o.rollBackRevision())
}
