//go:build integration

package validation

import (
	"io/fs"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// annotationConstant matches the comment and the value of a constant for an annotation.
var annotationConstant = regexp.MustCompile(
	`((?:\s*//.*\n)+)\s*(?:const )?[aA]nnotation\w+ += "(etcd\.etcd\.io/[^"]+)"`)

// declaredAnnotations returns the annotations of the operator and the plugin that are on a kind, by their comments.
func declaredAnnotations(t *testing.T, kind string) (names []string) {
	t.Helper()
	onKind := regexp.MustCompile(`\bon (an?|the) (\w+ )?` + kind + `\b`)
	err := filepath.WalkDir("../../../internal", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		source := string(readFile(t, path))
		if !strings.Contains(source, `= "etcd.etcd.io/`) {
			return nil
		}
		for _, match := range annotationConstant.FindAllStringSubmatch(source, -1) {
			comment := strings.Join(strings.Fields(strings.ReplaceAll(match[1], "//", "")), " ")
			if onKind.MatchString(comment) {
				names = append(names, match[2])
			}
		}
		return nil
	})
	if err != nil || len(names) == 0 {
		t.Fatalf("found no annotation of an %s: %v", kind, err)
	}
	t.Logf("annotations of an %s: %v", kind, names)
	return names
}
