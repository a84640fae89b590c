// Package decision is the pure function at the center of the cluster controller: [Decide] derives the state from an observation, plans, and builds
// the report. The scenario scripts in testdata test all three together.
package decision

import (
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/report"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Decision is what is to happen next.
type Decision struct {
	// Actions are carried out in their order, after the report was written; the first failure ends the pass.
	Actions []state.Action
	// Report is the status to write.
	Report state.Report
	// Events tell people what changed since the last report.
	Events []state.Event
	// Cuts are the members that do not reach each other.
	Cuts []state.Cut
	// RequeueAfter is when to look again if nothing happens before.
	RequeueAfter time.Duration
	// RestsFor is for how long at most the members alone are asked how they are, unless something happens, see [Rest]. It is 0 if something is left to do.
	RestsFor time.Duration
	// Meanwhile is when to look after the members again while a step fails that none of them waits for; 0 if all is well with them.
	Meanwhile time.Duration
	// Refused is how a deletion has failed that is still to be made, once nothing else is to be done. The next observation has it again: that other steps
	// succeed says nothing of this one.
	Refused state.Failure
	// WantsSlot reports whether a change would start if the cluster had a rollout slot.
	WantsSlot bool
	// Deadline is when the next member on a lost node is due for replacement, and WindowOpensAt when the closed maintenance window opens. Both
	// may be zero.
	Deadline, WindowOpensAt time.Time
	// Unchecked is a pod for which the decision assumes that it passes the preflight check, see [Checked].
	Unchecked state.Successor
	// AwaitsDeadline reports whether nothing else is wrong or left to do until the deadline.
	AwaitsDeadline bool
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
		Actions:        p.Actions,
		Report:         r,
		Events:         events,
		Cuts:           v.Partition.Cuts,
		RequeueAfter:   plan.RequeueAfter(v, p),
		RestsFor:       restsFor(v, p, r),
		Meanwhile:      p.Meanwhile,
		Refused:        p.Refused.Failure,
		WantsSlot:      p.Pending.Startable,
		Deadline:       plan.NextDeadline(v),
		AwaitsDeadline: awaitsDeadline(v, p),
		WindowOpensAt:  v.Rollout.OpensAt,
		Unchecked:      p.Unchecked,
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

// IsLongSilent is whether no member has answered for minutes. Nothing else has the operator look less often than at a settled cluster.
func (d Decision) IsLongSilent() bool { return d.RequeueAfter > plan.RequeueSettled }
