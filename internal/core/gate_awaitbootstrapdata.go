package core

import "slices"

// awaitBootstrapData: a cluster that begins with the data of a backup is never founded. Until a restore has put that data on its volumes,
// only the objects that members will need are made.
func awaitBootstrapData(v *view) (plan, bool) {
	if !v.awaitsData() {
		return plan{}, false
	}
	written, shut := certificates(v)
	if shut {
		return written, true
	}
	doing := Progress{Reason: ReasonRestoring, Activity: AwaitingBootstrapData, Name: v.Cluster.Spec.Bootstrap, Cause: v.Cluster.ActiveRestore.Message}
	return plan{
		fixedPhase: PhaseRestoring, actions: append(written.actions, v.applyObjects()...),
		doing: doing, blocked: v.Cluster.ActiveRestore.problem(),
	}, true
}

// awaitsData is whether the cluster waits for the data of a backup. The restore says in the EtcdCluster when all data is there, and no member
// is made before; volumes that it has filled so far do not count. If volumes of an earlier EtcdCluster exist, their data is used and the
// backup is ignored.
func (o Observation) awaitsData() bool {
	if o.Cluster.Spec.Bootstrap == "" || o.Cluster.Recorded.ClusterID != "" {
		return false
	}
	return o.Cluster.Restored == Unsettled || !slices.ContainsFunc(o.Members, func(m Member) bool {
		return m.Workload.Exists() || slices.ContainsFunc(m.Volumes, func(volume Volume) bool { return volume.FoundedBy != o.Cluster.UID })
	})
}
