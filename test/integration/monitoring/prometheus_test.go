//go:build integration

package monitoring

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/subprocess"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/loopback"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
)

// patience is for busy machines.
const patience = 2 * time.Minute

// prometheus is a real one.
type prometheus struct {
	*testing.T
	address string
}

// sample is one series of an answer.
type sample struct {
	Metric map[string]string
	Value  [2]any
}

// ask is what a query finds at this moment.
func (p prometheus) ask(query string) []sample {
	p.Helper()
	response, err := http.Get("http://" + p.address + "/api/v1/query?query=" + url.QueryEscape(query))
	if err != nil {
		p.Fatal(err)
	}
	defer response.Body.Close()
	var answer struct {
		Error string
		Data  struct{ Result []sample }
	}
	if err := json.NewDecoder(response.Body).Decode(&answer); err != nil {
		p.Fatal(err)
	}
	if answer.Error != "" {
		p.Errorf("%s: %s", query, answer.Error)
	}
	return answer.Data.Result
}

// await waits until a query finds so many series.
func (p prometheus) await(series int, query string) {
	p.Helper()
	var found []sample
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(200 * time.Millisecond) {
		if found = p.ask(query); len(found) == series {
			return
		}
	}
	p.Fatalf("%s finds %v, expected %d series", query, found, series)
}

// target is a member as Prometheus finds its pod: with the labels that the Prometheus operator gives to it, and those that the
// PodMonitor may use.
func target(cluster string, member int, address string) map[string]any {
	name := fmt.Sprintf("%s-%d", cluster, member)
	return map[string]any{"targets": []string{address}, "labels": map[string]string{
		"__meta_kubernetes_namespace": "default", "__meta_kubernetes_pod_label_etcd_etcd_io_cluster": cluster,
		"__meta_kubernetes_pod_label_etcd_etcd_io_member": name,
		"namespace": "default", "pod": name + "-0", "container": "etcd", "endpoint": "metrics", "job": "system/operator-etcd-operator-members",
	}}
}

// relabelings are those of the PodMonitor for members, as Prometheus itself writes them.
func relabelings(t *testing.T) (all []map[string]any) {
	t.Helper()
	content, err := json.Marshal(made(t, "podmonitor.yaml")["podMetricsEndpoints"])
	if err != nil {
		t.Fatal(err)
	}
	var endpoints []struct{ Relabelings []map[string]any }
	if err := json.Unmarshal(content, &endpoints); err != nil {
		t.Fatal(err)
	}
	for _, relabeling := range endpoints[0].Relabelings {
		written := map[string]any{}
		for key, value := range relabeling {
			written[regexp.MustCompile(`L(abel)`).ReplaceAllString(key, "_l$1")] = value
		}
		all = append(all, written)
	}
	return all
}

// mixin are the alerts that etcd's authors have written for any etcd.
func mixin(t *testing.T) any {
	t.Helper()
	jsonnet, err := repository.Program("jsonnet")
	if err != nil {
		t.Fatal(err)
	}
	folder, err := repository.Program("etcd-mixin")
	if err != nil {
		t.Fatal(err)
	}
	output, err := exec.Command(jsonnet, "--jpath", folder, "--exec",
		`((import "config.libsonnet") + (import "alerts/alerts.libsonnet")).prometheusAlerts`).Output()
	if err != nil {
		t.Fatalf("jsonnet: %v: %s", err, output)
	}
	return json.RawMessage(output)
}

// impatient are rules none of which waits before it fires.
func impatient(t *testing.T, rules any) json.RawMessage {
	t.Helper()
	content, err := json.Marshal(rules)
	if err != nil {
		t.Fatal(err)
	}
	return regexp.MustCompile(`"for":"\w+"`).ReplaceAll(content, []byte(`"for":"0s"`))
}

// watch starts a Prometheus that watches the members of clusters as the chart has it, and an operator if there is one.
func watch(t *testing.T, every time.Duration, clusters map[string][]*etcdtest.Member, o *operator) prometheus {
	t.Helper()
	p, folder := prometheus{T: t, address: loopback.FreeAddress(t)}, t.TempDir()
	var members []any
	for name, all := range clusters {
		for n, member := range all {
			members = append(members, target(name, n, strings.TrimPrefix(member.Endpoint, "http://")))
		}
	}
	jobs := []any{map[string]any{"job_name": "members", "static_configs": members, "relabel_configs": relabelings(t)}}
	if o != nil {
		jobs = append(jobs, map[string]any{"job_name": "operator-metrics", "honor_labels": true, "static_configs": []any{map[string]any{
			"targets": []string{o.Listener.Addr().String()}, "labels": map[string]string{"namespace": "system"},
		}}})
	}
	configuration := write(t, folder, "prometheus.yaml", map[string]any{
		"global": map[string]any{"scrape_interval": every.String(), "evaluation_interval": every.String()},
		"rule_files": []string{
			write(t, folder, "rules.yaml", impatient(t, made(t, "prometheusrule.yaml"))), write(t, folder, "mixin.yaml", impatient(t, mixin(t))),
		},
		"scrape_configs": jobs,
	})
	process := exec.Command(program(t, "prometheus"), "--config.file="+configuration, "--storage.tsdb.path="+folder+"/data",
		"--web.listen-address="+p.address, "--log.level=error")
	process.SysProcAttr = subprocess.KillWithParent()
	process.Stderr = os.Stderr
	if err := process.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = process.Process.Kill()
		_ = process.Wait()
	})
	for deadline := time.Now().Add(patience); ; time.Sleep(100 * time.Millisecond) {
		response, err := http.Get("http://" + p.address + "/-/ready")
		if err == nil {
			response.Body.Close()
			if response.StatusCode == http.StatusOK {
				return p
			}
		}
		if time.Now().After(deadline) {
			t.Fatalf("Prometheus is not ready: %v", err)
		}
	}
}
