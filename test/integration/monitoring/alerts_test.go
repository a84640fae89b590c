//go:build integration

// Package monitoring tests what the chart brings for Prometheus and Grafana: with promtool, and with a real Prometheus that watches
// real etcds.
package monitoring

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

const chart = "../../../charts/etcd-operator"

// program is one of Debian's package prometheus. Without it the test is skipped.
func program(t *testing.T, name string) string {
	t.Helper()
	return skip.UnlessInstalled(t, name, "install the Debian package prometheus")
}

// made is the spec of the first object in what the chart makes of a template, with all there is for monitoring turned on.
func made(t *testing.T, template string) (spec map[string]any) {
	t.Helper()
	helm, err := repository.Program("helm")
	if err != nil {
		t.Fatal(err)
	}
	output, err := exec.Command(helm, "template", "operator", chart, "--namespace", "system", "--show-only", "templates/"+template,
		"--set", "webhook.enabled=true,metrics.podMonitor.enabled=true,metrics.prometheusRule.enabled=true,metrics.prometheusRule.unverifiedDays=1").CombinedOutput()
	if err != nil {
		t.Fatalf("helm template: %v: %s", err, output)
	}
	var object struct{ Spec map[string]any }
	if err := yaml.Unmarshal([]byte(strings.Split(string(output), "\n---\n")[0]), &object); err != nil || object.Spec == nil {
		t.Fatalf("the first object of %s has no spec: %v", template, err)
	}
	return object.Spec
}

// write writes a value as JSON, which is YAML as well, into a file of a folder.
func write(t *testing.T, folder, name string, value any) string {
	t.Helper()
	content, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(folder, name)
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// TestAlerts: each fires when hack/alerts-test.yaml says so, and only then.
func TestAlerts(t *testing.T) {
	promtool, folder := program(t, "promtool"), t.TempDir()
	write(t, folder, "rules.yaml", made(t, "prometheusrule.yaml"))
	tests, err := os.ReadFile("../../../hack/alerts-test.yaml")
	if err != nil {
		t.Fatal(err)
	}
	about, err := os.ReadFile(chart + "/Chart.yaml")
	if err != nil {
		t.Fatal(err)
	}
	version := regexp.MustCompile(`(?m)^appVersion: (.+)$`).FindSubmatch(about)[1]
	if err := os.WriteFile(folder+"/tests.yaml", []byte(strings.ReplaceAll(string(tests), "VERSION", string(version))), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, arguments := range [][]string{{"check", "rules", "rules.yaml"}, {"test", "rules", "tests.yaml"}} {
		command := exec.Command(promtool, arguments...)
		command.Dir = folder
		if output, err := command.CombinedOutput(); err != nil {
			t.Errorf("promtool %v: %v\n%s", arguments, err, output)
		}
	}
}
