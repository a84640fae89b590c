//go:build bench

package bench

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"
	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// Targets after an outage.
const (
	targetRPO, targetCatchUp = time.Minute, 3 * time.Minute
	maxHeapRatio             = 3.0
)

const (
	// catchUpLimit is how long the benchmark waits for the archiver after an outage.
	catchUpLimit = 6 * time.Minute
	outageOffset = 90 * time.Second
	// steadyLoad is how long the leases and the mirror are measured.
	steadyLoad = 90 * time.Second
)

// outageFunc begins an outage.
type outageFunc func(*catchUpBench, *live.ObjectStore) (end func())

var outages = []struct {
	name  string
	begin outageFunc
}{
	{"store_outage", func(_ *catchUpBench, store *live.ObjectStore) func() { return store.Freeze() }},
	{"archiver_outage", (*catchUpBench).stopArchiver},
}

func outageDuration(t *testing.T) time.Duration {
	t.Helper()
	duration, err := time.ParseDuration(cmp.Or(os.Getenv("OUTAGE"), "15m"))
	if err != nil || duration <= 0 {
		t.Fatalf("OUTAGE is %q, want a duration such as 15m", os.Getenv("OUTAGE"))
	}
	return duration
}

// createArchived creates a cluster with 10,000 keys and a continuous archive. Its agents need a node label that is named after the namespace.
func (b *catchUpBench) createArchived() *live.ObjectStore {
	store := b.StartObjectStore(resource.MustParse("4Gi"))
	b.T.Cleanup(func() { b.labelNodes("-") })
	b.labelNodes("=agents")
	b.create(3, func(*v1alpha1.EtcdClusterSpec) {}, func() { b.writeRevisions(10_000) })
	b.Change(b.name, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = &v1alpha1.BackupSpec{Store: *store.Bucket(b.name), Continuous: &v1alpha1.ContinuousBackup{}}
		spec.Backup.Agent = &v1alpha1.AgentSpec{NodeSelector: map[string]v1alpha1.LabelValue{b.Namespace: "agents"}}
	})
	b.WaitCondition(b.name, v1alpha1.ConditionArchived, v1alpha1.ReasonArchiverFollows, operationLimit)
	return store
}

func (b *catchUpBench) labelNodes(change string) {
	b.Shell("kubectl label nodes --all --overwrite " + b.Namespace + change)
}

// stopArchiver deletes the archiver's pod and keeps its replacement pending. A ResourceQuota would add the backoff of the ReplicaSet to the outage.
func (b *catchUpBench) stopArchiver(*live.ObjectStore) (end func()) {
	pod, err := b.AgentPod(b.T.Context(), naming.ArchiverApp)
	if err != nil {
		b.T.Fatal(err)
	}
	b.labelNodes("-")
	b.DeleteAndWait(pod, operationLimit)
	return func() {
		if pod, err := b.AgentPod(b.T.Context(), naming.ArchiverApp); err == nil {
			b.T.Errorf("pod %s was running during the outage", pod.Name)
		}
		b.labelNodes("=agents")
	}
}

// measureOutage measures how the archive catches up after an outage under load.
func (b *catchUpBench) measureOutage(duration time.Duration, begin outageFunc) {
	store := b.createArchived()
	load, loadBegan := b.StartLoad(b.name, b.setting("WRITE_RATE", 1000)), time.Now()
	stopMembers, stopArchiver := b.sampleMembers(5*time.Second), b.sampleArchiver()
	time.Sleep(10 * time.Second)
	end := begin(b, store)
	time.Sleep(duration)
	end()
	ended, stopLogging := time.Now(), b.logConditions(b.name, v1alpha1.ConditionArchived)
	caughtUp := waitUntil(catchUpLimit, func() bool { return b.rpo() < targetRPO })
	took, reason := time.Since(ended), ""
	if caughtUp {
		b.figure("rpo-below-a-minute-after", took.Seconds(), "s")
		time.Sleep(20 * time.Second) // The operator reports a gap with a delay.
	}
	waitUntil(time.Minute, func() bool {
		if cluster, err := b.GetCluster(b.T.Context(), b.name); err == nil {
			reason = meta.FindStatusCondition(cluster.Status.Conditions, v1alpha1.ConditionArchived).Reason
		}
		return !caughtUp || reason == v1alpha1.ReasonArchiverFollows || reason == v1alpha1.ReasonArchiveHasGap
	})
	stopLogging()
	b.T.Logf("at the end, the RPO is %s and Archived has reason %s", b.rpo().Round(time.Second), reason)

	writes, members, during := b.recordWrites("", load), stopMembers(), 0
	for second, failed := range writes.FailedBySecond {
		if second < int(ended.Sub(loadBegan).Seconds()) {
			during += failed
		}
	}
	b.figure("failed-writes-during", float64(during), "count")
	b.figure("failed-writes-after", float64(writes.Failed-during), "count")
	b.recordMembers("", members)
	stopArchiver()
	b.requireTarget(caughtUp && took <= targetCatchUp, "the RPO was not below %s within %s", targetRPO, targetCatchUp)
	b.requireTarget(writes.Failed == 0, "%d writes failed", writes.Failed)
	b.requireTarget(members.heapRatio <= maxHeapRatio, "a member's heap was %.1f times the others'", members.heapRatio)
	b.requireTarget(reason == v1alpha1.ReasonArchiverFollows, "Archived has reason %s", reason)
}

// rpo is the age of the archive, or decades if that is unknown. The lag metric would not do, because it starts at zero in a new pod.
func (b *catchUpBench) rpo() time.Duration {
	const current = "etcd_archiver_current_timestamp_seconds"
	metrics, _ := b.AgentMetrics(b.T.Context(), naming.ArchiverApp, current)
	return time.Since(time.UnixMilli(int64(1000 * metrics[current])))
}

// sampleArchiver adds the peaks of the archiver's lag and anonymous memory to the figures when it is stopped.
func (b *catchUpBench) sampleArchiver() (stop func()) {
	const lag = "etcd_archiver_lag_seconds"
	var seconds, kibibytes float64
	stopPolling := b.every(time.Second, func(ctx context.Context) {
		pod, err := b.AgentPod(ctx, naming.ArchiverApp)
		if err != nil {
			return
		}
		for _, pid := range b.PodProcesses(pod.Name, "etcd-agent") {
			status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid)) // It may have exited.
			if _, rest, found := strings.Cut(string(status), "RssAnon:"); found {
				now, _ := strconv.ParseFloat(strings.Fields(rest)[0], 64)
				kibibytes = max(kibibytes, now)
			}
		}
		metrics, _ := b.AgentMetrics(ctx, naming.ArchiverApp, lag) // It does not listen yet while it starts.
		seconds = max(seconds, metrics[lag])
	})
	return func() {
		stopPolling()
		b.figure("archiver-lag", seconds, "s")
		b.figure("archiver-memory", kibibytes/1024, "MiB")
	}
}

// measureLeases grants leases at a fixed rate, and counts those whose key is archived without their TTL. A restore would give them an hour.
func (b *catchUpBench) measureLeases() {
	const flushed = "etcd_archiver_last_flushed_revision"
	store := b.createArchived()
	stopArchiver := b.sampleArchiver()
	revisions, failed := b.grantLeases(b.setting("LEASE_RATE", 200))
	stopArchiver()
	metrics, err := b.AgentMetrics(b.T.Context(), naming.ArchiverApp, flushed)
	if err != nil {
		b.T.Fatal(err)
	}
	ttls, archived, missing := b.archivedTTLs(store), 0, 0
	for lease, revision := range revisions {
		if revision <= int64(metrics[flushed]) {
			if archived++; ttls[lease] == 0 {
				missing++
			}
		}
	}
	b.figure("granted", float64(len(revisions)), "leases")
	b.figure("failed", float64(failed), "leases")
	b.figure("archived", float64(archived), "leases")
	b.figure("archived-without-ttl", float64(missing), "leases")
}

// grantLeases attaches a key to each new lease, and returns the keys' revisions by lease.
func (b *catchUpBench) grantLeases(rate int) (revisions map[int64]int64, failed int) {
	etcd, began := b.DirectEtcd(b.name, ""), time.Now()
	var mutex sync.Mutex
	var running sync.WaitGroup
	revisions, count := map[int64]int64{}, rate*int(steadyLoad.Seconds())
	for i := range count {
		time.Sleep(time.Until(began.Add(time.Duration(i) * time.Second / time.Duration(rate))))
		running.Go(func() {
			ctx, cancel := context.WithTimeout(b.T.Context(), 5*time.Second)
			defer cancel()
			lease, err := etcd.Grant(ctx, 600)
			if err != nil {
				return
			}
			if response, err := etcd.Put(ctx, fmt.Sprint("/leased/", i), "x", clientv3.WithLease(lease.ID)); err == nil {
				mutex.Lock()
				defer mutex.Unlock()
				revisions[int64(lease.ID)] = response.Header.Revision
			}
		})
	}
	running.Wait()
	return revisions, count - len(revisions)
}

// archivedTTLs returns the TTLs in the archive by lease. It decodes the segments of format 1, because package archive does not export these records.
func (b *catchUpBench) archivedTTLs(store *live.ObjectStore) map[int64]int64 {
	decoder, err := zstd.NewReader(nil)
	if err != nil {
		b.T.Fatal(err)
	}
	defer decoder.Close()
	ttls := map[int64]int64{}
	for object := range store.Objects(b.name) {
		if !strings.Contains(object, "/segments/") {
			continue
		}
		// The content follows the header and its checksum.
		content, err := decoder.DecodeAll(bytes.SplitN(store.Read(object), []byte("\n"), 3)[2], nil)
		if err != nil {
			b.T.Fatalf("decompressing %s: %v", object, err)
		}
		for records := bytes.NewBuffer(content); records.Len() > 0; {
			switch mark, _ := records.ReadByte(); mark {
			case 'L':
				lease, _ := binary.ReadVarint(records)
				ttl, _ := binary.ReadVarint(records)
				ttls[lease] = max(ttls[lease], ttl)
			case 'R':
				_, _ = binary.ReadUvarint(records)
				_, _ = binary.ReadVarint(records)
			case 'P', 'D':
				size, _ := binary.ReadUvarint(records)
				records.Next(int(size))
			default:
				b.T.Fatalf("%s has a record of the unknown type %q", object, mark)
			}
		}
	}
	return ttls
}
