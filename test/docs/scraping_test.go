package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// scraping is what a page has people write into the configuration of Prometheus.
var scraping = regexp.MustCompile("(?s)\n```yaml\n(scrape_configs:.*?)\n```\n")

// TestScraping: without the Prometheus operator, too, the operator, members, archivers and mirrors are scraped, each by one job, and drills are not.
func TestScraping(t *testing.T) {
	found := scraping.FindStringSubmatch(read(t, "docs/monitoring.md"))
	if found == nil {
		t.Fatal("the page has no scrape_configs")
	}
	type rule struct {
		Source []string `json:"source_labels"`
		Regex  string   `json:"regex"`
		Action string   `json:"action"`
	}
	var config struct {
		Jobs []struct {
			Name  string `json:"job_name"`
			Rules []rule `json:"relabel_configs"`
		} `json:"scrape_configs"`
	}
	if err := yaml.Unmarshal([]byte(found[1]), &config); err != nil {
		t.Fatal(err)
	}
	for want, labels := range map[string]map[string]string{
		"operator-metrics": {"app.kubernetes.io/name": "etcd-operator"},
		"etcd":             {v1alpha1.LabelCluster: "demo", v1alpha1.LabelMember: "demo-0"},
		"agent-metrics":    {v1alpha1.LabelAgentOf: "demo", "app.kubernetes.io/name": "etcd-archiver"},
		"":                 {v1alpha1.LabelCluster: "demo-drill", v1alpha1.LabelMember: "demo-drill-0", v1alpha1.LabelDrillOf: "demo"},
	} {
		// As Prometheus describes a pod (https://prometheus.io/docs/prometheus/latest/configuration/configuration/#pod).
		described := map[string]string{"__meta_kubernetes_pod_container_port_name": "metrics"}
		for name, value := range labels {
			name = regexp.MustCompile(`\W`).ReplaceAllString(name, "_")
			described["__meta_kubernetes_pod_label_"+name], described["__meta_kubernetes_pod_labelpresent_"+name] = value, "true"
		}
		var jobs []string
		for _, job := range config.Jobs {
			drops := func(r rule) bool {
				var values []string
				for _, source := range r.Source {
					values = append(values, described[source])
				}
				return r.Action == "keep" && !regexp.MustCompile("^(?:"+r.Regex+")$").MatchString(strings.Join(values, ";"))
			}
			if !slices.ContainsFunc(job.Rules, drops) {
				jobs = append(jobs, job.Name)
			}
		}
		if strings.Join(jobs, " ") != want {
			t.Errorf("a pod with the labels %v is scraped by %q, want %q", labels, jobs, want)
		}
	}
}

// TestMonitoring_EnablesValuesOfTheChart checks that the page's fragment of values names only values that exist.
func TestMonitoring_EnablesValuesOfTheChart(t *testing.T) {
	found := regexp.MustCompile("(?s)\n```yaml\n(metrics:.*?)\n```\n").FindStringSubmatch(read(t, "docs/monitoring.md"))
	if found == nil {
		t.Fatal("the page has no fragment of values")
	}
	var fragment struct{ Metrics map[string]map[string]bool }
	if err := yaml.Unmarshal([]byte(found[1]), &fragment); err != nil {
		t.Fatal(err)
	}
	var chart struct{ Metrics map[string]map[string]any }
	if err := yaml.Unmarshal([]byte(read(t, "charts/etcd-operator/values.yaml")), &chart); err != nil {
		t.Fatal(err)
	}
	for group, values := range fragment.Metrics {
		for name := range values {
			if _, is := chart.Metrics[group][name].(bool); !is {
				t.Errorf("the chart has no boolean value metrics.%s.%s", group, name)
			}
		}
	}
}
