package sim

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Invariants that only TestPairs checks.
const (
	followsTable Promise = "operations wait and proceed as the table says"
	staysUp      Promise = "a cluster that is not stopped has a quorum"
)

// TestPairs crosses every two operations of the table, in both orders. The second one is requested while the first is
// pending, or after a number of its reconciles, and the first is then either finished or rolled back. Each case also runs
// behind a closed window, and with a pending template with which no member can start.
func TestPairs(t *testing.T) {
	var cases atomic.Int64
	t.Cleanup(func() { fmt.Printf("sim: %d cases of two operations\n", cases.Load()) })
	known := models(&World{}, Good1)
	for first := range operation.Count {
		if _, isModeled := known[first]; isModeled == (testedElsewhere[first] != "") {
			t.Fatalf("the %s needs either a model in operations_test.go or an entry in testedElsewhere", first)
		}
		for second := range operation.Count {
			// Only the API server can refuse a second object with the same name. The pair also runs with the creation first.
			if testedElsewhere[first] != "" || testedElsewhere[second] != "" || second == operation.Create {
				continue
			}
			t.Run(first.String()+"+"+second.String(), func(t *testing.T) {
				t.Parallel()
				count, failure := crossPair(first, second, decision.Decide)
				if cases.Add(int64(count)); failure != "" {
					t.Error(failure)
				}
			})
		}
	}
}

// TestPairs_CatchMutants shows that the pairs fail for an operator that ignores the table or the current revision.
func TestPairs_CatchMutants(t *testing.T) {
	observing := func(change func(*state.Observation)) func(state.Observation) decision.Decision {
		return func(o state.Observation) decision.Decision {
			change(&o)
			return decision.Decide(o)
		}
	}
	appliesSpec := func(o state.Observation) decision.Decision {
		d := decision.Decide(o)
		for i, action := range d.Actions {
			if apply, is := action.(plan.ApplyMember); is {
				apply.Revision = ""
				d.Actions[i] = apply
			}
		}
		return d
	}
	for name, mutant := range map[string]struct {
		first, second operation.Operation
		decide        func(state.Observation) decision.Decision
		breaks        Promise
	}{
		"a restore starts members with the spec": {operation.RollingUpdate, operation.Restore, appliesSpec, KeepsRevision},
		"new members get a pending template":     {operation.ClosedWindow, operation.Scale, appliesSpec, followsTable},
		"a restore holds nothing back": {
			operation.Restore, operation.RollingUpdate, observing(func(o *state.Observation) { o.Cluster.Spec.PinnedFor = "" }), KeepsRevision,
		},
		"an alarm opens the window": {operation.Alarm, operation.StorageMove, observing(func(o *state.Observation) {
			o.Rollout.Immediate = state.NewView(*o).RaisedAlarm() != ""
		}), followsTable},
	} {
		if _, failure := crossPair(mutant.first, mutant.second, mutant.decide); !strings.HasPrefix(failure, "broken: "+string(mutant.breaks)) {
			t.Errorf("%s: want %q to be broken, got %.300q", name, mutant.breaks, failure)
		}
	}
}

// pairCase is one way in which two operations meet.
type pairCase struct {
	first, second operation.Operation
	// delay is the number of reconciles between the two requests.
	delay int
	// closed keeps the window closed until nothing else happens. badTemplate is pending behind it from the beginning.
	closed, badTemplate bool
	// undoAfter is the number of reconciles after the second request at which the first is rolled back, or -1.
	undoAfter int
}

// crossPair runs all cases of a pair, and returns their number and the trace of the first one that fails.
func crossPair(first, second operation.Operation, decide func(state.Observation) decision.Decision) (count int, failure string) {
	for _, tls := range []bool{true, false} {
		involves := func(o operation.Operation) bool { return first == o || second == o }
		if !tls && (!involves(operation.TLSChange) || involves(operation.CARotation)) {
			continue
		}
		w := versions(defragmenting(restored(changing(3, 0, 0, Surviving), 2)), V36, V35, V37)
		w.Secured, w.TLS, w.Formed, w.Operator = true, tls, first != operation.Create, NewOperator(decide)
		initial := w.initial()
		for _, c := range casesOf(&w, initial, first, second) {
			count++
			if run := newPairRun(&w, initial, c, nil); run.play() != nil {
				var words strings.Builder
				broken := newPairRun(&w, initial, c, &words).play()
				return count, fmt.Sprintf("broken: %s: %s\n%+v, TLS %t%s", broken.Promise, broken.Why, c, tls, words.String())
			}
		}
	}
	return count, ""
}

// casesOf lists the cases of a pair. The second operation is requested after every reconcile of the first.
func casesOf(w *World, initial State, first, second operation.Operation) (cases []pairCase) {
	alone := newPairRun(w, initial, pairCase{}, nil)
	alone.request(first)
	length := alone.quiesce()
	undoAfter := []int{-1}
	if alone.models[first].undo != nil {
		undoAfter = append(undoAfter, 2, longestSuffix)
	}
	for _, undo := range undoAfter {
		for delay := range length + 1 {
			if testing.Short() && delay%6 != 0 && delay != length {
				continue
			}
			if undo >= 0 && first == operation.StorageMove && second == operation.Scale && delay+undo > length/2 {
				continue // Moving all members twice needs more than MaxMembers names.
			}
			c := pairCase{first: first, second: second, delay: delay, undoAfter: undo}
			cases = append(cases, c)
			// An operation that waits for the window is pending after any delay.
			if first != operation.Create && (delay == length || operation.During(operation.ClosedWindow, first) == operation.Proceeds) {
				c.closed = true
				cases = append(cases, c)
				c.badTemplate = true
				cases = append(cases, c)
			}
		}
	}
	return cases
}

// pairRun plays one case.
type pairRun struct {
	pairCase
	world  *World
	state  State
	pass   Pass
	models map[operation.Operation]modeled
	// wanted are the operations in the order of their requests, and unrequested those that cannot be requested yet.
	wanted, unrequested []operation.Operation
	started             operation.Set
}

func newPairRun(w *World, initial State, c pairCase, words *strings.Builder) *pairRun {
	template := Good1
	if c.badTemplate {
		template = Bad
	}
	return &pairRun{pairCase: c, world: w, state: initial, pass: Pass{Words: words}, models: models(w, template)}
}

// play returns the first invariant that the case breaks.
func (r *pairRun) play() *Broken {
	if r.closed {
		r.request(operation.ClosedWindow)
	}
	if r.badTemplate {
		r.request(operation.RollingUpdate)
	}
	r.request(r.first)
	for range r.delay {
		r.reconcile()
	}
	r.request(r.second)
	if r.undoAfter >= 0 {
		for range r.undoAfter {
			if !r.reconcile() {
				break
			}
		}
		r.act("rolls back", r.first, r.models[r.first].undo)
	}
	r.finish()
	if len(r.pass.Broken) > 0 {
		return &r.pass.Broken[0]
	}
	return nil
}

// finish ends the operations that last, the closed window last, and checks the cluster whenever nothing else happens.
func (r *pairRun) finish() {
	for _, o := range []operation.Operation{r.first, r.second, r.first, r.second} {
		r.quiesce()
		r.checkWaiting()
		if o != operation.ClosedWindow || !r.closed {
			r.act("ends", o, r.models[o].release)
		}
	}
	r.quiesce()
	if r.checkWaiting(); r.badTemplate {
		r.act("rolls back", operation.RollingUpdate, r.models[operation.RollingUpdate].undo)
	}
	r.act("ends", operation.ClosedWindow, r.models[operation.ClosedWindow].release)
	r.quiesce()
	r.world.checkEnd(&r.state, &r.pass)
	for _, o := range r.wanted {
		if !r.models[o].finished(&r.state) || r.state.Leader == 0 || len(r.unrequested) > 0 {
			r.pass.broke(Delivers, "the %s never finishes: %s", o, r.world.decide(&r.state, false).progressing.Message)
		}
	}
}

func (r *pairRun) act(verb string, o operation.Operation, action func(*World, *State)) {
	if action != nil && len(r.pass.Broken) == 0 {
		r.pass.say("\n  the user %s the %s", verb, o)
		action(r.world, &r.state)
	}
}

func (r *pairRun) request(o operation.Operation) {
	if !r.models[o].request(r.world, &r.state) {
		r.unrequested = append(r.unrequested, o)
		return
	}
	r.pass.say("\n  the user requests the %s", o)
	r.world.settle(&r.state)
	r.wanted = append(r.wanted, o)
	r.started = r.started.With(o, r.hasStarted(o, false))
}

func (r *pairRun) hasStarted(o operation.Operation, added bool) bool {
	if model := r.models[o]; model.adds != nil {
		return added && model.adds(&r.state)
	}
	return r.models[o].started(&r.state)
}

// inProgress returns the operations that have started and not finished.
func (r *pairRun) inProgress() (set operation.Set) {
	for _, o := range r.wanted {
		set = set.With(o, r.started.Has(o) && !r.models[o].finished(&r.state))
	}
	return set
}

// reconcile lets the operator and its environment take one step each, and reports whether anything changed.
func (r *pairRun) reconcile() (changed bool) {
	if len(r.pass.Broken) > 0 {
		return false
	}
	before, holding, retried := r.state, r.inProgress(), r.unrequested
	r.unrequested = nil
	for _, o := range retried {
		r.request(o)
	}
	r.pass.say("\n     the operator")
	r.world.operate(&r.state, Cut{}, &r.pass)
	r.checkStarts(holding, r.state.list().size() > before.list().size())
	r.world.environment(&r.state, &r.pass)
	r.checkStarts(holding, false)
	if r.state.checkState(&r.pass); r.pass.beyond {
		r.pass.broke(Bounded, "the case needs more than %d member names", MaxMembers)
	}
	return r.state != before
}

// checkStarts checks the operations that have just started against those that were in progress, and still are.
func (r *pairRun) checkStarts(holding operation.Set, added bool) {
	holding &= r.inProgress()
	for _, o := range r.wanted {
		if r.started.Has(o) || !r.hasStarted(o, added) {
			continue
		}
		r.started = r.started.With(o, true)
		if d := holding.Decide(o); !d.Proceeds() && !r.isExempt(d) {
			r.pass.broke(followsTable, "%s, but it has started", d)
		}
	}
}

// isExempt reports whether one of the documented exceptions applies: a change of the minor version that has started
// finishes outside the window, and brings the members to the spec.
func (r *pairRun) isExempt(d operation.Decision) bool {
	others := r.inProgress() &^ operation.Set(0).With(d.Requested, true)
	restarts := d.Requested != operation.StorageMove && d.Requested != operation.CARotation
	return d.Cause == operation.ClosedWindow && restarts && (others.Has(operation.Upgrade) || others.Has(operation.Downgrade))
}

// quiesce reconciles until nothing changes, even after a long time, and returns the number of reconciles.
func (r *pairRun) quiesce() (reconciles int) {
	for r.reconcile() || len(r.pass.Broken) == 0 && waitLong(r.world, &r.state, 0, &r.pass) {
		if reconciles++; reconciles == longestSuffix {
			r.pass.broke(Settles, "the cluster still changes after %d reconciles", reconciles)
		}
	}
	return reconciles
}

// checkWaiting checks a cluster in which all that has not happened waits for the user.
func (r *pairRun) checkWaiting() {
	s, v := &r.state, r.world.decide(&r.state, false)
	r.world.checkReport(s, v, &r.pass)
	if cluster := s.Live.Cluster.asRestored(); !cluster.isStopped() {
		if s.Leader == 0 {
			r.pass.broke(staysUp, "Available is %s: %s", v.available.Status, v.available.Message)
		}
		r.world.checkPending(s, v, &r.pass)
	}
	for _, o := range r.wanted {
		if !r.started.Has(o) && !r.models[o].finished(s) && r.inProgress().Decide(o).Proceeds() {
			r.pass.broke(followsTable, "the %s should proceed, but has not started: %s", o, v.progressing.Message)
		}
	}
	if s.NoSpace && s.Live.Cluster.LargerQuota && s.Leader != 0 {
		r.pass.broke(followsTable, "the larger quota has not ended the alarm: %s", v.progressing.Message)
	}
}
