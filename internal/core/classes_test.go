package core_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/core"
)

// harmless are the reasons of a cluster that mean no trouble.
var harmless = []core.Reason{
	core.ReasonQuorumServes, core.ReasonAllHealthy, core.ReasonValid, core.ReasonAuthEnabled, core.ReasonMemberHealthy, core.ReasonLeaderChanged,
	core.ReasonReplacementAsked, core.ReasonSpace, core.ReasonDefragmented,
	// These describe a risk, not a failure, and open no incident.
	core.ReasonSpread, core.ReasonMajorityOnOneNode, core.ReasonMajorityInOneZone,
	// The next ones are told of by AlarmRaised, and by an event alone.
	core.ReasonFull, core.ReasonNotDefragmented, core.ReasonTrailingNewline,
}

// reasons are those of a group of constants in reasons.go.
func reasons(t *testing.T, group string) []core.Reason {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), "reasons.go", nil, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	var all []core.Reason
	for _, declaration := range file.Decls {
		if constants, is := declaration.(*ast.GenDecl); is && strings.HasPrefix(constants.Doc.Text(), group) {
			for _, spec := range constants.Specs {
				all = append(all, core.Reason(strings.Trim(spec.(*ast.ValueSpec).Values[0].(*ast.BasicLit).Value, `"`)))
			}
		}
	}
	if len(all) == 0 {
		t.Fatalf("reasons.go has no %s", group)
	}
	return all
}

// TestTroubles: each reason that means trouble has a class and a severity, and no other has.
func TestTroubles(t *testing.T) {
	classes := []core.Class{
		core.ClassProcess, core.ClassNode, core.ClassVolume, core.ClassNetwork, core.ClassDisk, core.ClassTime, core.ClassData, core.ClassCertificates,
		core.ClassConfiguration,
	}
	for _, reason := range slices.Concat(reasons(t, "Reasons of how the cluster is"), reasons(t, "Reasons of problems that wait for people")) {
		trouble, is := core.TroubleOf(reason)
		switch {
		case is == slices.Contains(harmless, reason):
			t.Errorf("%s: that it means trouble is %t: add a row to the table in classes.go, or the reason to those that are harmless", reason, is)
		case is && (!slices.Contains(classes, trouble.Class) || trouble.Severity != core.SeverityWarning && trouble.Severity != core.SeverityCritical):
			t.Errorf("%s: %+v", reason, trouble)
		}
	}
	for _, reason := range reasons(t, "Reasons of work in progress") {
		if _, is := core.TroubleOf(reason); is {
			t.Errorf("%s is work in progress, and no trouble", reason)
		}
	}
}

// TestResponses: what the operator does by itself, with the time that it waits.
func TestResponses(t *testing.T) {
	const replaced = "replaces the member if the others are a majority that serves"
	for reason, want := range map[core.Reason]string{
		core.ReasonNodeGone:    replaced + ", after 5m0s",
		core.ReasonDataCorrupt: replaced + ", after 30s at the latest",
		core.ReasonStepFailed:  "tries again, at least every 30 seconds",
		core.ReasonDiskFull:    "",
	} {
		if trouble, _ := core.TroubleOf(reason); trouble.Response("5m0s") != want {
			t.Errorf("%s: %q, want %q", reason, trouble.Response("5m0s"), want)
		}
	}
}
