package state

import "slices"

// Unsettled stands on claims instead of an ID while a restore replaces the data of their volumes: these hold a mix of old and new data then.
// An EtcdCluster that is made again meanwhile touches none of them.
const Unsettled = "unsettled"

// LacksClusterID is whether the claim does not say whose data it has.
func (v Volume) LacksClusterID() bool { return v.ClusterID == "" || v.ClusterID == Unsettled }

// Marked is whether the cluster's ID is recorded on every volume of the member: it has run as part of it.
func (m *MemberView) Marked() bool {
	for _, volume := range m.Volumes {
		if volume.LacksClusterID() {
			return false
		}
	}
	return len(m.Volumes) > 0
}

// LeftBehind is whether a restore has left a member behind that etcd lists: one that was rolled back without the volumes of all members.
func (v *View) LeftBehind(m *MemberView) bool { return v.Cluster.Restored != "" && m.removed() }

// markedClusterID is the cluster ID that all marked volumes agree on, or nothing.
func (o Observation) markedClusterID() string {
	id := ""
	started := slices.ContainsFunc(o.Members, func(m Member) bool { return m.Workload.Exists() })
	for _, m := range o.Members {
		for _, volume := range m.Volumes {
			if !started && volume.Unlabeled {
				return "" // The user has bound retained PVs again, and has yet to identify this one.
			}
			if volume.ClusterID == "" || volume.Removed || volume.CopyOf != "" || volume.WillBeDeleted(o.Cluster.UID) {
				continue
			}
			if volume.ClusterID == Unsettled || id != "" && id != volume.ClusterID {
				return ""
			}
			id = volume.ClusterID
		}
	}
	return id
}

// HasVolume is whether the member ever had a volume: then it may have run.
func (m *MemberView) HasVolume() bool { return slices.ContainsFunc(m.Volumes, Volume.MayHoldData) }

// MayHoldData is whether there may be data on the volume, or will be before a member runs on it.
func (v Volume) MayHoldData() bool { return v.Bound || v.HasSource }
