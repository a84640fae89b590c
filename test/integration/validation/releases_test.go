//go:build integration

package validation

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// ofReleases are the files of a name that earlier releases have left.
func ofReleases(t *testing.T, name string) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(root, "test", "releases", "*", name))
	if err != nil || len(files) == 0 {
		t.Fatalf("there is no test/releases/*/%s: %v", name, err)
	}
	return files
}

// TestObjectsOfEarlierReleases: what the API server had of an earlier release can be applied again, with its status, and all of it is kept.
func TestObjectsOfEarlierReleases(t *testing.T) {
	namespaces := map[string]bool{}
	for _, file := range ofReleases(t, "objects.yaml") {
		release := filepath.Base(filepath.Dir(file))
		stored := unstructured.Unstructured{Object: fields(t, string(readFile(t, file)))}
		list, err := stored.ToList()
		if err != nil || len(list.Items) == 0 {
			t.Fatalf("%s has no objects: %v", file, err)
		}
		for i := range list.Items {
			had := &list.Items[i]
			if !namespaces[had.GetNamespace()] {
				namespaces[had.GetNamespace()] = true
				kubectl(t, "create", "namespace", had.GetNamespace())
			}
			t.Run(release+" "+had.GetKind()+" "+had.GetName(), func(t *testing.T) {
				// The API server prunes a removed field when it reads the object. These were removed.
				unstructured.RemoveNestedField(had.Object, "status", "dropsRemovedUsers")
				unstructured.RemoveNestedField(had.Object, "status", "firstAvailableAt")
				made := had.DeepCopy()
				made.SetResourceVersion("")
				made.SetUID("")
				made.SetFinalizers(nil)
				if err := create(t, made); err != nil {
					t.Fatalf("it is refused: %v", err)
				}
				made.Object["status"] = had.Object["status"]
				if err := api().Status().Update(t.Context(), made, client.FieldValidation("Strict")); err != nil {
					t.Fatalf("its status is refused: %v", err)
				}
				for _, part := range []string{"spec", "status"} {
					if lost := missing(part, had.Object[part], made.Object[part]); len(lost) > 0 {
						t.Errorf("it has lost, or has otherwise: %v", lost)
					}
				}
				// As the operator and people do it afterwards.
				made.SetLabels(map[string]string{"changed": "yes"})
				if err := api().Update(t.Context(), made, client.FieldValidation("Strict")); err != nil {
					t.Errorf("a change of it is refused: %v", err)
				}
			})
		}
	}
}

// missing are the fields that a value had and another does not have alike. It may have more: new fields have defaults.
func missing(path string, had, has any) (lost []string) {
	fields, isObject := had.(map[string]any)
	now, stillObject := has.(map[string]any)
	if !isObject || !stillObject {
		before, _ := yaml.Marshal(had)
		after, _ := yaml.Marshal(has)
		if !bytes.Equal(before, after) {
			return []string{path}
		}
		return nil
	}
	for name, value := range fields {
		lost = append(lost, missing(path+"."+name, value, now[name])...)
	}
	return lost
}

// TestValuesOfEarlierReleases: the chart takes all values of the last release, also if `helm upgrade --reuse-values` leaves out the defaults
// of those that have come since.
func TestValuesOfEarlierReleases(t *testing.T) {
	chart := filepath.Join(root, "charts", "etcd-operator")
	for _, file := range ofReleases(t, "values.yaml") {
		reused := filepath.Join(t.TempDir(), "etcd-operator")
		if err := os.CopyFS(reused, os.DirFS(chart)); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(reused, "values.yaml"), readFile(t, file), 0o600); err != nil {
			t.Fatal(err)
		}
		for what, arguments := range map[string][]string{"given": {chart, "--values", file}, "reused": {reused}} {
			command := exec.CommandContext(t.Context(), root+"/build/bin/helm", append([]string{"template", "etcd-operator"}, arguments...)...)
			if output, err := command.CombinedOutput(); err != nil || !strings.Contains(string(output), "kind: Deployment") {
				t.Errorf("the values of %s, %s: %v: %.2000s", file, what, err, output)
			}
		}
	}
}

// roomOfAnnotations is how much an object's annotations may have in all. A client-side `kubectl apply` puts the whole object into one.
const roomOfAnnotations = 256 << 10

// TestInstallManifest applies install.yaml as people do it. Without the operator, the definitions stay.
func TestInstallManifest(t *testing.T) {
	command := exec.CommandContext(t.Context(), root+"/hack/release.sh", "manifest")
	if output, err := command.CombinedOutput(); err != nil {
		t.Fatalf("hack/release.sh manifest: %v: %s", err, output)
	}
	file := root + "/build/release/install.yaml"
	for range 2 {
		kubectl(t, "apply", "--filename", file)
	}
	definitions := strings.Fields(kubectl(t, "get", "--filename", file, "--output", `jsonpath={range .items[?(@.kind=="CustomResourceDefinition")]}{.metadata.name}{"\n"}{end}`))
	if len(definitions) != 3 {
		t.Fatalf("it has the definitions %v", definitions)
	}
	for _, name := range definitions {
		applied := kubectl(t, "get", "customresourcedefinition", name, "--output", `jsonpath={.metadata.annotations.kubectl\.kubernetes\.io/last-applied-configuration}`)
		t.Logf("%s takes %d of the %d bytes that annotations may have", name, len(applied), roomOfAnnotations)
		if len(applied) == 0 || len(applied) > roomOfAnnotations*9/10 {
			t.Errorf("%s takes %d bytes: soon `kubectl apply` will refuse it; shorten descriptions, see hack/generate.sh", name, len(applied))
		}
	}
	kubectl(t, "delete", "--filename", file, "--selector", "app.kubernetes.io/part-of=etcd-k8s-operator")
	left := strings.Fields(kubectl(t, "get", "--filename", file, "--ignore-not-found", "--output", `jsonpath={range .items[*]}{.kind}{"\n"}{end}`))
	const policyOfCRD = " ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding"
	if strings.Join(left, " ") != "Namespace"+strings.Repeat(" CustomResourceDefinition", 3)+policyOfCRD {
		t.Errorf("without the operator there are %v", left)
	}
}
