package compatibility

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

const (
	fieldPrefix      = "field "
	constraintPrefix = "constraint "
)

// constraints are the schema keywords that can be compared. CEL rules cannot: the integration tests apply the objects of each release instead.
var constraints = []string{"minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems", "minProperties", "maxProperties", "pattern", "enum", "required"}

func readYAML(file string, into any) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	if err := yaml.Unmarshal(content, into); err != nil {
		return fmt.Errorf("parsing %s: %w", file, err)
	}
	return nil
}

// readCRDs adds the fields, printer columns and short names of the CRDs.
func (s Surface) readCRDs(checkout string) error {
	files, err := filepath.Glob(filepath.Join(checkout, "config", "crd", "bases", "*.yaml"))
	if err != nil {
		return err
	}
	for _, file := range files {
		var crd apiextensionsv1.CustomResourceDefinition
		if err := readYAML(file, &crd); err != nil {
			return err
		}
		for _, name := range crd.Spec.Names.ShortNames {
			s["short-name "+name] = crd.Spec.Names.Kind
		}
		for _, version := range crd.Spec.Versions {
			kind := version.Name + "/" + crd.Spec.Names.Kind
			for _, column := range version.AdditionalPrinterColumns {
				s["column "+kind+" "+column.Name] = column.JSONPath
			}
			encoded, err := json.Marshal(version.Schema.OpenAPIV3Schema)
			if err != nil {
				return err
			}
			var schema map[string]any
			if err := json.Unmarshal(encoded, &schema); err != nil {
				return err
			}
			s.addSchema(kind, schema)
		}
	}
	return nil
}

// readChart adds the values of the Helm chart.
func (s Surface) readChart(checkout string) error {
	var schema map[string]any
	if err := readYAML(filepath.Join(checkout, "charts", "etcd-operator", "values.schema.json"), &schema); err != nil {
		return err
	}
	s.addSchema("chart", schema)
	return nil
}

// addSchema adds a field of a JSON schema and all fields below it.
func (s Surface) addSchema(path string, schema map[string]any) {
	s[fieldPrefix+path] = words(schema["type"])
	for _, name := range constraints {
		if value, has := schema[name]; has {
			s[constraintPrefix+path+" "+name] = words(value)
		}
	}
	properties, _ := schema["properties"].(map[string]any)
	for name, property := range properties {
		if child, ok := property.(map[string]any); ok {
			s.addSchema(path+"."+name, child)
		}
	}
	for keyword, suffix := range map[string]string{"items": "[]", "additionalProperties": ".*"} {
		if child, ok := schema[keyword].(map[string]any); ok {
			s.addSchema(path+suffix, child)
		}
	}
}

// words formats a JSON value, with the items of a list separated by spaces.
func words(value any) string {
	switch value.(type) {
	case nil:
		return ""
	case []any:
		return strings.Trim(fmt.Sprint(value), "[]")
	}
	return fmt.Sprint(value)
}
