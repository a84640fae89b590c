//go:build bench

package bench

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// TestBenchRestore times a restore in place and its rollback on three members, while a client writes through the
// Service. hack/bench-restore.sh runs it with an earlier operator first, whose results are the baseline.
func TestBenchRestore(t *testing.T) {
	results := "restore"
	baseline, _ := ReadResults("restore-baseline") // Without them, no ratio is printed.
	if os.Getenv("IS_BASELINE") != "" {
		results, baseline = "restore-baseline", nil
	}
	var figures []Figure
	for _, size := range []struct {
		name   string
		keys   int
		target float64
	}{{"empty", 0, 0.5}, {"large", 500_000, 0.65}} {
		t.Run(size.name, func(t *testing.T) {
			samples := benchRestore(t, size.keys)
			fmt.Printf("\n%s, %d keys of 2 kB                  median   samples (s)\n", results, size.keys)
			for _, line := range samples.order {
				figure := Figure{Name: size.name + ": " + line, Value: median(samples.of[line]), Unit: "s"}
				fmt.Printf("  %-32s %6.2f s   %s", line, figure.Value, row(samples.of[line]))
				if i := slices.IndexFunc(baseline, func(f Figure) bool { return f.Name == figure.Name }); i >= 0 {
					figure = Against(figure.Name, figure.Value, baseline[i].Value, "s")
					fmt.Printf("   %.2f of the baseline's %.2f s", *figure.Ratio, *figure.Floor)
				}
				if line == "restore: outage" && figure.Ratio != nil {
					fmt.Printf(" (target: %.2f)", size.target)
				}
				fmt.Println()
				figures = append(figures, figure)
			}
		})
	}
	if err := WriteResults(results, figures); err != nil {
		t.Fatal(err)
	}
}

// namedSamples keeps durations by name, in the order of their first appearance.
type namedSamples struct {
	order []string
	of    map[string][]time.Duration
}

func (s *namedSamples) add(name string, took time.Duration) {
	if s.of[name] = append(s.of[name], took); len(s.of[name]) == 1 {
		s.order = append(s.order, name)
	}
}

func benchRestore(t *testing.T, keys int) *namedSamples {
	k, samples := live.Connect(t), &namedSamples{of: map[string][]time.Duration{}}
	b := &backupBench{Kubernetes: k, store: k.StartObjectStore(resource.MustParse("16Gi"))}
	cluster := k.Cluster("demo", 3)
	cluster.Spec.Storage.Size = new(resource.MustParse("20Gi"))
	cluster.Spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionDelete
	k.MustCreate(cluster)
	k.WaitSettled("demo", time.Minute)
	etcd, err := k.Etcd(t.Context(), "demo-client")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = etcd.Close() }()
	putMany(t, etcd, keys, 2000, largeKey)
	object := "one/" + b.complete("one", func(spec *v1alpha1.EtcdBackupSpec) {
		spec.Verification = v1alpha1.VerifyNever
	}).Stored.Object
	for round := range min(rounds(), most) {
		restore := &v1alpha1.EtcdRestore{
			ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: fmt.Sprint("demo-restore-", round)},
			Spec: v1alpha1.EtcdRestoreSpec{
				ClusterRef: v1alpha1.ClusterReference{Name: "demo"}, BackupRef: v1alpha1.BackupReference{Name: "one"},
				Completion: v1alpha1.CompleteManually,
			},
		}
		written := timeRestore(k, etcd, samples, "restore", restore, v1alpha1.RestorePhaseRestored, func() {
			k.MustCreate(restore)
		})
		timeRestore(k, etcd, samples, "rollback", restore, v1alpha1.RestorePhaseRolledBack, func() {
			patch(k, restore, map[string]any{"spec": map[string]any{"completion": v1alpha1.CompleteByRollBack}})
		})
		found, err := etcd.Get(t.Context(), written.key)
		if err != nil || len(found.Kvs) != 1 {
			t.Fatalf("reading %s after the rollback: %v, %v", written.key, found, err)
		}
		if has, _ := strconv.Atoi(string(found.Kvs[0].Value)); has < written.beforeOutage {
			t.Errorf("write %d was acknowledged before the restore, but the rollback returned write %d", written.beforeOutage, has)
		}
	}
	k.DeleteAndWait(cluster, time.Minute)
	waitGone(k, "demo")
	for range min(rounds(), most) {
		samples.add("by hand: outage", restartByHand(k)+b.restoreManually(object, 3))
	}
	return samples
}

// restartByHand returns how long a hand-written StatefulSet of three members takes to stop and to start again.
func restartByHand(k *live.Kubernetes) time.Duration {
	set, services := handWritten(k, "by-hand")
	for _, object := range append(services, set) {
		k.MustCreate(object)
	}
	waitReplicas(k, set, 3)
	took := floorScale(k, set, 0) + floorScale(k, set, 3)
	for _, object := range append(services, set) {
		k.MustDelete(object)
	}
	waitGone(k, "by-hand")
	return took
}

// timeRestore starts an operation, and adds the time of each phase and of the outage until the restore has a phase.
func timeRestore(k *live.Kubernetes, etcd *clientv3.Client, samples *namedSamples, operation string,
	restore *v1alpha1.EtcdRestore, last v1alpha1.RestorePhase, start func(),
) *outage {
	k.WaitSettled("demo", backupLimit)
	k.WaitWrites(etcd, backupLimit)
	if wantsTimeline() {
		seen := startTimeline(k, "demo")
		defer func() { fmt.Printf("\n%s:\n%s", operation, seen.finish()) }()
	}
	ctx, stop := context.WithCancel(k.T.Context())
	defer stop()
	writes := &outage{key: restore.Name + "-" + operation}
	var writer sync.WaitGroup
	writer.Go(func() { writes.measure(ctx, etcd) })
	time.Sleep(time.Second)
	began, phase := time.Now(), restore.Status.Phase
	since := began
	start()
	err := wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, backupLimit, true, func(ctx context.Context) (bool, error) {
		if err := k.Get(ctx, client.ObjectKeyFromObject(restore), restore); err != nil || restore.Status.Phase == phase {
			return false, err
		}
		if phase != "" && phase != v1alpha1.RestorePhasePending && phase != v1alpha1.RestorePhaseRestored {
			samples.add(operation+": "+string(phase), time.Since(since))
		}
		phase, since = restore.Status.Phase, time.Now()
		return phase == last || phase.Finished(), nil
	})
	if err != nil || phase != last {
		k.T.Fatalf("the restore is %s: %v: %s", phase, err, live.Summary(restore.Status.Conditions))
	}
	k.WaitWrites(etcd, backupLimit)
	time.Sleep(time.Second)
	stop()
	writer.Wait()
	samples.add(operation+": outage", writes.longest)
	samples.add(operation+": until writes return", writes.ended.Sub(began))
	return writes
}

// outage is the longest time between two acknowledged writes of a counter.
type outage struct {
	key     string
	longest time.Duration
	ended   time.Time
	// beforeOutage is the last value that was acknowledged before it.
	beforeOutage int
}

func (o *outage) measure(ctx context.Context, etcd *clientv3.Client) {
	last, acknowledged := time.Now(), 0
	for n := 1; ctx.Err() == nil; n++ {
		attempt, cancel := context.WithTimeout(ctx, 500*time.Millisecond)
		if _, err := etcd.Put(attempt, o.key, strconv.Itoa(n)); err == nil {
			if gap := time.Since(last); gap > o.longest {
				o.longest, o.ended, o.beforeOutage = gap, time.Now(), acknowledged
			}
			last, acknowledged = time.Now(), n
		}
		cancel()
		time.Sleep(50 * time.Millisecond)
	}
}
