package state

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

// RolloutPolicy decides when voluntary changes may restart or replace members. With the zero value, they never wait.
type RolloutPolicy struct {
	// HasWindow reports whether the cluster has a maintenance window. While that is closed, OpensAt is its next start, or zero if it is invalid.
	HasWindow, WindowClosed bool
	OpensAt                 time.Time
	// Limit is the operator's number of rollout slots, and NoSlot reports that this cluster holds none of them.
	Limit  int
	NoSlot bool
	// Immediate reports that the user has started the change.
	Immediate bool
	// MixedTokenKeys reports that members have different JWT signing keys, and therefore reject each other's tokens.
	MixedTokenKeys bool
}

// IsOutOfSpace reports whether a database has reached its quota, or is about to.
func (v *View) IsOutOfSpace() bool {
	space, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionSpaceAvailable)
	// The smallest volumes and memory limits have this reason even with an empty database.
	permanent := space.Reason == v1alpha1.ReasonVolumeTooSmall && (sizing.For(v.Cluster.Spec.Maintenance.Volumes).TooSmall() || !v.MemoryTooSmall().IsZero())
	return v.RaisedAlarm() == AlarmNoSpace || space.Status == reporting.False && !permanent
}

// isBetweenMinors reports whether a change of the minor version has to finish. etcd supports mixed minors only during an upgrade, and no member can
// join during a downgrade.
func (v *View) isBetweenMinors() bool {
	minors := map[string]bool{}
	for _, m := range v.ClusterMembers {
		if !v.AnswersForUs(m) {
			continue
		}
		if m.Status.DowngradeTarget != "" {
			return true
		}
		minors[MinorOf(m.Status.Version)] = true
	}
	return len(minors) > 1
}

// MustLeave reports whether a member is replaced regardless of its health: the user has named it, or its node is being drained.
func (v *View) MustLeave(m *MemberView) bool {
	return m.Node.Draining || slices.Contains(v.Cluster.Spec.Replace, m.Name)
}
