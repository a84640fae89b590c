//go:build integration

package validation

import (
	"strings"
	"testing"
)

func TestClusterChart_PrintsNoCredential(t *testing.T) {
	const password = "{name: PASSWORD, value: hush}"
	for _, c := range []struct{ values, want string }{
		{"extraEnvVars: [" + password + ", {name: ETCD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]", "ETCD_NAME needs a literal value"},
		{"extraEnvVars: [{name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: a, key: a}}}, " + password + "]", "auth.rbac.existingSecret"},
		{"extraEnvVars: [" + password + ", {name: ETCD_QUOTA_BACKEND_BYTES, value: 1Ki}]", `set it to "1024"`},
		{"extraEnvVars: [{name: ETCD_MAX_WALS, value: hush}, " + password + "]", "ETCD_MAX_WALS must match"},
		{"extraEnvVars: [" + password + ", {name: A, value: '{{ .Release.Name | missing }}'}]", `function "missing" not defined`},
		{"extraEnvVars: hush", "extraEnvVars must be a map or a list"},
		{`extraEnvVars: "[` + password + `, {name: A, value: {{ missing }} }]"`, `function "missing" not defined`},
		{`extraEnvVars: "[{name: A, value: 'a{{hush'}]"`, "without its closing"},
		{`configuration: "password: hush\nname: {{ missing }}"`, `function "missing" not defined`},
		{"args: ['--distributed-tracing-address=user:hush@collector']", "args: move it yourself"},
		{"sidecars: [{name: a, image: a, env: [" + password + "]}]", "sidecars: move it yourself"},
		{"initContainers: [{name: a, image: a, args: [--user, 'root:hush']}]", "initContainers: move it yourself"},
		{"service: {type: LoadBalancer, loadBalancerIP: 192.0.2.1, annotations: {a.io/token: hush}}", "together with service.annotations"},
	} {
		output, err := ask(t, c.values, "helm", "template", "shop", clusterChart, "--set=requireOperator=false", "--values=-")
		if err == nil || !strings.Contains(output, c.want) || strings.Contains(output, "hush") {
			t.Errorf("%s: want %q without the credential, got %v: %s", c.values, c.want, err, output)
		}
		// An edit would replace the list or reset the value, and so drop the credential.
		if edit := adviceBlock(output, "Merge this edit"); edit != "" {
			t.Errorf("%s: got the edit %s", c.values, edit)
		}
	}
}

func TestOperatorChart_PrintsNoCredential(t *testing.T) {
	for _, value := range []string{"imageRegistry", "image.repository"} {
		output, err := ask(t, "", "helm", "template", "charts/etcd-operator", "--kube-version=1.36.0", "--set", value+"=user:hush@example.com/a")
		if err == nil || !strings.Contains(output, value+` is "***@example.com/a"`) {
			t.Errorf("%s: got %v: %s", value, err, output)
		}
	}
}

// The chart hides the text between the actions of a template while it renders them.
func TestClusterChart_RendersTheTextBetweenActions(t *testing.T) {
	const values = `podAnnotations: |
  a: x {{- " y" }} {{ "}}" }} z {{/* }} */}}
  {{- range list 1 2 }}
  b{{ . }}: c
  {{- end }}`
	output, err := ask(t, values, "helm", "template", "shop", clusterChart, "--set=requireOperator=false", "--values=-")
	if err != nil || !strings.Contains(strings.Join(strings.Fields(output), " "), "a: x y }} z b1: c b2: c") {
		t.Errorf("%v: %s", err, output)
	}
}
