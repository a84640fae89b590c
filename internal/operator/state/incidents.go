package state

import (
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

const (
	// KeptIncidents is how many the status keeps.
	KeptIncidents = 20
	// ReturnsWithin is how soon a failure comes back that is the same incident.
	ReturnsWithin = 10 * time.Minute
	// manyTimes is how often a failure comes before it counts as one that goes on coming.
	manyTimes = 3
	// LongestIncident is how many bytes of a message an incident keeps, unless it reports a failing store. The API
	// server rejects a status that exceeds the CRD's limits, which would block the cluster.
	LongestIncident = 300
	// MostMembers is how many member names it keeps.
	MostMembers = 32
	// ReadyWithin is how long it may take until Kubernetes calls members ready that have begun to serve.
	ReadyWithin = 10 * time.Second
)

// Lasts reports whether an incident has not ended.
func Lasts(i v1alpha1.Incident) bool { return i.EndedAt.IsZero() }

// IsRecent reports whether an incident lasts, or would continue if its failure returned. Otherwise a member that keeps
// crashing would fill the status.
func IsRecent(i v1alpha1.Incident, at time.Time) bool {
	return Lasts(i) || at.Sub(reporting.TimeOf(i.EndedAt)) < ReturnsWithin
}

// LastStart returns when an incident last started or returned.
func LastStart(i v1alpha1.Incident) time.Time {
	if i.ReturnedAt.IsZero() {
		return reporting.TimeOf(i.StartedAt)
	}
	return reporting.TimeOf(i.ReturnedAt)
}

// Repeats reports whether an incident keeps returning. It does not if each of several members has restarted once. Restarts while there is no quorum do not count
// either.
func Repeats(i v1alpha1.Incident) bool {
	return i.Times >= manyTimes || !IsOutage(i) && int(i.Restarts) >= manyTimes*max(1, len(i.Members))
}

// IsOutage reports whether the cluster is unavailable during an incident.
func IsOutage(i v1alpha1.Incident) bool {
	return i.Reason == v1alpha1.ReasonQuorumLost || i.Reason == v1alpha1.ReasonNoReadyMember
}
