//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"strconv"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/bench"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/seed"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/history"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// soakPatience is how long a cluster may take to settle after its faults have ended. A longer wait counts as a step that needs a person.
const soakPatience = 10 * time.Minute

// soakLoad has heartbeats that are frequent enough to measure the time without quorum. On a busy machine, each write
// can take over a second, so the default deadline would make a slow cluster look unavailable. The deadline does not
// shorten an outage, which is the time between two acknowledgements.
var soakLoad = history.Options{
	Pause: 100 * time.Millisecond, Heartbeat: 100 * time.Millisecond, Deadline: outageTolerance,
}

var _ = Describe("Three clusters in use", Label("soak"), Serial, func() {
	It("lose nothing under random operations and faults", localOnly, func() {
		if os.Getenv("SOAK_MINUTES") == "" {
			Skip("make soak runs it")
		}
		minutes, err := strconv.Atoi(os.Getenv("SOAK_MINUTES"))
		Expect(err).NotTo(HaveOccurred(), "SOAK_MINUTES must be a whole number")
		Expect(os.Getenv("FAULT_NODES")).NotTo(BeEmpty(), "the soak test starts its own Kubernetes cluster; run: make local-down")
		s, length := startSoak(), time.Duration(minutes)*time.Minute
		DeferCleanup(s.report)
		// The operator is killed only in the first quarter, so that the growth of one process can be measured in the rest.
		for s.killsOperator = true; time.Since(s.started) < length/4; {
			s.runBatch()
		}
		s.killsOperator = false
		s.runBatch()
		s.usage = append(s.usage, s.operatorUsage())
		for time.Since(s.started) < length {
			s.runBatch()
		}
		s.usage = append(s.usage, s.operatorUsage())
		first, last := s.usage[0], s.usage[1]
		Expect(last.started).To(Equal(first.started), "the operator has restarted")
		Expect(last.goroutines).To(BeNumerically("<=", 1.1*first.goroutines), "the operator's goroutines have grown")
		Expect(last.megabytes).To(BeNumerically("<=", 1.25*first.megabytes), "the operator's memory has grown")
	})
})

// soak is a run of the soak test.
type soak struct {
	random        *rand.Rand
	started       time.Time
	clusters      []*soakedCluster
	killsOperator bool

	operations, faults, failedBackups, failovers int
	usage                                        []operatorUsage
}

// soakedCluster is a cluster with its application.
type soakedCluster struct {
	life
	name  string
	store *live.ObjectStore
	// controlPlane is set for the cluster of the kube-apiserver.
	controlPlane *controlPlane
	// ownOperations are drawn besides those of all clusters.
	ownOperations []soakStep
	// checkApplication verifies that the application works and has lost nothing.
	checkApplication func()

	acknowledged, lost int
	// withoutQuorum is the time in which no client could write, and unexplained the part of it outside of faults.
	withoutQuorum, unexplained time.Duration

	// logs and faults are those of the current batch, and hit has the time of each member's last fault in it.
	logs   *live.MemberLogs
	faults []*fault
	hit    map[string]time.Time
}

func startSoak() *soak {
	GinkgoHelper()
	s := &soak{random: seed.Random(GinkgoTB())}
	prepare := func(name string) (*soakedCluster, *v1alpha1.EtcdCluster) {
		k := live.Connect(GinkgoTB())
		k.RequirePatroni()
		c, cluster := &soakedCluster{life: life{Kubernetes: k, ids: map[string]uint64{}}, name: name}, k.Cluster("demo", 3)
		c.store = k.StartObjectStore(resource.MustParse("2Gi"))
		onNodesThatFail(&cluster.Spec)
		cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: *c.store.Bucket("soak"), Continuous: &v1alpha1.ContinuousBackup{}}
		cluster.Spec.Maintenance.Compaction.Retention = metav1.Duration{Duration: 10 * time.Minute}
		s.clusters = append(s.clusters, c)
		return c, cluster
	}

	kubernetes, cluster := prepare("kubernetes")
	cluster.Spec.Security.TLS.Certificates.Overlap = &metav1.Duration{Duration: 10 * time.Second}
	kubernetes.MustCreate(cluster)
	kubernetes.before = kubernetes.WaitSettled("demo", patience)
	kubernetes.controlPlane = beginControlPlane(backups{kubernetes.Kubernetes, kubernetes.store}, "demo")
	kubernetes.ownOperations = []soakStep{rotateCAs}
	kubernetes.checkApplication = func() {
		kubernetes.controlPlane.etcd = kubernetes.workload.Client()
		kubernetes.controlPlane.agrees("a batch")
	}

	postgres, cluster := prepare("patroni")
	cluster.Spec.Security.Auth.Users = []v1alpha1.AuthUser{{Name: "client", Roles: []v1alpha1.AuthName{"root"}}}
	patroni := startPatroni(postgres.Kubernetes, cluster)
	postgres.before = postgres.WaitSettled("demo", patience)
	primary := patroni.WaitPrimary(patience)
	postgres.checkApplication = func() {
		if now := patroni.WaitPrimary(2 * patience); now != primary {
			primary = now
			s.failovers++
			s.logf("patroni: PostgreSQL was demoted and restarted")
		}
	}

	chart, cluster := prepare("chart")
	chart.createWithPasswords(cluster)
	s.started = time.Now()
	return s
}

func (s *soak) logf(format string, args ...any) {
	fmt.Printf("%8v  %s\n", time.Since(s.started).Round(time.Second), fmt.Sprintf(format, args...))
}

// runBatch starts several operations and faults a few seconds apart, ends the faults, and checks the clusters once they have settled.
func (s *soak) runBatch() {
	GinkgoHelper()
	for _, c := range s.clusters {
		c.workload = c.StartWorkload("demo", soakLoad)
		c.logs, c.faults, c.hit = c.HoldMemberLogs(), nil, map[string]time.Time{}
	}
	b := &batch{soak: s}
	for _, step := range s.drawSteps() {
		time.Sleep(time.Duration(s.random.IntN(6000)) * time.Millisecond)
		// Each step gets its own generator, so that what it finds in the cluster does not change later draws.
		b.soakedCluster, b.choices = step.cluster, rand.New(rand.NewPCG(s.random.Uint64(), 0))
		s.logf("%s: %s %s", b.name, step.name, step.start(b))
	}
	time.Sleep(time.Duration(5+s.random.IntN(25)) * time.Second)
	for _, repair := range b.repairs {
		repair()
	}
	for _, await := range b.results {
		await()
	}
	for _, c := range s.clusters {
		c.check()
		s.logf("%s: valid; so far %d writes acknowledged, %v without quorum", c.name, c.acknowledged, c.withoutQuorum.Round(time.Second))
	}
}

// check waits until the cluster has settled, and verifies it and its clients. After a failure, it keeps the members' logs.
func (c *soakedCluster) check() {
	GinkgoHelper()
	passed := false
	defer func() {
		defer c.logs.Close()
		if !passed {
			directory, err := c.logs.Save("soak-logs-" + c.name)
			Expect(err).NotTo(HaveOccurred())
			fmt.Println("The logs of the members are in", directory)
		}
	}()
	c.settled(int(*c.WaitSettled("demo", soakPatience).Spec.Size))
	c.checkApplication()
	result := c.workload.Stop()
	_, lost, err := c.workload.Lost(context.Background())
	Expect(err).NotTo(HaveOccurred())
	c.acknowledged, c.lost, c.withoutQuorum = c.acknowledged+result.Worst().Writes, c.lost+lost, c.withoutQuorum+result.Unavailable
	c.workload.Finish()
	c.checkOutages(result.Outages)
	c.workload.Disconnect()
	c.CheckQuiet(soakPatience)
	passed = true
}

type operatorUsage struct{ started, goroutines, megabytes float64 }

// operatorUsage reads the operator's metrics while all clusters are idle and have three members.
func (s *soak) operatorUsage() (usage operatorUsage) {
	GinkgoHelper()
	for _, c := range s.clusters {
		c.Change("demo", func(spec *v1alpha1.EtcdClusterSpec) { spec.Size = new(int32(3)) })
	}
	for _, c := range s.clusters {
		c.WaitSettled("demo", soakPatience)
	}
	k := s.clusters[0]
	var pods corev1.PodList
	Expect(k.List(context.Background(), &pods, inNamespace(live.OperatorNamespace))).To(Succeed())
	Expect(pods.Items).To(HaveLen(1))
	// The lowest of several samples leaves out reconciles that happen to be running.
	for sample := range 10 {
		metrics := k.AsClusterAdmin().Shell(fmt.Sprintf("kubectl get --raw /api/v1/namespaces/%s/pods/%s:8080/proxy/metrics", live.OperatorNamespace, pods.Items[0].Name))
		value := func(name string) float64 {
			line := regexp.MustCompile(`(?m)^` + name + ` \S+$`).FindString(metrics)
			number, err := strconv.ParseFloat(strings.TrimPrefix(line, name+" "), 64)
			Expect(err).NotTo(HaveOccurred(), "the metric %s", name)
			return number
		}
		now := operatorUsage{value("process_start_time_seconds"), value("go_goroutines"), value("process_resident_memory_bytes") / 1e6}
		if sample == 0 {
			usage = now
		}
		usage.goroutines, usage.megabytes = min(usage.goroutines, now.goroutines), min(usage.megabytes, now.megabytes)
		time.Sleep(2 * time.Second)
	}
	s.logf("operator: %.0f goroutines, %.0f MB", usage.goroutines, usage.megabytes)
	return usage
}

// report prints the figures and writes them to build/results/soak.json, also after a failure.
func (s *soak) report() {
	var figures []bench.Figure
	add := func(name string, value float64, unit string) {
		figures = append(figures, bench.Figure{Name: name, Value: value, Unit: unit})
		fmt.Printf("%-34s %10.0f %s\n", name, value, unit)
	}
	add("duration", time.Since(s.started).Minutes(), "min")
	add("operations", float64(s.operations), "count")
	add("faults", float64(s.faults), "count")
	add("backups.failed", float64(s.failedBackups), "count")
	for _, c := range s.clusters {
		add(c.name+".writes.acknowledged", float64(c.acknowledged), "count")
		add(c.name+".writes.lost", float64(c.lost), "count")
		add(c.name+".without.quorum", c.withoutQuorum.Seconds(), "s")
		add(c.name+".without.quorum.unexplained", c.unexplained.Seconds(), "s")
	}
	add("patroni.failovers", float64(s.failovers), "count")
	for i, usage := range s.usage {
		when := []string{"start", "end"}[i]
		add("operator.memory."+when, usage.megabytes, "MB")
		add("operator.goroutines."+when, usage.goroutines, "count")
	}
	Expect(bench.WriteResults("soak", figures)).To(Succeed())
}
