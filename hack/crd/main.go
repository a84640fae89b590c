// Command crd edits the CRDs that controller-gen has written, in place:
//
//	go run ./hack/crd config/crd/bases/*.yaml
//
// A client-side kubectl apply stores the whole CRD in an annotation, and annotations are limited to 256 KiB. The command therefore removes
// descriptions that users find elsewhere, and the spaces in CEL expressions. The API reference keeps all descriptions.
// It also adds the rules for spec.config that follow from flags.txt.
package main

import (
	"fmt"
	"math"
	"os"
	"regexp"
	"strings"

	"sigs.k8s.io/yaml"
)

// explainedElsewhere matches the fields whose descriptions are removed. "[]" in a path stands for the items of a list or a map.
var explainedElsewhere = regexp.MustCompile(strings.Join([]string{
	// Below a field of a Kubernetes type: kubectl explain pod.spec and networkpolicy.spec describe these.
	`\.(affinity|topologySpreadConstraints|tolerations|volumeMounts|env|resources|securityContext|imagePullSecrets|conditions)(\[\])?\.`,
	`\.(configMap|secret|emptyDir|projected|persistentVolumeClaim|podSelector|namespaceSelector|ipBlock)\.`,
	`\.(initContainers|sidecars)\[\]\.|\.probes\.\w+\.`,
	// The list, the map or the reference to a Secret has a description of its own.
	`\[\]$|(Secret|\.ca|signingKey|\.secrets\.\w+)\.name$`,
	// The second use of a type.
	`^EtcdCluster\.spec\.(backup\.secondary\.store|security\.networkPolicy\.metrics\[\]|maintenance\.defragmentation\.window|migration\.source)\.`,
	`\.peer\.source\.(certManager\.|ca$)|^EtcdCluster\.spec\.backup\.agent\.`,
	// The API server publishes its own descriptions of these.
	`^\w+\.(apiVersion|kind)$`,
	// Details of the status.
	`^EtcdCluster\.status\.\w+(\[\])?\.`,
}, "|"))

// The pattern that Kubernetes generates for quantities allows exponents such as 1e1.5, which it cannot parse. One object with such a
// quantity would keep the operator from listing all others.
const (
	looseQuantity  = `^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$`
	strictQuantity = `^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$`
)

// stringOrSpacing matches a CEL string literal, or an operator or comma with the spaces around it.
var stringOrSpacing = regexp.MustCompile(`'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"| (?:&&|\|\||[=!<>]=|[<>+*%:]) |, `)

func main() {
	for _, path := range os.Args[1:] {
		if err := edit(path); err != nil {
			fmt.Fprintf(os.Stderr, "%s: %v\n", path, err)
			os.Exit(1)
		}
	}
}

func edit(path string) error {
	content, err := os.ReadFile(path) //nolint:gosec // The developer chooses the files.
	if err != nil {
		return err
	}
	var crd map[string]any
	if err := yaml.Unmarshal(content, &crd); err != nil {
		return err
	}
	spec := object(crd["spec"])
	for _, version := range list(spec["versions"]) {
		kind, schema := fmt.Sprint(object(spec["names"])["kind"]), object(object(object(version)["schema"])["openAPIV3Schema"])
		if kind == "EtcdCluster" {
			if err := addFlagRules(object(object(schema["properties"])["spec"])); err != nil {
				return err
			}
		}
		editSchema(kind, schema)
	}
	if content, err = yaml.Marshal(crd); err != nil {
		return err
	}
	return os.WriteFile(path, append([]byte("---\n"), content...), 0o600) //nolint:gosec // The developer chooses the files.
}

func editSchema(path string, schema map[string]any) {
	if schema == nil {
		return
	}
	if explainedElsewhere.MatchString(path) {
		delete(schema, "description")
	}
	if schema["pattern"] == looseQuantity {
		schema["pattern"] = strictQuantity
	}
	if schema["format"] == "int32" && strings.Contains(path, ".spec.") {
		limitToInt32(schema)
	}
	for _, item := range list(schema["x-kubernetes-validations"]) {
		rule := object(item)
		for _, field := range []string{"rule", "messageExpression"} {
			if expression, is := rule[field].(string); is {
				rule[field] = stringOrSpacing.ReplaceAllStringFunc(expression, strings.TrimSpace)
			}
		}
	}
	for name, property := range object(schema["properties"]) {
		editSchema(path+"."+name, object(property))
	}
	editSchema(path+"[]", object(schema["items"]))
	editSchema(path+"[]", object(schema["additionalProperties"]))
}

// limitToInt32 adds the bounds that a field lacks, because Kubernetes 1.34 and older do not enforce the format. One
// object with a larger number would keep the operator from listing all others.
func limitToInt32(schema map[string]any) {
	if schema["minimum"] == nil {
		schema["minimum"] = math.MinInt32
	}
	if schema["maximum"] == nil {
		schema["maximum"] = math.MaxInt32
	}
}

func object(value any) map[string]any {
	fields, _ := value.(map[string]any)
	return fields
}

func list(value any) []any {
	items, _ := value.([]any)
	return items
}
