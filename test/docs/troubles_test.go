package docs

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/reference"
)

// TestTroublesReference: the documentation has the class and the severity of each reason that means trouble, and what the operator does about it.
func TestTroublesReference(t *testing.T) {
	rows := [][]string{{"reason", "class", "severity", "the operator"}}
	for _, group := range []string{
		"reasons of health", "reasons of problems", "reasons of an EtcdBackup", "reasons of BackedUp",
		"reasons of Archived",
		"reasons of Decryptable", "reasons of Copied", "reasons of Drilled",
	} {
		for _, reason := range constantTables(t, "api/v1alpha1/reasons.go")[group] {
			if trouble, is := incident.TroubleOf(strings.Trim(reason[0], "`")); is {
				rows = append(rows, []string{reason[0], string(trouble.Class), string(trouble.Severity), trouble.Response("`spec.healing.memberUnhealthyAfter`")})
			}
		}
	}
	reference.Check(t, "docs/reference/status.md", "failures by their reason", rows)
}

// An incident links to the section of its class, which therefore has to cover its reason.
func TestIncidentsPage_CoversEachReasonInItsClass(t *testing.T) {
	sections := map[string]string{}
	for section := range strings.SplitSeq(read(t, "docs/incidents.md"), "\n### ") {
		heading, text, _ := strings.Cut(section, "\n")
		sections[strings.ToLower(heading)] = text
	}
	for _, reasons := range constantTables(t, "api/v1alpha1/reasons.go") {
		for _, reason := range reasons {
			if trouble, is := incident.TroubleOf(strings.Trim(reason[0], "`")); is && !strings.Contains(sections[string(trouble.Class)], reason[0]) {
				t.Errorf("the section %s of docs/incidents.md lacks %s", trouble.Class, reason[0])
			}
		}
	}
}
