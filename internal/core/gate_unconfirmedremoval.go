package core

import (
	"fmt"
	"slices"
	"strings"
)

// unconfirmedRemoval stops cleanup, scaling and restarts when etcd's member list has lost voters without the agreement of a majority. A member that
// starts with force-new-cluster lists only itself, and the others may have acknowledged writes that it lacks. Only the user can choose which data to
// continue with. The PVCs of both sides are marked as kept, so that neither choice deletes data.
func unconfirmedRemoval(v *view) (plan, bool) {
	dropped := v.droppedVoters()
	var keep []Action
	for _, m := range dropped {
		var volumes []Volume
		for _, volume := range m.Volumes {
			if v.holdsMemberData(volume) && !volume.Kept {
				volume.Kept = true
				volumes = append(volumes, volume)
			}
		}
		if len(volumes) > 0 {
			keep = append(keep, MarkVolumes{Member: m.Name, ClusterID: v.clusterID, Volumes: volumes})
		}
	}
	problem := v.unconfirmedRemovalProblem()
	switch {
	case !problem.IsZero():
		p := v.servesOn(problem)
		p.actions = slices.Concat(keep, v.markVolumes(), v.applyMembers(), p.actions)
		return p, true
	case len(keep) > 0:
		return plan{actions: keep, doing: Progress{Reason: ReasonCleaningUp, Activity: KeepingPVCs}}, true
	}
	return plan{}, false
}

// unconfirmedRemovalProblem reports the dropped voters until the user has named all of them in the replace-members annotation.
func (v *view) unconfirmedRemovalProblem() Problem {
	var names []string
	for _, m := range v.droppedVoters() {
		names = append(names, m.Name)
	}
	if !slices.ContainsFunc(names, func(name string) bool { return !slices.Contains(v.Cluster.Spec.Replace, name) }) {
		return Problem{}
	}
	return Problem{ReasonRemovalUnconfirmed, fmt.Sprintf(
		"etcd dropped %s from its member list without a majority, as force-new-cluster does; acknowledged writes may be missing. No data was deleted. "+
			"See docs/troubleshooting.md#members-were-dropped, or accept the loss: kubectl --namespace %s annotate --overwrite etcdcluster %s etcd.etcd.io/replace-members=%s",
		enumerate(names), v.Cluster.Namespace, v.Cluster.Name, strings.Join(names, ","))}
}

// droppedVoters returns the former voters that etcd no longer lists, if the listed voters are not a majority of both groups together. It relies on
// the PVCs instead of the status, which follows the member list. The operator's own removals do not add up, because [cleanUp] marks the PVCs of one
// removed member before the next member is removed.
func (v *view) droppedVoters() []*memberView {
	if !v.Etcd.List.Known || !v.foreignMember().IsZero() {
		return nil
	}
	var dropped []*memberView
	for _, m := range v.leftovers {
		recorded, _ := v.Cluster.Recorded.member(m.Name)
		inMemory := v.Cluster.Spec.InMemory && m.Workload.Exists() && m.Workload.Start == StartSealed
		if recorded.Role != RoleLearner && (inMemory || slices.ContainsFunc(m.Volumes, v.holdsMemberData)) {
			dropped = append(dropped, m)
		}
	}
	if v.voters() >= Quorum(v.voters()+len(dropped)) || len(dropped) == 1 && v.removesOneOfTwo() {
		return nil
	}
	return dropped
}

// holdsMemberData reports whether a PVC has this cluster's data and is not marked as removed.
func (v *view) holdsMemberData(volume Volume) bool {
	return volume.ClusterID == v.clusterID && !volume.Removed && !volume.Deleting
}

// removesOneOfTwo reports whether the operator began a removal that leaves one voter, which is not a majority of two. The spec may have changed since.
func (v *view) removesOneOfTwo() bool {
	before, _ := v.Cluster.Recorded.condition(Progressing)
	return v.Cluster.Spec.Size <= 1 || slices.Contains([]Reason{ReasonScalingIn, ReasonExchanging, ReasonReplacing, ReasonCleaningUp}, before.Reason)
}
