package report_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/report"
)

// constants returns the values of the string constants of one type in a file of package plan.
func constants(t *testing.T, file, typeName string) []string {
	t.Helper()
	parsed, err := parser.ParseFile(token.NewFileSet(), "../plan/"+file, nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	var values []string
	for node := range ast.Preorder(parsed) {
		if spec, is := node.(*ast.ValueSpec); is {
			if name, is := spec.Type.(*ast.Ident); is && name.Name == typeName {
				values = append(values, strings.Trim(spec.Values[0].(*ast.BasicLit).Value, `"`))
			}
		}
	}
	if len(values) == 0 {
		t.Fatalf("%s has no constant of type %s", file, typeName)
	}
	return values
}

func TestBlockerMessage_CoversEveryReason(t *testing.T) {
	for _, reason := range constants(t, "blocker.go", "BlockerReason") {
		if report.BlockerMessage(plan.Blocker{Reason: plan.BlockerReason(reason), Cause: "cause"}) == "" {
			t.Errorf("blockerMessages lacks %s", reason)
		}
	}
}

func TestProgressMessage_CoversEveryActivity(t *testing.T) {
	for _, activity := range constants(t, "progress.go", "Activity") {
		progress := plan.Progress{Activity: plan.Activity(activity), Cause: "cause"}
		if progress.Activity == plan.Joining { // Its message is that of its blockers.
			progress.Waiting = []plan.Blocker{{Reason: plan.LearnerLagging}}
		}
		if report.ProgressMessage(progress) == "" {
			t.Errorf("activityMessages lacks %s", activity)
		}
	}
}

func TestBlockerMessage_KeepsBracesInValues(t *testing.T) {
	const cause = `unexpected response {"error":"{member}"}`
	got := report.BlockerMessage(plan.Blocker{Reason: plan.ServingUnknown, Member: "demo-1", Cause: cause})
	if !strings.Contains(got, "demo-1") || !strings.HasSuffix(got, cause) {
		t.Errorf("got %q, want the member and the unchanged cause", got)
	}
}
