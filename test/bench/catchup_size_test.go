//go:build bench

package bench

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

const (
	// maxAddedHeap is the target for a reader's effect on its member, in MiB.
	maxAddedHeap = 100
	// targetDeletion is the target for archiving a mass deletion.
	targetDeletion = time.Minute
	deletedPrefix  = "/app/items/"
)

// createSingle creates one member of ETCD_MINOR, so that every reader uses it. Its agents need a node label that is named after the namespace.
func (b *catchUpBench) createSingle(configure func(*v1alpha1.EtcdClusterSpec)) (*live.ObjectStore, *clientv3.Client) {
	store, cluster := b.StartObjectStore(resource.MustParse("4Gi")), b.cluster(b.name, 1)
	b.T.Cleanup(func() { b.labelNodes("-") })
	b.labelNodes("=agents")
	spec := &cluster.Spec
	spec.Version, spec.Security.TLS.Client.Mode = versionOfMinor(b.Kubernetes, cmp.Or(os.Getenv("ETCD_MINOR"), "3.6")), v1alpha1.ClientTLSDisabled
	spec.Backup = &v1alpha1.BackupSpec{Store: *store.Bucket(b.name), Agent: &v1alpha1.AgentSpec{NodeSelector: map[string]v1alpha1.LabelValue{b.Namespace: "agents"}}}
	disableCompaction(spec)
	configure(spec)
	b.MustCreate(cluster)
	b.WaitSettled(b.name, operationLimit)
	b.T.Logf("the member runs etcd %s", spec.Version)
	return store, b.DirectEtcd(b.name, b.name+"-0")
}

func (b *catchUpBench) startArchive() {
	b.Change(b.name, func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Continuous = &v1alpha1.ContinuousBackup{} })
	b.WaitCondition(b.name, v1alpha1.ConditionArchived, v1alpha1.ReasonArchiverFollows, operationLimit)
}

func (b *catchUpBench) awaitArchived(revision int64) {
	const flushed = "etcd_archiver_last_flushed_revision"
	if !waitUntil(catchUpLimit, func() bool {
		metrics, _ := b.AgentMetrics(b.T.Context(), naming.ArchiverApp, flushed) // It does not listen yet while it starts.
		return int64(metrics[flushed]) >= revision
	}) {
		b.T.Fatalf("revision %d was not archived within %s", revision, catchUpLimit)
	}
}

// measureReader adds the figures of a reader: its duration, the member's heap in MiB, and the memory of the agents that run a command.
func (b *catchUpBench) measureReader(name, command string, read func()) (took time.Duration, addedHeap float64) {
	const heap = "go_memstats_heap_inuse_bytes"
	before, err := b.MemberMetrics(b.T.Context(), b.name, heap)
	if err != nil {
		b.T.Fatal(err)
	}
	sampling, stop := context.WithCancel(b.T.Context())
	defer stop()
	agents, stopSampling, began := sampleAgents(sampling), b.sampleMembers(100*time.Millisecond), time.Now()
	read()
	took, peak := time.Since(began), highest(stopSampling().heap, "")
	addedHeap = max(peak-before[b.name+"-0"][heap]/(1<<20), 0)
	b.figure(name+".duration", took.Seconds(), "s")
	b.figure(name+".member-heap", peak, "MiB")
	b.figure(name+".added-heap", addedHeap, "MiB")
	if command != "" {
		b.figure(name+".agent-memory", agents(command), "MiB")
	}
	var pod corev1.Pod
	if err := b.Get(b.T.Context(), client.ObjectKey{Namespace: b.Namespace, Name: b.name + "-0-0"}, &pod); err != nil {
		b.T.Fatal(err)
	}
	b.requireTarget(pod.Status.ContainerStatuses[0].RestartCount == 0, "%s: the member has restarted", name)
	return took, addedHeap
}

// measureValues reads a backlog of BACKLOG_MB in values of VALUE_SIZE bytes, from a member whose memory limit equals its quota of QUOTA_MB.
// The member keeps few raft entries, because 5,000 large ones alone would exceed that limit.
func (b *catchUpBench) measureValues() {
	size, quota := b.setting("VALUE_SIZE", 16_000), int64(b.setting("QUOTA_MB", 320))<<20
	count := b.setting("BACKLOG_MB", 200) * 1_000_000 / (size + 100) // A row of the database has that overhead.
	store, etcd := b.createSingle(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": v1alpha1.ConfigValue(fmt.Sprint(quota)), "snapshot-count": "100", "snapshot-catchup-entries": "50"}
		if size < 1000 {
			delete(spec.Config, "snapshot-count")
		}
		memory := corev1.ResourceList{corev1.ResourceMemory: *resource.NewQuantity(quota, resource.BinarySI)}
		spec.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Requests: memory, Limits: memory}
	})
	reader := func(name string, read func()) {
		_, added := b.measureReader(name, "", read)
		b.requireTarget(added <= maxAddedHeap, "%s added %.0f MiB to the member's heap", name, added)
	}
	plugin := func(name, arguments string) {
		reader(name, func() {
			b.Shell(fmt.Sprintf("kubectl etcd %s --timeout 8m --namespace %s >/dev/null", arguments, b.Namespace))
		})
	}
	first := b.waitCaughtUp(etcd)
	var last int64
	write := func() { last = b.writeValues(etcd, count, size) }
	b.measureReader("writes-alone", "", write)
	plugin("history", "history "+b.name+" --prefix /load/000")
	plugin("diff", fmt.Sprintf("diff %s --prefix /load/ --from-revision %d", b.name, first))
	plugin("key-restore", fmt.Sprintf("restore %s --prefix /load/ --revision %d --wait", b.name, last))
	for i, outage := range outages {
		if _, err := etcd.Compact(b.T.Context(), last, clientv3.WithCompactPhysical()); err != nil {
			b.T.Fatal(err)
		}
		if _, err := etcd.Defragment(b.T.Context(), etcd.Endpoints()[0]); err != nil {
			b.T.Fatal(err)
		}
		if i == 0 {
			b.startArchive()
		}
		end := outage.begin(b, store)
		b.measureReader(outage.name+".writes", "", write)
		reader(outage.name, func() {
			end()
			b.awaitArchived(last)
		})
	}
}

// writeValues writes values, half of each random, to as many keys as hold 50 MB, and at most 10,000. It returns the last revision.
func (b *catchUpBench) writeValues(etcd *clientv3.Client, count, size int) int64 {
	writers, ctx := errgroup.WithContext(b.T.Context())
	writers.SetLimit(min(max(1_000_000/size, 2), 512))
	for i := range count {
		writers.Go(func() error {
			value := make([]byte, size)
			_, _ = rand.Read(value[:size/2]) // It never fails.
			_, err := etcd.Put(ctx, fmt.Sprintf("/load/%05d", i%min(50_000_000/size, 10_000)), string(value))
			return err
		})
	}
	if err := writers.Wait(); err != nil {
		b.T.Fatal(err)
	}
	return b.waitCaughtUp(etcd)
}

// deleteKeys writes KEYS keys, or a default number, waits until they are archived, and returns a function that deletes them in one revision.
func (b *catchUpBench) deleteKeys(etcd *clientv3.Client, unset int, byLease bool) (keys int, remove func() (revision int64)) {
	var lease clientv3.LeaseID
	if keys = b.setting("KEYS", unset); byLease {
		granted, err := etcd.Grant(b.T.Context(), 3600)
		if err != nil {
			b.T.Fatal(err)
		}
		lease = granted.ID
	}
	etcdtest.AddKeys(b.T, etcd, deletedPrefix, keys, clientv3.WithLease(lease))
	b.awaitArchived(b.waitCaughtUp(etcd))
	return keys, func() int64 {
		var err error
		if byLease {
			_, err = etcd.Revoke(b.T.Context(), lease)
		} else {
			_, err = etcd.Delete(b.T.Context(), deletedPrefix, clientv3.WithPrefix())
		}
		if err != nil {
			b.T.Logf("the deletion returned: %v", err) // etcd completes it after its timeout.
		}
		b.expectKeys(etcd, 0)
		return b.waitCaughtUp(etcd)
	}
}

func (b *catchUpBench) expectKeys(etcd *clientv3.Client, want int) {
	b.Eventually(fmt.Sprint(want, " keys exist"), time.Minute, func(ctx context.Context) error {
		got, err := etcd.Get(ctx, deletedPrefix, clientv3.WithPrefix(), clientv3.WithCountOnly())
		if err == nil && got.Count != int64(want) {
			err = fmt.Errorf("%d keys exist", got.Count)
		}
		return err
	})
}

// measureDeletions times the archiving of a mass deletion, by a range and by the end of a lease, without and with other writes.
func (b *catchUpBench) measureDeletions() {
	_, etcd := b.createSingle(func(*v1alpha1.EtcdClusterSpec) {})
	b.startArchive()
	defer b.sampleArchiver()()
	for _, name := range []string{"range", "lease", "range-busy", "lease-busy"} {
		_, remove := b.deleteKeys(etcd, 500_000, strings.HasPrefix(name, "lease"))
		stopLoad := func() {}
		if strings.HasSuffix(name, "busy") {
			load := b.StartLoad(b.name, b.setting("WRITE_RATE", 200))
			stopLoad = func() { b.recordWrites(name+".", load) }
		}
		took, _ := b.measureReader(name, "", func() { b.awaitArchived(remove()) })
		stopLoad()
		b.requireTarget(took <= targetDeletion, "%s: archiving took %s", name, took)
	}
}

// measureUndo restores the keys of a mass deletion from the archive, and then the whole cluster.
func (b *catchUpBench) measureUndo() {
	_, etcd := b.createSingle(func(*v1alpha1.EtcdClusterSpec) {})
	b.startArchive()
	keys, remove := b.deleteKeys(etcd, 500_000, false)
	deleted := remove()
	b.awaitArchived(deleted)
	if _, err := etcd.Compact(b.T.Context(), deleted, clientv3.WithCompactPhysical()); err != nil {
		b.T.Fatal(err)
	}
	restore := fmt.Sprintf("restore %s --revision %d --wait", b.name, deleted-1)
	b.measureReader("key-restore", "run", func() { b.Plugin(restore + " --prefix " + deletedPrefix) })
	b.expectKeys(etcd, keys)
	b.measureReader("restore", "run", func() { b.Plugin(restore + " --skip-safety-backup --yes") })
	b.expectKeys(b.DirectEtcd(b.name, ""), keys)
}
