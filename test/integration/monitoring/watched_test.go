//go:build integration

package monitoring

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

const (
	size  = 3
	quota = 16 << 20
)

// slowDisk has each fdatasync of a member take so much longer, and writes keys meanwhile.
func slowDisk(t *testing.T, m *etcdtest.Member, by time.Duration) (end func()) {
	t.Helper()
	process := exec.Command("strace", "-f", "-qq", "-o", "/dev/null", "-e", "trace=fdatasync",
		"-e", fmt.Sprintf("inject=fdatasync:delay_exit=%d", by.Microseconds()), "-p", fmt.Sprint(m.PID()))
	process.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM}
	process.Stderr = os.Stderr
	if err := process.Start(); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	written := make(chan struct{})
	go func() {
		defer close(written)
		for ctx.Err() == nil {
			_, _ = m.Put(ctx, "slow", "x")
		}
	}()
	return func() {
		cancel()
		<-written
		_ = process.Process.Signal(syscall.SIGTERM) // With SIGKILL the member would stay stopped.
		_ = process.Wait()
	}
}

// fill writes until the database has no more room.
func fill(t *testing.T, members []*etcdtest.Member) {
	t.Helper()
	client := etcdtest.Connect(t, etcdtest.Endpoints(members)...)
	value := strings.Repeat("x", 256<<10)
	var err error
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); {
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		_, err = client.Put(ctx, "full", value)
		cancel()
		if errors.Is(err, rpctypes.ErrNoSpace) {
			return
		}
	}
	t.Fatalf("the database does not fill up: %v", err)
}

// queries are those of all dashboards, by the panel that shows them.
func queries(t *testing.T) map[string]string {
	t.Helper()
	found := map[string]string{}
	files, err := filepath.Glob(chart + "/dashboards/*.json")
	if err != nil || len(files) == 0 {
		t.Fatalf("the chart has %d dashboards: %v", len(files), err)
	}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		var dashboard struct {
			Panels []struct {
				Title   string
				Targets []struct{ RefID, Expr string }
			}
		}
		if err := json.Unmarshal(content, &dashboard); err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		for _, panel := range dashboard.Panels {
			for _, target := range panel.Targets {
				found[fmt.Sprintf("%s, %s %s", filepath.Base(file), panel.Title, target.RefID)] = target.Expr
			}
		}
	}
	return found
}

// awaitAlerts waits until alerts fire for each cluster.
func (p prometheus) awaitAlerts(clusters int, names ...string) {
	p.Helper()
	for _, alert := range names {
		p.await(clusters, fmt.Sprintf(`count by (cluster) (ALERTS{alertname=%q, alertstate="firing", namespace="default", cluster=~"etcd.+"})`, alert))
	}
}

// TestClustersAreWatched: members that are well raise no alert, neither of the chart's nor of those of etcd's authors, and are told apart. Then a disk
// becomes slow, members are lost, the database fills up, and the operator says that nothing is well: the alerts tell of it, and every panel of the
// dashboards has something to show. With each minor of etcd.
func TestClustersAreWatched(t *testing.T) {
	program(t, "prometheus")
	clusters := map[string][]*etcdtest.Member{}
	for _, minor := range etcdtest.Minors {
		clusters["etcd"+strings.ReplaceAll(minor, ".", "")] = etcdtest.Cluster(t, minor, size, "--unsafe-no-fsync=false", fmt.Sprint("--quota-backend-bytes=", quota))
	}
	o := serve(t, slices.Collect(maps.Keys(clusters)))
	p := watch(t, time.Second, clusters, o)
	p.await(size*len(clusters), `etcd_server_has_leader{cluster=~"etcd.+"} == 1`)
	p.await(1, `up{job="operator-metrics"} == 1`)
	// As alerts count members that are written for any etcd: by "job", with "instance" as the one label that tells them apart.
	p.await(len(clusters), fmt.Sprintf(`count without (instance) (up{job=~".*etcd.*"} == 1) == %d`, size))
	time.Sleep(3 * time.Second) // Alerts are looked at each second.
	// Some take a busy machine for a slow disk, or the first writes for the beginning of many: they wait for minutes before they fire, but not here.
	p.await(0, `ALERTS{alertname!~".+(Slow|Durations|Growth|FailedGRPCRequests)"}`)

	t.Run("slow disk", func(t *testing.T) {
		skip.UnlessInstalled(t, "strace", "install the Debian package strace")
		for _, members := range clusters {
			t.Cleanup(slowDisk(t, members[2], 700*time.Millisecond))
		}
		p := prometheus{T: t, address: p.address}
		p.awaitAlerts(len(clusters), "EtcdDiskSlow", "etcdHighFsyncDurations")
	})
	o.ill.Store(true)
	for _, members := range clusters {
		members[0].Kill()
		fill(t, members[1:])
	}
	p.awaitAlerts(len(clusters), "EtcdMemberDown", "etcdMembersDown", "EtcdDatabaseFilling", "EtcdDatabaseFull", "etcdDatabaseQuotaLowSpace", "EtcdBackupOverdue")
	p.await(0, `ALERTS{alertname=~"(?i)EtcdNoLeader|etcdInsufficientMembers"}`)
	showSomething(t, p, slices.Collect(maps.Keys(clusters)))

	for _, members := range clusters {
		members[1].Kill()
	}
	p.awaitAlerts(len(clusters), "EtcdNoLeader", "etcdNoLeader", "etcdInsufficientMembers")
	o.Close()
	p.await(1, `ALERTS{alertname="EtcdOperatorDown", alertstate="firing"}`)
	for _, alert := range regexp.MustCompile(`"alert":"(\w+)"`).FindAllStringSubmatch(string(impatient(t, made(t, "prometheusrule.yaml"))), -1) {
		switch alert[1] {
		case "EtcdDiskSlow": // seen above, if it could be
		case "EtcdMemberCutOff", "EtcdNetworkSlow": // The members share one network.
		default:
			p.await(1, fmt.Sprintf(`count(count_over_time(ALERTS{alertname=%q, alertstate="firing"}[10m]))`, alert[1]))
		}
	}
}

// showSomething finds what each panel of the dashboards shows.
func showSomething(t *testing.T, p prometheus, clusters []string) {
	t.Helper()
	// What has just happened is seen after the next scrapes.
	deadline := time.Now().Add(20 * time.Second)
	for panel, query := range queries(t) {
		for _, cluster := range clusters {
			asked := strings.NewReplacer("$__rate_interval", "10m", "$__interval", "10s", "$__range", "10m", "$namespace", "default", "$cluster", cluster).Replace(query)
			found := p.ask(asked)
			for ; len(found) == 0 && time.Now().Before(deadline); found = p.ask(asked) {
				time.Sleep(200 * time.Millisecond)
			}
			if len(found) == 0 {
				t.Errorf("%s: nothing is found of %s by %s", panel, cluster, asked)
			}
		}
	}
}

// TestDrillsAreNotWatched: the PodMonitor finds members, but not those of drills.
func TestDrillsAreNotWatched(t *testing.T) {
	content, err := json.Marshal(made(t, "podmonitor.yaml")["selector"])
	if err != nil {
		t.Fatal(err)
	}
	var written metav1.LabelSelector
	if err := json.Unmarshal(content, &written); err != nil {
		t.Fatal(err)
	}
	selector, err := metav1.LabelSelectorAsSelector(&written)
	if err != nil {
		t.Fatal(err)
	}
	if !selector.Matches(labels.Set{v1alpha1.LabelCluster: "demo"}) {
		t.Errorf("%s finds no member", selector)
	}
	if selector.Matches(labels.Set{v1alpha1.LabelCluster: "demo-drill", v1alpha1.LabelDrillOf: "demo"}) {
		t.Errorf("%s finds a drill", selector)
	}
}
