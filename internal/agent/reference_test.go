package agent

import (
	"os"
	"regexp"
	"slices"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/reference"
)

// TestMetricsReference: the documentation has a table of what archivers and mirrors measure, and alerts ask for no other metrics of archivers.
func TestMetricsReference(t *testing.T) {
	const page = "docs/reference/metrics.md"
	archiver := reference.Metrics(t, newArchiverMetrics(task.Task{Archive: &task.Archiving{}}, nil).metrics, "")
	reference.Check(t, page, "metrics of archivers", archiver)
	reference.Check(t, page, "metrics of mirrors", reference.Metrics(t, newMirrorMetrics(task.Task{}, nil).metrics, ""))

	alerts, err := os.ReadFile("../../charts/etcd-operator/templates/prometheusrule.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range regexp.MustCompile(`\betcd_archiver_\w+`).FindAllString(string(alerts), -1) {
		if !slices.ContainsFunc(archiver, func(row []string) bool { return row[0] == "`"+name+"`" }) {
			t.Errorf("an alert of the chart asks for %s, which no archiver measures", name)
		}
	}
}
