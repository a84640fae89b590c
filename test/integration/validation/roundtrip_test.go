//go:build integration

package validation

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"sync"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// requireWritable fails unless a stored object accepts an unchanged update, and a status with every field set.
// Both writes are dry runs.
func requireWritable(t *testing.T, stored *unstructured.Unstructured) {
	t.Helper()
	if err := api().Update(t.Context(), stored.DeepCopy(), client.DryRunAll); err != nil {
		t.Errorf("an unchanged update is refused: %v", err)
	}
	if err := applyCompleteStatus(t, stored, client.DryRunAll); err != nil {
		t.Errorf("a status with every field set is refused: %v", err)
	}
}

// applyCompleteStatus writes a status with every field set. Like the operator, it uses server-side apply.
func applyCompleteStatus(t *testing.T, stored *unstructured.Unstructured, more ...client.SubResourceApplyOption) error {
	t.Helper()
	applied := &unstructured.Unstructured{Object: map[string]any{"status": completeStatus(t, stored.GetKind())}}
	applied.SetGroupVersionKind(stored.GroupVersionKind())
	applied.SetNamespace(stored.GetNamespace())
	applied.SetName(stored.GetName())
	options := append(slices.Clone(more), client.FieldOwner(naming.FieldManager), client.ForceOwnership)
	return api().Status().Apply(t.Context(), client.ApplyConfigurationFromUnstructured(applied), options...)
}

// completeStatus is derived from the CRD, so it includes each new field.
func completeStatus(t *testing.T, kind string) map[string]any {
	t.Helper()
	status := sampleOf(schemaOf(t, kind).Properties["status"]).(map[string]any)
	status["conditions"] = []any{fields(t, `{type: Ready, status: "True", reason: Tested, message: tested,
		observedGeneration: 1, lastTransitionTime: "2026-03-01T10:15:30Z"}`)}
	if kind == "EtcdBackup" {
		// These are copies of a cluster's settings, and have the same rules.
		backup := fields(t, everything)["backup"].(map[string]any)
		for _, name := range []string{"store", "encryption", "agent"} {
			status[name] = backup[name]
		}
	}
	return status
}

// sampleOf returns a value of a schema in which every field is set. It ignores patterns and CEL rules.
func sampleOf(schema apiextensionsv1.JSONSchemaProps) any {
	switch {
	case len(schema.Enum) > 0:
		return json.RawMessage(schema.Enum[0].Raw)
	case schema.XIntOrString:
		return "1536Mi"
	case schema.Format == "date-time":
		return "2026-03-01T10:15:30Z"
	case schema.Type == "string":
		return "1s" // The schema does not show which strings are durations.
	case schema.Type == "boolean":
		return true
	case schema.Type == "array":
		return []any{sampleOf(*schema.Items.Schema)}
	case schema.AdditionalProperties != nil:
		return map[string]any{"key": sampleOf(*schema.AdditionalProperties.Schema)}
	case schema.Type == "object":
		sample := map[string]any{}
		for name, property := range schema.Properties {
			sample[name] = sampleOf(property)
		}
		return sample
	}
	return int64(1)
}

// schemas caches the results of schemaOf by kind.
var schemas sync.Map

func schemaOf(t *testing.T, kind string) *apiextensionsv1.JSONSchemaProps {
	t.Helper()
	if cached, found := schemas.Load(kind); found {
		return cached.(*apiextensionsv1.JSONSchemaProps)
	}
	var crd apiextensionsv1.CustomResourceDefinition
	if err := yaml.UnmarshalStrict(readFile(t, definitionOf(kind)), &crd); err != nil {
		t.Fatal(err)
	}
	schema := crd.Spec.Versions[0].Schema.OpenAPIV3Schema
	schemas.Store(kind, schema)
	return schema
}

// TestRoundTrip stores a complete status, and then repeats both writes, because some rules depend on the status.
func TestRoundTrip(t *testing.T) {
	for kind, specs := range completeSpecs() {
		for name, spec := range specs {
			t.Run(kind+"/"+name, func(t *testing.T) {
				stored := objectOf(t, kind, newName(), spec)
				if err := create(t, stored); err != nil {
					t.Fatal(err)
				}
				if err := applyCompleteStatus(t, stored); err != nil {
					t.Fatalf("the status is refused: %v", err)
				}
				stored = liveCluster(t, stored)
				requireReadable(t, stored)
				requireWritable(t, stored)
			})
		}
	}
}

// A Go client writes a time back in UTC with six decimals, and a tool may sort a set. Neither changes the value.
func TestRoundTrip_AcceptsAnEqualValueInAnotherFormat(t *testing.T) {
	const local, utc = "'2026-03-01T11:15:30.5+01:00'", "'2026-03-01T10:15:30.500000Z'"
	const unsorted, sorted = "['http://b:2379', 'http://a:2379']", "['http://a:2379', 'http://b:2379']"
	for name, c := range map[string]struct{ kind, spec, from, to string }{
		"bootstrap time":      {"EtcdCluster", "bootstrap: {backupRef: {name: a}, pointInTime: %s}", local, utc},
		"bootstrap endpoints": {"EtcdCluster", imported("{endpoints: %s}"), unsorted, sorted},
		"restore time":        {"EtcdRestore", restoreOf("pointInTime: %s"), local, utc},
		"restore period":      {"EtcdRestore", keysOf("keys: {deleted: {since: %s}}"), local, utc},
		"backup endpoints":    {"EtcdBackup", backupOf("source: {endpoints: %s}"), unsorted, sorted},
	} {
		t.Run(name, func(t *testing.T) {
			stored := objectOf(t, c.kind, newName(), fmt.Sprintf(c.spec, c.from))
			if err := create(t, stored); err != nil {
				t.Fatal(err)
			}
			if err := applyCompleteStatus(t, stored); err != nil {
				t.Fatalf("the status is refused: %v", err)
			}
			if err := tryUpdate(t, liveCluster(t, stored), fields(t, fmt.Sprintf(c.spec, c.to))); err != nil {
				t.Error(err)
			}
		})
	}
}

func TestRoundTrip_WithTheChart(t *testing.T) {
	defer installPolicies(t)()
	installChartCRD(t) // It waits for its own policy, so the earlier ones are in force too.
	t.Run("complete specs", TestRoundTrip)
}

func TestAccepted_WithTheChart(t *testing.T) {
	defer installPolicies(t)()
	installChartCRD(t)
	t.Run("clusters", TestAccepted)
	t.Run("other kinds", TestOtherKindsAccepted)
	t.Run("transitions", TestTransitions)
}

// kubernetesTypes matches the fields whose types come from Kubernetes. One value of each is enough.
var kubernetesTypes = regexp.MustCompile(`\.(affinity|topologySpreadConstraints|tolerations|env|resources|` +
	`securityContext|volumes|volumeMounts|podSelector|namespaceSelector)$`)

func TestRoundTrip_SetsEveryField(t *testing.T) {
	for kind, specs := range completeSpecs() {
		var values []any
		for _, spec := range specs {
			values = append(values, fields(t, spec))
		}
		for _, path := range unsetFields("spec", schemaOf(t, kind).Properties["spec"], values) {
			if path != "spec.keys.deleted.objects[].etcdPrefix" { // A rule forbids it.
				t.Errorf("no %s in completeSpecs sets %s", kind, path)
			}
		}
	}
}

// unsetFields returns the paths of the fields of a schema that none of the values has.
func unsetFields(path string, schema apiextensionsv1.JSONSchemaProps, values []any) []string {
	if len(values) == 0 {
		return []string{path}
	}
	if kubernetesTypes.MatchString(path) {
		return nil
	}
	if schema.Type == "array" {
		var items []any
		for _, value := range values {
			items = append(items, value.([]any)...)
		}
		return unsetFields(path+"[]", *schema.Items.Schema, items)
	}
	var unset []string
	for _, name := range slices.Sorted(maps.Keys(schema.Properties)) {
		var set []any
		for _, value := range values {
			if field, found := value.(map[string]any)[name]; found {
				set = append(set, field)
			}
		}
		unset = append(unset, unsetFields(path+"."+name, schema.Properties[name], set)...)
	}
	return unset
}
