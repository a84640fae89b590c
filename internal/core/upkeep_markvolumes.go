package core

// markVolumes records on the claims whose data they hold, the version that their member runs, how members talk to each other, whether they
// outlive the EtcdCluster, and whether people are to look into their data. If the status is lost, nothing else is: no cluster is founded over
// claims that are marked, and their members start with a version that knows their data, and listen where the others look for them.
func (v *view) markVolumes() []Action {
	var actions []Action
	for _, m := range v.members {
		if unmarked := v.unmarked(m); len(unmarked) > 0 {
			actions = append(actions, MarkVolumes{Member: m.Name, ClusterID: v.clusterID, Volumes: unmarked})
		}
	}
	return actions
}

// unmarked are the volumes of a member that may be marked and are not yet as they should be, with the cluster's ID.
func (v *view) unmarked(m *memberView) []Volume {
	ran := v.seenRunning(m)
	var unmarked []Volume
	for _, volume := range m.Volumes {
		version, since, peers := volume.Version, volume.Since36, volume.Peers
		if ran {
			// The member list is known then, and so is how all of its members are listed.
			peers = v.Cluster.Spec.Peers
		}
		if ran && len(appendVersion(nil, m.status.Version)) > 0 {
			version, since = m.status.Version, v.since36(m, volume)
		}
		kept := v.keeps(m, volume)
		asWanted := volume.Version == version && volume.Since36 == since && volume.Peers == peers && volume.Kept == kept
		if !v.markable(volume, ran || m.hasOtherData()) || v.isMarkedFully(volume) && asWanted {
			continue
		}
		volume.ClusterID, volume.Version, volume.Since36, volume.Peers, volume.Kept = v.clusterID, version, since, peers, kept
		unmarked = append(unmarked, volume)
	}
	return unmarked
}

// keeps is whether a volume is to stay if its member is removed, whatever the spec says: its data differs from the others', and people may want to
// know why. The operator records that before it removes the member: afterwards nothing tells it any more.
func (v *view) keeps(m *memberView, volume Volume) bool {
	differs := m.listed != nil && !m.listed.Learner && (v.isCorrupt(m) || m.problem.Reason == ReasonDataDiffers)
	return differs || m.hasOtherData() || volume.Kept && !m.healthy || !v.unconfirmedRemovalProblem().IsZero()
}

// seenRunning is whether etcd lists the member as started, or it is a learner with all data, and the member itself says that it is
// part of the cluster. Its volumes hold the cluster's data then.
func (v *view) seenRunning(m *memberView) bool {
	return (m.listedStarted() || m.isCaughtUpLearner()) && m.status.Answered && m.status.ClusterID == v.clusterID
}

// markable is whether a volume may be marked, given whether its member was seen running.
func (v *view) markable(volume Volume, ran bool) bool {
	switch {
	case volume.Deleting, !volume.Bound:
		return false
	case volume.lacksClusterID() && !ran:
		// A claim whose member has not run yet is left alone: its provisioner may be at work on it, and there is
		// nothing to lose.
		return false
	case !volume.lacksClusterID() && volume.ClusterID != v.clusterID, volume.willBeDeleted(v.Cluster.UID) && !ran:
		// A volume with other data, or one that is deleted with an earlier cluster, is not ours to mark.
		return false
	}
	return true
}

// isMarkedFully is whether everything is recorded on a volume that may be marked: whose data it holds, whether it outlives
// the EtcdCluster, and that it is this EtcdCluster's, which may have taken it over from an earlier one, and nobody else's.
func (v *view) isMarkedFully(volume Volume) bool {
	return !volume.lacksClusterID() && volume.Retained == volume.WantRetained && volume.OwnerUID == v.Cluster.UID && !volume.Claimable
}
