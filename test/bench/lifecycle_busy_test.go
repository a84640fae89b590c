//go:build bench

package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// Targets of a defragmentation under load.
const (
	maxFailedPercent = 1.0
	// maxFileRatio is the size of a database file divided by its data in use.
	maxFileRatio = 1.2
)

// busyOperation is an operation that is measured under load.
type busyOperation struct {
	name string
	// prepare creates or changes the cluster before the load and the clock start.
	prepare func(*busyBench)
	// run returns when the operation has ended and the cluster has settled.
	run func(*busyBench, *busyRun)
	// missed returns the targets that were missed, if the operation has any.
	missed func(*busyRun) []string
}

// busyOperations run in this order. The first four share one cluster.
var busyOperations = []busyOperation{
	{name: "scale 1 to 3", prepare: (*busyBench).prepareOneMember, run: func(b *busyBench, _ *busyRun) { b.scaleUp() }},
	{name: "rolling update", prepare: (*busyBench).prepareThreeMembers, run: (*busyBench).rollingUpdate},
	{name: "replacement", prepare: (*busyBench).prepareThreeMembers, run: (*busyBench).replaceFollower},
	{name: "defragmentation", prepare: (*busyBench).prepareFreePages, run: (*busyBench).defragment, missed: missedByDefragmentation},
	{name: "full database automatic", run: (*busyBench).recoverAutomatically,
		prepare: func(b *busyBench) { b.prepareFull("full-automatic", &v1alpha1.DefragmentationSpec{}) }},
	{name: "full database manual", run: (*busyBench).recoverManually,
		prepare: func(b *busyBench) { b.prepareFull("full-manual", nil) }},
}

// TestBenchBusyLifecycle measures operations on a database of DATABASE_GB gigabytes while clients send WRITE_RATE writes per second. ETCD_MINOR selects
// the etcd version, and NOSPACE_LIMIT the time within which a full database must accept writes again. CLIENT_TLS=off saves CPU on a small machine.
// The databases are not evicted from the page cache.
func TestBenchBusyLifecycle(t *testing.T) {
	gigabytes := databaseGigabytes(t)
	rate, err := strconv.Atoi(os.Getenv("WRITE_RATE"))
	if err != nil || rate < 1 {
		t.Fatalf("WRITE_RATE is %q, want a positive number of writes per second", os.Getenv("WRITE_RATE"))
	}
	limit, err := time.ParseDuration(cmp.Or(os.Getenv("NOSPACE_LIMIT"), "8m"))
	if err != nil || limit <= 0 {
		t.Fatalf("NOSPACE_LIMIT is %q, want a duration such as 8m", os.Getenv("NOSPACE_LIMIT"))
	}
	k, minor := live.Connect(t), cmp.Or(os.Getenv("ETCD_MINOR"), "3.6")
	b := &busyBench{largeBench: &largeBench{stage: &stage{Kubernetes: k}, gigabytes: gigabytes}, version: versionOfMinor(k, minor), rate: rate, noSpaceLimit: limit}
	selected := false
	for _, o := range busyOperations {
		t.Run(o.name, func(t *testing.T) {
			b.Kubernetes, selected = k.For(t), true
			began := time.Now()
			o.prepare(b)
			t.Logf("setup took %s", time.Since(began).Round(time.Second))
			b.measureUnderLoad(o)
		})
	}
	if !selected {
		t.Fatalf("OPERATION is %q, which matches no operation under load", os.Getenv("OPERATION"))
	}
	fmt.Printf("\netcd %s, %d GB, %d writes per second\n\n%s%s\n", b.version, gigabytes, rate, busyHeader, b.table)
	if err := WriteResults(fmt.Sprintf("lifecycle-%dgb-%dwps-etcd%s", gigabytes, rate, minor), b.figures); err != nil {
		t.Fatal(err)
	}
}

// versionOfMinor returns the release of an etcd minor version whose image the nodes have. It prefers the default version of the tests.
func versionOfMinor(k *live.Kubernetes, minor string) (version string) {
	k.T.Helper()
	// Nodes report a new image with a delay.
	k.Eventually("the nodes have an image of etcd "+minor, 30*time.Second, func(context.Context) error {
		_, loaded := k.EtcdVersions()
		for _, version = range slices.Concat([]string{live.EtcdVersion()}, loaded) {
			if strings.HasPrefix(version, minor+".") {
				return nil
			}
		}
		return fmt.Errorf("they have %v", loaded)
	})
	return version
}

type busyBench struct {
	*largeBench
	version      string
	rate         int
	noSpaceLimit time.Duration
}

// create replaces the current cluster with an empty one. It has one member, because filling that and scaling up is faster than replicating each write.
func (b *busyBench) create(name string, configure func(*v1alpha1.EtcdClusterSpec)) {
	b.end()
	b.name = name
	cluster := b.cluster(name, 1)
	cluster.Spec.Version = b.version
	if os.Getenv("CLIENT_TLS") == "off" {
		cluster.Spec.Security.TLS.Client.Mode = v1alpha1.ClientTLSDisabled
	}
	configure(&cluster.Spec)
	b.MustCreate(cluster)
	b.WaitSettled(name, operationLimit)
}

// connect returns a client of the Service that is closed when the operation ends.
func (b *busyBench) connect() *clientv3.Client {
	etcd, err := b.Etcd(b.T.Context(), b.name+"-client")
	if err != nil {
		b.T.Fatal(err)
	}
	b.T.Cleanup(func() { _ = etcd.Close() })
	return etcd
}

func (b *busyBench) prepareOneMember() {
	b.create("busy", func(*v1alpha1.EtcdClusterSpec) {})
	b.fill()
}

func (b *busyBench) prepareThreeMembers() {
	if b.name == "" {
		b.prepareOneMember()
	}
	b.scaleUp()
}

func (b *busyBench) scaleUp() {
	scaleToThree(b.stage)
	b.WaitSettled(b.name, largeLimit)
}

// prepareFreePages turns half of each database into free pages.
func (b *busyBench) prepareFreePages() {
	b.prepareThreeMembers()
	before := b.mustReadSizes()
	b.deleteHalf()
	b.Plugin("compact " + b.name)
	// The command waits for only one member.
	b.Eventually("all members have compacted", operationLimit, func(ctx context.Context) error {
		now, err := b.readSizes(ctx)
		for member, size := range now {
			if size.inUse > 0.6*before[member].inUse {
				return fmt.Errorf("the databases have %s MiB", now)
			}
		}
		return err
	})
}

// deleteHalf deletes half of DATABASE_GB, in steps that do not stall the members.
func (b *busyBench) deleteHalf() {
	const keysPerStep = 5000
	etcd := b.connect()
	for first := 0; first < b.gigabytes*keysPerGB/2; first += keysPerStep {
		b.Eventually("deleting keys", time.Minute, func(ctx context.Context) error {
			_, err := etcd.Delete(ctx, largeKey(first), clientv3.WithRange(largeKey(first+keysPerStep)))
			return err
		})
	}
}

// prepareFull creates a cluster that has reached a quota of DATABASE_GB, and half of whose database is deleted data. Compaction is disabled until
// then, because the operator would otherwise compact early, and etcd would reuse the free pages instead of growing the file.
func (b *busyBench) prepareFull(name string, policy *v1alpha1.DefragmentationSpec) {
	b.create(name, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": v1alpha1.ConfigValue(strconv.Itoa(b.gigabytes << 30))}
		spec.Maintenance.Compaction.Mode = v1alpha1.CompactionDisabled
		spec.Maintenance.Defragmentation = policy
	})
	keys := b.gigabytes * keysPerGB
	belowQuota := keys / 100 * 85
	if err := b.writeKeys(0, belowQuota); err != nil {
		b.T.Fatal(err)
	}
	b.deleteHalf()
	b.scaleUp()
	if err := b.writeKeys(belowQuota, 2*keys); !errors.Is(err, rpctypes.ErrNoSpace) {
		b.T.Fatalf("filling the database to its quota ended with %v, want %v", err, rpctypes.ErrNoSpace)
	}
}

func (b *busyBench) rollingUpdate(*busyRun) {
	b.Change(b.name, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Config = map[string]v1alpha1.ConfigValue{"max-txn-ops": "256"}
	})
	b.WaitSettled(b.name, largeLimit)
}

func (b *busyBench) replaceFollower(*busyRun) {
	etcd := b.connect()
	member, id := b.memberByRole(etcd, false)
	b.Annotate(b.name, v1alpha1.AnnotationReplaceMembers, member)
	b.WaitReplaced(b.name, etcd, member, id, largeLimit)
}

func (b *busyBench) defragment(*busyRun) {
	b.Plugin("defrag " + b.name + " --wait --timeout 10m")
	b.WaitSettled(b.name, largeLimit)
}

func missedByDefragmentation(r *busyRun) (missed []string) {
	for _, member := range r.after.members() {
		if ratio := r.after[member].ratio(); ratio > maxFileRatio {
			missed = append(missed, fmt.Sprintf("the file of %s is %.2f times its data", member, ratio))
		}
	}
	if r.writes.FailedPercent() > maxFailedPercent {
		missed = append(missed, fmt.Sprintf("more than %g %% of the writes failed", maxFailedPercent))
	}
	if r.incidents > 0 {
		missed = append(missed, "an incident was opened")
	}
	return missed
}

func (b *busyBench) recoverAutomatically(r *busyRun) {
	b.enableCompaction()
	b.waitForWrites(r)
}

// recoverManually runs the commands of "Clear NOSPACE" in docs/operations.md.
func (b *busyBench) recoverManually(r *busyRun) {
	b.enableCompaction()
	b.Plugin(fmt.Sprintf("compact %s --timeout %s", b.name, b.remaining(r)))
	b.Plugin(fmt.Sprintf("defrag %s --wait --timeout %s", b.name, b.remaining(r)))
	b.waitForWrites(r)
}

// enableCompaction returns to the default of new clusters.
func (b *busyBench) enableCompaction() {
	b.Change(b.name, func(spec *v1alpha1.EtcdClusterSpec) { spec.Maintenance.Compaction.Mode = v1alpha1.CompactionPeriodic })
}

// remaining is the rest of NOSPACE_LIMIT. It is at least a second, because a timeout of zero can mean no limit.
func (b *busyBench) remaining(r *busyRun) time.Duration {
	return max(b.noSpaceLimit-time.Since(r.began), time.Second).Round(time.Second)
}

// waitForWrites waits until a full database accepts writes again and the cluster has settled.
func (b *busyBench) waitForWrites(r *busyRun) {
	b.Eventually("etcd accepts writes again", b.remaining(r), func(context.Context) error {
		if r.load.AcceptedSince().IsZero() {
			return rpctypes.ErrNoSpace
		}
		return nil
	})
	b.WaitSettled(b.name, operationLimit)
}
