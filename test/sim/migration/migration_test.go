package migration

import (
	"maps"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// limit bounds the memory of a run. Every scenario is explored completely below it.
const limit = 5_000_000

func TestMigration(t *testing.T) {
	for _, s := range []scenario{
		{name: "plain", source: 3, size: 3, faults: 1, edits: 1},
		{name: "hooks", source: 3, size: 3, hooks: true, faults: 1, edits: 1},
		{name: "retried", source: 3, size: 3, edits: 3},
		{name: "single", source: 1, size: 1, faults: 1, edits: 1},
		{name: "external", source: 3, size: 3, external: true, faults: 1, edits: 1},
	} {
		if os.Getenv("SWEEP") == "full" {
			s.faults++
		}
		t.Run(s.name, func(t *testing.T) {
			if testing.Short() && s.name == "plain" {
				t.Skip("a slow variant of hooks")
			}
			t.Parallel()
			e := &explorer{scenario: s, decide: decision.Decide}
			complete := e.explore(limit)
			t.Logf("%d states with up to %d faults; steps %v", len(e.paths), s.faults, e.taken)
			for invariant, path := range e.violations {
				t.Fatalf("violated: %s\n%s", invariant, path)
			}
			if !complete {
				t.Errorf("the exploration stopped at %d states", limit)
			}
			for _, reason := range []reporting.Reason{v1alpha1.ReasonAwaitingConfirmation, v1alpha1.ReasonAborted, v1alpha1.ReasonMigrated} {
				if e.reached[reason] == 0 {
					t.Errorf("no state has the reason %s", reason)
				}
			}
		})
	}
}

// TestMutants shows that the invariants can fail: each operator here is misled in one way.
func TestMutants(t *testing.T) {
	if testing.Short() {
		t.Skip("mutants test the simulator itself; make test-sim runs them")
	}
	for invariant, mislead := range map[string]func(*state.Observation){
		neverBootstraps: func(o *state.Observation) { o.Migration.Stage, o.Etcd = "", state.Etcd{} },
		sourceUntouched: func(o *state.Observation) { o.Migration.Stage = state.StageConfirm },
		sourceKeepsMajority: func(o *state.Observation) {
			o.Migration.Stage, o.Migration.StatefulSet, o.Aliases = state.StageConfirm, state.SourceStatefulSet{}, nil
		},
		noDataErased: func(o *state.Observation) { o.Migration.StatefulSet = state.SourceStatefulSet{} },
		clientsHaveAddress: func(o *state.Observation) {
			for i := range o.Aliases {
				o.Aliases[i].SwitchedAt = time.Time{}
			}
		},
		peersHaveAddress: func(o *state.Observation) {
			o.Aliases[1].Published = o.Aliases[1].Hostnames[:1]
			o.Aliases[1].PublishedStale = true
		},
		keepsQuorum: func(o *state.Observation) { o.Migration.StatefulSet.Stopping = nil },
		converges:   func(o *state.Observation) { o.Migration.Checks.Done = false },
	} {
		t.Run(invariant, func(t *testing.T) {
			t.Parallel()
			e := &explorer{scenario: scenario{source: 3, size: 3, hooks: true, edits: 1}, decide: func(o state.Observation) decision.Decision {
				mislead(&o)
				return decision.Decide(o)
			}}
			if e.expected = invariant; invariant == keepsQuorum {
				e.faults = 2
			}
			if e.explore(limit); e.violations[invariant] == "" {
				t.Errorf("the mutant was not caught; violated: %v", slices.Collect(maps.Keys(e.violations)))
			}
		})
	}
}

// TestMigration_RemovesAReturnedLeader covers a state that takes two faults: a source member returns after the migration, and is elected.
func TestMigration_RemovesAReturnedLeader(t *testing.T) {
	t.Parallel()
	e := &explorer{scenario: scenario{source: 3, size: 3, hooks: true, edits: 1}, decide: decision.Decide}
	e.explore(limit)
	migrated := 0
	for w := range e.paths {
		if w.stage == state.StageConfirm && e.hasArrived(&w) {
			w.replicas, w.leader = 1, 0
			w.members[0] = member{role: voter, pod: running, started: true, caughtUp: true, generation: 1}
			e.checkConvergence(&w)
			migrated++
		}
	}
	if migrated == 0 {
		t.Fatal("no state has a completed migration")
	}
	for invariant, path := range e.violations {
		t.Errorf("violated: %s\n%s", invariant, path)
	}
}
