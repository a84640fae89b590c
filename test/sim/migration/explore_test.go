package migration

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// explorer visits every world of a scenario once, breadth-first, so that a path to a violation is as short as possible.
type explorer struct {
	scenario
	decide func(state.Observation) decision.Decision
	// expected is the only invariant that ends the run; empty if any does.
	expected string

	paths     map[world]edge
	queue     []world
	converged map[world]bool
	verdicts  map[world]verdict
	// violations has a path for each invariant that is broken. taken counts the steps by name, and reached the worlds by their Migrated reason.
	violations map[string]string
	taken      map[string]int
	reached    map[reporting.Reason]int
}

// verdict is a decision in the terms of the model.
type verdict struct {
	status  record
	actions []state.Action
}

// verdictOf decides once for all worlds that differ only in what the operator cannot observe.
func (e *explorer) verdictOf(w *world) verdict {
	view := *w
	view.late = step{}
	view.faults = 0
	view.edits = 0
	known, found := e.verdicts[view]
	if !found {
		decided := e.decide(e.observe(&view))
		known = verdict{status: recordOf(decided.Report), actions: decided.Actions}
		e.verdicts[view] = known
	}
	return known
}

type edge struct {
	from *world
	how  string
}

func (e *explorer) explore(limit int) (complete bool) {
	start := e.start()
	e.verdicts = map[world]verdict{}
	e.paths, e.queue, e.converged = map[world]edge{start: {}}, []world{start}, map[world]bool{}
	e.violations, e.taken, e.reached = map[string]string{}, map[string]int{}, map[reporting.Reason]int{}
	for len(e.queue) > 0 && len(e.paths) < limit && (len(e.violations) == 0 || e.expected != "" && e.violations[e.expected] == "") {
		w := e.queue[0]
		e.queue = e.queue[1:]
		e.reached[w.status.step]++
		if w.erased && w.faults == e.faults {
			e.violate(noDataErased, &w, "")
		}
		e.checkConvergence(&w)
		e.expand(&w)
	}
	return len(e.queue) == 0
}

func (e *explorer) visit(from *world, next world, how string) {
	next.settle()
	if _, known := e.paths[next]; !known {
		e.paths[next], e.queue = edge{from, how}, append(e.queue, next)
	}
}

func (e *explorer) expand(w *world) {
	e.each(w, progress, 0)
	if w.faults > 0 {
		e.each(w, faults, 1)
	}
	for _, stage := range nextStages[w.stage] {
		if next := *w; w.edits > 0 {
			next.stage, next.edits = stage, w.edits-1
			e.visit(w, next, "the user sets the stage "+string(stage))
		}
	}
	if next := *w; w.late.name != "" {
		next.late = step{}
		e.take(w, &next, w.late)
		e.visit(w, next, "late: "+w.late.String())
	}
	next, _ := e.reconcile(w, func(next world, how string) {
		if next.faults > 0 {
			next.faults--
			e.visit(w, next, how)
		}
	})
	e.visit(w, next, "the operator reconciles")
}

func (e *explorer) each(w *world, events []event, cost uint8) {
	for _, event := range events {
		for slot := range slots {
			if next := *w; event.apply(e.scenario, &next, slot) {
				next.faults -= cost
				e.visit(w, next, names[slot]+" "+event.name)
			}
		}
	}
}

// reconcile runs the operator once. interrupted is called with each world that a fault of the operator could leave instead.
func (e *explorer) reconcile(w *world, interrupted func(next world, how string)) (next world, inModel bool) {
	decided := e.verdictOf(w)
	next = *w
	next.status = decided.status
	for _, action := range decided.actions {
		taken := stepOf(action)
		if taken.slot == slots {
			return next, false
		}
		interrupted(next, "the operator stops before "+taken.String())
		if late := next; action.Describe().Disruptive && late.late.name == "" {
			late.late = taken
			interrupted(late, "the operator is delayed before "+taken.String())
		}
		if half := next; taken.removes && half.allows(taken) && half.remove(taken.slot) {
			interrupted(half, "the operator stops in the middle of "+taken.String())
		}
		e.take(w, &next, taken)
	}
	return next, true
}

func (e *explorer) take(from, next *world, taken step) {
	before := *next
	next.execute(taken)
	if *next != before {
		e.taken[taken.name]++
	}
	if invariant := e.violated(&before, next, taken); invariant != "" {
		e.violate(invariant, from, taken.String()+": "+next.String())
	}
	next.settle()
}

// checkConvergence lets Kubernetes, etcd and the operator take turns until nothing changes.
func (e *explorer) checkConvergence(from *world) {
	w := *from
	w.late, w.faults, w.edits = step{}, 0, 0
	var passed []world
	for !e.converged[w] {
		if slices.Contains(passed, w) {
			if (w != passed[len(passed)-1] || !e.hasArrived(&w)) && !e.needsRestore(&w) {
				progress, _ := e.decide(e.observe(&w)).Report.Condition(v1alpha1.ConditionProgressing)
				e.violate(converges, from, fmt.Sprintf("then stuck at %s: %s", w.String(), progress.Message))
			}
			break
		}
		passed = append(passed, w)
		for _, event := range progress {
			for slot := range slots {
				if event.apply(e.scenario, &w, slot) {
					w.settle()
				}
			}
		}
		before, inModel := w, false
		if w, inModel = e.reconcile(&before, func(world, string) {}); !inModel {
			break
		}
	}
	for _, seen := range passed {
		e.converged[seen] = true
	}
}

func (e *explorer) violate(invariant string, at *world, last string) {
	if _, known := e.violations[invariant]; known {
		return
	}
	lines := []string{last}
	for w := at; w != nil; w = e.paths[*w].from {
		lines = append(lines, e.paths[*w].how+": "+w.String())
	}
	slices.Reverse(lines)
	e.violations[invariant] = strings.Join(lines, "\n")
}
