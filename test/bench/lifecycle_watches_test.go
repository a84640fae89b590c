//go:build bench

package bench

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

const (
	watchHistoryBytes = 250_000_000
	// maxFailedWithWatches is the target for clients with progress notifications, in percent of the writes.
	maxFailedWithWatches = 0.2
)

type watchBench struct {
	*largeBench
	load *watchLoad
	// clients names the variant, and progress reports whether its watches request progress notifications.
	clients  string
	progress bool
}

// TestBenchWatchedLifecycle measures a rolling update and an upgrade while clients have WATCHES watches and LEASES leases.
// The cluster has client TLS, a continuous archive, and the spec.config of the production example.
func TestBenchWatchedLifecycle(t *testing.T) {
	// The clients share the CPUs with the members.
	defer debug.SetGCPercent(debug.SetGCPercent(800))
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	results := &largeBench{}
	for _, clients := range []string{"with_progress", "without_progress"} {
		t.Run(clients, func(t *testing.T) {
			results.stage = &stage{Kubernetes: live.Connect(t), name: "watched"}
			b := &watchBench{largeBench: results, clients: clients, progress: clients == "with_progress"}
			b.createCluster()
			b.startLoad(b.setting("WATCHES", 5000), b.setting("LEASES", 2000))
			b.measureChange("no change", nil)
			b.measureChange("rolling update", func(spec *v1alpha1.EtcdClusterSpec) { spec.Config["max-txn-ops"] = "256" })
			next := versionOfMinor(b.Kubernetes, "3.7")
			b.measureChange("minor upgrade", func(spec *v1alpha1.EtcdClusterSpec) { spec.Version = next })
		})
	}
	if results.stage == nil {
		t.Fatalf("OPERATION is %q, want with_progress or without_progress", os.Getenv("OPERATION"))
	}
	fmt.Printf("\n| clients | operation | duration | writes | failed | leases lost | events missed | new lists | Degraded |\n%s|\n%s\n",
		strings.Repeat("| --- ", 9), results.table)
	if err := WriteResults("lifecycle-watches", results.figures); err != nil {
		t.Fatal(err)
	}
}

func (b *watchBench) createCluster() {
	page, err := os.ReadFile("../../docs/production.md")
	if err != nil {
		b.T.Fatal(err)
	}
	var example v1alpha1.EtcdCluster
	if err := yaml.Unmarshal(regexp.MustCompile(`(?s)<<EOF\n(.*?)EOF`).FindSubmatch(page)[1], &example); err != nil {
		b.T.Fatal(err)
	}
	cluster := b.cluster(b.name, 3)
	cluster.Spec.Config = example.Spec.Config
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: *b.StartObjectStore(resource.MustParse("4Gi")).Bucket("watched"), Continuous: example.Spec.Backup.Continuous}
	b.MustCreate(cluster)
	b.WaitSettled(b.name, operationLimit)
}

func (b *watchBench) startLoad(watches, leases int) {
	b.load = &watchLoad{versions: make([]atomic.Int64, watches)}
	for range watchConnections {
		client := b.DirectEtcd(b.name, "")
		if !b.progress {
			client.Watcher = withoutProgress{client.Watcher}
		}
		b.load.clients = append(b.load.clients, client)
	}
	b.load.start(b.T.Context())
	b.T.Cleanup(b.load.running.Wait)
	b.awaitCount("watches", &b.load.lists, watches)
	b.writeHistory()
	// The leases start last, because that burst of writes could delay their renewals.
	for i := range leases {
		b.load.running.Go(func() { b.load.holdLease(b.T.Context(), i) })
	}
	b.awaitCount("leases", &b.load.leases, leases)
}

func (b *watchBench) awaitCount(what string, started *atomic.Int64, want int) {
	b.Eventually("all "+what+" have started", time.Minute, func(context.Context) error {
		if got := started.Load(); got < int64(want) {
			return fmt.Errorf("%d of %d have", got, want)
		}
		return nil
	})
	b.T.Logf("%d %s have started; %d of %d writes have failed so far", want, what, b.load.failed.Load(), b.load.writes.Load())
}

// writeHistory writes as much as five minutes of the load, after the quiet watches have started.
func (b *watchBench) writeHistory() {
	ctx, cancel := context.WithTimeout(b.T.Context(), operationLimit)
	defer cancel()
	puts := make([]clientv3.Op, 125)
	for range watchHistoryBytes / watchValueSize / len(puts) {
		for i := range puts {
			puts[i] = clientv3.OpPut(fmt.Sprint("/history/", i), watchedValue())
		}
		if _, err := b.load.clients[0].Txn(ctx).Then(puts...).Commit(); err != nil {
			b.T.Fatalf("writing the history: %v", err)
		}
	}
}

// awaitWatches waits until every watch has seen the current version of its key, so that a lost last event is noticed.
func (b *watchBench) awaitWatches() {
	var current *clientv3.GetResponse
	b.Eventually("reading the watched keys", time.Minute, func(ctx context.Context) (err error) {
		current, err = b.load.clients[0].Get(ctx, "/objects/", clientv3.WithPrefix(), clientv3.WithKeysOnly())
		return err
	})
	b.Eventually("all watches have caught up", operationLimit, func(context.Context) error {
		for _, kv := range current.Kvs {
			index, _ := strconv.Atoi(strings.TrimPrefix(string(kv.Key), "/objects/"))
			if seen := b.load.versions[index].Load(); seen < kv.Version {
				return fmt.Errorf("the watch of %s has version %d of %d", kv.Key, seen, kv.Version)
			}
		}
		return nil
	})
}

// awaitSettled returns the reasons that Degraded has had meanwhile. It polls slowly, to leave the CPUs to the members.
func (b *watchBench) awaitSettled() (reasons []string) {
	var logged string
	if !waitUntil(operationLimit, func() bool {
		cluster, err := b.GetCluster(b.T.Context(), b.name)
		if err != nil || cluster.Status.ObservedGeneration != cluster.Generation {
			return false
		}
		conditions := cluster.Status.Conditions
		if c := meta.FindStatusCondition(conditions, v1alpha1.ConditionDegraded); c.Status == metav1.ConditionTrue && c.Message != logged {
			b.T.Logf("Degraded: %s", c.Message)
			reasons, logged = append(reasons, c.Reason), c.Message
		}
		return meta.IsStatusConditionFalse(conditions, v1alpha1.ConditionProgressing) && cluster.Status.ReadyMembers == *cluster.Spec.Size
	}) {
		b.T.Errorf("the cluster has not settled within %s", operationLimit)
	}
	slices.Sort(reasons)
	return slices.Compact(reasons)
}

func (b *watchBench) measureChange(operation string, change func(*v1alpha1.EtcdClusterSpec)) {
	l := b.load
	for _, counter := range []*atomic.Int64{&l.writes, &l.failed, &l.lostLeases, &l.missedEvents, &l.lists} {
		counter.Store(0)
	}
	began := time.Now()
	if change == nil {
		time.Sleep(10 * time.Second)
	} else {
		b.Change(b.name, change)
	}
	degraded := b.awaitSettled()
	took := time.Since(began)
	b.awaitWatches()
	time.Sleep(leadOut)

	writes, failed, leases, events := l.writes.Load(), l.failed.Load(), l.lostLeases.Load(), l.missedEvents.Load()
	percent, prefix := 100*float64(failed)/float64(writes), b.clients+"."+strings.ReplaceAll(operation, " ", "-")
	b.figures = append(b.figures,
		Figure{Name: prefix + ".duration", Value: took.Seconds(), Unit: "s"},
		Figure{Name: prefix + ".failed-share", Value: percent, Unit: "%"},
		Figure{Name: prefix + ".leases-lost", Value: float64(leases), Unit: "count"},
		Figure{Name: prefix + ".events-missed", Value: float64(events), Unit: "count"})
	line := fmt.Sprintf("| %s | %s | %.0f s | %d | %d (%.2f %%) | %d | %d | %d | %s |\n",
		b.clients, operation, took.Seconds(), writes, failed, percent, leases, events, l.lists.Load(), strings.Join(degraded, ", "))
	b.T.Log(line)
	if b.table += line; b.progress && (percent > maxFailedWithWatches || leases+events > 0) {
		b.T.Errorf("%s: missed the target of no lost lease or event, and at most %g %% failed writes", operation, maxFailedWithWatches)
	}
}
