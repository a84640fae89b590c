package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	makeTargets    = regexp.MustCompile(`(?m)^[^#\n]*\bmake((?: [a-z][a-z0-9-]*)+)`)
	excusedTargets = regexp.MustCompile(`(?m)^#   ([a-z0-9 -]+): \w`)
)

func targetsIn(pattern *regexp.Regexp, text string) (targets []string) {
	for _, match := range pattern.FindAllStringSubmatch(text, -1) {
		targets = append(targets, strings.Fields(match[1])...)
	}
	return targets
}

func TestCIRun_CoversEachTargetOfTheWorkflow(t *testing.T) {
	script, named := read(t, ".ci/run"), targetsIn(makeTargets, read(t, ".github/workflows/ci.yml"))
	if !slices.Contains(named, "verify-chart") {
		t.Fatalf("ci.yml was not parsed correctly: %v", named)
	}
	covered := append(targetsIn(makeTargets, script), targetsIn(excusedTargets, script)...)
	for _, target := range named {
		if !slices.Contains(covered, target) {
			t.Errorf("ci.yml runs make %s: run it in .ci/run too, or list it there with a reason", target)
		}
	}
}
