//go:build bench

// Package scale measures one operator with many clusters, against a real kube-apiserver. Nodes, pods and members are played by a process of its own.
package scale

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/bench"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/environment"
)

const (
	version = "3.6.18"
	// quiet is for how long the operator is measured while nothing happens: in that time it looks once at all of each cluster.
	quiet = 2 * time.Minute
	// mark is the annotation of client Services by which changes are followed.
	mark = "example.org/changed"
)

var volumeSize = resource.MustParse("1Gi")

func TestMain(m *testing.M) {
	if kubeconfig := os.Getenv(nodesRole); kubeconfig != "" {
		fmt.Fprintln(os.Stderr, playNodes(kubeconfig))
		os.Exit(1)
	}
	environment.Isolate()
	os.Exit(m.Run())
}

// number is a setting of the benchmark.
func number(variable string, otherwise int) int {
	if n, err := strconv.Atoi(os.Getenv(variable)); err == nil && n > 0 {
		return n
	}
	return otherwise
}

// scale is the benchmark in the midst of it.
type scale struct {
	*testing.T
	env      *environment.Environment
	operator *operator
	nodes    *program
	clusters int
	busy     bool
	figures  []bench.Figure
}

// TestBenchScale makes many clusters, each in a namespace of its own, and measures the operator while nothing happens, while some clusters do not
// answer, when specs change, and after a restart.
func TestBenchScale(t *testing.T) {
	s := &scale{T: t, clusters: number("SCALE_CLUSTERS", 1000)}
	silent := number("SCALE_SILENT", s.clusters/20)
	s.begin()
	s.figure("clusters", float64(s.clusters), "clusters")
	s.figure("create.seconds", s.create().Seconds(), "s")
	// The longer a cluster has settled, the less it takes, up to four minutes.
	time.Sleep(time.Duration(number("SCALE_REST", 240)) * time.Second)
	s.measure("idle", quiet)
	for i := range silent {
		s.must(order("/silence?cluster=" + s.name(i) + "/etcd"))
	}
	s.figure("silent.clusters", float64(silent), "clusters")
	time.Sleep(270 * time.Second) // The operator takes up to two minutes to notice, and for two more it looks at them often.
	s.measure("silent", quiet)
	s.react(silent)
	s.figure("idle.peak.memory.mb", s.memory().peak/1e6, "MB")
	s.restart()
	s.worse("memory.mb", "memory.mb")
	s.worse("memory.own.mb", "memory.own.mb")
	s.worse("reads.per.second", "reads.per.second")
	s.worse("writes.idle", "writes")
	s.writeResults()
}

// results are the figures of all benchmarks in this run.
var results []bench.Figure

func (s *scale) writeResults() {
	for _, f := range s.figures {
		results = append(slices.DeleteFunc(results, func(other bench.Figure) bool { return other.Name == f.Name }), f)
	}
	s.must(bench.WriteResults("scale", results))
}

func (s *scale) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s *scale) figure(name string, value float64, unit string) {
	s.figures = append(s.figures, bench.Figure{Name: name, Value: value, Unit: unit})
	fmt.Printf("  %-24s %10.3f %s\n", name, value, unit)
}

// worse adds the worse of a figure's two values under a name: that while all clusters answer, and that while some are silent.
func (s *scale) worse(name, of string) {
	var worst bench.Figure
	for _, f := range s.figures {
		if (f.Name == "idle."+of || f.Name == "silent."+of) && f.Value >= worst.Value {
			worst = f
		}
	}
	s.figure(name, worst.Value, worst.Unit)
}

func (*scale) name(i int) string { return fmt.Sprintf("tenant-%04d", i) }

// begin starts Kubernetes, the nodes and the operator.
func (s *scale) begin(flags ...string) {
	ctrllog.SetLogger(logr.Discard())
	var err error
	s.env, err = environment.Start(s.Context(), environment.Options{CRDs: []string{"config/crd/bases"}, APIServerOnly: true, AuditLog: true})
	s.must(err)
	s.Cleanup(func() { _ = s.env.Stop() })
	nodes := exec.Command(os.Args[0])
	nodes.Env = append(os.Environ(), nodesRole+"="+s.env.Kubeconfig)
	if s.busy {
		nodes.Env = append(nodes.Env, busyRole+"=1")
	}
	s.nodes, err = startLogged(nodes, filepath.Join(s.env.Logs(), "nodes.log"))
	s.must(err)
	s.Cleanup(func() { s.nodes.end(syscall.SIGKILL) })
	s.operator, err = startOperator(s.env, s.clusters, flags...)
	s.must(err)
	s.Cleanup(func() { s.operator.end(syscall.SIGKILL) })
	for err := new(usage).readMetrics(); err != nil; err = new(usage).readMetrics() {
		if time.Since(s.operator.began) > time.Minute {
			s.Fatal(err)
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// create makes all clusters and waits until they have settled.
func (s *scale) create() time.Duration {
	began := time.Now()
	var making sync.WaitGroup
	for first := range 4 {
		making.Go(func() {
			for i := first; i < s.clusters; i += 4 {
				if err := s.createOne(s.name(i)); err != nil {
					s.Error(err)
				}
			}
		})
	}
	if s.clusters <= 100 {
		s.must(profile("profile", "create", 10))
	}
	making.Wait()
	for limit := began.Add(time.Hour); ; {
		var all v1alpha1.EtcdClusterList
		s.must(s.env.Client.List(s.Context(), &all))
		left := slices.DeleteFunc(all.Items, func(c v1alpha1.EtcdCluster) bool {
			return c.Status.Phase == "Running" && meta.IsStatusConditionFalse(c.Status.Conditions, "Progressing")
		})
		if len(left) == 0 {
			took, err := processorTime(s.operator.command.Process.Pid)
			s.must(err)
			s.figure("create.processor.ms", float64(took.Milliseconds())/float64(s.clusters), "ms a cluster")
			return time.Since(began)
		}
		if time.Now().After(limit) {
			s.Fatalf("%d clusters have not settled, such as %s: %+v", len(left), left[0].Namespace, left[0].Status)
		}
		time.Sleep(time.Duration(min(s.clusters, 500)) * 10 * time.Millisecond)
	}
}

func (s *scale) createOne(namespace string) error {
	if err := s.env.Client.Create(s.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}}); err != nil {
		return err
	}
	return s.env.Client.Create(s.Context(), &v1alpha1.EtcdCluster{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "etcd"},
		Spec:       v1alpha1.EtcdClusterSpec{Size: ptr.To[int32](3), Version: version, Storage: v1alpha1.StorageSpec{Size: &volumeSize}},
	})
}

// measure measures what the operator takes while no spec changes.
func (s *scale) measure(name string, period time.Duration) {
	reported := s.statuses()
	before, err := s.operator.usage(s.nodes.command.Process.Pid)
	s.must(err)
	if os.Getenv("SCALE_PROFILES") != "" {
		s.must(profile("profile", name, int(period/time.Second)))
	} else {
		time.Sleep(period)
	}
	after, err := s.operator.usage(s.nodes.command.Process.Pid)
	s.must(err)
	took := after.at.Sub(before.at).Seconds()
	s.figure(name+".cores", (after.operator-before.operator).Seconds()/took, "cores")
	if cores := (after.operator - before.operator).Seconds() / took; cores > 0.3 {
		s.Errorf("the operator needs %.2f cores; the target is 0.3", cores)
	}
	s.figure(name+".members.cores", (after.members-before.members).Seconds()/took, "cores")
	s.figure(name+".reads.per.second", float64(after.reads-before.reads)/took, "1/s")
	s.figure(name+".writes", float64(len(after.writes)-len(before.writes)), "writes")
	s.figure(name+".writes.per.second", float64(len(after.writes)-len(before.writes))/took, "1/s")
	if written := after.writes[len(before.writes):]; len(written) > 0 {
		fmt.Println("   written:", strings.Join(written[:min(len(written), 10)], ", "))
		s.sayChanges(reported, s.statuses())
	}
	resident := s.memory()
	s.figure(name+".memory.mb", resident.all/1e6, "MB")
	s.figure(name+".memory.own.mb", resident.own/1e6, "MB")
	s.figure(name+".memory.heap.mb", after.heap/1e6, "MB")
	s.figure(name+".memory.spans.mb", after.spans/1e6, "MB")
	s.figure(name+".memory.stacks.mb", after.stacks/1e6, "MB")
	s.must(profile("heap", name, 0))
	s.must(profile("goroutine", name, 0))
}

// statuses are what the operator has reported, by namespace.
func (s *scale) statuses() map[string]v1alpha1.EtcdClusterStatus {
	var all v1alpha1.EtcdClusterList
	s.must(s.env.Client.List(s.Context(), &all))
	reported := map[string]v1alpha1.EtcdClusterStatus{}
	for i := range all.Items {
		reported[all.Items[i].Namespace] = all.Items[i].Status
	}
	return reported
}

// sayChanges says what a few statuses have that they did not have before: nothing should change while nothing happens.
func (s *scale) sayChanges(before, after map[string]v1alpha1.EtcdClusterStatus) {
	said := 0
	for _, namespace := range slices.Sorted(maps.Keys(after)) {
		if changed := cmp.Diff(before[namespace], after[namespace]); changed != "" && said < 3 && !s.busy {
			said++
			fmt.Printf("   %s: %s\n", namespace, changed)
		}
	}
}

// react changes specs of clusters that answer, and measures how long the operator's first step takes.
func (s *scale) react(silent int) {
	follower, err := client.NewWithWatch(s.env.Config, client.Options{Scheme: s.env.Client.Scheme()})
	s.must(err)
	ctx, cancel := context.WithCancel(s.Context())
	defer cancel()
	services, err := follower.Watch(ctx, &corev1.ServiceList{})
	s.must(err)
	defer services.Stop()
	changes := number("SCALE_CHANGES", 200)
	var took []time.Duration
	for n := range changes {
		namespace, value := s.name(silent+rand.IntN(s.clusters-silent)), strconv.Itoa(n)
		change := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "etcd"}}
		patch := fmt.Sprintf(`{"spec":{"services":{"client":{"annotations":{%q:%q}}}}}`, mark, value)
		began := time.Now()
		s.must(s.env.Client.Patch(ctx, change, client.RawPatch("application/merge-patch+json", []byte(patch))))
		for event := range services.ResultChan() {
			if service, is := event.Object.(*corev1.Service); is && service.Namespace == namespace && service.Annotations[mark] == value {
				took = append(took, time.Since(began))
				if took[n] > time.Second {
					fmt.Printf("   %s reacted after %s, at %s\n", namespace, took[n].Round(time.Millisecond), began.Format(time.TimeOnly))
				}
				break
			}
		}
	}
	slices.Sort(took)
	s.figure("reaction.p50", took[len(took)/2].Seconds(), "s")
	s.figure("reaction.p99", took[len(took)*99/100].Seconds(), "s")
}

// restart replaces the operator, and measures how long the next one takes until it has asked members of every cluster.
func (s *scale) restart() {
	s.operator.end(syscall.SIGTERM)
	s.must(order("/forget"))
	var err error
	s.operator, err = startOperator(s.env, s.clusters)
	s.must(err)
	for {
		seen, err := whatMembersSaw()
		s.must(err)
		if seen.Clusters >= s.clusters {
			break
		}
		if time.Since(s.operator.began) > 10*time.Minute {
			s.Fatalf("the operator has looked at %d of %d clusters", seen.Clusters, s.clusters)
		}
		time.Sleep(50 * time.Millisecond)
	}
	s.figure("start.seconds", time.Since(s.operator.began).Seconds(), "s")
	took, err := processorTime(s.operator.command.Process.Pid)
	s.must(err)
	s.figure("start.processor.seconds", took.Seconds(), "s")
	// Making all clusters at once takes more memory than anything else, and Go cannot give all of it back. Most operators have started since.
	time.Sleep(2 * quiet)
	s.figure("restarted.memory.own.mb", s.memory().own/1e6, "MB")
}

func (s *scale) memory() residentMemory {
	resident, err := memory(s.operator.command.Process.Pid)
	s.must(err)
	if limit := memoryLimit(s.clusters); resident.peak > float64(limit) {
		s.Errorf("the operator had %.0f MiB of memory, but the documented limit is %d MiB", resident.peak/(1<<20), limit>>20)
	}
	return resident
}
