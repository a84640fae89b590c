package incident_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
)

// harmless are the reasons of a cluster that mean no trouble.
var harmless = []string{
	v1alpha1.ReasonQuorumServes, v1alpha1.ReasonAllMembersHealthy, v1alpha1.ReasonValid, v1alpha1.ReasonAuthEnabled, v1alpha1.ReasonMemberHealthy, v1alpha1.ReasonLeaderChanged,
	v1alpha1.ReasonReplacementAsked, v1alpha1.ReasonEnoughSpace, v1alpha1.ReasonDefragmented,
	// These describe a risk, not a failure, and open no incident.
	v1alpha1.ReasonWellSpread, v1alpha1.ReasonMajorityOnOneNode, v1alpha1.ReasonMajorityInOneZone, v1alpha1.ReasonFinalBackupStored, v1alpha1.ReasonFinalBackupSkipped,
	v1alpha1.ReasonKnownFaults,
	// The next ones are told of by AlarmRaised, and by an event alone.
	v1alpha1.ReasonDatabaseFull, v1alpha1.ReasonDefragmentationFailed, v1alpha1.ReasonPasswordEndsInNewline, v1alpha1.ReasonTokensRevoked,
	v1alpha1.ReasonClientCertificateOutdated, v1alpha1.ReasonLeftToOtherOperator, v1alpha1.ReasonRootPasswordCopied,
	v1alpha1.ReasonStatusRejected,
}

// reasons are those of a group of constants in reasons.go.
func reasons(t *testing.T, group string) []string {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), "../../api/v1alpha1/reasons.go", nil, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	var all []string
	for _, declaration := range file.Decls {
		if constants, is := declaration.(*ast.GenDecl); is && strings.HasPrefix(constants.Doc.Text(), group) {
			for _, spec := range constants.Specs {
				all = append(all, strings.Trim(spec.(*ast.ValueSpec).Values[0].(*ast.BasicLit).Value, `"`))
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
	classes := []incident.Class{
		incident.ClassProcess, incident.ClassNode, incident.ClassVolume, incident.ClassNetwork, incident.ClassDisk, incident.ClassTime, incident.ClassData, incident.ClassCertificates,
		incident.ClassConfiguration,
	}
	for _, reason := range slices.Concat(reasons(t, "Reasons of health"), reasons(t, "Reasons of problems")) {
		trouble, is := incident.TroubleOf(reason)
		switch {
		case is == slices.Contains(harmless, reason):
			t.Errorf("%s: that it means trouble is %t: add a row to the table in classes.go, or the reason to those that are harmless", reason, is)
		case is && (!slices.Contains(classes, trouble.Class) || trouble.Severity != incident.SeverityWarning && trouble.Severity != incident.SeverityCritical):
			t.Errorf("%s: %+v", reason, trouble)
		}
	}
	for _, reason := range reasons(t, "Reasons of work in progress") {
		if _, is := incident.TroubleOf(reason); is {
			t.Errorf("%s is work in progress, and no trouble", reason)
		}
	}
}

// TestResponses: what the operator does by itself, with the time that it waits.
func TestResponses(t *testing.T) {
	const replaced = "replaces the member if the other members have a quorum"
	for reason, want := range map[string]string{
		v1alpha1.ReasonNodeGone:    replaced + ", after 5m0s",
		v1alpha1.ReasonDataCorrupt: replaced + ", after 30s at the latest",
		v1alpha1.ReasonStepFailed:  "retries at least every 30 seconds",
		v1alpha1.ReasonDiskFull:    "",
	} {
		if trouble, _ := incident.TroubleOf(reason); trouble.Response("5m0s") != want {
			t.Errorf("%s: %q, want %q", reason, trouble.Response("5m0s"), want)
		}
	}
}
