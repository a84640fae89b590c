package compatibility

import (
	"go/ast"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
)

// unsupportedByPlugin are the releases whose operators are too old for the plugin, see docs/reference/compatibility.md.
var unsupportedByPlugin = []string{"ad5d0df", "3669cea", "8d2ed195", "2e3798b6", "d875e75f"}

// guarded has the keys of the additions that the plugin never sends to an earlier release, or only after it has checked that the
// release knows them. An earlier CRD prunes an unknown field, and an earlier operator or agent ignores it, both without an error.
var guarded = map[string]bool{
	// An earlier agent ignores the members' memory, and reads a backlog by its own limits.
	"task.memory.limit": true, "task.memory.quota": true,
	// drill --wait fails if the operator does not record the request, and an earlier admission policy warns of the annotation.
	"metadata etcd.etcd.io/drill": true,
}

const unguarded = "%s is unknown to %s: make sure that no command of the plugin relies on it there, and add it to guarded"

// pluginMetadata returns the surface keys of the labels and annotations that the plugin refers to.
func pluginMetadata(t *testing.T) (keys []string) {
	t.Helper()
	parse := func(directories ...string) (all []*ast.File) {
		for _, directory := range directories {
			files, err := parseSource(filepath.Join("..", "..", directory))
			if all = append(all, files...); err != nil {
				t.Fatal(err)
			}
		}
		return all
	}
	used := map[string]bool{}
	for _, file := range parse("internal/plugin", "internal/operator/lifecycle/recovery.go") {
		ast.Inspect(file, func(node ast.Node) bool {
			if name, is := node.(*ast.Ident); is {
				used[name.Name] = true
			}
			return true
		})
	}
	for _, file := range parse("api", "internal/operator/naming") {
		for _, spec := range specs[*ast.ValueSpec](file) {
			for i, name := range spec.Names {
				if value := stringValue(spec, i); used[name.Name] && strings.HasPrefix(value, "etcd.etcd.io/") {
					keys = append(keys, "metadata "+value)
				}
			}
		}
	}
	return keys
}

// The tests of package lifecycle cover the values of the annotations.
func TestPlugin_WritesOnlyWhatReleasedOperatorsRead(t *testing.T) {
	repository.DependOn(t, "api", "internal")
	current, spec := Surface{}, regexp.MustCompile(`^field v1alpha1/\w+\.spec\.`)
	if err := current.readCRDs("../.."); err != nil {
		t.Fatal(err)
	}
	written := pluginMetadata(t)
	for key := range current {
		if spec.MatchString(key) {
			written = append(written, key)
		}
	}
	if !slices.Contains(written, "metadata etcd.etcd.io/continue") || !slices.Contains(written, "field v1alpha1/EtcdRestore.spec.revision") {
		t.Fatalf("the list of what the plugin writes is incomplete: %v", written)
	}
	files, _ := filepath.Glob(filepath.Join(releases, "*", surfaceFile))
	for _, file := range files {
		release := filepath.Base(filepath.Dir(file))
		if slices.Contains(unsupportedByPlugin, release) {
			continue
		}
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		released := Parse(string(text))
		for _, key := range written {
			if _, known := released[key]; !known && !guarded[key] {
				t.Errorf(unguarded, key, release)
			}
		}
	}
}

// jsonFields returns the paths of the JSON fields of a type in package task.
func jsonFields(path string, of reflect.Type) (paths []string) {
	for of.Kind() == reflect.Pointer || of.Kind() == reflect.Slice {
		of = of.Elem()
	}
	if of.Kind() != reflect.Struct || of.PkgPath() != reflect.TypeFor[task.Task]().PkgPath() {
		return []string{path}
	}
	for field := range of.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		paths = append(paths, jsonFields(strings.TrimSuffix(path+"."+name, "."), field.Type)...)
	}
	return paths
}

// The plugin runs its agents from the operator's image. The file has the fields that the oldest supported agent reads.
func TestPlugin_SendsOnlyWhatReleasedAgentsRead(t *testing.T) {
	text, err := os.ReadFile("testdata/agent-fields.txt")
	if err != nil {
		t.Fatal(err)
	}
	known, operatorOnly := strings.Fields(string(text)), regexp.MustCompile(`^task\.(survey|restore|archive|secondary|source|snapshot)\.`)
	for _, path := range append(jsonFields("task", reflect.TypeFor[task.Task]()), jsonFields("query", reflect.TypeFor[task.Query]())...) {
		if !operatorOnly.MatchString(path) && !slices.Contains(known, path) && !guarded[path] {
			t.Errorf(unguarded, path, "an earlier agent")
		}
	}
}
