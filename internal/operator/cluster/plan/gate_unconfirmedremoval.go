package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// unconfirmedRemoval stops cleanup, scaling and restarts when etcd's member list has lost voters without the agreement of a majority. A member that
// starts with force-new-cluster lists only itself, and the others may have acknowledged writes that it lacks. Only the user can choose which data to
// continue with. The PVCs of both sides are marked as kept, so that neither choice deletes data.
func unconfirmedRemoval(v *state.View) (Plan, bool) {
	dropped := droppedVoters(v)
	var keep []state.Action
	for _, m := range dropped {
		var volumes []state.Volume
		for _, volume := range m.Volumes {
			if holdsMemberData(v, volume) && !volume.Kept {
				volume.Kept = true
				volumes = append(volumes, volume)
			}
		}
		if len(volumes) > 0 {
			keep = append(keep, MarkVolumes{Member: m.Name, ClusterID: v.ClusterID, Volumes: volumes})
		}
	}
	problem := UnconfirmedRemovalProblem(v)
	switch {
	case !problem.IsZero():
		p := servesOn(v, problem)
		p.Actions = slices.Concat(keep, applyMembers(v), p.Actions)
		return p, true
	case len(keep) > 0:
		return Plan{Actions: keep, Progress: Progress{Reason: v1alpha1.ReasonCleaningUp, Activity: KeepingPVCs}}, true
	}
	return Plan{}, false
}

// UnconfirmedRemovalProblem reports the dropped voters until the user has named all of them in the replace-members annotation.
func UnconfirmedRemovalProblem(v *state.View) reporting.Problem {
	var names []string
	for _, m := range droppedVoters(v) {
		names = append(names, m.Name)
	}
	if !slices.ContainsFunc(names, func(name string) bool { return !slices.Contains(v.Cluster.Spec.Replace, name) }) {
		return reporting.Problem{}
	}
	return reporting.Problem{Reason: v1alpha1.ReasonRemovalUnconfirmed, Message: fmt.Sprintf(
		"etcd dropped %s from its member list without a majority, as force-new-cluster does; acknowledged writes may be missing. No data was deleted. "+
			"See docs/troubleshooting.md#members-were-dropped, or accept the loss: %s",
		state.Enumerate(names), v.Commands().Annotate(v1alpha1.AnnotationReplaceMembers, strings.Join(names, ",")))}
}

// droppedVoters returns the former voters that etcd no longer lists, if the listed voters are not a majority of both groups together. It relies on
// the PVCs instead of the status, which follows the member list. [cleanupBlocksRemoval] keeps the operator's own removals from adding up.
func droppedVoters(v *state.View) []*state.MemberView {
	dropped := formerVoters(v)
	if v.Voters() >= state.Quorum(v.Voters()+len(dropped)) || len(dropped) == 1 && removesOneOfTwo(v) {
		return nil
	}
	return dropped
}

// cleanupBlocksRemoval delays a removal that [droppedVoters] would take for force-new-cluster, because the cleanup of earlier
// removals has failed. A corrupt member does not wait, because its alarm blocks all writes.
func cleanupBlocksRemoval(v *state.View, m *state.MemberView) Blocker {
	former, staying := formerVoters(v), v.Voters()-1
	dropped := len(former)
	if hasVoterData(v, m) {
		dropped++
	}
	if len(former) == 0 || v.IsCorrupt(m) || staying >= state.Quorum(staying+dropped) {
		return Blocker{}
	}
	return Blocker{Reason: CleanupPending, Member: former[0].Name}
}

// formerVoters returns the voters that etcd no longer lists, until [cleanUp] has recorded their removal.
func formerVoters(v *state.View) []*state.MemberView {
	if !v.Etcd.List.Known || !ForeignMember(v).IsZero() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(v.Leftovers), func(m *state.MemberView) bool { return !hasVoterData(v, m) })
}

// hasVoterData reports whether a member may have writes that it acknowledged as a voter.
func hasVoterData(v *state.View, m *state.MemberView) bool {
	recorded, _ := v.Cluster.Recorded.Member(m.Name)
	inMemory := v.Cluster.Spec.InMemory && m.Workload.Exists() && m.Workload.Start == state.StartSealed
	onDisk := slices.ContainsFunc(m.Volumes, func(volume state.Volume) bool { return holdsMemberData(v, volume) })
	return recorded.Role != state.RoleLearner && (inMemory || onDisk)
}

// holdsMemberData reports whether a PVC has this cluster's data and is not marked as removed.
func holdsMemberData(v *state.View, volume state.Volume) bool {
	return volume.ClusterID == v.ClusterID && !volume.Removed && !volume.Deleting
}

// removesOneOfTwo reports whether the operator began a removal that leaves one voter, which is not a majority of two. The spec may have changed since.
func removesOneOfTwo(v *state.View) bool {
	before, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionProgressing)
	return v.Cluster.Spec.Size <= 1 || v.Migrating() ||
		slices.Contains([]reporting.Reason{v1alpha1.ReasonScalingIn, v1alpha1.ReasonExchangingMember, v1alpha1.ReasonReplacingMember, v1alpha1.ReasonCleaningUp}, before.Reason)
}
