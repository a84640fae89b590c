package core

import (
	"fmt"
	"slices"
)

// exchange is a member that is to be replaced by a new one although it may serve, and why.
type exchange struct {
	member *memberView
	why    string
}

// exchanges are the members that cannot become what is asked of them: those whose volumes cannot be changed in
// place, those that would lose their data by a restart, and those that the user named.
func (v *view) exchanges() []exchange {
	var found []exchange
	for _, m := range v.members {
		if m.listed == nil {
			continue
		}
		if why := v.exchangeReason(m); why != "" {
			found = append(found, exchange{m, why})
		}
	}
	return found
}

func (v *view) exchangeReason(m *memberView) string {
	if slices.Contains(v.Cluster.Spec.Replace, m.Name) {
		return "its replacement was asked for"
	}
	if slices.ContainsFunc(v.sizedVolumes(m), func(volume Volume) bool { return !ShrinkRefused(m.Name, volume, m.status.DBSize).IsZero() }) {
		// The database would not fit on the smaller volume of a new member.
		return ""
	}
	if v.Cluster.Spec.InMemory && m.Workload.Exists() && m.outdated(v.Cluster.Spec.MemberHash) && !v.resizable(m) && !v.runsLaterMinor(m) {
		return "it keeps its data in memory and would lose it by a restart"
	}
	for _, volume := range v.sizedVolumes(m) {
		if volume.Mismatch != "" && !volume.Deleting {
			return volume.Mismatch
		}
	}
	return ""
}

// sizedVolumes returns a member's PVCs, or its volume in memory if the spec asks for another size. The size of an emptyDir cannot change in place.
func (v *view) sizedVolumes(m *memberView) []Volume {
	has, wanted := m.Pod.MemorySize, v.Cluster.Spec.MemorySize
	// A member that was created for this spec may have another size from an admission policy, which its replacement would get too.
	if has == 0 || has == wanted || m.Workload.StorageHash == v.Cluster.Spec.StorageHash {
		return m.Volumes
	}
	return []Volume{{Size: has, WantedSize: wanted, Mismatch: fmt.Sprintf("its volume in memory has %d MiB, and spec.storage.size is %d MiB", has>>20, wanted>>20)}}
}

// mustExchange is whether a member is replaced by a new one instead of being restarted. If the minor changes, it is restarted first all the same, unless that
// would lose its data, which is in memory, or leave it without a node that reaches its volume. It may not answer for a moment, or its process may end and come
// back: with the new template it never would.
func (v *view) mustExchange(m *memberView) bool {
	if v.Cluster.Spec.InMemory {
		return (m.serves || v.hasRun(m)) && !v.resizable(m)
	}
	if m.outOfReach() {
		return true
	}
	return m.serves && v.exchangeReason(m) != "" && minorOf(m.status.Version) == minorOf(v.Cluster.Spec.Version)
}

// outOfReach is whether the next pod of a member finds no node that reaches its volumes.
func (m *memberView) outOfReach() bool {
	return slices.ContainsFunc(m.Volumes, func(volume Volume) bool { return volume.OutOfReach != "" && !volume.Deleting })
}

// targetSize is the number of members to have now: while members that serve are exchanged, one more than the spec asks for, so
// that the data is never on fewer.
func (v *view) targetSize() int {
	target := v.Cluster.Spec.Size
	if len(v.exchanges()) > 0 {
		target++
	}
	return target
}

// nextToExchange is the next member to exchange. One whose pod is overdue comes first: it may stop at any moment.
func (v *view) nextToExchange(exchanges []exchange) *memberView {
	if i := slices.IndexFunc(exchanges, func(e exchange) bool { return e.member.Pod.Overdue }); i >= 0 {
		return exchanges[i].member
	}
	for _, e := range exchanges {
		if !e.member.leads {
			return e.member
		}
	}
	return exchanges[0].member
}
