package v1alpha1_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// maxApplied is what the annotations of an object may hold together. A client-side `kubectl apply` keeps the
// whole object there, as JSON.
const maxApplied = 262144

// definitions are those of all kinds, by the name of the kind.
func definitions(t *testing.T) map[string]apiextensionsv1.CustomResourceDefinition {
	t.Helper()
	files, err := filepath.Glob("../../config/crd/bases/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no definitions: %v", err)
	}
	all := map[string]apiextensionsv1.CustomResourceDefinition{}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		var definition apiextensionsv1.CustomResourceDefinition
		if err := yaml.UnmarshalStrict(content, &definition); err != nil {
			t.Fatal(err)
		}
		all[definition.Spec.Names.Kind] = definition
	}
	return all
}

func TestDefinitionsFitAClientSideApply(t *testing.T) {
	for kind, definition := range definitions(t) {
		applied, err := json.Marshal(definition)
		if err != nil {
			t.Fatal(err)
		}
		t.Logf("the CRD of %s has %d bytes as JSON", kind, len(applied))
		if len(applied) > maxApplied*9/10 {
			t.Errorf("the definition of %s has %d bytes as JSON, over nine tenths of the %d that can be applied", kind, len(applied), maxApplied)
		}
	}
}

// TestDefinitionsAreInNoCategory: `kubectl delete all --all` would take clusters and backups with their data. And a category that is
// called as the short name of a kind would hide that from `kubectl get etcd demo`.
func TestDefinitionsAreInNoCategory(t *testing.T) {
	for kind, definition := range definitions(t) {
		if names := definition.Spec.Names; len(names.Categories) > 0 || kind == "EtcdCluster" && !slices.Contains(names.ShortNames, "etcd") {
			t.Errorf("%s is in the categories %v and has the short names %v", kind, names.Categories, names.ShortNames)
		}
	}
}

// TestDefaultSizes: the operator knows them by constants.
func TestDefaultSizes(t *testing.T) {
	storage := definitions(t)["EtcdCluster"].Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties["storage"]
	for want, size := range map[string]apiextensionsv1.JSONSchemaProps{
		v1alpha1.DefaultVolumeSize: storage.Properties["size"], v1alpha1.DefaultWALVolumeSize: storage.Properties["wal"].Properties["size"],
	} {
		if size.Default == nil || string(size.Default.Raw) != `"`+want+`"` {
			t.Errorf("the default is %v, want %s", size.Default, want)
		}
	}
}

// TestDefaultBumpRevision: a cluster that begins with a backup gets the revisions that an EtcdRestore gives it if it says nothing.
func TestDefaultBumpRevision(t *testing.T) {
	bump := definitions(t)["EtcdRestore"].Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties["bumpRevision"]
	if want := strconv.Itoa(v1alpha1.DefaultBumpRevision); bump.Default == nil || string(bump.Default.Raw) != want {
		t.Errorf("the default is %v, want %s", bump.Default, want)
	}
}

// TestRoomForAllMembers: while members are exchanged there is one more than the largest cluster has. If the status of a restore had no room for it, the restore
// could not go on after it has stopped the cluster.
func TestRoomForAllMembers(t *testing.T) {
	all := definitions(t)
	of := func(kind, part string) map[string]apiextensionsv1.JSONSchemaProps {
		return all[kind].Spec.Versions[0].Schema.OpenAPIV3Schema.Properties[part].Properties
	}
	most := int64(*of("EtcdCluster", "spec")["size"].Maximum) + 1
	restore, cluster := of("EtcdRestore", "status"), of("EtcdCluster", "status")
	for name, list := range map[string]apiextensionsv1.JSONSchemaProps{
		"members": restore["members"], "leftBehind": restore["leftBehind"], "survivors": restore["survivors"],
		"members of the cluster": cluster["members"], "bootstrapMembers": cluster["bootstrapMembers"],
	} {
		if room := ptr.Deref(list.MaxItems, 0); room < most {
			t.Errorf("%s: there can be %d, and the definition has room for %d", name, most, room)
		}
	}
}

// embedded are the types of Kubernetes' own, which carry no limits. Rules in CEL bound what they can.
var embedded = []string{
	".apiVersion", ".kind", ".metadata", ".status.conditions[]",
	".spec.podTemplate.spec.affinity", ".spec.podTemplate.spec.topologySpreadConstraints[]", ".spec.podTemplate.spec.tolerations[]",
	".spec.podTemplate.spec.imagePullSecrets[]", ".spec.podTemplate.spec.resources", ".spec.podTemplate.spec.env[]",
	".spec.podTemplate.spec.securityContext", ".spec.podTemplate.spec.volumeMounts[]",
	".spec.podTemplate.spec.volumes[].configMap", ".spec.podTemplate.spec.volumes[].secret", ".spec.podTemplate.spec.volumes[].emptyDir",
	".spec.podTemplate.spec.volumes[].projected", ".spec.podTemplate.spec.volumes[].persistentVolumeClaim",
	".spec.podTemplate.spec.initContainers[].env[]", ".spec.podTemplate.spec.initContainers[].resources", ".spec.podTemplate.spec.initContainers[].volumeMounts[]",
	".spec.podTemplate.spec.sidecars[].env[]", ".spec.podTemplate.spec.sidecars[].resources", ".spec.podTemplate.spec.sidecars[].volumeMounts[]",
	".spec.agent.resources", ".spec.agent.tolerations[]", ".spec.backup.agent.resources", ".spec.backup.agent.tolerations[]",
	".status.agent.resources", ".status.agent.tolerations[]",
	// Ours, in the form of Kubernetes' own: hack/crd leaves their descriptions out as well.
	".spec.agent.env[]", ".spec.agent.imagePullSecrets[]", ".spec.backup.agent.env[]", ".spec.backup.agent.imagePullSecrets[]",
	".status.agent.env[]", ".status.agent.imagePullSecrets[]",
}

// explainedElsewhere matches the fields of our own types whose descriptions hack/crd removes.
var explainedElsewhere = regexp.MustCompile(`\[\]$|(Secret|\.ca|signingKey|\.secrets\.\w+)\.name$|^\.status\.\w+(\[\])?\.|` +
	`\.peer\.source\.ca$|^\.spec\.backup\.agent\.|` +
	`\.(podSelector|namespaceSelector|ipBlock|(initContainers|sidecars|volumes|metrics)\[\]|probes\.\w+|secondary\.store|defragmentation\.window|migration\.source|peer\.source\.certManager)\.`)

func TestEverythingIsLimitedAndExplained(t *testing.T) {
	for kind, definition := range definitions(t) {
		t.Run(kind, func(t *testing.T) { checkLimits(t, "", definition.Spec.Versions[0].Schema.OpenAPIV3Schema) })
	}
}

// checkLimits fails for each list, map and string of the schema that has no limit, and each field without words.
func checkLimits(t *testing.T, path string, schema *apiextensionsv1.JSONSchemaProps) {
	t.Helper()
	for _, prefix := range embedded {
		if path == prefix {
			return
		}
	}
	if schema.Description == "" && !explainedElsewhere.MatchString(path) {
		t.Errorf("%s is not explained", path)
	}
	switch {
	case schema.Type == "string" && schema.MaxLength == nil && len(schema.Enum) == 0 && schema.Format != "date-time":
		t.Errorf("%s: the string has no maxLength", path)
	case schema.Type == "array" && schema.MaxItems == nil:
		t.Errorf("%s: the list has no maxItems", path)
	case schema.AdditionalProperties != nil && schema.MaxProperties == nil:
		t.Errorf("%s: the map has no maxProperties", path)
	}
	for name, property := range schema.Properties {
		checkLimits(t, path+"."+name, &property)
	}
	if schema.Items != nil && schema.Items.Schema != nil {
		checkLimits(t, path+"[]", schema.Items.Schema)
	}
	if schema.AdditionalProperties != nil && schema.AdditionalProperties.Schema != nil {
		checkLimits(t, path+"[]", schema.AdditionalProperties.Schema)
	}
}

func TestEveryRuleHasAMessage(t *testing.T) {
	var check func(path string, schema *apiextensionsv1.JSONSchemaProps)
	check = func(path string, schema *apiextensionsv1.JSONSchemaProps) {
		for _, rule := range schema.XValidations {
			if rule.Message == "" && rule.MessageExpression == "" {
				t.Errorf("%s: the rule has no message: %s", path, rule.Rule)
			}
		}
		for name, property := range schema.Properties {
			check(path+"."+name, &property)
		}
		if schema.Items != nil && schema.Items.Schema != nil {
			check(path+"[]", schema.Items.Schema)
		}
		if schema.AdditionalProperties != nil && schema.AdditionalProperties.Schema != nil {
			check(path+"[]", schema.AdditionalProperties.Schema)
		}
	}
	for kind, definition := range definitions(t) {
		check(kind, definition.Spec.Versions[0].Schema.OpenAPIV3Schema)
	}
}

// Kubernetes 1.31 and 1.34 evaluate oldSelf.value() without the schema. A time is then a string, and equals no time.
// Use optionalOldSelf only in a rule that must also run on creation, and read no time there.
func TestOptionalOldSelf_IsNeededAndReadsNoTime(t *testing.T) {
	for kind, definition := range definitions(t) {
		var rules, times []string
		var collect func(name string, schema *apiextensionsv1.JSONSchemaProps)
		collect = func(name string, schema *apiextensionsv1.JSONSchemaProps) {
			if schema.Format == "date-time" {
				times = append(times, name)
			}
			for _, rule := range schema.XValidations {
				if ptr.Deref(rule.OptionalOldSelf, false) {
					rules = append(rules, rule.Rule)
				}
			}
			for name, property := range schema.Properties {
				collect(name, &property)
			}
			if schema.Items != nil {
				collect(name, schema.Items.Schema)
			}
		}
		collect(kind, definition.Spec.Versions[0].Schema.OpenAPIV3Schema)
		readsTime := regexp.MustCompile(`[.?](` + strings.Join(times, "|") + `)\b`)
		for _, rule := range rules {
			if strings.Contains(rule, "!oldSelf.hasValue()") || readsTime.MatchString(rule) {
				t.Errorf("%s: remove optionalOldSelf from the rule %s", kind, rule)
			}
		}
	}
}

// TestZeroValuesAreLeftOut: what a Go client did not set must reach the API server as absent, or the defaults
// would not apply.
func TestZeroValuesAreLeftOut(t *testing.T) {
	encoded, err := json.Marshal(v1alpha1.EtcdCluster{})
	if err != nil {
		t.Fatal(err)
	}
	if string(encoded) != `{"spec":{}}` {
		t.Errorf("an empty cluster is written as %s", encoded)
	}
}

func TestScheme(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	for _, definition := range definitions(t) {
		for _, kind := range []string{definition.Spec.Names.Kind, definition.Spec.Names.ListKind} {
			if _, err := scheme.New(v1alpha1.GroupVersion.WithKind(kind)); err != nil {
				t.Error(err)
			}
		}
		if group := definition.Spec.Group; group != v1alpha1.GroupVersion.Group {
			t.Errorf("the group of %s is %s in the definition and %s in Go", definition.Spec.Names.Kind, group, v1alpha1.GroupVersion.Group)
		}
	}
}
