// Package decision is the pure function at the center of the cluster controller: [Decide] derives the state from an observation, plans, and builds
// the report. The scenario scripts in testdata test all three together.
package decision

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/condition"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/report"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/requeue"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Decision is what is to happen next.
type Decision struct {
	// Actions are carried out in their order, after the report was written; the first failure ends the pass.
	Actions []state.Action
	// Report is the status to write.
	Report state.Report
	// Events tell people what changed since the last report.
	Events []reporting.Event
	// Cuts are the members that do not reach each other.
	Cuts []state.Cut
	requeue.Need
	// Refused is how a deletion has failed that is still to be made, once nothing else is to be done. The next observation has it again: that other steps
	// succeed says nothing of this one.
	Refused state.Failure
	// WantsSlot reports whether a change would start if the cluster had a rollout slot.
	WantsSlot bool
	// Unchecked is a pod for which the decision assumes that it passes the preflight check, see [Checked].
	Unchecked state.Successor
}

// Decide decides what happens next. See package plan for its invariants, and docs/architecture for the rules as a
// table.
func Decide(o state.Observation) Decision {
	v := state.NewView(o)
	p := plan.For(v)
	r := report.Build(v, p)
	events := report.Events(v, r)
	if p.Auth != nil {
		events = append(events, p.Auth.Events...)
	}
	return Decision{
		Actions:   p.Actions,
		Report:    r,
		Events:    events,
		Cuts:      v.Partition.Cuts,
		Need:      requeue.NeedOf(v, p, hasProblem(r)),
		Refused:   p.Refused.Failure,
		WantsSlot: p.Pending.Startable,
		Unchecked: p.Unchecked,
	}
}

// Checked is [Decide] with the preflight checks that the decision depends on. check returns why a pod could not start, and is only called
// before a voluntary restart.
func Checked(o state.Observation, check func(state.Successor) string) Decision {
	o.Preflight = map[state.Successor]string{}
	for {
		decided := Decide(o)
		if decided.Unchecked == (state.Successor{}) {
			return decided
		}
		o.Preflight[decided.Unchecked] = check(decided.Unchecked)
	}
}

// hasProblem reports whether a status has a problem whose end the user waits to see.
func hasProblem(r state.Report) bool {
	return slices.ContainsFunc(reporting.WithoutReadiness(r.Conditions), func(c reporting.Condition) bool {
		// These may last, and are measured every few minutes only.
		return condition.IsProblem(c) && !condition.Of(c.Type).Lasting && !report.IsWarning(c.Reason) && c.Reason != v1alpha1.ReasonOpenToAllClients
	})
}
