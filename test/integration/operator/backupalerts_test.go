//go:build integration

package operator

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/yaml"
)

// alertRule is a rule of the operator's chart.
type alertRule struct {
	Alert       string            `json:"alert"`
	Expr        string            `json:"expr"`
	For         string            `json:"for,omitempty"`
	Labels      map[string]string `json:"labels"`
	Annotations map[string]string `json:"annotations"`
}

func (s *scene) alertRule(name string) alertRule {
	s.Helper()
	helm := filepath.Join(root, "build", "bin", "helm")
	output, err := exec.CommandContext(s.Context(), helm, "template", filepath.Join(root, "charts", "etcd-operator"),
		"--show-only", "templates/prometheusrule.yaml", "--set", "metrics.prometheusRule.enabled=true").Output()
	var object struct {
		Spec struct{ Groups []struct{ Rules []alertRule } }
	}
	first, _, _ := strings.Cut(string(output), "\n---\n")
	if err := errors.Join(err, yaml.Unmarshal([]byte(first), &object)); err != nil {
		s.Fatal(err)
	}
	for _, group := range object.Spec.Groups {
		for _, rule := range group.Rules {
			if rule.Alert == name {
				return rule
			}
		}
	}
	s.Fatalf("the chart has no alert %s", name)
	return alertRule{}
}

// expectAlert has promtool evaluate a rule on the cluster's current metrics, as if they stayed the same for a while.
// It returns an error unless the query for the alert's series has that many results.
func (s *scene) expectAlert(rule alertRule, query string, after time.Duration, count int) error {
	s.Helper()
	families, err := metrics.Registry.Gather()
	if err != nil {
		s.Fatal(err)
	}
	var series []map[string]string
	for _, family := range families {
		for _, m := range family.GetMetric() {
			var labels []string
			for _, label := range m.GetLabel() {
				labels = append(labels, fmt.Sprintf("%s=%q", label.GetName(), label.GetValue()))
			}
			name, value := family.GetName()+"{"+strings.Join(labels, ",")+"}", m.GetGauge().GetValue()
			if strings.HasSuffix(family.GetName(), "_timestamp_seconds") {
				value -= float64(time.Now().Unix()) // The time of promtool starts at 0.
			}
			if strings.Contains(name, fmt.Sprintf("namespace=%q", s.namespace)) &&
				strings.Contains(rule.Expr, family.GetName()) {
				series = append(series, map[string]string{"series": name, "values": fmt.Sprintf("%.0f+0x100", value)})
			}
		}
	}
	directory := s.TempDir()
	for file, document := range map[string]any{
		"rules.json": map[string]any{"groups": []any{map[string]any{"name": "test", "rules": []alertRule{rule}}}},
		"test.json": map[string]any{"rule_files": []string{"rules.json"}, "tests": []any{map[string]any{
			"interval": "1m", "input_series": series,
			"promql_expr_test": []any{map[string]any{
				"expr": "count(" + query + ") or vector(0)", "eval_time": fmt.Sprintf("%.0fs", after.Seconds()),
				"exp_samples": []any{map[string]any{"labels": "{}", "value": count}},
			}},
		}}},
	} {
		content, err := json.Marshal(document)
		if err := errors.Join(err, os.WriteFile(filepath.Join(directory, file), content, 0o600)); err != nil {
			s.Fatal(err)
		}
	}
	command := exec.CommandContext(s.Context(), "promtool", "test", "rules", filepath.Join(directory, "test.json"))
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("%s on %v: %w: %s", rule.Alert, series, err, output)
	}
	return nil
}
