//go:build bench

package bench

import (
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/history"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

const (
	// keysPerGB keys with values of largeValue bytes take a gigabyte in the database.
	keysPerGB, largeValue = 500_000, 1800
	// largeLimit is how long an operation on a large database may take.
	largeLimit = 30 * time.Minute
	// longestGap is the target for the time without an acknowledged write.
	longestGap = 2 * time.Second
)

// largeOperations run in this order on one cluster, after it was scaled to three members.
var largeOperations = []operation{
	{name: "pod deleted", run: deletePod(false)},
	{name: "rolling update", run: func(s *stage) {
		s.Change(s.name, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Config = map[string]v1alpha1.ConfigValue{"metrics": "extensive"}
		})
	}},
	{name: "replacement", run: func(s *stage) {
		member, id := s.member(false)
		s.Annotate(s.name, v1alpha1.AnnotationReplaceMembers, member)
		s.WaitReplaced(s.name, s.etcd(), member, id, largeLimit)
	}},
	{name: "defragmentation", run: func(s *stage) { s.Plugin("defrag " + s.name + " --wait --timeout 10m") }},
	{name: "minor upgrade", run: func(s *stage) {
		s.Change(s.name, func(spec *v1alpha1.EtcdClusterSpec) { spec.Version = nextMinor })
	}},
}

// TestBenchLargeLifecycle measures what clients notice of operations on a database of DATABASE_GB gigabytes, which is evicted from the page
// cache before each one.
func TestBenchLargeLifecycle(t *testing.T) {
	gigabytes := databaseGigabytes(t)
	k := live.Connect(t)
	b := &largeBench{stage: &stage{Kubernetes: k, name: "large"}, gigabytes: gigabytes}
	k.MustCreate(b.cluster(b.name, 1))
	k.WaitSettled(b.name, operationLimit)
	b.fill()
	t.Run("scale 1 to 3", func(t *testing.T) {
		b.Kubernetes = k.For(t)
		b.measure(operation{name: "scale 1 to 3", run: scaleToThree})
	})
	b.Kubernetes = k
	scaleToThree(b.stage) // That operation may not be selected.
	for _, o := range largeOperations {
		t.Run(o.name, func(t *testing.T) {
			b.Kubernetes = k.For(t)
			b.measure(o)
		})
	}
	t.Run("restore", func(t *testing.T) {
		b.Kubernetes = k.For(t)
		b.compareRestores()
	})
	fmt.Printf("\n| operation | duration | longest gap (Service / members) | Degraded | incidents |\n| --- | --- | --- | --- | --- |\n%s\n", b.table)
	if err := WriteResults(fmt.Sprintf("lifecycle-%dgb", gigabytes), b.figures); err != nil {
		t.Fatal(err)
	}
}

func databaseGigabytes(t *testing.T) int {
	t.Helper()
	gigabytes, err := strconv.Atoi(os.Getenv("DATABASE_GB"))
	if err != nil || gigabytes < 1 || gigabytes > 7 {
		t.Fatalf("DATABASE_GB is %q, want a whole number from 1 to 7", os.Getenv("DATABASE_GB"))
	}
	return gigabytes
}

func scaleToThree(s *stage) {
	s.Change(s.name, func(spec *v1alpha1.EtcdClusterSpec) { spec.Size = new(int32(3)) })
}

type largeBench struct {
	*stage
	gigabytes int
	table     string
	figures   []Figure
}

func (b *largeBench) cluster(name string, size int32) *v1alpha1.EtcdCluster {
	cluster := b.Cluster(name, size)
	cluster.Spec.Storage.Size = new(resource.MustParse("20Gi"))
	return cluster
}

// fill writes all keys.
func (b *largeBench) fill() {
	if err := b.writeKeys(0, b.gigabytes*keysPerGB); err != nil {
		b.T.Fatal(err)
	}
}

func largeKey(index int) string { return fmt.Sprintf("/data/%09d", index) }

// writeKeys writes the keys with an index in [from, to). A third of each value is random.
func (b *largeBench) writeKeys(from, to int) error {
	const keysPerTxn = 125
	etcd, err := b.Etcd(b.T.Context(), b.name+"-client")
	if err != nil {
		return err
	}
	defer func() { _ = etcd.Close() }()
	writers, ctx := errgroup.WithContext(b.T.Context())
	writers.SetLimit(4)
	for first := from; first < to && ctx.Err() == nil; first += keysPerTxn {
		writers.Go(func() (err error) {
			puts, value := make([]clientv3.Op, keysPerTxn), make([]byte, largeValue)
			for i := range puts {
				_, _ = rand.Read(value[:largeValue/3]) // It never fails.
				puts[i] = clientv3.OpPut(largeKey(first+i), string(value))
			}
			for range 5 { // A write can time out while etcd maps the larger file.
				if _, err = etcd.Txn(ctx).Then(puts...).Commit(); err == nil {
					break
				}
			}
			return err
		})
	}
	return writers.Wait()
}

// start evicts the databases, and starts the clients.
func (b *largeBench) start(s *stage, restored bool) {
	for _, pod := range s.Pods(s.name) {
		s.EvictDatabase(pod.Labels[v1alpha1.LabelMember])
	}
	s.workload = s.StartWorkload(s.name, history.Options{Heartbeat: 50 * time.Millisecond, Pause: 200 * time.Millisecond, Restored: restored})
	time.Sleep(leadIn)
}

// measure runs one operation until the cluster has settled, and fails the test for each missed target.
func (b *largeBench) measure(o operation) {
	before := b.WaitSettled(b.name, largeLimit)
	b.start(b.stage, false)
	defer b.workload.Disconnect()
	stopDegraded := b.watchDegraded()
	var seen *timeline
	if wantsTimeline() {
		seen = startTimeline(b.Kubernetes, b.name)
	}
	began := time.Now()
	o.run(b.stage)
	after := b.WaitSettled(b.name, largeLimit)
	took := time.Since(began)
	time.Sleep(leadOut)
	degraded := stopDegraded()
	if seen != nil {
		fmt.Printf("\n%s:\n%s", o.name, seen.finish())
	}
	result := b.workload.Stop()
	b.T.Logf("%s: %s", o.name, result)
	if _, lost, err := b.workload.Lost(b.T.Context()); err != nil || lost > 0 {
		b.T.Errorf("%d acknowledged writes are lost: %v", lost, err)
	}
	service, members := result.Clients[live.ByService].LongestGap, result.Clients[live.ByMembers].LongestGap
	incidents := countIncidents(after) - countIncidents(before)
	row := fmt.Sprintf("| %s | %.0f s | %.1f / %.1f s | %s | %d |\n", o.name, took.Seconds(), service.Seconds(), members.Seconds(), strings.Join(degraded, ", "), incidents)
	if b.table += row; max(service, members) > longestGap || len(degraded) > 0 || incidents > 0 {
		b.T.Errorf("missed the target: %s", row)
	}
	name := "large." + strings.ReplaceAll(o.name, " ", "-")
	b.figures = append(b.figures,
		Figure{Name: name + ".duration", Value: took.Seconds(), Unit: "s"},
		Figure{Name: name + ".longest-gap", Value: max(service, members).Seconds(), Unit: "s"},
		Figure{Name: name + ".incidents", Value: float64(incidents), Unit: "count"})
}

// watchDegraded collects the reasons of the condition Degraded until it is stopped.
func (b *largeBench) watchDegraded() (stop func() []string) {
	var degraded []string
	stopPolling := b.every(250*time.Millisecond, func(ctx context.Context) {
		if now, err := b.GetCluster(ctx, b.name); err == nil && meta.IsStatusConditionTrue(now.Status.Conditions, v1alpha1.ConditionDegraded) {
			c := meta.FindStatusCondition(now.Status.Conditions, v1alpha1.ConditionDegraded)
			if !slices.Contains(degraded, c.Reason) {
				b.T.Logf("Degraded: %s", c.Message)
				degraded = append(degraded, c.Reason)
			}
		}
	})
	return func() []string {
		stopPolling()
		return degraded
	}
}

func countIncidents(cluster *v1alpha1.EtcdCluster) (count int32) {
	for _, incident := range cluster.Status.Incidents {
		count += incident.Times
	}
	return count
}

// every calls a function in the background until it is stopped, or the test ends.
func (b *largeBench) every(interval time.Duration, call func(context.Context)) (stop func()) {
	ctx, cancel := context.WithCancel(b.T.Context())
	var running sync.WaitGroup
	running.Go(func() {
		for ; ctx.Err() == nil; time.Sleep(interval) {
			call(ctx)
		}
	})
	b.T.Cleanup(running.Wait)
	return func() {
		cancel()
		running.Wait()
	}
}

// compareRestores restores one backup in place, alternately into the cluster and into a copy that has etcd's initial corruption check.
func (b *largeBench) compareRestores() {
	b.WaitSettled(b.name, largeLimit)
	store := b.StartObjectStore(resource.MustParse("8Gi"))
	b.MustBackUp("large", b.name, store.Bucket("large"))
	b.WaitBackup("large", "Verified", "Restored", largeLimit)
	checked := b.cluster("checked", 3)
	checked.Spec.Version = b.WaitSettled(b.name, largeLimit).Spec.Version
	checked.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "large"}}
	checked.Spec.Config = map[string]v1alpha1.ConfigValue{"feature-gates": "InitialCorruptCheck=true"}
	b.MustCreate(checked)
	b.WaitSettled(checked.Name, largeLimit)
	b.waitForRestores()
	outages := map[string][]time.Duration{}
	for range lifecycleRounds() {
		for _, name := range []string{checked.Name, b.name} {
			s := &stage{Kubernetes: b.Kubernetes, name: name}
			b.start(s, true)
			// gRPC would wait for up to two minutes before it connects again.
			stop := b.every(500*time.Millisecond, func(context.Context) { s.etcd().ActiveConnection().ResetConnectBackoff() })
			s.Plugin("restore " + name + " --backup large --skip-safety-backup --wait --timeout 10m")
			s.WaitSettled(name, largeLimit)
			stop()
			outages[name] = append(outages[name], s.workload.Stop().Clients[live.ByService].LongestGap)
			s.workload.Disconnect()
			b.waitForRestores()
			b.T.Logf("write outages of %s: %s", name, row(outages[name]))
		}
	}
	with, without := outages[checked.Name], outages[b.name]
	fmt.Printf("write outage of a restore in place: ratio %.2f; without the check %s; with it %s\n", median(without)/median(with), row(without), row(with))
	b.figures = append(b.figures, Against("large.restore.outage", median(without), median(with), "s"))
}

// waitForRestores waits until no restore verifies or deletes data any more.
func (b *largeBench) waitForRestores() {
	b.Eventually("all restores have finished", largeLimit, func(ctx context.Context) error {
		var restores v1alpha1.EtcdRestoreList
		err := b.List(ctx, &restores, client.InNamespace(b.Namespace))
		for i := range restores.Items {
			if phase := restores.Items[i].Status.Phase; !phase.Finished() {
				return fmt.Errorf("EtcdRestore %s is %s", restores.Items[i].Name, phase)
			}
		}
		return err
	})
}
