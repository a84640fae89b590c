//go:build integration

package monitoring

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// operator stands in for the operator and its agents: it serves all metrics in their reference, of some clusters.
type operator struct {
	*httptest.Server
	// ill is whether all that can be wrong is.
	ill atomic.Bool
	// asked is how often it was.
	asked atomic.Int64
	// labels are the values that a label has; others have one.
	labels map[string][]string
}

// gauge is what gauges are while all is well, and while nothing is.
type gauge struct {
	names     *regexp.Regexp
	well, ill float64
}

var (
	// row is a line of a table in the reference of metrics: names, type and labels.
	row  = regexp.MustCompile("(?m)^\\| (`etcd_(?:operator|archiver)_[^|]+) \\| (gauge|counter) \\|([^|]*)\\|")
	name = regexp.MustCompile("`(\\w+)`")
	// gauges are in the order in which they are looked at. Others are 1.
	gauges = []gauge{
		{regexp.MustCompile(`(expiry|overdue|next)_timestamp_seconds$`), float64(time.Now().AddDate(0, 1, 0).Unix()), 1},
		{regexp.MustCompile(`missing_since_timestamp_seconds$`), 1, float64(time.Now().Unix())},
		{regexp.MustCompile(`timestamp_seconds$`), float64(time.Now().Unix()), 1},
		{regexp.MustCompile(`_ready$|_follows$|_arrive$`), 1, 0},
		{regexp.MustCompile(`lag_target_seconds$`), 10, 10},
		{regexp.MustCompile(`_lag_`), 0, 1000},
		{regexp.MustCompile(`_restoring$`), 0, 0}, // It explains why a cluster is down.
		{regexp.MustCompile(`_failing$|_problem$|_failed$|_open$|_unreached_peers$|_paused$|_rollout$|_unconfirmed$|_earlier_data$`), 0, 1},
	}
	// troubles are counters that stand still while all is well. Others grow.
	troubles = regexp.MustCompile(`(failures|changes|errors|breaks|incidents|losses)_total$`)
	// adverse are conditions that are False while all is well.
	adverse = regexp.MustCompile(`type="(Degraded|Progressing)"`)
)

// serve starts the operator of clusters that are well.
func serve(t *testing.T, clusters []string) *operator {
	t.Helper()
	reference, err := os.ReadFile("../../../docs/reference/metrics.md")
	if err != nil {
		t.Fatal(err)
	}
	o := &operator{labels: map[string][]string{
		"namespace": {"default"}, "cluster": clusters, "health": {"healthy", "unhealthy"},
		"type": {"Available", "CertificatesValid", "Decryptable", "Degraded", "MembersSpread", "Progressing", "RestoreFits"}, "status": {"True", "False"},
		"class":    {"certificates", "configuration", "data", "disk", "network", "node", "process", "time", "volume"},
		"severity": {"critical", "warning"}, "phase": {"Active"},
	}}
	o.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		o.asked.Add(1)
		for _, line := range row.FindAllStringSubmatch(string(reference), -1) {
			for _, metric := range name.FindAllStringSubmatch(line[1], -1) {
				for _, labels := range o.series(line[3]) {
					fmt.Fprintf(w, "%s{%s} %g\n", metric[1], labels, o.value(metric[1], line[2], labels))
				}
			}
		}
		for _, cluster := range clusters { // These come from the kubelets.
			volume := fmt.Sprintf(`{namespace="default",persistentvolumeclaim="data-%s-0-0"}`, cluster)
			fmt.Fprintf(w, "kubelet_volume_stats_available_bytes%[1]s 1e9\nkubelet_volume_stats_capacity_bytes%[1]s 4e9\n", volume)
		}
		const errors = "controller_runtime_reconcile_errors_total" // It is not the operator's own, but an alert is about it.
		fmt.Fprintf(w, "%s{controller=\"etcdcluster\"} %g\n", errors, o.value(errors, "counter", ""))
	}))
	t.Cleanup(o.Close)
	return o
}

// series are all combinations of the values of some labels.
func (o *operator) series(names string) []string {
	all := []string{""}
	for _, name := range strings.FieldsFunc(names, func(r rune) bool { return r == ',' || r == ' ' }) {
		values := o.labels[name]
		if values == nil {
			values = []string{"some"}
		}
		var longer []string
		for _, labels := range all {
			for _, value := range values {
				longer = append(longer, fmt.Sprintf("%s%s=%q,", labels, name, value))
			}
		}
		all = longer
	}
	return all
}

func (o *operator) value(metric, kind, labels string) float64 {
	ill := o.ill.Load()
	if kind == "counter" {
		if troubles.MatchString(metric) && !ill {
			return 0
		}
		return float64(o.asked.Load())
	}
	// What is 1 while all is well, and what is while nothing is.
	either := gauge{well: 1, ill: 1}
	switch i := slices.IndexFunc(gauges, func(g gauge) bool { return g.names.MatchString(metric) }); {
	case strings.Contains(labels, `health="unhealthy"`), strings.Contains(labels, `status=`) && isTrouble(labels):
		either = gauge{ill: 1}
	case strings.Contains(labels, `health=`), strings.Contains(labels, `status=`):
		either = gauge{well: 1}
	case strings.HasSuffix(metric, "_unconfirmed") && !strings.Contains(labels, o.labels["cluster"][0]):
		either = gauge{} // An unconfirmed restore suppresses EtcdClusterChangeStuck, so only one cluster has it.
	case i >= 0:
		either = gauges[i]
	}
	if ill {
		return either.ill
	}
	return either.well
}

// isTrouble is whether a condition has a status that means trouble.
func isTrouble(labels string) bool {
	return adverse.MatchString(labels) == strings.Contains(labels, `status="True"`)
}
