package report

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// restoreIdleLimit is how long a restore may record no progress if it does not report that it is blocked either.
const restoreIdleLimit = time.Hour

// withStalledOutage returns a report with the condition that opens the incident OutageStalled, if the cluster is
// unavailable and does not advance. Most causes are warnings, because they also occur while a cluster is available.
func withStalledOutage(v *state.View, r state.Report) state.Report {
	if !isOutage(v, r) || isCriticalAlready(v, r) || advances(v, r) {
		return r
	}
	cause, _ := r.Condition(v1alpha1.ConditionAvailable)
	if degraded, _ := r.Condition(v1alpha1.ConditionDegraded); degraded.Status == reporting.True {
		cause = degraded
	} else if progress, _ := r.Condition(v1alpha1.ConditionProgressing); progress.Reason != v1alpha1.ReasonSettled {
		cause = progress
	}
	r.Conditions = slices.Concat(r.Conditions, []reporting.Condition{{
		Type: v1alpha1.ConditionDegraded, Status: reporting.True, Reason: v1alpha1.ReasonOutageStalled,
		Message: "The cluster is unavailable and makes no progress: " + cause.Message,
	}})
	return r
}

// isOutage reports whether clients are not served although they should be.
func isOutage(v *state.View, r state.Report) bool {
	available, _ := r.Condition(v1alpha1.ConditionAvailable)
	hibernates := v.Cluster.Spec.Hibernates || available.Reason == v1alpha1.ReasonHibernated
	return available.Status == reporting.False && !hibernates && !servedBySource(v)
}

// isCriticalAlready reports whether another incident reports the outage as critical.
func isCriticalAlready(v *state.View, r state.Report) bool {
	available, _ := r.Condition(v1alpha1.ConditionAvailable)
	degraded, _ := r.Condition(v1alpha1.ConditionDegraded)
	continues := slices.ContainsFunc(v.Cluster.Recorded.Incidents, func(i v1alpha1.Incident) bool {
		return state.Lasts(i) && state.IsOutage(i)
	})
	return continues || slices.ContainsFunc(sightings(r, v.Now), func(s sighting) bool {
		trouble, _ := incident.TroubleOf(s.Reason)
		isCause := s.Reason == available.Reason || s.Reason == degraded.Reason
		return isCause && trouble.Severity == incident.SeverityCritical
	})
}

// advances reports whether an unavailable cluster can be expected to return without the user.
func advances(v *state.View, r state.Report) bool {
	available, _ := r.Condition(v1alpha1.ConditionAvailable)
	if available.Reason == v1alpha1.ReasonWakingUp || available.Reason == v1alpha1.ReasonRollingOut {
		return true // These become QuorumLost if they take too long.
	}
	// Available alone does not date the outage: it is also False during the hibernation before it.
	var since time.Time
	for _, kind := range []string{v1alpha1.ConditionAvailable, v1alpha1.ConditionProgressing, v1alpha1.ConditionReady} {
		c, _ := r.Condition(kind)
		since = timeutil.Later(since, c.LastTransitionTime.Time)
	}
	restore := v.Cluster.ActiveRestore
	stalled, _ := r.Condition(v1alpha1.ConditionStalled)
	limit := v.WakeGracePeriod()
	switch {
	case restore.Name != "" && restore.Problem().IsZero() && v.Cluster.StoreCheck.IsZero():
		since = timeutil.Later(since, restore.ProgressedAt)
		limit = restoreIdleLimit
	case stalled.Status == reporting.True:
		limit = incident.StalledAfter
	case v.AwaitsData(): // The store is being checked, or the backup imported.
		limit = restoreIdleLimit
	}
	return v.Now.Sub(since).Abs() < limit
}
