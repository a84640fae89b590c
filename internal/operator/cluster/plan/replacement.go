package plan

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Replacement is a member that is to be replaced by a new one although it may serve, and why.
type Replacement struct {
	member *state.MemberView
	why    string
}

// Replacements are the members that cannot become what is asked of them: those whose volumes cannot be changed in
// place, those that would lose their data by a restart, and those that the user named.
// While voluntary changes wait, a replacement that has added its new member is finished, and no other one starts.
func Replacements(v *state.View) []Replacement {
	all, voluntary := dueReplacements(v)
	started := len(all) == len(voluntary) && len(v.Etcd.List.Members) > v.Cluster.Spec.Size
	if len(voluntary) == 0 || started || v.Waits(replacementOperation(v)) == "" && !specIsRejected(v) {
		return all
	}
	return slices.DeleteFunc(all, func(r Replacement) bool { return isVoluntary(v, r.member) })
}

// replacementOperation returns the operation that voluntary replacements belong to. They are how in-memory members are updated.
func replacementOperation(v *state.View) operation.Operation {
	if v.Cluster.Spec.InMemory {
		return operation.RollingUpdate
	}
	return operation.StorageMove
}

// isVoluntary reports whether the replacement of a member can wait. It cannot if the user has requested it, if it is how the member gets an
// urgent change, or if a database that is filling up gets a larger volume by it.
func isVoluntary(v *state.View, m *state.MemberView) bool {
	grows := slices.ContainsFunc(sizedVolumes(v, m), func(volume state.Volume) bool { return volume.Size < volume.WantedSize && !volume.Expandable })
	needsSpace := grows && v.IsOutOfSpace() && v.Waits(operation.StorageMove) != v1alpha1.ReasonRestoreInFlight
	heals := slowForTooLong(v, m) && v.Waits(operation.StorageMove) != v1alpha1.ReasonRestoreInFlight
	return !v.MustLeave(m) && !heals && !needsSpace && (!v.Cluster.Spec.InMemory || urgentCause(v, m) == "")
}

// dueReplacements returns all replacements that are due, and the voluntary ones among them.
func dueReplacements(v *state.View) (all, voluntary []Replacement) {
	for _, m := range v.ClusterMembers {
		if m.Listed == nil {
			continue
		}
		if why := exchangeReason(v, m); why != "" {
			if all = append(all, Replacement{m, why}); isVoluntary(v, m) {
				voluntary = append(voluntary, Replacement{m, why})
			}
		}
	}
	return all, voluntary
}

func exchangeReason(v *state.View, m *state.MemberView) string {
	if slices.Contains(v.Cluster.Spec.Replace, m.Name) {
		return "its replacement was requested"
	}
	if m.Node.Draining {
		return fmt.Sprintf("its node %s is being drained", m.Node.Name)
	}
	if slowForTooLong(v, m) {
		return "its disk has been slow for longer than spec.healing.memberUnhealthyAfter"
	}
	if slices.ContainsFunc(sizedVolumes(v, m), func(volume state.Volume) bool {
		return !ShrinkRefused(m.Name, volume, m.Status.DBSize, v.Cluster.Spec.Maintenance.Volumes).IsZero()
	}) {
		// The database would not fit on the smaller volume of a new member.
		return ""
	}
	if v.Cluster.Spec.InMemory && m.Workload.Exists() && m.Outdated(v.Cluster.Spec.MemberHash) && !resizable(v, m) && !runsLaterMinor(v, m) {
		return "it stores its data in memory and would lose it in a restart"
	}
	for _, volume := range sizedVolumes(v, m) {
		if volume.Mismatch != "" && !volume.Deleting {
			return volume.Mismatch
		}
	}
	return ""
}

// sizedVolumes returns a member's PVCs, or its volume in memory if the spec asks for another size. The size of an emptyDir cannot change in place.
func sizedVolumes(v *state.View, m *state.MemberView) []state.Volume {
	has, wanted := m.Pod.MemorySize, v.Cluster.Spec.MemorySize
	// A member that was created for this spec may have another size from an admission policy, which its replacement would get too.
	if has == 0 || has == wanted || m.Workload.StorageHash == v.Cluster.Spec.StorageHash {
		return m.Volumes
	}
	return []state.Volume{{Size: has, WantedSize: wanted, Mismatch: fmt.Sprintf("its in-memory volume has %d MiB, but spec.storage.size is %d MiB", has>>20, wanted>>20)}}
}

// mustExchange is whether a member is replaced by a new one instead of being restarted. If the minor changes, it is restarted first all the same, unless that
// would lose its data, which is in memory, or leave it without a node that reaches its volume. It may not answer for a moment, or its process may end and come
// back: with the new template it never would.
func mustExchange(v *state.View, m *state.MemberView) bool {
	if v.Cluster.Spec.InMemory {
		return (m.Serves || v.HasRun(m)) && !resizable(v, m)
	}
	if outOfReach(m) {
		return true
	}
	return m.Serves && exchangeReason(v, m) != "" && state.MinorOf(m.Status.Version) == state.MinorOf(v.Cluster.Spec.Version)
}

// outOfReach is whether the next pod of a member finds no node that reaches its volumes.
func outOfReach(m *state.MemberView) bool {
	return slices.ContainsFunc(m.Volumes, func(volume state.Volume) bool { return volume.OutOfReach != "" && !volume.Deleting })
}

// targetSize is the number of members to have now: while members that serve are exchanged, one more than the spec asks for, so
// that the data is never on fewer.
func targetSize(v *state.View) int {
	if v.Migrating() {
		return len(v.Source) + membersToJoin(v)
	}
	target := v.Cluster.Spec.Size
	if len(Replacements(v)) > 0 {
		target++
	}
	return target
}

// nextToExchange is the next member to exchange. One whose pod is overdue comes first: it may stop at any moment. Then come those that a drain waits for.
func nextToExchange(exchanges []Replacement) Replacement {
	if i := slices.IndexFunc(exchanges, func(e Replacement) bool { return e.member.Pod.Overdue }); i >= 0 {
		return exchanges[i]
	}
	if draining := slices.DeleteFunc(slices.Clone(exchanges), func(e Replacement) bool { return !e.member.Node.Draining }); len(draining) > 0 {
		exchanges = draining
	}
	for _, e := range exchanges {
		if !e.member.Leads {
			return e
		}
	}
	return exchanges[0]
}

// departing returns the members that the scheduler should ignore when it places a new one: the member that it replaces, and removed members whose pods
// still exist. Otherwise their nodes look as occupied as the others, and the new member may share a node or a zone with a member that stays.
func departing(v *state.View, joining *state.MemberView) []string {
	var names []string
	for _, m := range v.Leftovers {
		if m.Pod.Exists {
			names = append(names, m.Name)
		}
	}
	if others := slices.DeleteFunc(Replacements(v), func(e Replacement) bool { return e.member == joining }); len(others) > 0 {
		names = append(names, nextToExchange(others).member.Name)
	}
	slices.SortFunc(names, state.CompareNames)
	return names
}

// hangsAndMustLeave reports whether a voter that has to be replaced is connected to the leader, but does not serve. It may still
// hold a copy of the data, so its replacement is added first.
func hangsAndMustLeave(v *state.View, m *state.MemberView) bool {
	return v.MustLeave(m) && isVoter(m) && !m.Serves && v.UnhealthyFor(m) >= silentGracePeriod && (Answers(m) || v.TakesPart(m))
}

// withoutHanging omits the blockers that only the replacement of a hanging member can resolve.
func withoutHanging(v *state.View, blockers []Blocker) []Blocker {
	return slices.DeleteFunc(slices.Clone(blockers), func(b Blocker) bool {
		return b.Reason == MemberUnhealthy && hangsAndMustLeave(v, v.ByName[b.Member])
	})
}
