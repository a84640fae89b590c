package docs

import (
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/reference"
)

// TestStepsReference: the documentation says about each step of the operator what the first sentence above its action says, and whether the
// action describes itself as disruptive.
func TestStepsReference(t *testing.T) {
	var files []string
	for _, feature := range []string{"cluster", "tls", "auth", "migration"} {
		found, err := filepath.Glob(root + "/internal/operator/" + feature + "/plan/*.go")
		if err != nil || len(found) == 0 {
			t.Fatalf("internal/operator/%s/plan has no code: %v", feature, err)
		}
		files = append(files, found...)
	}
	means, disrupts := map[string]string{}, map[string]string{}
	var steps [][2]string // Each with the name in the code that the sentence stands above.
	for _, path := range files {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(node ast.Node) bool {
			switch n := node.(type) {
			case *ast.GenDecl:
				if action, is := n.Specs[0].(*ast.TypeSpec); is {
					means[action.Name.Name] = n.Doc.Text()
				}
			case *ast.ValueSpec:
				// The changes of certificates are steps of one action.
				if kind, is := n.Type.(*ast.Ident); is && kind.Name == "CertificateChange" {
					means[n.Names[0].Name] = n.Doc.Text()
					steps = append(steps, [2]string{text(n.Values[0]), n.Names[0].Name})
				}
			case *ast.FuncDecl:
				if n.Name.Name == "Describe" && n.Recv != nil {
					action := n.Recv.List[0].Type.(*ast.Ident).Name
					fields := described(n.Body)
					if name := text(fields["Step"]); name != "" {
						steps = append(steps, [2]string{name, action})
					}
					if fields["Disruptive"] != nil {
						disrupts[action] = "yes"
					}
				}
			}
			return true
		})
	}
	slices.SortFunc(steps, func(a, b [2]string) int { return strings.Compare(a[0], b[0]) })
	rows := [][]string{{"step", "what the operator does", "disrupts"}}
	_, events, _ := strings.Cut(read(t, "docs/reference/status.md"), "\n## Events\n")
	events, _, _ = strings.Cut(events, "\n## ")
	for _, step := range steps {
		if disrupts[step[1]] != "" && !strings.Contains(events, "`"+step[0]+"`") {
			t.Errorf("docs/reference/status.md does not list the event %s, which there is for each step that disrupts", step[0])
		}
		_, does, _ := strings.Cut(new(doc.Package).Synopsis(means[step[1]]), " ")
		if does == "" {
			t.Errorf("the plan does not say what %s does: write it above the type or constant", step[1])
		}
		rows = append(rows, []string{"`" + step[0] + "`", strings.TrimSuffix(does, "."), disrupts[step[1]]})
	}
	reference.Check(t, "docs/reference/metrics.md", "steps of the operator", rows)
}

// described are the fields of the Description that a function returns.
func described(body *ast.BlockStmt) map[string]ast.Expr {
	fields := map[string]ast.Expr{}
	ast.Inspect(body, func(node ast.Node) bool {
		if field, is := node.(*ast.KeyValueExpr); is {
			fields[field.Key.(*ast.Ident).Name] = field.Value
		}
		return true
	})
	return fields
}

// text is a string that stands in the code, or empty if it is made there.
func text(value ast.Expr) string {
	if literal, is := value.(*ast.BasicLit); is {
		return strings.Trim(literal.Value, `"`)
	}
	return ""
}
