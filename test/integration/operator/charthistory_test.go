//go:build integration

package operator

import (
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/seed"
)

// chartHistorySample is in the gate. The installation, which is the first step of each history, is not listed.
var chartHistorySample = []string{
	// The shortest history of each fault that the test has found.
	"helm3/alone/new/patch,drift",
	"helm3/alone/new/patch,atomic",
	"helm4/alone/new/patch,upgrade,rollback",
	"helm3/parent/new/auth,omit",
	"helm4/alone/new/tls,reinstall-bare",
	"helm3/parent/new/auth,reinstall-bare",
	"helm3/alone/new/change,drift",
	"helm4/alone/new/change,upgrade,rollback",
	"helm4/alone/new/rootPassword",
	"helm4/alone/new/recover",
	// A sample of the others.
	"helm3/alone/new/protect,rollback,existingSecret,rollback",
	"helm3/alone/released/patch,upgrade,rootPassword,no-source",
	"helm4/alone/released/template,protect,omit",
}

// chartLimits are the exceptions to the invariants. The chart's README has the same list.
var chartLimits = []string{
	limitEarlier, limitSwitches, limitPruning, limitAtomic, limitConflicts, limitModes, limitPolicies,
}

const (
	limitSwitches = "Without `lookup`, omitting a switch of Bitnami's chart or the source ranges ends that protection."
	limitPruning  = "`kubectl apply` deletes nothing, so `<name>` keeps its last password after a move to " +
		"`existingSecret`."
	limitAtomic    = "A failed upgrade may already have set its root password, which the rollback does not change."
	limitConflicts = "Helm 4 needs `--force-conflicts` to end a protection that you have added with kubectl. " +
		"`recipients: []` must then stay in the values."
	// Because of these two, no step patches a mode, and the policies are always installed.
	limitModes = "Each revision states `auth.mode` and `tls.client.mode`, so drift correction reverts a change of " +
		"them with kubectl, and Helm 4 reports a conflict."
	limitPolicies = "Without the operator's admission policies, the API server refuses a revision that omits a " +
		"protection, also in a rollback."
	// No history starts with a chart that is older than the last release.
	limitEarlier = "A revision of an earlier chart states which protections are off, so applying it again ends them."
)

// historyStep is one thing that a user does with a release.
type historyStep struct {
	name string
	// possible reports whether the step makes sense after the earlier ones. Nil means always.
	possible func(earlier historyPrefix) bool
	run      func(*chartRelease)
}

// historyPrefix is the start of a history and the names of its steps so far.
type historyPrefix struct {
	start historyStart
	steps []string
}

func (p historyPrefix) has(names ...string) bool {
	return slices.ContainsFunc(p.steps, func(step string) bool { return slices.Contains(names, step) })
}

func (p historyPrefix) usesHelm() bool { return !p.has("template") }

func (p historyPrefix) hasPassword() bool { return !p.start.parent || p.has("auth") }

func (p historyPrefix) lacksPassword() bool { return !p.hasPassword() }

func (p historyPrefix) hasSource() bool { return p.has("rootPassword", "existingSecret") }

func (p historyPrefix) hasProtections() bool { return p.has("auth", "tls", "protect") }

func (p historyPrefix) hasValues() bool { return p.usesHelm() && (p.hasSource() || p.hasProtections()) }

func (p historyPrefix) hasRevisions() bool {
	return p.hasValues() || (p.usesHelm() && p.has("upgrade", "atomic"))
}

var historySteps = []historyStep{
	{"upgrade", nil, (*chartRelease).changeLabel},
	{"auth", historyPrefix.lacksPassword, (*chartRelease).enableAuth},
	{"tls", nil, (*chartRelease).enableTLS},
	{"protect", nil, (*chartRelease).addProtections},
	{"omit", historyPrefix.hasProtections, (*chartRelease).omitProtections},
	{"rootPassword", historyPrefix.hasPassword, (*chartRelease).setRootPassword},
	{"existingSecret", historyPrefix.hasPassword, (*chartRelease).setExistingSecret},
	{"no-source", historyPrefix.hasSource, (*chartRelease).removeSource},
	{"change", historyPrefix.hasPassword, (*chartRelease).changePassword},
	{"patch", nil, (*chartRelease).patchProtections},
	{"rollback", historyPrefix.hasRevisions, (*chartRelease).rollBack},
	{"atomic", historyPrefix.usesHelm, (*chartRelease).failUpgrade},
	{"reinstall", historyPrefix.usesHelm, (*chartRelease).reinstall},
	{"reinstall-bare", historyPrefix.hasValues, (*chartRelease).reinstallWithoutValues},
	{"recover", historyPrefix.usesHelm, (*chartRelease).reinstallFromBackups},
	{"drift", historyPrefix.usesHelm, (*chartRelease).correctDrift},
	{"template", historyPrefix.usesHelm, (*chartRelease).moveToTemplate},
}

// historyStart is how a release is installed.
type historyStart struct {
	helm3 bool
	// parent installs the chart below one whose own values turn authentication off.
	parent bool
	// released installs the chart of the last release. All later steps use today's.
	released bool
}

var historyStarts = map[string]historyStart{
	"helm3/alone/new":       {helm3: true},
	"helm3/alone/released":  {helm3: true, released: true},
	"helm3/parent/new":      {helm3: true, parent: true},
	"helm3/parent/released": {helm3: true, parent: true, released: true},
	"helm4/alone/new":       {},
	"helm4/alone/released":  {released: true},
	"helm4/parent/new":      {parent: true},
	"helm4/parent/released": {parent: true, released: true},
}

// continuations returns the prefix with each step that can follow it.
func (p historyPrefix) continuations() (longer []historyPrefix) {
	for _, step := range historySteps {
		if step.possible == nil || step.possible(p) {
			longer = append(longer, historyPrefix{p.start, append(slices.Clone(p.steps), step.name)})
		}
	}
	return longer
}

// generateHistories returns all histories of up to three steps, and some random ones of eight.
func generateHistories(random *rand.Rand) (names []string) {
	const randomPerStart, randomSteps = 4, 8
	for _, name := range slices.Sorted(maps.Keys(historyStarts)) {
		installed := historyPrefix{start: historyStarts[name]}
		histories := installed.continuations()
		for _, second := range installed.continuations() {
			histories = append(histories, second.continuations()...)
		}
		for range randomPerStart {
			history := installed
			for range randomSteps - 1 {
				next := history.continuations()
				history = next[random.IntN(len(next))]
			}
			histories = append(histories, history)
		}
		for _, history := range histories {
			names = append(names, name+"/"+strings.Join(history.steps, ","))
		}
	}
	return names
}

// TestChartHistory runs histories of a release of the cluster chart, and checks the same invariants after each step.
// CHART_HISTORIES lists other histories to run, separated by spaces.
func TestChartHistory(t *testing.T) {
	t.Parallel()
	names := slices.Clone(chartHistorySample)
	if listed := strings.Fields(os.Getenv("CHART_HISTORIES")); len(listed) > 0 {
		names = listed
	} else if fullSweep() {
		names = append(names, generateHistories(seed.Random(t))...)
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			runHistory(t, name)
		})
	}
}

func runHistory(t *testing.T, name string) {
	start, known := historyStarts[filepath.Dir(name)]
	if !known {
		t.Fatalf("the history %s has an unknown start", name)
	}
	r := installRelease(t, start)
	steps := strings.Split(filepath.Base(name), ",")
	for _, step := range steps {
		// In the sweeps, the beginning of a short history is a history too, which ends with a backup.
		r.checkInvariants(len(steps) > 2)
		r.step = step
		i := slices.IndexFunc(historySteps, func(step historyStep) bool { return step.name == r.step })
		if i < 0 {
			t.Fatalf("there is no step %s", r.step)
		}
		historySteps[i].run(r)
	}
	r.checkInvariants(true)
}

func TestChartHistory_LimitsAreInTheREADME(t *testing.T) {
	readme, err := os.ReadFile(filepath.Join(root, "charts", "etcd-cluster", "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, limit := range chartLimits {
		if !strings.Contains(string(readme), "- "+limit) {
			t.Errorf("the chart's README does not list: %s", limit)
		}
	}
}
