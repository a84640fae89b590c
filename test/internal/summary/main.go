// Command summary tells how a test run ended: which tests were flaky, which took longest, and how many passed. Its argument is the
// folder with the events of each suite, as `go test -json` writes them, in files named SUITE.jsonl. hack/test.sh calls it.
package main

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// tooManyFlaky is how many flaky tests fail the run: one now and then has to be looked into, several mean that something is wrong.
const tooManyFlaky = 4

// longestList is how many of the slowest tests are listed.
const longestList = 30

// slowestPackages is how many packages are listed.
const slowestPackages = 10

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: summary FOLDER")
		os.Exit(2)
	}
	files, err := filepath.Glob(filepath.Join(os.Args[1], "*.jsonl"))
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(2)
	}
	results := newResults()
	for _, file := range files {
		if err := results.readFile(file); err != nil {
			fmt.Fprintln(os.Stderr, "error:", err)
			os.Exit(2)
		}
	}
	if !results.tell(os.Stdout) {
		os.Exit(1)
	}
}

// tell writes the summary, and reports whether the run may pass despite the failures that retries have hidden.
func (r *results) tell(to io.Writer) bool {
	var passed, failed int
	var flaky, failures, violations, leaves []*test
	for _, t := range r.order {
		switch t.outcome {
		case pass:
			passed++
		case fail:
			failed++
		}
		if t.violated {
			violations = append(violations, t)
		}
		subtestFailed, isParent := r.parents[t.suite+" "+t.name]
		if !isParent {
			leaves = append(leaves, t)
		}
		switch {
		case subtestFailed: // That subtest is listed instead.
		case t.failures > 0 && t.outcome == pass:
			flaky = append(flaky, t)
		case t.outcome == fail && !t.violated:
			failures = append(failures, t)
		}
	}
	slices.SortStableFunc(leaves, func(a, b *test) int { return int(b.elapsed*1000) - int(a.elapsed*1000) })
	_, _ = fmt.Fprintf(to, "The slowest tests:\n")
	for _, t := range leaves[:min(longestList, len(leaves))] {
		_, _ = fmt.Fprintf(to, "%6.1f s  %s: %s\n", t.elapsed, t.suite, t.name)
	}
	r.printSlowestPackages(to)
	for _, t := range flaky {
		_, _ = fmt.Fprintf(to, "\nFlaky, it failed %d times before it passed: %s: %s\n%s\n", t.failures, t.suite, t.name, strings.TrimSpace(t.firstOutput))
	}
	for _, t := range failures {
		_, _ = fmt.Fprintf(to, "\nFailed: %s: %s\n%.1500s\n", t.suite, t.name, strings.TrimSpace(t.firstOutput))
	}
	for _, t := range violations {
		_, _ = fmt.Fprintf(to, "\nA violated guarantee fails the run, even if the retry passed: %s: %s\n%.4000s\n", t.suite, t.name, strings.TrimSpace(t.firstOutput))
	}
	if len(flaky) >= tooManyFlaky {
		_, _ = fmt.Fprintf(to, "\n%d tests are flaky, which fails the run: %d is the most\n", len(flaky), tooManyFlaky-1)
	}
	_, _ = fmt.Fprintf(to, "\n%d flaky\n%d passed, %d failed\n", len(flaky), passed, failed)
	return len(flaky) < tooManyFlaky && len(violations) == 0
}

func (r *results) printSlowestPackages(to io.Writer) {
	names := slices.Sorted(maps.Keys(r.packages))
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(r.packages[b], r.packages[a]) })
	_, _ = fmt.Fprintf(to, "\nThe slowest packages:\n")
	for _, name := range names[:min(slowestPackages, len(names))] {
		_, _ = fmt.Fprintf(to, "%6.1f s  %s\n", r.packages[name], name)
	}
}
