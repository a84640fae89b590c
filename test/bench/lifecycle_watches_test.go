//go:build bench

package bench

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/api/resource"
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

// TestBenchWatchedLifecycle measures a rolling update and an upgrade while clients have WATCHES watches. The cluster has
// client TLS, a continuous archive, and the spec.config of the production example.
func TestBenchWatchedLifecycle(t *testing.T) {
	watches, err := strconv.Atoi(os.Getenv("WATCHES"))
	if err != nil || watches < 10 {
		t.Fatalf("WATCHES is %q, want a number of at least 10", os.Getenv("WATCHES"))
	}
	results := &largeBench{}
	for _, clients := range []string{"with_progress", "without_progress"} {
		t.Run(clients, func(t *testing.T) {
			results.stage = &stage{Kubernetes: live.Connect(t), name: "watched"}
			b := &watchBench{largeBench: results, clients: clients, progress: clients == "with_progress"}
			b.createCluster()
			b.startLoad(watches)
			b.writeHistory()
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

func (b *watchBench) startLoad(watches int) {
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
	b.Eventually("all watches and leases have started", time.Minute, func(context.Context) error {
		if lists, leases := b.load.lists.Load(), b.load.leases.Load(); lists < int64(watches) || leases < watchLeases {
			return fmt.Errorf("%d watches and %d leases have", lists, leases)
		}
		return nil
	})
}

// writeHistory writes as much as five minutes of the load, after the quiet watches have started.
func (b *watchBench) writeHistory() {
	puts := make([]clientv3.Op, 125)
	for range watchHistoryBytes / watchValueSize / len(puts) {
		for i := range puts {
			puts[i] = clientv3.OpPut(fmt.Sprint("/history/", i), watchedValue())
		}
		b.Eventually("writing history", time.Minute, func(ctx context.Context) error {
			_, err := b.load.clients[0].Txn(ctx).Then(puts...).Commit()
			return err
		})
	}
	time.Sleep(10 * time.Second)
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

func (b *watchBench) measureChange(operation string, change func(*v1alpha1.EtcdClusterSpec)) {
	l := b.load
	for _, counter := range []*atomic.Int64{&l.writes, &l.failed, &l.lostLeases, &l.missedEvents, &l.lists} {
		counter.Store(0)
	}
	began, stopDegraded := time.Now(), b.watchDegraded()
	b.Change(b.name, change)
	b.WaitSettled(b.name, largeLimit)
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
		b.clients, operation, took.Seconds(), writes, failed, percent, leases, events, l.lists.Load(), strings.Join(stopDegraded(), ", "))
	b.T.Log(line)
	if b.table += line; b.progress && (percent > maxFailedWithWatches || leases+events > 0) {
		b.T.Errorf("the %s missed the target of no lost lease or event, and at most %g %% failed writes", operation, maxFailedWithWatches)
	}
}
