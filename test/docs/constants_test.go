package docs

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/reference"
)

var (
	// pagesInComments are pages that a comment in the code names, such as docs/access-control.md#lost-passwords.
	pagesInComments = regexp.MustCompile(`docs/([a-z/-]+)(\.md[#a-z-]*)`)
	// otherTable matches a paragraph that describes a constant in another table, such as "On an EtcdBackup: ...".
	otherTable = regexp.MustCompile(`^(?:On|In) ((?:an )?\w+): (.*)`)
)

// remedies names the table of the paragraphs that start with "Remedy:".
const remedies = "remedies"

// TestConstantsReference generates a table for each group of constants. The comment of the group names the table.
func TestConstantsReference(t *testing.T) {
	for page, files := range map[string][]string{
		"docs/reference/status.md":      {"api/v1alpha1/conditions.go", "api/v1alpha1/phases.go", "api/v1alpha1/reasons.go"},
		"docs/reference/annotations.md": {"api/v1alpha1/labels.go"},
		"docs/incidents.md":             {"internal/incident/classes.go"},
	} {
		for _, file := range files {
			tables := constantTables(t, file)
			if len(tables) == 0 {
				t.Errorf("%s has no documented group of constants for %s", file, page)
			}
			delete(tables, remedies)
			for _, name := range slices.Sorted(maps.Keys(tables)) {
				rows := [][]string{{"name", "meaning"}}
				for _, row := range linkIncidentReasons(name, tables[name]) {
					rows = append(rows, []string{row[0], pagesInComments.ReplaceAllString(row[1], "[$1](../$1$2)")})
				}
				reference.Check(t, page, name, rows)
			}
		}
	}
}

// constantTables returns the values and comments of a file's constants by table. It skips groups without a comment.
func constantTables(t *testing.T, path string) map[string][][]string {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(root, path), nil, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	tables, shared, defined := map[string][][]string{}, map[string][][]string{}, map[string]bool{}
	for _, declaration := range file.Decls {
		group, is := declaration.(*ast.GenDecl)
		if !is || group.Tok != token.CONST || !group.Lparen.IsValid() || group.Doc == nil {
			continue
		}
		title, _, _ := strings.Cut(group.Doc.Text(), ".")
		table := strings.ToLower(title[:1]) + title[1:]
		for _, spec := range group.Specs {
			constant := spec.(*ast.ValueSpec)
			value := strings.Trim(constant.Values[0].(*ast.BasicLit).Value, `"`)
			if constant.Doc == nil {
				t.Errorf("%s: %s needs a comment that explains it", path, value)
			}
			if constant.Type == nil && defined[value] {
				t.Errorf("%s: %s is defined twice; add a paragraph to the first comment instead", path, value)
			}
			defined[value] = true
			for paragraph := range strings.SplitSeq(constant.Doc.Text(), "\n\n") {
				meaning := strings.Join(strings.Fields(paragraph), " ")
				if remedy, is := strings.CutPrefix(meaning, "Remedy: "); is {
					tables[remedies] = append(tables[remedies], []string{"`" + value + "`", remedy})
				} else if other := otherTable.FindStringSubmatch(meaning); other != nil {
					name := strings.Fields(table)[0] + " of " + other[1]
					shared[name] = append(shared[name], []string{"`" + value + "`", other[2]})
				} else {
					tables[table] = append(tables[table], []string{"`" + value + "`", meaning})
				}
			}
		}
	}
	for name, rows := range shared {
		tables[name] = append(tables[name], rows...)
	}
	return tables
}
