package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/mirror"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

func TestSummary(t *testing.T) {
	r := newResults()
	read := func(suite, events string) {
		t.Helper()
		if err := r.read(suite, strings.NewReader(events)); err != nil {
			t.Fatal(err)
		}
	}
	read("unit", `
{"Action":"start","Package":"p"}
{"Action":"output","Package":"p","Test":"TestA","Output":"it was late\n"}
{"Action":"fail","Package":"p","Test":"TestA","Elapsed":1}
{"Action":"pass","Package":"p","Test":"TestB/one/two","Elapsed":7.5}
{"Action":"pass","Package":"p","Test":"TestB","Elapsed":8}
{"Action":"fail","Package":"p","Elapsed":9}
{"Action":"pass","Package":"`+module+`q","Elapsed":10}
{"Action":"output","Package":"p","Test":"TestA","Output":"in time\n"}
{"Action":"pass","Package":"p","Test":"TestA","Elapsed":2}
{"Action":"pass","Package":"p","Elapsed":2.5}`)
	read("e2e", `{"Action":"output","Package":"e","Test":"A cluster serves","Output":"no leader"}
{"Action":"fail","Package":"e","Test":"A cluster serves","Elapsed":3}
{"Action":"skip","Package":"e","Test":"A cluster sleeps"}`)
	var told strings.Builder
	if !r.tell(&told) {
		t.Error("one flaky test fails the run")
	}
	want := `The slowest tests:
   7.5 s  unit: TestB/one/two
   3.0 s  e2e: A cluster serves
   2.0 s  unit: TestA
   0.0 s  e2e: A cluster sleeps

The slowest packages:
  11.5 s  unit: p
  10.0 s  unit: q

Flaky, it failed 1 times before it passed: unit: TestA
it was late

Failed: e2e: A cluster serves
no leader

1 flaky
3 passed, 1 failed
`
	if told.String() != want {
		t.Errorf("got:\n%s\nwant:\n%s", told.String(), want)
	}
}

func TestManyFlakyTestsFailTheRun(t *testing.T) {
	for count, passes := range map[int]bool{tooManyFlaky - 1: true, tooManyFlaky: false} {
		r := newResults()
		for n := range count {
			for _, action := range []string{fail, pass} {
				r.add("unit", event{Action: action, Test: fmt.Sprintf("Test%d", n)})
			}
		}
		if got := r.tell(&strings.Builder{}); got != passes {
			t.Errorf("a run with %d flaky tests passes: %v, want %v", count, got, passes)
		}
	}
}

func TestSummary_FailsOnAViolationDespiteTheRetry(t *testing.T) {
	for _, output := range []string{guarantee.Marker + "a write is lost", mirror.ErrDiverged.Error(), archive.ErrDiverged.Error()} {
		r := newResults()
		for _, e := range []event{{Action: "output", Output: output}, {Action: fail}, {Action: pass}} {
			e.Test = "TestA"
			r.add("unit", e)
		}
		var summary strings.Builder
		if r.tell(&summary) || !strings.HasSuffix(summary.String(), "0 flaky\n0 passed, 1 failed\n") {
			t.Errorf("the run passes after %q:\n%s", output, summary.String())
		}
	}
}

func TestSummary_ListsTheTestInWhichAFailureOccurred(t *testing.T) {
	for name, c := range map[string]struct {
		subtest, retry, want string
	}{
		"flaky parent":   {pass, pass, "passed: unit: TestA\n\n\n1 flaky\n"},
		"flaky subtest":  {fail, pass, "passed: unit: TestA/b\n\n\n1 flaky\n"},
		"failed parent":  {pass, fail, "Failed: unit: TestA\n\n\n0 flaky\n"},
		"failed subtest": {fail, fail, "Failed: unit: TestA/b\n\n\n0 flaky\n"},
	} {
		r := newResults()
		r.add("unit", event{Test: "TestA/b", Action: c.subtest})
		r.add("unit", event{Test: "TestA", Action: fail})
		if c.subtest == fail {
			r.add("unit", event{Test: "TestA/b", Action: c.retry})
		}
		r.add("unit", event{Test: "TestA", Action: c.retry})
		var summary strings.Builder
		r.tell(&summary)
		if !strings.Contains(summary.String(), c.want) {
			t.Errorf("%s: got:\n%s\nwant %q", name, summary.String(), c.want)
		}
	}
}
