package plan

import (
	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// markVolumes records on the claims whose data they hold, the version that their member runs, how members talk to each other, whether they
// outlive the EtcdCluster, and whether people are to look into their data. If the status is lost, nothing else is: no cluster is founded over
// claims that are marked, and their members start with a version that knows their data, and listen where the others look for them.
func markVolumes(v *state.View) []state.Action {
	var actions []state.Action
	for _, m := range v.ClusterMembers {
		if unmarked := unmarked(v, m); len(unmarked) > 0 {
			actions = append(actions, MarkVolumes{Member: m.Name, ClusterID: v.ClusterID, Volumes: unmarked})
		}
	}
	return actions
}

// unmarked are the volumes of a member that may be marked and are not yet as they should be, with the cluster's ID.
func unmarked(v *state.View, m *state.MemberView) []state.Volume {
	ran := seenRunning(v, m)
	var unmarked []state.Volume
	for _, volume := range m.Volumes {
		version, since, peers := volume.Version, volume.Since36, volume.Peers
		if ran {
			// The member list is known then, and so is how all of its members are listed.
			peers = v.Cluster.Spec.Peers
		}
		if ran && len(state.AppendVersion(nil, m.Status.Version)) > 0 {
			version, since = m.Status.Version, since36(v, m, volume)
		}
		kept := keeps(v, m, volume)
		asWanted := volume.Version == version && volume.Since36 == since && volume.Peers == peers && volume.Kept == kept
		if !markable(v, volume, ran || hasOtherData(m)) || isMarkedFully(v, volume) && asWanted {
			continue
		}
		volume.ClusterID, volume.Version, volume.Since36, volume.Peers, volume.Kept = v.ClusterID, version, since, peers, kept
		unmarked = append(unmarked, volume)
	}
	return unmarked
}

// keeps is whether a volume is to stay if its member is removed, whatever the spec says: its data differs from the others', and people may want to
// know why. The operator records that before it removes the member: afterwards nothing tells it any more.
func keeps(v *state.View, m *state.MemberView, volume state.Volume) bool {
	differs := m.Listed != nil && !m.Listed.Learner && (v.IsCorrupt(m) || m.Problem.Reason == v1alpha1.ReasonDataDiffers)
	return differs || hasOtherData(m) || volume.Kept && !m.Healthy || !UnconfirmedRemovalProblem(v).IsZero()
}

// seenRunning is whether etcd lists the member as started, or it is a learner with all data, and the member itself says that it is
// part of the cluster. Its volumes hold the cluster's data then.
func seenRunning(v *state.View, m *state.MemberView) bool {
	return (m.ListedStarted() || isCaughtUpLearner(m)) && m.Status.Answered && m.Status.ClusterID == v.ClusterID
}

// markable is whether a volume may be marked, given whether its member was seen running.
func markable(v *state.View, volume state.Volume, ran bool) bool {
	switch {
	case volume.Deleting, !volume.Bound:
		return false
	case volume.LacksClusterID() && !ran:
		// A claim whose member has not run yet is left alone: its provisioner may be at work on it, and there is
		// nothing to lose.
		return false
	case !volume.LacksClusterID() && volume.ClusterID != v.ClusterID, volume.WillBeDeleted(v.Cluster.UID) && !ran:
		// A volume with other data, or one that is deleted with an earlier cluster, is not ours to mark.
		return false
	}
	return true
}

// isMarkedFully is whether everything is recorded on a volume that may be marked: whose data it holds, whether it outlives
// the EtcdCluster, and that it is this EtcdCluster's, which may have taken it over from an earlier one, and nobody else's.
func isMarkedFully(v *state.View, volume state.Volume) bool {
	return !volume.LacksClusterID() && volume.Retained == volume.WantRetained && volume.OwnerUID == v.Cluster.UID && !volume.Claimable && !volume.StaleRecord
}
