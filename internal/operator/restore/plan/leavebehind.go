package plan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Place is what is known of the node of a member's pod, and of the nodes that its volumes can be reached from.
type Place struct {
	// Lost says why nobody can reach its volumes; empty if they can be reached, or nobody knows.
	Lost string
	// Silent is a node that does not answer, so that nobody knows whether the member's etcd runs there, or what its volumes have; empty if all answer.
	Silent string
	// Adrift is whether its etcd may still run, although Kubernetes forgets its pod: its node does not exist, or is said to be out of service.
	Adrift bool
	// Overdue is whether its pod was to have stopped by now.
	Overdue bool
	// Removed is whether it is no member any more, by what its claims say.
	Removed bool
	// Doomed is whether a claim of its is being deleted, and its pod is there: Kubernetes deletes the volume as soon as that has stopped.
	Doomed bool
}

// divide tells the members that the cluster goes on with from those that it leaves behind. If it would leave all of them behind, it begins with a new
// one, which is given the data of a backup.
func (o Observation) divide(r *Report) {
	r.Members, r.LeftBehind, r.NewMember = nil, nil, ""
	for _, member := range o.Cluster.Members {
		if o.isGivenUp(member) && !o.isLost(member) {
			r.LeftBehind = append(r.LeftBehind, member)
		} else {
			r.Members = append(r.Members, member)
		}
	}
	if len(r.Members) == 0 && o.Survivor == nil && o.Cluster.NewName != "" {
		r.NewMember, r.Members = o.Cluster.NewName, []string{o.Cluster.NewName}
	}
}

// isGivenUp is whether the cluster goes on without a member: its volumes are out of reach for certain, or somebody says so.
func (o Observation) isGivenUp(member string) bool {
	return o.Places[member].Lost != "" || slices.Contains(o.LeaveBehind, member)
}

// namesLast is for how long DNS servers may remember the name of a pod that is gone: 30 seconds by default, and some more until they hear of it.
const namesLast = 35 * time.Second

// mayBeBack is whether members that are left behind may still run. When their nodes are back, they run on until these stop them. As long as their names lead to
// them, they could find each other, elect a leader, and serve beside the new cluster.
func (o Observation) mayBeBack(leftBehind []string) bool {
	return slices.ContainsFunc(leftBehind, func(member string) bool { return o.Places[member].Adrift || slices.Contains(o.LeaveBehind, member) })
}

// abandonPods has the pods forgotten of members that are left behind, or were removed before, if their nodes have not stopped them. Without its pod a member
// has no DNS name, by which the others would find it, and no Service leads to it. Its node stops it when it is back.
func (o Observation) abandonPods(d *Decision) {
	for _, member := range slices.SortedFunc(maps.Keys(o.Places), state.CompareNames) {
		place := o.Places[member]
		if given := slices.Contains(o.LeaveBehind, member) || place.Lost != "" && place.Silent == ""; place.Overdue && (place.Removed || given || o.isLost(member)) {
			d.Actions = append(d.Actions, AbandonPod{member})
		}
	}
}

// doesWithout is whether agents of a kind have nothing to do on the volumes of a member. Data that nobody can reach need not be deleted. But without its
// earlier data a member may be missed, so a rollback skips it only if it is lost, or the user says so.
func (o Observation) doesWithout(kind Kind, member string) bool {
	return slices.Contains(o.LeaveBehind, member) || o.isLost(member) || kind == Confirm && o.Places[member].Lost != ""
}

// missedBack says which members would be missed if the cluster was given back what it had: nobody can reach their volumes, or these go with their pods. It is
// empty if all can be given that back, or done without.
func (o Observation) missedBack() string {
	for _, member := range o.Recorded.Members {
		why := o.outOfReach(RollBack, member)
		if why == "" && o.Places[member].Doomed {
			why = "its PVCs are terminating, so its previous data will be deleted when its pod stops; list the member in spec.leaveBehind to roll back without it"
		}
		if why != "" && !o.doesWithout(RollBack, member) && !o.Claims[member].Missing {
			return fmt.Sprintf("%s: %s", member, why)
		}
	}
	return ""
}

// outOfReach says why an agent cannot get to the volumes of a member, and what to do; empty if that is not known.
func (o Observation) outOfReach(kind Kind, member string) string {
	place := o.Places[member]
	why := place.Lost
	if silent := cmp.Or(place.Silent, o.lostOn(member)); silent != "" {
		why = fmt.Sprintf("node %s is unreachable", silent)
	}
	without := map[Kind]string{RollBack: "roll back without it", Confirm: "leave its previous data in place"}[kind]
	if why == "" || without == "" {
		return ""
	}
	return why + "; recover the node, or list the member in spec.leaveBehind to " + without
}
