package state

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// IsLarge reports whether a database file is so large that hashing or copying it takes noticeable time.
func (e Etcd) IsLarge() bool {
	return slices.ContainsFunc(e.Statuses, func(s MemberStatus) bool { return s.DBSize > task.MostHashed })
}

// RepeatsSnapshots reports whether a member keeps receiving snapshots without catching up. A second one can still be the last.
func (v *View) RepeatsSnapshots(m *MemberView) bool {
	return m.Listed != nil && v.Etcd.Snapshots[m.Listed.ID] > 2 && !m.CaughtUp && m.Pod.Running && (m.Serves || IsStartupReason(m.Problem.Reason))
}
