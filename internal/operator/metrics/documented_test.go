package metrics_test

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/reference"
)

// read is a file of the repository.
func read(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile("../../../" + path)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// found are all matches of the first group, each of them once.
func found(expression, text string) []string {
	var all []string
	for _, match := range regexp.MustCompile(expression).FindAllStringSubmatch(text, -1) {
		all = append(all, match[1])
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// operatorMetrics is the table of the operator's own metrics.
func operatorMetrics(t *testing.T) [][]string {
	t.Helper()
	registry, is := ctrlmetrics.Registry.(prometheus.Collector)
	if !is {
		t.Fatal("the registry does not tell what is registered")
	}
	return reference.Metrics(t, registry, "etcd_operator_")
}

// TestMetricsReference: the documentation has a table of the operator's metrics.
func TestMetricsReference(t *testing.T) {
	reference.Check(t, "docs/reference/metrics.md", "metrics of the operator", operatorMetrics(t))
}

// TestAlerts: each says what is wrong and what to do, asks for metrics that there are, and is in the documentation.
func TestAlerts(t *testing.T) {
	template := read(t, "charts/etcd-operator/templates/prometheusrule.yaml")
	alerts := strings.Split(template, "- alert: ")[1:]
	metrics := operatorMetrics(t)
	var names []string
	for _, alert := range alerts {
		name, _, _ := strings.Cut(alert, "\n")
		names = append(names, name)
		runbook := "runbook_url: {{ \\$runbook }}#" + strings.ToLower(name) + "\n"
		for _, field := range []string{"expr: .", "severity: (warning|critical)\n", "summary: .", "description: .", runbook} {
			if !regexp.MustCompile(`(?m)^ +` + field).MatchString(alert) {
				t.Errorf("%s lacks %s", name, field)
			}
		}
		for _, metric := range found(`\b(etcd_operator_\w+)`, alert) {
			if !slices.ContainsFunc(metrics, func(row []string) bool { return row[0] == "`"+metric+"`" }) {
				t.Errorf("%s asks for %s, which is not registered", name, metric)
			}
		}
	}
	slices.Sort(names)
	for page, each := range map[string]string{
		"docs/alerts.md": `(?m)^## (Etcd\w+)$`, "hack/alerts-test.yaml": `alertname(?:: |=")(Etcd\w+)`,
	} {
		if documented := found(each, read(t, page)); !slices.Equal(documented, names) {
			t.Errorf("the chart has the alerts\n%s\nand %s has\n%s", strings.Join(names, "\n"), page, strings.Join(documented, "\n"))
		}
	}
}

// TestAlertsOfClasses: there is one for each class of failures.
func TestAlertsOfClasses(t *testing.T) {
	classes := found("(?m)^\\tClass\\w+ +Class = \"(\\w+)\"", read(t, "internal/incident/classes.go"))
	if alerts := found(`(?m)^ +class: (\w+)$`, read(t, "charts/etcd-operator/templates/prometheusrule.yaml")); len(classes) == 0 || !slices.Equal(alerts, classes) {
		t.Errorf("the classes of failures are %v, and there are alerts for %v", classes, alerts)
	}
}

// TestDashboards: they ask for no metric of the operator that there is not.
func TestDashboards(t *testing.T) {
	metrics := operatorMetrics(t)
	for _, name := range []string{"etcd-cluster", "etcd-clusters"} {
		dashboard := read(t, "charts/etcd-operator/dashboards/"+name+".json")
		asked := found(`\b(etcd_operator_\w+)`, dashboard)
		if len(asked) == 0 {
			t.Errorf("%s asks for none of the operator's metrics", name)
		}
		for _, metric := range asked {
			if !slices.ContainsFunc(metrics, func(row []string) bool { return row[0] == "`"+metric+"`" }) {
				t.Errorf("%s asks for %s, which is not registered", name, metric)
			}
		}
		// Kubernetes may have another etcd, and many programs speak gRPC.
		for _, asked := range found(`((?:etcd_(?:disk|mvcc|network|server)|grpc|process)_\w+\{[^}]*\})`, dashboard) {
			if !strings.Contains(asked, `job=~\"etcd/.+\"`) && !strings.Contains(asked, `cluster=\"$cluster\"`) {
				t.Errorf("%s also shows what others say: %s", name, asked)
			}
		}
	}
}

// Grafana's default thresholds turn every value above 80 red. Only time series use a palette instead.
func TestDashboards_SetTheirOwnColors(t *testing.T) {
	for _, name := range []string{"etcd-cluster", "etcd-clusters"} {
		var dashboard struct {
			Panels []struct {
				Type, Title string
				FieldConfig struct{ Defaults map[string]any }
			}
		}
		if err := json.Unmarshal([]byte(read(t, "charts/etcd-operator/dashboards/"+name+".json")), &dashboard); err != nil || len(dashboard.Panels) == 0 {
			t.Fatalf("%s has no panels: %v", name, err)
		}
		for _, panel := range dashboard.Panels {
			if set := panel.FieldConfig.Defaults; panel.Type != "row" && panel.Type != "timeseries" && set["color"] == nil && set["thresholds"] == nil {
				t.Errorf("%s: panel %q has neither a color nor thresholds", name, panel.Title)
			}
		}
	}
}

// The metrics of scheduled backups omit manual ones, so a panel must not seem to cover all backups.
func TestDashboards_SayWhenOnlyScheduledBackupsCount(t *testing.T) {
	for _, name := range []string{"etcd-cluster", "etcd-clusters"} {
		var dashboard struct {
			Panels []struct {
				Title, Description string
				Targets            []struct{ Expr, LegendFormat string }
			}
		}
		if err := json.Unmarshal([]byte(read(t, "charts/etcd-operator/dashboards/"+name+".json")), &dashboard); err != nil {
			t.Fatal(err)
		}
		for _, panel := range dashboard.Panels {
			for _, target := range panel.Targets {
				for _, text := range []string{panel.Title, panel.Description, target.LegendFormat} {
					if strings.Contains(target.Expr, "_scheduled_backup_") && text != "" && !strings.Contains(strings.ToLower(text), "scheduled") {
						t.Errorf("%s: %q does not say that only scheduled backups count", name, text)
					}
				}
			}
		}
	}
}
