package report

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
)

// readiness follows from the other conditions of a report.
func readiness(v *state.View, r state.Report, p plan.Plan) []reporting.Condition {
	available, _ := r.Condition(v1alpha1.ConditionAvailable)
	degraded, _ := r.Condition(v1alpha1.ConditionDegraded)
	progress := progressForReadiness(r, p.Pending, degraded)
	ready, stalled := progress, false
	ready.Status = reporting.False
	degradedFor := min(v.Now.Sub(degraded.LastTransitionTime.Time), unreadyFor(v)) // With a slow disk it may have been degraded for days, and ready.
	switch {
	case progress.Reason == v1alpha1.ReasonDeleting:
	case degraded.Status == reporting.True && !IsWarning(degraded.Reason):
		needsUser := needsPerson(available, progress, degraded) || slices.ContainsFunc(v.ClusterMembers, v.JoinNeedsUser)
		stalled = stalls(v, degraded, needsUser, degradedFor)
		if progress.Status == reporting.True && !stalled {
			break
		}
		if ready = degraded; available.Reason == v1alpha1.ReasonQuorumLost {
			ready = available // It says who is missing, and the ways out.
		}
		if ready.Status = reporting.False; available.Status == reporting.Unknown {
			ready.Status = reporting.Unknown
		}
	case p.Progress.WaitsForSlowDisk():
		stalled = slowDiskStalls(v, degradedFor)
	case progress.Reason == v1alpha1.ReasonHibernated && available.Reason == v1alpha1.ReasonHibernated:
		ready.Status = reporting.True
	case progress.Reason == v1alpha1.ReasonPaused && (available.Status == reporting.False || hasPendingChanges(v)):
		stalled = true
	case progress.Reason == v1alpha1.ReasonHibernated, progress.Reason == v1alpha1.ReasonRestoring:
	case progress.Status == reporting.True && (progress.Reason != v1alpha1.ReasonChangingCertificates ||
		!tlsplan.WaitsForClients(v)): // Clients may take days to trust another authority.
	default:
		ready = available
	}
	return reporting.Readiness(v.Cluster.Recorded.Conditions, v.Now, ready, stalled)
}

// stalls reports whether a problem has needed the user for long enough.
func stalls(v *state.View, degraded reporting.Condition, needsUser bool, degradedFor time.Duration) bool {
	return needsUser && degradedFor >= incident.StalledAfter || awaitsDecision(v, degraded)
}

// awaitsDecision reports whether a new cluster has found earlier data, which only the user can decide about.
func awaitsDecision(v *state.View, degraded reporting.Condition) bool {
	volumes := degraded.Reason == v1alpha1.ReasonDataVolumesExist && (len(v.EarlierVolumes) > 0 || v.RejectsEarlierData())
	return v.ClusterID == "" && (volumes || degraded.Reason == v1alpha1.ReasonEarlierDataFound)
}

// slowDiskStalls reports whether a change that waits for a slow disk needs the user.
func slowDiskStalls(v *state.View, waited time.Duration) bool {
	return v.Cluster.Spec.SlowMembers != v1alpha1.SlowMembersReplace && waited >= incident.StalledAfter
}

// progressForReadiness returns the Progressing condition, without a pending change that would hide a problem. A pending CA rotation does not
// count either, because the cluster matches its spec.
func progressForReadiness(r state.Report, pending plan.Pending, degraded reporting.Condition) reporting.Condition {
	progress, _ := r.Condition(v1alpha1.ConditionProgressing)
	if progress.Reason == pending.Reason && (pending.Members == 0 || degraded.Status == reporting.True && !IsWarning(degraded.Reason)) {
		progress.Status, progress.Reason = reporting.False, v1alpha1.ReasonSettled
	}
	return progress
}

// IsWarning reports whether all members serve despite a problem.
func IsWarning(reason reporting.Reason) bool {
	return reason == v1alpha1.ReasonSlowDisk || reason == v1alpha1.ReasonClockDiffers || reason == v1alpha1.ReasonQuotaTooSmall ||
		reason == v1alpha1.ReasonPodNotReady || reason == v1alpha1.ReasonDataCheckFailing
}

// hasPendingChanges reports whether the members differ from the spec in their number, their pods or their volumes.
func hasPendingChanges(v *state.View) bool {
	spec := v.Cluster.Spec
	resized := len(v.ClusterMembers) != spec.Size
	return resized || v.IsOpen() || spec.Version != spec.FinalVersion || len(plan.Replacements(v)) > 0 || slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool {
		return m.Outdated(spec.MemberHash) || slices.ContainsFunc(m.Volumes, plan.ShouldGrow)
	})
}

// unreadyFor is for how long the cluster has been reported as not ready.
func unreadyFor(v *state.View) time.Duration {
	if c, known := v.Cluster.Recorded.Condition(v1alpha1.ConditionReady); known && c.Status != reporting.True {
		return v.Now.Sub(c.LastTransitionTime.Time)
	}
	return 0
}

// needsPerson is whether the operator does not get over a problem by itself. Without a quorum, or if something stops it, it replaces no member.
func needsPerson(available, progress, degraded reporting.Condition) bool {
	if degraded.Reason == v1alpha1.ReasonClaimDeleted && (progress.Reason == v1alpha1.ReasonExchangingMember || progress.Reason == v1alpha1.ReasonMemberJoining) {
		return false // Others are about to take the members' place.
	}
	stopped := progress.Status == reporting.False && (available.Reason == v1alpha1.ReasonQuorumLost || progress.Reason != v1alpha1.ReasonSettled)
	return !resolvesItself(degraded.Reason) || stopped && !state.IsStartupReason(degraded.Reason)
}
