package core

// cleanUp deletes what Kubernetes still has of members that etcd does not list any more. First their claims are marked, so that no member ever
// runs on them again; then their StatefulSets go; then the claims, unless they are to be kept. As long as a restore may be rolled back, all
// claims stay, since the data that the cluster had before may be on them.
func cleanUp(v *view, p *plan) bool {
	for _, m := range v.leftovers {
		var next Action
		var unretired, doomed []Volume
		for _, volume := range m.Volumes {
			switch {
			case volume.Deleting:
			case !volume.Removed && (v.ours(volume) || volume.ClusterID == v.clusterID):
				unretired = append(unretired, volume)
			case !volume.Removed && v.madeBesideOurs(volume):
				volume.OwnerUID = v.Cluster.UID
				unretired = append(unretired, volume)
			case volume.Removed && v.ours(volume) && !volume.Kept && !v.Cluster.Spec.KeepRemovedVolumes && v.Cluster.Spec.PinnedFor == "":
				doomed = append(doomed, volume)
			}
		}
		switch {
		case v.leader() == nil || !v.foreignMember().IsZero():
			// The member in etcd's list that the operator does not know might be this one.
			return false
		case len(unretired) > 0:
			next = RetireVolumes{Member: m.Name, Volumes: unretired, Via: v.leader().Name}
		case m.Workload.Exists():
			next = DeleteMember{Member: m.Name, WorkloadUID: m.Workload.UID, Via: v.leader().Name}
		case len(doomed) > 0 && !m.Pod.Exists:
			next = DeleteVolumes{Member: m.Name, Volumes: doomed, Via: v.leader().Name}
		default:
			continue
		}
		if v.deletes(p, next, Progress{Reason: ReasonCleaningUp, Activity: CleaningUp, Member: m.Name}) {
			return true
		}
	}
	return false
}
