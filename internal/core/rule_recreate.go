package core

import "slices"

// recreate: a member that waits for volumes as they should not be is deleted and made again. None of its claims ever had a
// volume behind it, so there is nothing to lose; a claim cannot be changed.
func recreate(v *view, p *plan) bool {
	for _, m := range v.members {
		if !m.waitsForOtherStorage(v.Cluster.Spec.StorageHash) || !v.neverRan(m) {
			continue
		}
		doing := Progress{Reason: ReasonRecreating, Activity: RecreatingMember, Member: m.Name}
		if v.deletes(p, RecreateMember{Member: m.Name, WorkloadUID: m.Workload.UID, Volumes: m.Volumes}, doing) {
			return true
		}
	}
	return false
}

// waitsForOtherStorage is whether the member waits for other volumes than are wanted.
func (m *memberView) waitsForOtherStorage(want string) bool {
	if !m.Workload.Exists() || m.Workload.Stopped {
		return false
	}
	return m.Workload.StorageHash != want || slices.ContainsFunc(m.Volumes, func(v Volume) bool {
		return !v.Bound && !v.Deleting && v.StorageHash != want
	})
}

// neverRan is whether a member is certain to have never had a volume. Without claims there is nothing to tell from, but that
// no pod was ever made.
func (v *view) neverRan(m *memberView) bool {
	ran := m.hasVolume() || m.Pod.Running || m.Workload.Start == StartSealed || m.marked() || m.listedStarted()
	unclear := len(m.Volumes) == 0 && (v.Cluster.Spec.InMemory || m.Pod.Exists)
	return !ran && !unclear
}
