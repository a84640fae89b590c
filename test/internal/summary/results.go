package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// The actions with which a test ends.
const (
	pass = "pass"
	fail = "fail"
	skip = "skip"
)

// module is the prefix that the summary removes from the names of packages.
const module = "github.com/etcd-k8s-operator/etcd-k8s-operator/"

// event is a line of `go test -json`.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64
}

// test is what the events say of one test, also if it ran several times.
type test struct {
	suite, name string
	// outcome is that of the last run.
	outcome  string
	elapsed  float64
	failures int
	// output is that of the run that goes on, firstOutput that of the first one that failed.
	output      strings.Builder
	firstOutput string
	// violated reports that an attempt has violated a guarantee. The test then counts as failed, even if a retry passes.
	violated bool
}

// results are all tests of a run.
type results struct {
	tests map[string]*test
	order []*test
	// parents has the tests with subtests, and whether any of those has failed.
	parents map[string]bool
	// packages has the seconds that each package took, in all of its runs.
	packages map[string]float64
}

func newResults() *results {
	return &results{tests: map[string]*test{}, parents: map[string]bool{}, packages: map[string]float64{}}
}

func (r *results) readFile(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	if err := r.read(strings.TrimSuffix(filepath.Base(path), ".jsonl"), file); err != nil {
		return fmt.Errorf("reading %s: %w", path, err)
	}
	return nil
}

// read adds the events of a suite.
func (r *results) read(suite string, from io.Reader) error {
	for decoder := json.NewDecoder(from); ; {
		var e event
		if err := decoder.Decode(&e); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		if e.Test != "" {
			r.add(suite, e)
		} else if e.Action == pass || e.Action == fail {
			r.packages[suite+": "+strings.TrimPrefix(e.Package, module)] += e.Elapsed
		}
	}
}

func (r *results) add(suite string, e event) {
	key := suite + " " + e.Package + " " + e.Test
	t := r.tests[key]
	if t == nil {
		t = &test{suite: suite, name: e.Test}
		r.tests[key] = t
		r.order = append(r.order, t)
	}
	// The name of a subtest can contain slashes.
	for i, character := range e.Test {
		if character == '/' {
			parent := suite + " " + e.Test[:i]
			r.parents[parent] = r.parents[parent] || e.Action == fail
		}
	}
	switch e.Action {
	case "output":
		t.output.WriteString(e.Output)
	case pass, fail, skip:
		t.outcome, t.elapsed = e.Action, e.Elapsed
		if e.Action == fail {
			if t.failures++; t.failures == 1 {
				t.firstOutput = t.output.String()
			}
			t.violated = t.violated || guarantee.ViolatedIn(t.output.String())
		}
		if t.violated {
			t.outcome = fail
		}
		t.output.Reset()
	}
}
