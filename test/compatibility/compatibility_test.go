package compatibility

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/breaks"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
)

const (
	releases    = "../releases"
	surfaceFile = "interface.txt"
)

// TestRecord records the public interface of the release that RECORD names, see docs/development/releases.md.
func TestRecord(t *testing.T) {
	checkout := os.Getenv("RECORD")
	if checkout == "" {
		t.Skip("RECORD is not set to the checkout of a release")
	}
	surface, err := Read(checkout)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(releases, filepath.Base(checkout), surfaceFile), []byte(surface.String()), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestReleasedInterfacesAreKept(t *testing.T) {
	repository.DependOn(t, "api", "cmd", "internal")
	current, err := Read("../..")
	if err != nil {
		t.Fatal(err)
	}
	files, _ := filepath.Glob(filepath.Join(releases, "*", surfaceFile))
	if len(files) != 1 {
		t.Fatalf("found %v, want the %s of the last release only", files, surfaceFile)
	}
	text, err := os.ReadFile(files[0])
	if err != nil {
		t.Fatal(err)
	}
	for _, kind := range []string{"field v1alpha1/", "field chart.", "column ", "reason ", "metadata ", "flag etcd-operator ", "flag kubectl-etcd ", "metric "} {
		if !strings.Contains(string(text), "\n"+kind) {
			t.Errorf("%s has no entry that begins with %q", surfaceFile, kind)
		}
	}
	var changes []string
	for key, change := range Breaks(Parse(string(text)), current) {
		changes = append(changes, key+" "+change)
	}
	for _, problem := range breaks.Of(t, "interface").Problems(changes) {
		t.Error(problem)
	}
}

func TestBreaks(t *testing.T) {
	released := Parse("field a.size\tinteger\nconstraint a.size maximum\t9\nconstraint a.size minimum\t1\nfield a.mode\tstring\nconstraint a.mode enum\tOn Off\n" +
		"field a\tobject\nconstraint a required\tsize\nreason Ready\n")
	for name, c := range map[string]struct {
		key, value string
		remove     bool
		breaks     bool
	}{
		"new field":                 {key: "field a.other", value: "string"},
		"constraint on a new field": {key: "constraint a.other maxLength", value: "3"},
		"higher maximum":            {key: "constraint a.size maximum", value: "11"},
		"removed constraint":        {key: "constraint a.size maximum", remove: true},
		"new enum value":            {key: "constraint a.mode enum", value: "Auto On Off"},
		"removed reason":            {key: "reason Ready", remove: true, breaks: true},
		"changed type":              {key: "field a.size", value: "string", breaks: true},
		"lower maximum":             {key: "constraint a.size maximum", value: "7", breaks: true},
		"higher minimum":            {key: "constraint a.size minimum", value: "3", breaks: true},
		"new constraint":            {key: "constraint a.mode maxLength", value: "2", breaks: true},
		"removed enum value":        {key: "constraint a.mode enum", value: "On", breaks: true},
		"new required field":        {key: "constraint a required", value: "mode size", breaks: true},
	} {
		t.Run(name, func(t *testing.T) {
			current := maps.Clone(released)
			current[c.key] = c.value
			if c.remove {
				delete(current, c.key)
			}
			if found := Breaks(released, current); (found[c.key] != "") != c.breaks || len(found) > 1 {
				t.Errorf("Breaks() = %v, want a break: %t", found, c.breaks)
			}
		})
	}
}
