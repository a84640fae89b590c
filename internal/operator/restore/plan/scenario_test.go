package plan

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// TestScenarios runs the files in testdata. Each command first applies the [situation] below it.
//
//	start       begins a restore into three healthy members, or with first-data, survivor or quorum-lost into another
//	            cluster
//	run         reconciles while members and agents do their work, until nothing changes, and prints each new decision
//	finish      does the same, and prints only the phases, the warnings and the last decision
//	decide      prints one decision, and runs its actions if it has the argument act
//	wait for=D  reconciles while no action has an effect, until the phase changes or the duration has passed
//	jump by=D   changes the operator's clock; with the argument restart, the operator notices that
//	auth        prints what the agents do to authentication
//
// The commands start, run and finish accept for=DURATION, and until=WORD for a phase, an action or a new agent.
// Run with -rewrite to record the decisions, and then read each of them.
func TestScenarios(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		var w *world
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			if d.Cmd == "start" {
				w = startWorld(t, d)
			}
			w.T = t
			w.apply(d.Input)
			return w.command(d)
		})
	})
}

func startWorld(t *testing.T, d *datadriven.TestData) *world {
	t.Helper()
	var w *world
	switch {
	case d.HasArg("first-data"):
		w = newCluster(t)
	case d.HasArg("survivor"):
		w = lost(t, nil)
	case d.HasArg("quorum-lost"):
		w = lost(t, nil)
		w.Survivor = nil
		w.SafetyWanted = false
	default:
		w = newWorld(t, nil)
	}
	w.Namespace = "default"
	w.Cluster.QuorumLost = w.noQuorum
	w.HasFinalizer = !d.HasArg("new")
	return w
}

func (w *world) command(d *datadriven.TestData) string {
	out := newTranscript(w)
	switch d.Cmd {
	case "start":
		if d.HasArg("until") || d.HasArg("for") {
			w.run(d, out)
		}
		return ""
	case "run":
		w.run(d, out)
		return out.all() + w.summary()
	case "finish":
		w.run(d, out)
		return out.outcome() + w.summary()
	case "decide":
		decision := w.decide()
		w.Recorded = decision.Report
		out.add(decision, w.Now)
		if d.HasArg("act") {
			w.act(decision)
		}
		return out.all()
	case "wait":
		w.wait(w.duration(d, "for"), out)
		return out.all()
	case "jump":
		w.Now = w.Now.Add(w.duration(d, "by"))
		if d.HasArg("restart") {
			w.WatchedSince = w.Now
		}
		return ""
	case "auth":
		return fmt.Sprintf("%+v", w.Auth())
	}
	d.Fatalf(w.T, "unknown command %s", d.Cmd)
	return ""
}

func (w *world) duration(d *datadriven.TestData, name string) (span time.Duration) {
	d.ScanArgs(w.T, name, &span)
	return span
}

// run reconciles until the condition in the command's arguments is met, or else until nothing changes.
func (w *world) run(d *datadriven.TestData, out *transcript) {
	w.observer = out.add
	defer func() { w.observer = nil }()
	switch {
	case d.HasArg("for"):
		end := w.Now.Add(w.duration(d, "for"))
		for w.Now.Before(end) {
			w.step()
		}
	case d.HasArg("until"):
		var word string
		d.ScanArgs(w.T, "until", &word)
		end := w.Now.Add(time.Hour)
		for !reaches(w.step(), word) {
			if w.Now.After(end) {
				d.Fatalf(w.T, "the restore does not reach %s:\n%s", word, out.all())
			}
		}
	default:
		w.settle()
		w.checkReleased()
	}
}

// reaches reports whether a decision has a phase or an action, or starts an agent.
func reaches(d Decision, word string) bool {
	return string(d.Report.Phase) == word || slices.ContainsFunc(d.Actions, func(action Action) bool {
		verb, object := describeAction(action)
		return verb == word || (verb == reporting.StartJob.StepName() && strings.HasPrefix(object, word))
	})
}

func (w *world) wait(span time.Duration, out *transcript) {
	const interval = 10 * time.Second
	phase := w.Recorded.Phase
	for waited := time.Duration(0); waited < span && w.Recorded.Phase == phase; waited += interval {
		w.Now = w.Now.Add(interval)
		d := w.decide()
		w.Recorded = d.Report
		out.add(d, w.Now)
	}
}
