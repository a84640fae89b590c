package sim

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"
)

// knownIssues are promises that the core is known to break, and why. What is found is printed and counted, but fails
// nothing. One that is not found any more is to be taken off the list.
var knownIssues = map[Promise]string{}

func TestSim(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(800))
	// With the sweep's number of states, that percentage alone lets the heap grow by about 6 GB for each CPU.
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(8 << 30))
	var mu sync.Mutex
	results := map[string]Result{}
	t.Run("runs", func(t *testing.T) {
		for _, run := range runs {
			world := run.world
			world.Faults, world.Edits = setting(t, "SIM_FAULTS", world.Faults), setting(t, "SIM_EDITS", world.Edits)
			if sizes := os.Getenv("SIM_SIZES"); sizes != "" && !slices.Contains(strings.Split(sizes, ","), fmt.Sprint(world.Size)) {
				continue
			}
			t.Run(run.name, func(t *testing.T) {
				t.Parallel()
				if testing.Short() {
					run.limit /= 20
				}
				world.Operator = NewOperator(decision.Decide)
				explorer := Explorer{World: &world, Limit: setting(t, "SIM_STATES", run.limit), Seed: uint64(setting(t, "SIM_SEED", 1))}
				explorer.Deeper = explorer.Limit / 4
				result := explorer.Explore()
				tell(t, run.name, result)
				mu.Lock()
				defer mu.Unlock()
				results[run.name] = result
			})
		}
	})
	for promise := range knownIssues {
		found := false
		for _, result := range results {
			found = found || slices.Contains(result.Order, promise)
		}
		if !found && len(results) == len(runs) {
			t.Logf("the known issue %q was not found: take it off the list", promise)
		}
	}
	writeResults(t, results)
}

// setting is a number from the environment; budgets are at most what the model has room for.
func setting(t *testing.T, name string, otherwise int) int {
	t.Helper()
	text := os.Getenv(name)
	if text == "" {
		return otherwise
	}
	value, err := strconv.Atoi(text)
	if err != nil || value < 0 || (name == "SIM_FAULTS" || name == "SIM_EDITS") && value > 15 {
		t.Fatalf("%s=%q is not a number of states, or a budget from 0 to 15", name, text)
	}
	return value
}

// tell prints figures and traces, and fails for every promise that was broken and is not known to be.
func tell(t *testing.T, name string, r Result) {
	t.Helper()
	extent := "limit reached"
	if r.Complete {
		extent = "complete"
	}
	fmt.Printf("sim: %-20s %8d states (%s), depth %d, %d by walks up to depth %d, %d transitions (%d beyond), %d suffixes, %.0f states/s\n",
		name, r.States, extent, r.Depth, r.Walked, r.Longest, r.Transitions, r.Beyond, r.Suffixes, float64(r.States)/r.Took.Seconds())
	for _, promise := range r.Order {
		if why, known := knownIssues[promise]; known {
			t.Logf("known issue: %s\n%s", why, r.Found[promise])
			continue
		}
		t.Errorf("%s", r.Found[promise])
	}
}

// figure is one line of the results.
type figure struct {
	Name  string   `json:"name"`
	Value float64  `json:"value"`
	Unit  string   `json:"unit"`
	Floor *float64 `json:"floor,omitempty"`
	Ratio *float64 `json:"ratio,omitempty"`
}

// writeResults prints the totals if everything ran. A run with SIM_STATES also writes its figures to build/results/sim.json; other runs touch
// no file, so that Go can cache them.
func writeResults(t *testing.T, results map[string]Result) {
	t.Helper()
	var states, transitions, suffixes, depth, broken int
	var longest float64
	for _, r := range results {
		states, transitions, suffixes = states+r.States, transitions+r.Transitions, suffixes+r.Suffixes
		depth, longest = max(depth, r.Depth), max(longest, r.Took.Seconds())
		broken += len(r.Order)
	}
	if len(results) < len(runs) {
		return
	}
	fmt.Printf("sim: %d states, %d transitions, %d suffixes in all; depth up to %d\n", states, transitions, suffixes, depth)
	if os.Getenv("SIM_STATES") == "" {
		return
	}
	figures := []figure{
		{Name: "sim.states", Value: float64(states), Unit: "count"},
		{Name: "sim.transitions", Value: float64(transitions), Unit: "count"},
		{Name: "sim.suffixes", Value: float64(suffixes), Unit: "count"},
		{Name: "sim.depth", Value: float64(depth), Unit: "count"},
		{Name: "sim.broken", Value: float64(broken), Unit: "count"},
		{Name: "sim.longest_run", Value: longest, Unit: "s"},
	}
	for _, run := range runs {
		if r, ran := results[run.name]; ran {
			figures = append(figures,
				figure{Name: "sim." + run.name + ".states", Value: float64(r.States), Unit: "count"},
				figure{Name: "sim." + run.name + ".rate", Value: float64(r.States) / r.Took.Seconds(), Unit: "count/s"})
		}
	}
	content, err := json.MarshalIndent(figures, "", "  ")
	if err != nil {
		t.Fatal(err)
	}
	folder := filepath.Join(root(t), "build", "results")
	if err := os.MkdirAll(folder, 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(folder, "sim.json"), append(content, '\n'), 0o644); err != nil {
		t.Fatal(err)
	}
}

// root is the folder that has go.mod.
func root(t *testing.T) string {
	t.Helper()
	folder, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for ; folder != filepath.Dir(folder); folder = filepath.Dir(folder) {
		if _, err := os.Stat(filepath.Join(folder, "go.mod")); err == nil {
			return folder
		}
	}
	t.Fatal("go.mod is in no parent folder")
	return ""
}

// TestPack checks that no part of a state is lost in its key.
func TestPack(t *testing.T) {
	for _, w := range []World{formed(3, 0, 0), versions(formed(3, 0, 0), V36, V35), midway(v1alpha1.RestorePhaseFilling, formed(3, 0, 0))} {
		w.Operator = NewOperator(decision.Decide)
		s := w.initial()
		standStill(&w, &s, 0, &Pass{})
		for range 50 {
			setMinor(V35)(&w, &s, 0, &Pass{})
			w.round(&s, &Pass{})
			s.Faults++
			key := w.pack(&s)
			if again := w.unpack(&key); again != s {
				t.Fatalf("packed and unpacked, %+v became %+v", s, again)
			}
		}
	}
}
