package backup

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
)

// TestBackupsOfAWrongMember: all backups of a cluster are looked at once the data of another member was found to be wrong, and not for anything else.
func TestBackupsOfAWrongMember(t *testing.T) {
	wrong := func(members ...string) *v1alpha1.EtcdCluster {
		cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo"}}
		cluster.Status.DataCheck = &v1alpha1.DataCheckStatus{Revision: int64(len(members))}
		for _, member := range members {
			cluster.Status.DataCheck.Wrong = append(cluster.Status.DataCheck.Wrong, v1alpha1.WrongDataStatus{Member: member})
		}
		return cluster
	}
	for _, c := range []struct {
		before, now *v1alpha1.EtcdCluster
		want        bool
	}{
		{&v1alpha1.EtcdCluster{}, wrong("demo-1"), true}, {wrong("demo-1"), wrong("demo-1", "demo-2"), true},
		{wrong("demo-1"), wrong("demo-1"), false}, {&v1alpha1.EtcdCluster{}, wrong(), false}, {wrong(), &v1alpha1.EtcdCluster{}, false},
	} {
		if got := concernsBackups().Update(event.UpdateEvent{ObjectOld: c.before, ObjectNew: c.now}); got != c.want {
			t.Errorf("from %+v to %+v: %v", c.before.Status.DataCheck, c.now.Status.DataCheck, got)
		}
	}
	if concernsBackups().Create(event.CreateEvent{Object: wrong("demo-1")}) {
		t.Error("all backups are listed for each cluster when the operator starts")
	}
	// So they are when agents are to run otherwise: trials that have failed are repeated.
	before := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Generation: 1}, Spec: v1alpha1.EtcdClusterSpec{Backup: &v1alpha1.BackupSpec{}}}
	for name, c := range map[string]struct {
		change func(*v1alpha1.EtcdClusterSpec)
		want   bool
	}{
		"agent":  {func(s *v1alpha1.EtcdClusterSpec) { s.Backup.Agent = &v1alpha1.AgentSpec{ServiceAccountName: "backups"} }, true},
		"store":  {func(s *v1alpha1.EtcdClusterSpec) { s.Backup.Store.Volume = &v1alpha1.VolumeStore{ClaimName: "larger"} }, true},
		"paused": {func(s *v1alpha1.EtcdClusterSpec) { s.Paused = true }, false},
	} {
		now := before.DeepCopy()
		now.Generation++
		if c.change(&now.Spec); concernsBackups().Update(event.UpdateEvent{ObjectOld: before, ObjectNew: now}) != c.want {
			t.Errorf("%s: all backups are looked at: %v", name, !c.want)
		}
	}
	backup := func(name, cluster string) client.Object {
		return &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Spec: v1alpha1.EtcdBackupSpec{ClusterRef: v1alpha1.ClusterReference{Name: cluster}}}
	}
	from := reconcile.Sources{Reader: fake.NewClientBuilder().WithScheme(kinds.Scheme()).WithObjects(backup("ours", "demo"), backup("theirs", "other")).Build()}
	queue := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[ctrl.Request]())
	defer queue.ShutDown()
	backupsOf(from).Create(t.Context(), event.CreateEvent{Object: wrong()}, queue)
	if got, _ := queue.Get(); got.Name != "ours" || queue.Len() != 0 {
		t.Errorf("%v is looked at, and %d more", got, queue.Len())
	}
}
