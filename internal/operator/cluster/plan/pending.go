package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
)

// Pending is a voluntary change that waits for another operation or for a rollout slot. Unlike a [Progress], it may last for days, and
// the operator treats the cluster as idle meanwhile.
type Pending struct {
	// Reason is empty if nothing is pending.
	Reason reporting.Reason
	// Members is the number of members to update or replace. It is 0 if only a CA rotation is pending.
	Members int
	// Startable reports whether the change would start if it had a slot. An unhealthy cluster does not get one, so it cannot block the others.
	Startable bool
}

// IsZero reports whether nothing is pending.
func (p Pending) IsZero() bool { return p.Reason == "" }

// updateWaits returns why an outdated member is not updated now. It is empty if the member may be updated.
func updateWaits(v *state.View, m *state.MemberView) reporting.Reason {
	switch {
	case needsRepair(v, m):
		return ""
	case resizable(v, m):
		return v.ResizesWait()
	}
	return v.Waits(state.VersionChange(m.Workload.Version, v.Cluster.Spec.FinalVersion))
}

// needsRepair reports whether a member does not work with its current revision, so that it gets the spec without waiting. A member that is only
// starting, or whose node is lost, keeps its revision: otherwise a node failure would carry a pending change into every cluster.
func needsRepair(v *state.View, m *state.MemberView) bool {
	failedRollout := v.Cluster.Recorded.RolloutPhase() == v1alpha1.RolloutActive && (!m.Serves || !m.Pod.Ready)
	return !m.Starting && (failedRollout || !m.Serves && !m.Node.Gone && v.UnhealthyFor(m) >= restartGracePeriod+v.LoadTime(m.Pod))
}

// pendingChange returns the change that waits.
func pendingChange(v *state.View) (p Pending) {
	_, voluntary := dueReplacements(v)
	outdated := outdatedMembers(v)
	for _, m := range v.ClusterMembers {
		var reason reporting.Reason
		switch spec := v.Cluster.Spec; {
		case slices.Contains(outdated, m):
			reason = updateWaits(v, m)
		case slices.ContainsFunc(voluntary, func(r Replacement) bool { return r.member == m }):
			reason = v.Waits(replacementOperation(v))
		case spec.PinnedFor != "" && spec.Version != spec.FinalVersion:
			reason = v.Waits(state.VersionChange(spec.Version, spec.FinalVersion))
		}
		if reason != "" {
			p.Reason, p.Members = reason, p.Members+1
		}
	}
	if p.IsZero() && tlsplan.RotationWaits(v) {
		p.Reason = v.Waits(operation.CARotation)
	}
	return p
}

// rolloutPhase returns the phase to report. An active rollout keeps its slot until all members are healthy and ready, so that a bad change stops
// after as many clusters as there are slots.
func rolloutPhase(v *state.View, p Plan) v1alpha1.RolloutPhase {
	active := v.Cluster.Recorded.RolloutPhase() == v1alpha1.RolloutActive
	recovered := v.Etcd.List.Known && !slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return !m.Healthy || !m.Pod.Ready || m.Leaves() })
	switch {
	case !v.Rollout.HasWindow && v.Rollout.Limit == 0, v.ClusterID == "", p.FixedPhase == v1alpha1.PhaseHibernated, p.FixedPhase == v1alpha1.PhaseDeleting:
		return ""
	case active && !recovered:
		return v1alpha1.RolloutActive
	case p.FixedPhase == v1alpha1.PhasePaused, p.gated && !active, p.Pending.Reason == v1alpha1.ReasonRestoreInFlight:
		return ""
	case p.Pending.Reason == v1alpha1.ReasonWaitingForWindow:
		return v1alpha1.RolloutWaitingForWindow
	case p.Pending.Reason == v1alpha1.ReasonWaitingForSlot:
		return v1alpha1.RolloutQueued
	case (active || v.ResizesWait() == "" && !p.Progress.IsZero()) && isChanging(v, p, active):
		return v1alpha1.RolloutActive
	}
	return ""
}

// isChanging reports whether a voluntary change is unfinished. An active one also covers the short steps between its restarts.
func isChanging(v *state.View, p Plan, active bool) bool {
	_, voluntary := dueReplacements(v)
	between := p.Progress.Reason == v1alpha1.ReasonRollingOut || p.Progress.Reason == v1alpha1.ReasonChangingCertificates && len(p.Actions) > 0
	return len(voluntary) > 0 || len(outdatedMembers(v)) > 0 || tlsplan.RotatesNow(v) || active && between
}
