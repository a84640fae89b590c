package docs

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/reference"
)

// TestTroublesReference generates the table of the reasons of incidents. It is divided by class, because notifications
// and the plugin link to the section of a class.
func TestTroublesReference(t *testing.T) {
	tables := constantTables(t, "api/v1alpha1/reasons.go")
	remedyOf := map[string]string{}
	for _, row := range tables[remedies] {
		remedyOf[row[0]] = row[1]
	}
	byClass := map[incident.Class][][]string{}
	for _, table := range slices.Sorted(maps.Keys(tables)) {
		for _, row := range tables[table] {
			if trouble, is := troubleIn(table, row[0]); is {
				byClass[trouble.Class] = append(byClass[trouble.Class], troubleRow(t, row, trouble, remedyOf[row[0]]))
				delete(remedyOf, row[0])
			}
		}
	}
	for reason := range remedyOf {
		t.Errorf("%s has a remedy in reasons.go, but no class in internal/incident", reason)
	}
	for class, rows := range byClass {
		name := "reasons of the class " + string(class)
		head := []string{"reason", "severity", "meaning", "remedy"}
		reference.Check(t, "docs/incidents.md", name, slices.Insert(rows, 0, head))
	}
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
			trouble, is := incident.TroubleOf(strings.Trim(reason[0], "`"))
			if is && !strings.Contains(sections[string(trouble.Class)], "\n| "+reason[0]+" |") {
				t.Errorf("the section %s of docs/incidents.md lacks %s", trouble.Class, reason[0])
			}
		}
	}
}

// troubleIn classifies a reason in one of the tables of constants. Only an EtcdCluster has incidents.
func troubleIn(table, reason string) (incident.Trouble, bool) {
	if !strings.HasPrefix(table, "reasons of ") || strings.HasPrefix(table, "reasons of an ") {
		return incident.Trouble{}, false
	}
	return incident.TroubleOf(strings.Trim(reason, "`"))
}

// linkIncidentReasons replaces the rows that docs/incidents.md has with one row that links there.
func linkIncidentReasons(table string, rows [][]string) (kept [][]string) {
	var reasons []string
	for _, row := range rows {
		if _, is := troubleIn(table, row[0]); is {
			reasons = append(reasons, row[0])
		} else {
			kept = append(kept, row)
		}
	}
	if len(reasons) == 0 {
		return kept
	}
	return append(kept, []string{strings.Join(reasons, ", "), "See docs/incidents.md#reasons."})
}

// troubleRow adds what internal/incident knows to a row with a reason and its meaning.
func troubleRow(t *testing.T, row []string, trouble incident.Trouble, remedy string) []string {
	t.Helper()
	reason := row[0]
	meaning := row[1]
	if trouble.Condition != "" {
		meaning = "In `" + trouble.Condition + "`: " + meaning
	}
	if trouble.Delay > 0 {
		meaning += fmt.Sprintf(" It becomes an incident %d minutes after the condition reports it.",
			trouble.Delay/time.Minute)
	}
	if response := trouble.Response("`spec.healing.memberUnhealthyAfter`"); response != "" {
		meaning += " The operator " + response + "."
	}
	if (remedy == "") == (trouble.Alert == "") {
		t.Errorf(`%s needs either a paragraph "Remedy:" in reasons.go, or an alert in internal/incident`, reason)
	}
	if trouble.Alert != "" {
		remedy = "See docs/alerts.md#" + strings.ToLower(trouble.Alert) + "."
	}
	return []string{reason, string(trouble.Severity), linkByHeading(t, meaning), linkByHeading(t, remedy)}
}

// linkByHeading turns the pages that a comment names into links from docs/, with their headings as the text.
func linkByHeading(t *testing.T, comment string) string {
	t.Helper()
	return pagesInComments.ReplaceAllStringFunc(comment, func(link string) string {
		page, anchor, _ := strings.Cut(link, "#")
		for _, heading := range headings.FindAllStringSubmatch(codeBlocks.ReplaceAllString(read(t, page), ""), -1) {
			if anchor == "" || anchor == anchorOf(heading[1]) {
				return "[" + heading[1] + "](" + strings.TrimPrefix(link, "docs/") + ")"
			}
		}
		t.Errorf("reasons.go names %s, which has no such heading", link)
		return link
	})
}
