//go:build bench

package bench

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// TestBenchCatchUp measures the readers of a busy cluster's history, and their effect on its members. Each operation has its own namespace and
// result file. Client TLS is disabled to save CPU.
func TestBenchCatchUp(t *testing.T) {
	selected := false
	run := func(name string, measure func(*catchUpBench)) {
		t.Run(name, func(t *testing.T) {
			selected = true
			runCatchUp(t, name, measure)
		})
	}
	run("watch", (*catchUpBench).measureWatches)
	run("leases", (*catchUpBench).measureLeases)
	run("mirror", (*catchUpBench).measureMirror)
	run("history", (*catchUpBench).measureHistory)
	run("values", (*catchUpBench).measureValues)
	run("values_in_pages", (*catchUpBench).measurePages)
	run("deletion", (*catchUpBench).measureDeletions)
	run("mixed", (*catchUpBench).measureMixed)
	run("one_key", (*catchUpBench).measureOneKey)
	run("undo", (*catchUpBench).measureUndo)
	// The outages run in parallel, after the other operations. The second one starts later, so that they do not end at the same time.
	var offset time.Duration
	for _, o := range outages {
		t.Run(o.name, func(t *testing.T) {
			duration, delay := outageDuration(t), offset
			selected, offset = true, min(duration, outageOffset)
			t.Parallel()
			time.Sleep(delay)
			runCatchUp(t, o.name, func(b *catchUpBench) { b.measureOutage(duration, o.begin) })
		})
	}
	if !selected {
		t.Fatalf("OPERATION is %q, which matches no operation", os.Getenv("OPERATION"))
	}
}

type catchUpBench struct {
	*largeBench
	operation string
}

// runCatchUp runs one operation and reports its figures, even if it fails the test.
func runCatchUp(t *testing.T, operation string, measure func(*catchUpBench)) {
	b := &catchUpBench{largeBench: &largeBench{stage: &stage{Kubernetes: live.Connect(t), name: "busy"}}, operation: operation}
	defer func() {
		report := fmt.Sprintf("\n%s, etcd %s\n\n%s", operation, live.EtcdVersion(), b.table)
		if b.table == "" {
			for _, figure := range b.figures {
				report += fmt.Sprintf("%-48s %12.2f %s\n", figure.Name, figure.Value, figure.Unit)
			}
		}
		fmt.Println(report)
		if err := WriteResults("catchup-"+operation, b.figures); err != nil {
			t.Error(err)
		}
	}()
	measure(b)
}

func (b *catchUpBench) figure(name string, value float64, unit string) {
	b.figures = append(b.figures, Figure{Name: b.operation + "." + name, Value: value, Unit: unit})
}

// setting returns the positive number in an environment variable, or a default if it is unset.
func (b *largeBench) setting(variable string, unset int) int {
	number, err := strconv.Atoi(cmp.Or(os.Getenv(variable), strconv.Itoa(unset)))
	if err != nil || number < 1 {
		b.T.Fatalf("%s is %q, want a positive number", variable, os.Getenv(variable))
	}
	return number
}

// create creates a cluster of three members. It is filled at its initial size: one member is faster than replicating each write.
func (b *catchUpBench) create(initialSize int32, configure func(*v1alpha1.EtcdClusterSpec), fill func()) {
	began := time.Now()
	cluster := b.cluster(b.name, initialSize)
	cluster.Spec.Security.TLS.Client.Mode = v1alpha1.ClientTLSDisabled
	configure(&cluster.Spec)
	b.MustCreate(cluster)
	b.WaitSettled(b.name, operationLimit)
	fill()
	scaleToThree(b.stage)
	b.WaitSettled(b.name, operationLimit)
	b.T.Logf("creating the cluster took %s", time.Since(began).Round(time.Second))
}

func disableCompaction(spec *v1alpha1.EtcdClusterSpec) {
	spec.Maintenance.Compaction.Mode = v1alpha1.CompactionDisabled
}

// writeRevisions writes one revision at a time, with the keys and the value size of a [live.Load].
func (b *catchUpBench) writeRevisions(count int) {
	etcd, value := b.DirectEtcd(b.name, b.name+"-0"), strings.Repeat("x", 200)
	writers, ctx := errgroup.WithContext(b.T.Context())
	var next atomic.Int64
	for range 512 {
		writers.Go(func() (err error) {
			for i := next.Add(1); i <= int64(count) && err == nil; i = next.Add(1) {
				for range 5 { // A write can time out while etcd maps the larger file.
					if _, err = etcd.Put(ctx, fmt.Sprintf("/load/%05d", i%10_000), value); err == nil {
						break
					}
				}
			}
			return err
		})
	}
	if err := writers.Wait(); err != nil {
		b.T.Fatal(err)
	}
}

// recordWrites stops a load and adds its figures.
func (b *catchUpBench) recordWrites(prefix string, load *live.Load) live.LoadResult {
	writes := load.Stop()
	load.Close()
	b.figure(prefix+"writes", float64(writes.Sent), "count")
	b.figure(prefix+"failed-writes", float64(writes.Failed), "count")
	b.figure(prefix+"p99", milliseconds(writes.P99), "ms")
	if writes.Failed > 0 {
		b.T.Logf("failed writes by error: %v; by second of the load: %v", writes.Errors, writes.FailedBySecond)
	}
	return writes
}

// memberPeaks has the highest values in the samples of the members' metrics.
type memberPeaks struct {
	// heap is in MiB, and lag in committed raft entries that were not applied. Both are by member.
	heap, lag map[string]float64
	// heapRatio compares a member's heap with the mean of the others' in the same sample.
	heapRatio float64
	// incomplete counts the samples in which a member did not respond.
	incomplete int
}

// highest returns the highest value of all members but one.
func highest(values map[string]float64, except string) (value float64) {
	for member := range values {
		if member != except {
			value = max(value, values[member])
		}
	}
	return value
}

// sampleMembers scrapes the members until it is stopped.
func (b *catchUpBench) sampleMembers(interval time.Duration) (stop func() memberPeaks) {
	const heap, committed, applied = "go_memstats_heap_inuse_bytes", "etcd_server_proposals_committed_total", "etcd_server_proposals_applied_total"
	peaks := memberPeaks{heap: map[string]float64{}, lag: map[string]float64{}}
	stopPolling := b.every(interval, func(ctx context.Context) {
		members, err := b.MemberMetrics(ctx, b.name, heap, committed, applied)
		if err != nil && ctx.Err() == nil {
			peaks.incomplete++
		}
		var allHeaps, lastCommitted float64
		for _, metrics := range members {
			allHeaps, lastCommitted = allHeaps+metrics[heap], max(lastCommitted, metrics[committed])
		}
		for member, metrics := range members {
			peaks.heap[member] = max(peaks.heap[member], metrics[heap]/(1<<20))
			peaks.lag[member] = max(peaks.lag[member], lastCommitted-metrics[applied])
			if len(members) > 1 {
				peaks.heapRatio = max(peaks.heapRatio, metrics[heap]*float64(len(members)-1)/(allHeaps-metrics[heap]))
			}
		}
	})
	return func() memberPeaks {
		if stopPolling(); peaks.incomplete > 0 {
			b.T.Logf("a member did not respond in %d samples", peaks.incomplete)
		}
		return peaks
	}
}

// recordMembers adds the figures of all members.
func (b *catchUpBench) recordMembers(prefix string, peaks memberPeaks) {
	b.figure(prefix+"member-lag", highest(peaks.lag, ""), "entries")
	b.figure(prefix+"member-heap", highest(peaks.heap, ""), "MiB")
	b.figure(prefix+"heap-ratio", peaks.heapRatio, "ratio")
	b.figure(prefix+"incomplete-samples", float64(peaks.incomplete), "count")
}

// logConditions logs each distinct state of a cluster's conditions of the given types, until it is stopped.
func (b *catchUpBench) logConditions(cluster string, types ...string) (stop func()) {
	began, seen := time.Now(), map[string]bool{}
	return b.every(time.Second, func(ctx context.Context) {
		now, err := b.GetCluster(ctx, cluster)
		if err != nil {
			return
		}
		for _, c := range now.Status.Conditions {
			if state := fmt.Sprintf("%s=%s %s: %s", c.Type, c.Status, c.Reason, c.Message); slices.Contains(types, c.Type) && !seen[state] {
				seen[state] = true
				b.T.Logf("after %3.0f s: %s", time.Since(began).Seconds(), state)
			}
		}
	})
}

// waitUntil reports whether a condition became true within a limit. Unlike Eventually, it lets the benchmark continue and report its figures.
func waitUntil(limit time.Duration, condition func() bool) bool {
	for deadline := time.Now().Add(limit); time.Now().Before(deadline); time.Sleep(time.Second) {
		if condition() {
			return true
		}
	}
	return false
}

// requireTarget fails the test if a target was missed, and continues.
func (b *catchUpBench) requireTarget(met bool, format string, arguments ...any) {
	b.T.Helper()
	if !met {
		b.T.Errorf("missed the target: "+format, arguments...)
	}
}
