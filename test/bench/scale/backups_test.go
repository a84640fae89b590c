//go:build bench

package scale

import (
	"context"
	"encoding/json"
	"fmt"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
)

// backupsPerCluster is the number of EtcdBackups that each cluster of the busy fleet has.
const backupsPerCluster = 50

// TestBenchScaleBackups starts the operator with 1,000 and with 10,000 EtcdBackups of one cluster.
func TestBenchScaleBackups(t *testing.T) {
	f := fleet{scale: &scale{T: t, clusters: 2, busy: true}}
	f.begin()
	f.create()
	f.backUpAndRenew()
	f.must(f.copyBackup(f.name(0), 0, 0)) // Waits for its verification, which needs the operator.
	existing, cpu := 1, map[int]time.Duration{}
	for _, count := range []int{1000, 10000} {
		f.operator.end(syscall.SIGTERM)
		f.must(f.copyBackup(f.name(0), existing, count))
		existing = count
		var err error
		f.operator, err = startOperator(f.env, f.clusters)
		f.must(err)
		f.awaitReconciles(1)
		delay := f.timeBackupStart(f.name(1))
		f.awaitReconciles(count)
		cpu[count], err = processorTime(f.operator.command.Process.Pid)
		f.must(err)
		peak, name := f.memory().peak/(1<<20), fmt.Sprint("backups.", count)
		f.must(profile("heap", name, 0))
		f.figure(name+".cpu", cpu[count].Seconds(), "s")
		f.figure(name+".peak", peak, "MiB")
		f.figure(name+".other.start", delay.Seconds(), "s")
		if peak >= 200 || delay > 5*time.Second {
			t.Error("the targets are 200 MiB, and 5 s for another team's backup")
		}
	}
	if cpu[10000] > 12*cpu[1000] {
		t.Error("ten times the backups must take at most twelve times the CPU time")
	}
	f.writeResults()
}

// copyBackup adds hourly copies of a cluster's backup. They are written to the API server's storage, so that the operator
// never sees one without its status.
func (f fleet) copyBackup(namespace string, from, to int) error {
	var all v1alpha1.EtcdBackupList
	err := wait.PollUntilContextTimeout(f.Context(), time.Second, time.Minute, true, func(ctx context.Context) (bool, error) {
		err := f.env.Client.List(ctx, &all, client.InNamespace(namespace), client.Limit(1))
		return len(all.Items) > 0 && all.Items[0].Status.Phase == v1alpha1.BackupPhaseCompleted, err
	})
	if err != nil {
		return fmt.Errorf("waiting for the backup in namespace %s: %w: %+v", namespace, err, all.Items)
	}
	storage, err := clientv3.New(clientv3.Config{Endpoints: []string{"http://127.0.0.1:2379"}, Logger: zap.NewNop()})
	if err != nil {
		return err
	}
	defer func() { _ = storage.Close() }()
	for n := from; n < to; n++ {
		b, at := all.Items[0].DeepCopy(), metav1.NewTime(time.Now().Add(-time.Duration(n)*time.Hour))
		b.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("EtcdBackup"))
		b.Name, b.UID, b.ResourceVersion, b.CreationTimestamp = fmt.Sprint("hourly-", n), uuid.NewUUID(), "", at
		b.Annotations[catalog.AnnotationScheduledAt] = at.Format(time.RFC3339)
		b.Status.StartedAt, b.Status.CompletedAt, b.Status.Path = &at, &at, b.Status.Path+b.Name
		value, err := json.Marshal(b)
		if err == nil {
			_, err = storage.Put(f.Context(), "/registry/etcd.etcd.io/etcdbackups/"+namespace+"/"+b.Name, string(value))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// awaitReconciles waits until the operator has reconciled that many EtcdBackups.
func (f fleet) awaitReconciles(count int) {
	f.must(wait.PollUntilContextTimeout(f.Context(), 250*time.Millisecond, 10*time.Minute, true, func(context.Context) (bool, error) {
		var u usage
		return u.readMetrics() == nil && u.backupReconciles >= count, nil
	}))
}

// timeBackupStart creates an EtcdBackup, and returns the time until it has started.
func (f fleet) timeBackupStart(namespace string) time.Duration {
	began, b := time.Now(), &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, GenerateName: "manual-"}}
	b.Spec.ClusterRef.Name = "etcd"
	f.must(f.env.Client.Create(f.Context(), b))
	f.must(wait.PollUntilContextTimeout(f.Context(), 50*time.Millisecond, 10*time.Minute, true, func(ctx context.Context) (bool, error) {
		err := f.env.Client.Get(ctx, client.ObjectKeyFromObject(b), b)
		return b.Status.StartedAt != nil, err
	}))
	return time.Since(began)
}
