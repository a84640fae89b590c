//go:build bench

package bench

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

// TestBenchBackupRecovery times a cluster with initialData: Latest and 1 GB in its store, from its creation until it is
// available. The baseline is a manual restore of the same backup, with all members in parallel.
func TestBenchBackupRecovery(t *testing.T) {
	k := live.Connect(t)
	b := &backupBench{Kubernetes: k, store: k.StartObjectStore(resource.MustParse("8Gi"))}
	create := func(name string, members int, use func()) time.Duration {
		cluster := k.Cluster(name, int32(members))
		cluster.Spec.Storage.Size, cluster.Spec.Storage.Retention.WhenDeleted = new(resource.MustParse("8Gi")), v1alpha1.RetentionDelete
		if name == "demo" {
			cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: *b.store.Bucket("loss"), InitialData: v1alpha1.InitialDataLatest}
		}
		began := time.Now()
		k.MustCreate(cluster)
		k.WaitCondition(name, "Available", "QuorumServes", backupLimit)
		took := time.Since(began)
		use()
		k.DeleteAndWait(cluster, time.Minute)
		k.Shell("kubectl wait --for=delete pvc --all --timeout=2m --namespace " + k.Namespace)
		return took
	}
	var object string
	create("demo", 1, func() {
		fill(k, 1000)
		k.MustBackUp("last", "demo", b.store.Bucket("loss"), func(spec *v1alpha1.EtcdBackupSpec) { spec.Verification = v1alpha1.VerifyNever })
		object = "loss/" + b.store.Manifest("loss", k.WaitBackup("last", "Complete", "Stored", backupLimit).Status.Path).Stored.Object
	})
	for _, members := range []int{1, 3} {
		var manual, recovered []time.Duration
		for range min(rounds(), most) {
			manual = append(manual, b.restoreManually(object, members)+create("empty", members, func() {}))
			recovered = append(recovered, create("demo", members, func() { k.WaitCondition("demo", "DataContinued", "Continued", time.Minute) }))
		}
		ratio := median(recovered) / median(manual)
		fmt.Printf("%d members: ratio %.2f; recovery %s; manual restore %s\n", members, ratio, row(recovered), row(manual))
		b.figure(fmt.Sprint("recovery-", members), "s", median(recovered))
		b.figure(fmt.Sprint("recovery-to-manual-", members), "ratio", ratio)
	}
	if err := WriteResults("total-loss", b.figures); err != nil {
		t.Fatal(err)
	}
}

// restoreManually returns how much longer it takes to restore and start members than to start empty ones. It runs on the
// machine that has the nodes, so the caller adds the time that Kubernetes needs for an empty cluster.
func (b *backupBench) restoreManually(object string, members int) time.Duration {
	inParallel := func(restore func(directory string)) time.Duration {
		parent, began := b.T.TempDir(), time.Now()
		defer func() { _ = os.RemoveAll(parent) }()
		var all sync.WaitGroup
		for n := range members {
			all.Go(func() {
				directory := filepath.Join(parent, strconv.Itoa(n))
				restore(directory)
				_, stop := startEtcd(b.T, directory)
				stop()
			})
		}
		all.Wait()
		return time.Since(began)
	}
	return inParallel(func(directory string) { restoreWithEtcdutl(b.T, b.store, object, directory) }) - inParallel(func(string) {})
}
