package inspect

import (
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

func TestReport_RedactsEveryContainerAndField(t *testing.T) {
	var object map[string]any
	if err := yaml.Unmarshal([]byte(`
metadata: {annotations: {example.com/key: hunter2, etcd.etcd.io/start: sealed}}
spec:
  sidecars: [{name: a, image: a, args: [hunter2], env: [{name: A, value: hunter2}]}]
  ephemeralContainers: [{name: b, image: b, command: [hunter2]}]
  containers: [{name: c, image: c, livenessProbe: {httpGet: {path: hunter2}}}]
  keys: {names: [hunter2]}
status: {containerStatuses: [{state: {terminated: {message: hunter2}}}]}`), &object); err != nil {
		t.Fatal(err)
	}
	var values []string
	withoutSecrets(object, func(value string) { values = append(values, value) })
	log := `{"msg":"took too long","request":"key:\"hunter2\" ","detail":"{range_begin:hunter2; }","token":"hunter2"}`
	text := fmt.Sprint(object) + (&secrets{replacer: strings.NewReplacer()}).leaveOut(log)
	if strings.Contains(text, "hunter2") || !strings.Contains(text, "sealed") || !strings.Contains(text, "too long") || len(values) != 1 {
		t.Errorf("the report has %s, and redacts %q from logs", text, values)
	}
}

func TestStatus_EscapesMessagesButNotColors(t *testing.T) {
	var out strings.Builder
	if err := (statusPrinter{out: &out, color: true}).cluster(&summary{NextStep: "a\x1b[31m\rb\u009b"}); err != nil {
		t.Fatal(err)
	}
	if got := out.String(); !strings.Contains(got, `a\u001b[31m\u000db\u009b`) || !strings.Contains(got, "\x1b[33mUnknown") {
		t.Errorf("%q", got)
	}
}
