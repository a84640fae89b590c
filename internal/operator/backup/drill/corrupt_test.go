package drill_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

// endWith runs a drill whose EtcdRestore has this status.
func (d *drilling) endWith(status v1alpha1.EtcdRestoreStatus) {
	d.T.Helper()
	d.must(d.look())
	drill := d.drill()
	drill.CreationTimestamp = metav1.NewTime(controllertest.Noon.Add(-time.Minute))
	d.must(d.Update(d.T.Context(), drill))
	owner := *metav1.NewControllerRef(drill, v1alpha1.GroupVersion.WithKind("EtcdCluster"))
	restore := &v1alpha1.EtcdRestore{Status: status, ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: "demo-drill-bootstrap", OwnerReferences: []metav1.OwnerReference{owner},
	}}
	d.must(d.Create(d.T.Context(), restore))
	d.must(d.look())
	d.must(d.Delete(d.T.Context(), restore))
	d.must(d.look())
}

func TestDrill_RecordsOnlyCorruptionThatAnAgentHasFound(t *testing.T) {
	for _, corrupt := range []string{"newest", ""} {
		d := newDrilling(t)
		d.endWith(v1alpha1.EtcdRestoreStatus{
			Phase: v1alpha1.RestorePhaseFailed, Corrupt: corrupt,
			Conditions: []metav1.Condition{{Type: v1alpha1.ConditionComplete, Message: "perhaps it is corrupt"}},
		})
		if last := d.lastDrill("newest"); last == nil || last.Outcome != "Failed" || last.Corrupt != corrupt {
			t.Errorf("the backup has the result %+v, want corrupt %q", last, corrupt)
		}
		if base, _ := catalog.CorruptBase(d.Cluster()); base != "" {
			t.Errorf("the drill of an EtcdBackup has rejected the base backup %s", base)
		}
	}
}

func TestDrill_OfACorruptArchiveEndsItsRPOUntilThereIsANewBase(t *testing.T) {
	d := newDrilling(t)
	change := func(edit func(*v1alpha1.EtcdCluster)) {
		cluster := d.Cluster()
		edit(cluster)
		// The fake server does not merge the conditions of different controllers.
		archived := metav1.Condition{Type: v1alpha1.ConditionArchived, Status: metav1.ConditionTrue}
		meta.SetStatusCondition(&cluster.Status.Conditions, archived)
		status := cluster.Status
		d.must(d.Update(t.Context(), cluster))
		cluster.Status = status
		d.must(d.Status().Update(t.Context(), cluster))
	}
	hasRPO := func() bool {
		point, _ := catalog.RecoveryPoint(d.Cluster(), nil)
		return point != nil
	}
	backup := &v1alpha1.EtcdBackup{}
	d.must(d.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "newest"}, backup))
	backup.Status.Store = &v1alpha1.BackupStore{}
	d.must(d.Status().Update(t.Context(), backup))
	now := metav1.NewTime(controllertest.Noon)
	change(func(c *v1alpha1.EtcdCluster) {
		c.Spec.Backup.Continuous = &v1alpha1.ContinuousBackup{}
		c.Status.Archive = &v1alpha1.ArchiveStatus{ClusterID: "c1", Base: "base-1", Revision: 7, CompleteUntil: &now}
	})
	if !hasRPO() {
		t.Fatal("there is no RPO before the drill")
	}
	d.endWith(v1alpha1.EtcdRestoreStatus{Phase: v1alpha1.RestorePhaseFailed, Corrupt: "base-1"})
	for range 2 {
		change(func(c *v1alpha1.EtcdCluster) { c.Annotations = map[string]string{v1alpha1.AnnotationDrill: "again"} })
		d.must(d.look())
		if status := d.Cluster().Status.Backup; hasRPO() || !strings.Contains(status.DrillWaitsFor, "no new base") {
			t.Errorf("there is an RPO: %t; the next drill waits for %q", hasRPO(), status.DrillWaitsFor)
		}
	}
	change(func(c *v1alpha1.EtcdCluster) { c.Status.Archive.Base = "base-2" })
	d.must(d.look())
	if !hasRPO() || d.drill().Name == "" {
		t.Errorf("with a new base, there is an RPO: %t; the drills are %+v", hasRPO(), d.Cluster().Status.Backup)
	}
}
