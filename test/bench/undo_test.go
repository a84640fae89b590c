//go:build bench

package bench

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/history"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

const deletedKeys, archivedChanges = 10_000, 1_000_000

// The targets are multiples of [writePlainly] for a restore from etcd's history, and of [undoManually] for one from the store.
const slowestUndo, slowestStoredUndo = 1.5, 1.0

// TestBenchUndo finds and restores a deleted prefix in a database of 1 GB, whose archive has a million changes after its base backup. The cluster's
// history is compacted, so everything is read from the store.
func TestBenchUndo(t *testing.T) {
	k := live.Connect(t)
	cluster := k.Cluster("demo", 3)
	cluster.Spec.Storage.Size = new(resource.MustParse("8Gi"))
	k.MustCreate(cluster)
	store := k.StartObjectStore(resource.MustParse("4Gi"))
	k.WaitSettled("demo", time.Minute)
	etcd, err := k.Etcd(t.Context(), "demo-client")
	if err != nil {
		t.Fatal(err)
	}
	fill(k, 1000)
	putMany(t, etcd, deletedKeys, 1000, func(i int) string { return fmt.Sprintf("/app/%05d", i) })
	k.Change("demo", func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = &v1alpha1.BackupSpec{Store: *store.Bucket("undo"), Continuous: &v1alpha1.ContinuousBackup{}}
	})
	k.WaitCondition("demo", "Archived", "ArchiverFollows", 5*time.Minute)
	putMany(t, etcd, archivedChanges, 200, func(i int) string { return fmt.Sprintf("/busy/%05d", i%deletedKeys) })
	waitArchived(k, etcd, "caught-up")
	if _, err := etcd.Delete(t.Context(), "/app/", clientv3.WithPrefix()); err != nil {
		t.Fatal(err)
	}
	compactAll(k, waitArchived(k, etcd, "deleted"))

	peakMemory := sampleAgents(t.Context())
	workload, began := k.StartWorkload("demo", history.Options{}), time.Now()
	deletion := lastChange(k, "/app/00042")
	searched := time.Now()
	ctx, stop := context.WithCancel(t.Context())
	written := make(chan []string, 1)
	go func() { written <- writeConcurrently(ctx, etcd) }()
	k.Plugin("restore demo --prefix /app/ --wait --at " + deletion.Add(-time.Microsecond).Format(time.RFC3339Nano))
	restored := time.Now()
	stop()
	concurrent := <-written
	// The baselines use all members in turn. With one connection to the Service, they would depend on whether it reaches the leader.
	members := []*clientv3.Client{k.EtcdOf("demo", "demo-0"), k.EtcdOf("demo", "demo-1"), k.EtcdOf("demo", "demo-2")}
	plain, manual := writePlainly(t, members), undoManually(t, store, members)
	recent := restoreFromHistory(k, etcd)
	worst := workload.Finish().Worst()
	if stored, ratio := restored.Sub(searched).Seconds()/manual.Seconds(), recent.Seconds()/plain.Seconds(); stored > slowestStoredUndo || ratio > slowestUndo {
		t.Errorf("the ratios are %.2f from the store and %.2f from etcd's history; the targets are %.1f and %.1f", stored, ratio, slowestStoredUndo, slowestUndo)
	}
	all, err := etcd.Get(t.Context(), "/app/", clientv3.WithPrefix())
	if err != nil || all.Count != deletedKeys {
		t.Fatalf("after the restore: %v, or not all %d keys", err, deletedKeys)
	}
	values, overwritten := map[string]string{}, 0
	for _, kv := range all.Kvs {
		values[string(kv.Key)] = string(kv.Value)
	}
	for _, key := range concurrent {
		if values[key] != "concurrent" {
			overwritten++
		}
	}
	figures := []Figure{
		{Name: "history.seconds", Value: searched.Sub(began).Seconds(), Unit: "s"},
		Against("restore.seconds", restored.Sub(searched).Seconds(), manual.Seconds(), "s"),
		Against("restore.recent.seconds", recent.Seconds(), plain.Seconds(), "s"),
		{Name: "concurrent", Value: float64(len(concurrent)), Unit: "writes"},
		{Name: "overwritten", Value: float64(overwritten), Unit: "writes"},
		{Name: "gap.max", Value: worst.LongestGap.Seconds(), Unit: "s"},
		{Name: "history.memory.mib", Value: peakMemory("query"), Unit: "MiB"},
		{Name: "restore.memory.mib", Value: peakMemory("run"), Unit: "MiB"},
	}
	t.Logf("writing the keys with 16 clients took %.1f s, and the manual undo %.1f s", plain.Seconds(), manual.Seconds())
	t.Run("namespace", func(t *testing.T) { figures = append(figures, undeleteNamespace(k.For(t), etcd)...) })
	for _, figure := range figures {
		t.Logf("%-18s %10.3f %s", figure.Name, figure.Value, figure.Unit)
	}
	if err := WriteResults("undo", figures); err != nil {
		t.Fatal(err)
	}
}

// writePlainly is the baseline: 16 clients write as many keys as the restore, of the same size.
func writePlainly(t *testing.T, members []*clientv3.Client) time.Duration {
	t.Helper()
	var writes errgroup.Group
	writes.SetLimit(16)
	began := time.Now()
	for i := range deletedKeys {
		writes.Go(func() error {
			value := make([]byte, 1000)
			_, _ = rand.Read(value[:500])
			_, err := members[i%len(members)].Put(t.Context(), fmt.Sprintf("/baseline/%05d", i), string(value))
			return err
		})
	}
	if err := writes.Wait(); err != nil {
		t.Fatal(err)
	}
	return time.Since(began)
}

// undoManually restores the base backup into a temporary etcd, and copies the keys from there with 16 clients. Unlike the
// operator, it ignores the changes that were archived after that backup.
func undoManually(t *testing.T, store *live.ObjectStore, members []*clientv3.Client) time.Duration {
	t.Helper()
	sizes, directory := store.Objects("undo"), filepath.Join(t.TempDir(), "data")
	base := slices.MaxFunc(slices.Collect(maps.Keys(sizes)), func(a, b string) int { return cmp.Compare(sizes[a], sizes[b]) })
	began := time.Now()
	restoreWithEtcdutl(t, store, "undo/"+strings.TrimPrefix(base, "undo/"), directory)
	temporary, stop := startEtcd(t, directory)
	defer stop()
	found, err := temporary.Get(t.Context(), "/app/", clientv3.WithPrefix())
	if err != nil || found.Count != deletedKeys {
		t.Fatalf("the backup does not have the %d keys: %v", deletedKeys, err)
	}
	var writes errgroup.Group
	writes.SetLimit(16)
	for i, kv := range found.Kvs {
		writes.Go(func() error {
			_, err := members[i%len(members)].Put(t.Context(), "/manual"+string(kv.Key), string(kv.Value))
			return err
		})
	}
	if err := writes.Wait(); err != nil {
		t.Fatal(err)
	}
	return time.Since(began)
}

// restoreFromHistory deletes the keys of the baseline, and times their restore before any compaction.
func restoreFromHistory(k *live.Kubernetes, etcd *clientv3.Client) time.Duration {
	k.T.Helper()
	deleted, err := etcd.Delete(k.T.Context(), "/baseline/", clientv3.WithPrefix())
	if err != nil {
		k.T.Fatal(err)
	}
	began := time.Now()
	output := k.Plugin(fmt.Sprint("restore demo --prefix /baseline/ --wait --revision ", deleted.Header.Revision-1))
	if !strings.Contains(output, fmt.Sprint(deletedKeys, " created")) {
		k.T.Fatal("not all keys were restored")
	}
	return time.Since(began)
}

// undeleteNamespace restores a namespace with 1,000 objects under a running controller manager, again from the store alone.
func undeleteNamespace(k *live.Kubernetes, etcd *clientv3.Client) []Figure {
	tenant := k.StartControlPlane("demo").StartControllers()
	tenant.CreateShop(300, 692)
	before := tenant.ShopObjects()
	tenant.Kubectl("delete namespace shop")
	compactAll(k, waitArchived(k, etcd, "namespace-deleted"))
	peakMemory, workload, began := sampleAgents(k.T.Context()), k.StartWorkload("demo", history.Options{}), time.Now()
	k.Plugin("undelete demo namespace/shop")
	took := time.Since(began)
	workload.Disconnect() // Finish would hash the database, which takes so long that the controller manager loses its Lease.
	time.Sleep(5 * time.Minute)
	after := tenant.ShopObjects()
	if len(after) != len(before) {
		k.T.Errorf("the namespace had %d objects, and has %d", len(before), len(after))
	}
	return []Figure{
		{Name: "undelete.seconds", Value: took.Seconds(), Unit: "s"},
		{Name: "undelete.objects", Value: float64(len(before)), Unit: "objects"},
		{Name: "undelete.lost", Value: float64(len(slices.DeleteFunc(before, func(o string) bool { return slices.Contains(after, o) }))), Unit: "objects"},
		{Name: "undelete.memory.mib", Value: peakMemory("run"), Unit: "MiB"},
	}
}

// compactAll waits until every member has finished a compaction, which would otherwise slow down the restore but not
// its baseline. A physical compaction waits only for the member that receives it, even if it is a repetition.
func compactAll(k *live.Kubernetes, revision int64) {
	k.T.Helper()
	for member := range 3 {
		output, err := k.TryShell(fmt.Sprintf("kubectl exec --namespace %s demo-%d-0 -- "+
			"/usr/local/bin/etcdctl compact --physical --command-timeout 5m %d", k.Namespace, member, revision))
		if err != nil && !strings.Contains(output, rpctypes.ErrCompacted.Error()) {
			k.T.Fatal(output, err)
		}
	}
}

// putMany writes values of a size, half of each random, in transactions of 100 keys.
func putMany(t testing.TB, etcd *clientv3.Client, count, size int, key func(int) string) {
	t.Helper()
	var writes errgroup.Group
	writes.SetLimit(4)
	for first := 0; first < count; first += 100 {
		writes.Go(func() error {
			var puts []clientv3.Op
			for i := first; i < min(first+100, count); i++ {
				value := make([]byte, size)
				_, _ = rand.Read(value[:size/2])
				puts = append(puts, clientv3.OpPut(key(i), string(value)))
			}
			_, err := etcd.Txn(t.Context()).Then(puts...).Commit()
			return err
		})
	}
	if err := writes.Wait(); err != nil {
		t.Fatal(err)
	}
}

// waitArchived writes a key, waits until that is archived, and returns its revision.
func waitArchived(k *live.Kubernetes, etcd *clientv3.Client, key string) int64 {
	k.T.Helper()
	response, err := etcd.Put(context.Background(), key, "")
	if err != nil {
		k.T.Fatal(err)
	}
	k.Eventually(key+" is archived", 10*time.Minute, func(context.Context) error {
		if lastChange(k, key+" --since 1m").IsZero() {
			return fmt.Errorf("revision %d has no time yet", response.Header.Revision)
		}
		return nil
	})
	return response.Header.Revision
}

func lastChange(k *live.Kubernetes, arguments string) time.Time {
	k.T.Helper()
	var changes struct{ Items []struct{ Time time.Time } }
	output := k.Shell(fmt.Sprintf("kubectl etcd history demo %s --output json --namespace %s", arguments, k.Namespace))
	if err := json.Unmarshal([]byte(output), &changes); err != nil {
		k.T.Fatal(output, err)
	}
	if len(changes.Items) == 0 {
		return time.Time{}
	}
	return changes.Items[len(changes.Items)-1].Time
}

// writeConcurrently writes keys of the restored prefix, from the end at which the restore arrives last, and returns those that were acknowledged.
func writeConcurrently(ctx context.Context, etcd *clientv3.Client) (keys []string) {
	for i := deletedKeys - 1; i >= 0 && ctx.Err() == nil; i-- {
		key := fmt.Sprintf("/app/%05d", i)
		if _, err := etcd.Put(ctx, key, "concurrent"); err == nil {
			keys = append(keys, key)
		}
		time.Sleep(100 * time.Millisecond)
	}
	return keys
}
