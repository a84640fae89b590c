package docs

import (
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"sigs.k8s.io/yaml"
)

type fieldSchema struct {
	Default    any
	Properties map[string]fieldSchema
}

// The API server stores a default, and merges later manifests into it. A manifest means the same for a new and for an
// existing object only if the default of a struct sets nothing but the defaults of its fields.
func TestCRDDefaults_AreTheSameAfterAnEdit(t *testing.T) {
	var check func(path string, schema fieldSchema, inherited any)
	check = func(path string, schema fieldSchema, inherited any) {
		fields, isStruct := inherited.(map[string]any)
		if inherited != nil && !isStruct && !reflect.DeepEqual(inherited, schema.Default) {
			t.Errorf("%s is %v if its parent is unset, and otherwise %v", path, inherited, schema.Default)
		}
		own, _ := schema.Default.(map[string]any)
		for name, field := range schema.Properties {
			check(path+"."+name, field, own[name])
			if fields[name] != nil {
				check(path+"."+name, field, fields[name])
			}
		}
	}
	files, err := filepath.Glob(filepath.Join(root, "config", "crd", "bases", "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("found no CRDs: %v", err)
	}
	for _, file := range files {
		var crd struct {
			Spec struct {
				Versions []struct {
					Schema struct{ OpenAPIV3Schema fieldSchema }
				}
			}
		}
		content, err := os.ReadFile(file)
		if err == nil {
			err = yaml.Unmarshal(content, &crd)
		}
		if err != nil {
			t.Fatal(err)
		}
		check(filepath.Base(file)+": spec", crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"], nil)
	}
}
