package state

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// waitReasons has the reason to report for each operation that [View.Waits] considers.
var waitReasons = [operation.Count]reporting.Reason{
	operation.Create:       v1alpha1.ReasonCreating,
	operation.Restore:      v1alpha1.ReasonRestoreInFlight,
	operation.Migration:    v1alpha1.ReasonMigrating,
	operation.Hibernation:  v1alpha1.ReasonWakingUp,
	operation.ClosedWindow: v1alpha1.ReasonWaitingForWindow,
}

// Waits returns why an operation may not take its next step. It is empty if it may. It considers the operations that
// hold the whole cluster; those that change one member at a time take turns in the order of the rules. An operation that
// would wait for a closed window also needs a rollout slot.
func (v *View) Waits(requested operation.Operation) reporting.Reason {
	return v.waits(requested, v.Rollout.WindowClosed)
}

// ResizesWait is the same for a rolling update that restarts nothing, and therefore needs a slot but no window.
func (v *View) ResizesWait() reporting.Reason { return v.waits(operation.RollingUpdate, false) }

func (v *View) waits(requested operation.Operation, windowClosed bool) reporting.Reason {
	if requested == operation.CARotation && slices.ContainsFunc(v.Planes, v.RotationIsUrgent) {
		return "" // No wait may outlast the certificates.
	}
	scheduled := (windowClosed || v.Rollout.NoSlot) && !v.isUrgent(requested)
	waking := v.Waking() && slices.ContainsFunc(v.ClusterMembers, func(m *MemberView) bool { return m.Starting })
	decision := operation.Set(0).
		With(operation.Create, v.ClusterID == "").
		With(operation.Restore, v.Cluster.Spec.PinnedFor != "").
		With(operation.Migration, v.Migrating()).
		With(operation.Hibernation, waking).
		With(operation.ClosedWindow, scheduled && windowClosed).
		Decide(requested)
	switch {
	case !decision.Proceeds():
		return waitReasons[decision.Cause]
	case scheduled && v.Rollout.NoSlot && operation.During(operation.ClosedWindow, requested) == operation.Waits:
		return v1alpha1.ReasonWaitingForSlot
	}
	return ""
}

// isUrgent reports whether an operation waits neither for the window nor for a slot. An emergency makes only the
// operation urgent that ends it.
func (v *View) isUrgent(requested operation.Operation) bool {
	restarts := requested == operation.RollingUpdate || requested == operation.Upgrade || requested == operation.Downgrade
	mixedTokens := v.Rollout.MixedTokenKeys || v.Auth.Tokens.CurrentAccepted && v.Auth.Tokens.EarlierAccepted
	started := v.isBetweenMinors() || v.followsUpgradeBackup()
	return v.Rollout.Immediate || v.ClusterID == "" || v.Migrating() || restarts && (started || mixedTokens)
}

// followsUpgradeBackup reports whether a change of the minor version is between the start of its backup and its first
// restart. It continues if the window closes, because the backup could otherwise use up every window.
func (v *View) followsUpgradeBackup() bool {
	backup, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionBackedUpForUpgrade)
	wanted := MinorOf(v.Cluster.Spec.Version)
	prepared := func(m *MemberView) bool {
		return m.Serves && MinorOf(m.Workload.Version) == wanted && MinorOf(m.Status.Version) != wanted &&
			m.Pod.MemberHash != m.Workload.MemberHash
	}
	return v.FinalBackup.Wanted && (backup.Status == reporting.Unknown ||
		slices.ContainsFunc(v.ClusterMembers, prepared))
}

// VersionChange returns the operation that brings a member from one version to another.
func VersionChange(from, to string) operation.Operation {
	switch {
	case IsLaterMinor(to, from):
		return operation.Upgrade
	case IsLaterMinor(from, to):
		return operation.Downgrade
	}
	return operation.RollingUpdate
}

// HeldBy says that an EtcdRestore holds the members of a cluster, and what to do about it.
func HeldBy(name string) string {
	return fmt.Sprintf("EtcdRestore %s is in progress: wait for it to finish, or roll it back", name)
}
