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
	// ProgressedAt is when it last recorded progress, if it has.
	ProgressedAt time.Time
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

// IsPlanned reports whether the cluster is unavailable as planned: an EtcdRestore gives it its data, or its members
// start again after that or after hibernation. That is not so if something blocks it, or after an outage.
func (r Report) IsPlanned() bool {
	available, _ := r.Condition(v1alpha1.ConditionAvailable)
	degraded, _ := r.Condition(v1alpha1.ConditionDegraded)
	progress, _ := r.Condition(v1alpha1.ConditionProgressing)
	outage := slices.ContainsFunc(r.Incidents, func(i v1alpha1.Incident) bool {
		return Lasts(i) && (IsOutage(i) || i.Reason == v1alpha1.ReasonOutageStalled)
	})
	// A change of the spec that waits for the restore does not hold it up.
	hindered := degraded.Status == reporting.True && degraded.Reason != v1alpha1.ReasonRestoreInFlight
	wakes := progress.Reason == v1alpha1.ReasonWakingUp && available.Status == reporting.False
	planned := r.Phase == v1alpha1.PhaseRestoring || available.Reason == v1alpha1.ReasonMigrating || wakes
	return planned && !outage && !hindered
}
