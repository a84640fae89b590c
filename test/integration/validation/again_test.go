//go:build integration

package validation

import (
	"errors"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	yamlutil "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// TestAppliedAgain: deployment tools apply the same again and again, and nothing comes of it. A new generation would be a difference that never ends.
func TestAppliedAgain(t *testing.T) {
	examples := []*unstructured.Unstructured{object(t, "", everything), object(t, "", defaults), object(t, "", "{}")}
	pages, _ := filepath.Glob(root + "/docs/*.md")
	for _, page := range append(pages, root+"/README.md") {
		for _, c := range commandsOf(t, strings.TrimPrefix(page, root+"/")) {
			examples = append(examples, manifests(t, c.input)...)
		}
	}
	samples, _ := filepath.Glob(root + "/config/samples/etcd_*.yaml")
	for _, sample := range samples {
		examples = append(examples, manifests(t, string(readFile(t, sample)))...)
	}
	if len(examples) < 20 {
		t.Errorf("there are only %d examples", len(examples))
	}
	for _, example := range examples {
		example.SetName(newName())
		example.SetNamespace("default")
		for i := range 3 {
			applied := example.DeepCopy()
			err := api().Apply(t.Context(), client.ApplyConfigurationFromUnstructured(applied), client.FieldOwner("a-tool"), client.ForceOwnership)
			if err != nil {
				t.Errorf("%s: %v", example.GetKind(), err)
				break
			}
			if applied.GetGeneration() != 1 {
				t.Errorf("%s applied again has generation %d:\n%v", example.GetKind(), applied.GetGeneration(), example.Object["spec"])
				break
			}
			if i == 0 {
				requireWritable(t, applied)
			}
		}
		_ = api().Delete(t.Context(), example)
	}
}

// manifests are the objects of ours in a text.
func manifests(t *testing.T, text string) (found []*unstructured.Unstructured) {
	t.Helper()
	decoder := yamlutil.NewYAMLOrJSONDecoder(strings.NewReader(text), 4096)
	for {
		object := &unstructured.Unstructured{}
		if err := decoder.Decode(&object.Object); errors.Is(err, io.EOF) {
			return found
		} else if err != nil {
			return found // It is the input of another command.
		}
		if object.GroupVersionKind().Group == v1alpha1.GroupVersion.Group {
			found = append(found, object)
		}
	}
}
