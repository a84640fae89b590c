//go:build integration

package validation

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// An unset variable in a templated values file leaves a value empty, and Helm then removes its default too.
func TestClusterChart_RefusesAnEmptyValueOrUsesItsDefault(t *testing.T) {
	want, err := helmTemplateOf(t, "{}")
	if err != nil {
		t.Fatal(err, want)
	}
	var check func(defaults map[string]any, nest func(any) any)
	check = func(defaults map[string]any, nest func(any) any) {
		for key, value := range defaults {
			inside := func(inner any) any { return nest(map[string]any{key: inner}) }
			values, _ := yaml.Marshal(inside(nil))
			output, err := helmTemplateOf(t, string(values))
			isNamed := err != nil && strings.Contains(output, key) && strings.Contains(output, "schema")
			if output != want && !isNamed {
				t.Errorf("with %s: %v: %s", values, err, output)
			}
			if nested, is := value.(map[string]any); is {
				check(nested, inside)
			}
		}
	}
	check(fields(t, string(readFile(t, root+"/"+clusterChart+"/values.yaml"))), func(value any) any { return value })
}

func TestClusterChart_RefusesAWrongValueByName(t *testing.T) {
	for values, want := range map[string]string{
		"auth: {rbac: {rootPassword: 012345}}":                         "auth.rbac.rootPassword is not a string",
		"auth: {rbac: {rootPassword: yes}}":                            "auth.rbac.rootPassword is not a string",
		"auth: {rbac: {create: 'false'}}":                              "create",
		"auth: {client: {secureTransport: 'true'}}":                    "secureTransport",
		"persistence: {enabled: 'false'}":                              "enabled",
		"replicaCount: three":                                          "replicaCount",
		"version: 3.6":                                                 "version",
		"spec: {security: {networkPolicy: {clients: [{anyone: {}}]}}}": "set spec.security.networkPolicy.mode",
	} {
		output, err := helmTemplateOf(t, values)
		if err == nil || !strings.Contains(output, want) || strings.Contains(output, "executing") {
			t.Errorf("with %s, want a rejection with %q, got %v: %s", values, want, err, output)
		}
	}
	if output, _ := helmTemplateOf(t, "spec: {security: {auth: {mode: }}}"); !strings.Contains(output, "mode") {
		t.Errorf("an empty mode leaves the cluster open: %s", output)
	}
}

func TestClusterChart_KeepsThePasswordThatYAMLHasChanged(t *testing.T) {
	r := newRelease(t, "fullnameOverride=demo")
	r.specWith("auth.rbac.rootPassword=5349")
	if output, err := r.try("", "--set-json=auth.rbac.rootPassword=5349"); err != nil {
		t.Error(err, output)
	}
}

// A copy of the chart uses an API group that the server does not have.
func TestClusterChart_AsksForTheOperatorBeforeAnyLookup(t *testing.T) {
	parent := newParent(t, "etcd: {enabled: true}", `# {{ include "etcd.secretName" .Subcharts.etcd }}`)
	templates, _ := filepath.Glob(filepath.Join(parent, "charts", "etcd-cluster", "templates", "*.*"))
	for _, file := range templates {
		text := bytes.ReplaceAll(readFile(t, file), []byte("etcd.etcd.io/v1alpha1"), []byte("missing.example.com/v1"))
		if err := os.WriteFile(file, text, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, values := range []string{"", "etcd.existingCluster=demo", "etcd.auth.rbac.create=false"} {
		output, err := newRelease(t, "").run("helm", "install", "shop", parent, "--set", values)
		isPlain := strings.Contains(output, "operator is not installed") && !strings.Contains(output, "executing")
		if err == nil || !isPlain {
			t.Errorf("with %q: %v: %s", values, err, output)
		}
	}
}

func TestClusterChart_SaysHowToUseAPasswordThatTheUserHasPutIntoTheOperatorsSecret(t *testing.T) {
	r := newRelease(t, "fullnameOverride=demo")
	r.succeeds("kubectl", "create", "secret", "generic", "demo-root", "--from-literal=password=saved")
	if output, err := r.try(""); err == nil || !strings.Contains(output, "set auth.rbac.existingSecret to demo-root") {
		t.Errorf("want a rejection, got %v: %s", err, output)
	}
	r.specWith("auth.rbac.existingSecret=demo-root,auth.rbac.existingSecretPasswordKey=password")
	r.specWith("spec.security.auth.mode=Disabled")
}
