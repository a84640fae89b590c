package docs

import (
	"reflect"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// own is the package of our own types.
var own = reflect.TypeFor[v1alpha1.EtcdClusterSpec]().PkgPath()

// jsonName is how a field is called in a manifest, and whether Kubernetes refuses an object without it.
func jsonName(field reflect.StructField) (name string, required bool) {
	name, options, _ := strings.Cut(field.Tag.Get("json"), ",")
	return name, name != "" && name != "-" && options == ""
}

// TestFields: the reference has each field of a spec, and says of those that have to be given that they do.
func TestFields(t *testing.T) {
	page := read(t, "docs/reference/api.md")
	seen := map[reflect.Type]bool{}
	var look func(reflect.Type)
	look = func(kind reflect.Type) {
		for kind.Kind() == reflect.Pointer || kind.Kind() == reflect.Slice || kind.Kind() == reflect.Map {
			kind = kind.Elem()
		}
		if kind.Kind() != reflect.Struct || kind.PkgPath() != own || seen[kind] {
			return
		}
		seen[kind] = true
		_, section, _ := strings.Cut(page, "\n## "+kind.Name()+"\n")
		section, _, _ = strings.Cut(section, "\n## ")
		for _, field := range reflect.VisibleFields(kind) {
			name, required := jsonName(field)
			_, row, found := strings.Cut(section, "\n| `"+name+"` ")
			row, _, _ = strings.Cut(row, "\n")
			if name != "" && name != "-" && !found {
				t.Errorf("docs/reference/api.md has no row for %s of %s: run hack/generate.sh", name, kind.Name())
			} else if required && !strings.Contains(row, " Required.") {
				t.Errorf("docs/reference/api.md does not say that %s of %s is required: mark the field with +required, and run hack/generate.sh", name, kind.Name())
			}
			look(field.Type)
		}
	}
	look(reflect.TypeFor[v1alpha1.EtcdClusterSpec]())
	look(reflect.TypeFor[v1alpha1.EtcdBackupSpec]())
	look(reflect.TypeFor[v1alpha1.EtcdRestoreSpec]())
}

// TestEachChange: docs/configuration.md says of each part of an EtcdCluster what happens when it is changed.
func TestEachChange(t *testing.T) {
	_, table, _ := strings.Cut(read(t, "docs/configuration.md"), "## What each change does")
	table, _, _ = strings.Cut(table, "\n## ")
	var changes []string
	for line := range strings.Lines(table) {
		if cells := strings.Split(line, "|"); len(cells) > 2 {
			changes = append(changes, cells[1])
		}
	}
	all := strings.Join(changes, "\n")
	for _, field := range reflect.VisibleFields(reflect.TypeFor[v1alpha1.EtcdClusterSpec]()) {
		if name, _ := jsonName(field); !strings.Contains(all, "`"+name+"`") && !strings.Contains(all, "`"+name+".") {
			t.Errorf("docs/configuration.md has no row for spec.%s in its table of changes", name)
		}
	}
}
