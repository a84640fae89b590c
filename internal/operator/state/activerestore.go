package state

import (
	"fmt"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// ActiveRestore is the EtcdRestore that a cluster waits for, as it describes itself.
type ActiveRestore struct {
	Name, Message string
	// Failed is whether it has given up, Blocked whether it does not get on without a person.
	Failed, Blocked bool
}

// Problem is what a person has to do about it; none if it gets on.
func (r ActiveRestore) Problem() reporting.Problem {
	switch {
	case r.Failed:
		return reporting.Problem{Reason: v1alpha1.ReasonRestoreFailed, Message: fmt.Sprintf(
			"the cluster has no data because EtcdRestore %s failed: %s. Correct spec.bootstrap, or fix the cause and delete the EtcdRestore to retry",
			r.Name, r.Message)}
	case r.Blocked:
		return reporting.Problem{Reason: v1alpha1.ReasonRestoreBlocked, Message: fmt.Sprintf("EtcdRestore %s is blocked while all members are stopped: %s", r.Name, r.Message)}
	}
	return reporting.Problem{}
}

// longestRestore is for how long a restore may keep a cluster from serving before people are called.
const longestRestore = time.Hour

// IsPlanned is whether nobody is served since somebody has planned that: an EtcdRestore gives the cluster its data, or its members start again after that or after
// hibernation, for which they have [startGracePeriod]. It is not if something is in the way, if a restore takes very long, or after an outage.
func (r Report) IsPlanned(at time.Time) bool {
	available, _ := r.Condition(v1alpha1.ConditionAvailable)
	degraded, _ := r.Condition(v1alpha1.ConditionDegraded)
	progress, _ := r.Condition(v1alpha1.ConditionProgressing)
	outage := slices.ContainsFunc(r.Incidents, func(i v1alpha1.Incident) bool { return Lasts(i) && IsOutage(i) })
	restores := r.Phase == v1alpha1.PhaseRestoring && at.Sub(available.LastTransitionTime.Time).Abs() < longestRestore
	return (restores || available.Reason == v1alpha1.ReasonMigrating || progress.Reason == v1alpha1.ReasonWakingUp && available.Status == reporting.False) &&
		!outage && degraded.Status != reporting.True
}
