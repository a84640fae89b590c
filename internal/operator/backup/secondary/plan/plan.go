// Package plan decides whether a cluster's copier runs, and what the condition Copied reports. It does no I/O.
package plan

import (
	"cmp"
	"fmt"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// The copier is queried less often while it is ready, because each answer changes the status.
const queryWhenReady, queryOtherwise = 5 * time.Minute, 15 * time.Second

// gracePeriod is how long a copier may be absent or starting before that is a failure.
const gracePeriod = time.Minute

// Observation is the state of one cluster's copier.
type Observation struct {
	Now time.Time
	// Wanted reports whether the spec has a secondary store.
	Wanted bool
	// Invalid is why the copier cannot run with this spec.
	Invalid string
	// Exists and Ready describe its Deployment, and PodProblem why that has no running pod.
	Exists, Ready bool
	PodProblem    string
	// Answered reports whether the copier has responded, and Problem is its last error.
	Answered bool
	Problem  string
	// PruneError is why expired copies could not be deleted.
	PruneError string
	// CompleteUntil is zero until the first pass has finished.
	CompleteUntil time.Time
	Recorded      reporting.Condition
}

// Decision is what to do about a copier. A zero condition is removed.
type Decision struct {
	Apply, Delete bool
	Condition     reporting.Condition
	RequeueAfter  time.Duration
}

// Decide plans the next step for a copier.
func Decide(o Observation) Decision {
	d := Decision{Apply: true, RequeueAfter: queryOtherwise}
	switch {
	case !o.Wanted:
		return Decision{Delete: o.Exists}
	case o.Invalid != "":
		return Decision{Delete: o.Exists, Condition: o.Failing(o.Invalid)}
	case o.Problem != "":
		d.Condition = o.Failing(o.Problem)
	case o.Ready && !o.CompleteUntil.IsZero() && o.PruneError != "":
		d.Condition = condition(reporting.True, v1alpha1.ReasonCopyPruningFailed,
			"The secondary store is up to date, but expired copies cannot be deleted: "+o.PruneError)
		d.RequeueAfter = queryWhenReady
	case o.Ready && !o.CompleteUntil.IsZero():
		d.Condition, d.RequeueAfter = condition(reporting.True, v1alpha1.ReasonCopyUpToDate, "The secondary store has all backups and archived changes"), queryWhenReady
	case o.Answered && !o.CompleteUntil.IsZero():
		d.Condition = condition(reporting.False, v1alpha1.ReasonCopying, "Catching up; the copy is complete until "+human.Time(o.CompleteUntil))
	case o.Answered:
		d.Condition = condition(reporting.False, v1alpha1.ReasonCopying, "Copying the existing backups to the secondary store")
	case o.Recorded.Reason == v1alpha1.ReasonCopyFailing || o.Recorded.Status == reporting.False && o.Now.Sub(o.Recorded.LastTransitionTime.Time) >= gracePeriod:
		d.Condition = o.Failing(cmp.Or(o.PodProblem, "the copier does not respond; check the logs of its pod"))
	default:
		d.Condition = condition(reporting.False, v1alpha1.ReasonCopying, "Starting the copier")
	}
	return d
}

// Failing returns the condition of a copier that cannot do its work.
func (o Observation) Failing(cause string) reporting.Condition {
	if o.CompleteUntil.IsZero() {
		return condition(reporting.False, v1alpha1.ReasonCopyFailing, "The secondary store has no complete copy: "+cause)
	}
	return condition(reporting.False, v1alpha1.ReasonCopyFailing, fmt.Sprintf("The copy is complete only until %s: %s", human.Time(o.CompleteUntil), cause))
}

func condition(status reporting.ConditionStatus, reason reporting.Reason, message string) reporting.Condition {
	return reporting.Condition{Type: v1alpha1.ConditionCopied, Status: status, Reason: reason, Message: reporting.Brief(message)}
}
