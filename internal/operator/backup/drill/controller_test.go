package drill_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	drillctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

// drilling is a reconciler of drills, with a cluster of which one is due, and a backup.
type drilling struct {
	*controllertest.Situation
	reconciler drillctrl.Reconciler
}

func newDrilling(t *testing.T, objects ...client.Object) *drilling {
	t.Helper()
	cluster := controllertest.Demo()
	cluster.Status.ClusterID, cluster.CreationTimestamp = "c1", metav1.NewTime(controllertest.Noon.AddDate(0, 0, -3))
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Drill: &v1alpha1.BackupDrill{Schedule: "@daily"}}
	completed := metav1.NewTime(controllertest.Noon.AddDate(0, 0, -1))
	backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "newest"}}
	backup.Spec.ClusterRef.Name = "demo"
	backup.Status.Path, backup.Status.CompletedAt, backup.Status.Phase = "default/demo/uid-1/newest", &completed, "Completed"
	backup.Status.Conditions = []metav1.Condition{{Type: "Complete", Status: metav1.ConditionTrue}}
	d := &drilling{Situation: controllertest.NewSituation(t, append(objects, cluster, backup)...)}
	d.reconciler = drillctrl.Reconciler{Frame: &reconcile.Frame{
		Client: d, Reader: &kube.Reader{Cache: d, Live: d, Domain: "cluster.local", Now: func() time.Time { return controllertest.Noon }},
		Writer: &kube.Writer{Client: d, Live: d}, Events: d.Recorder,
	}}
	return d
}

func (d *drilling) look() error {
	d.Writes = nil
	_, err := controllertest.Run(context.Background(), d.reconciler, controllertest.Request)
	return err
}

func (d *drilling) drill() *v1alpha1.EtcdCluster {
	d.T.Helper()
	drill := &v1alpha1.EtcdCluster{}
	err := d.Get(context.Background(), client.ObjectKey{Namespace: "default", Name: "demo-drill"}, drill)
	if client.IgnoreNotFound(err) != nil {
		d.T.Fatal(err)
	}
	return drill
}

// A drill is made, its success is written down, and only then it is deleted.
func TestADrillFromItsBeginningToItsEnd(t *testing.T) {
	d := newDrilling(t)
	if err := d.look(); err != nil {
		t.Fatal(err)
	}
	drill := d.drill()
	if !naming.IsDrill(drill) || drill.Spec.Bootstrap.BackupRef.Name != "newest" || drill.OwnerReferences[0].UID != "uid-1" {
		t.Fatalf("it is %+v", drill)
	}
	// The fake server gives no times.
	drill.CreationTimestamp = metav1.NewTime(controllertest.Noon.Add(-time.Minute))
	if err := d.Update(context.Background(), drill); err != nil {
		t.Fatal(err)
	}
	if err := d.look(); err != nil || !strings.Contains(d.Told(), "DrillBegun") || d.Cluster().Status.Backup.Drill.Outcome != "Running" {
		t.Errorf("it says %+v, %v", d.Cluster().Status.Backup, err)
	}
	drill.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAvailable, Status: metav1.ConditionTrue, Reason: "x", LastTransitionTime: metav1.NewTime(controllertest.Noon)}}
	if err := d.Status().Update(context.Background(), drill); err != nil {
		t.Fatal(err)
	}
	restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: "demo-drill-bootstrap", OwnerReferences: []metav1.OwnerReference{{APIVersion: "etcd.etcd.io/v1alpha1", Kind: "EtcdCluster", Name: "demo-drill", UID: drill.UID}},
	}}
	restore.Status.Phase, restore.Status.Keys = "Completed", 7
	restore.Status.Conditions = []metav1.Condition{{Type: "Complete", Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(controllertest.Noon)}}
	if err := d.Create(context.Background(), restore); err != nil {
		t.Fatal(err)
	}
	if err := d.look(); err != nil || !slices.Equal(d.Writes, []string{"report demo", "report newest", "delete demo-drill"}) {
		t.Errorf("it does %v, %v", d.Writes, err)
	}
	if said := d.Condition("Drilled"); !strings.HasPrefix(said, "True DrillSucceeded: Restored EtcdBackup newest") || !strings.Contains(said, "7 keys") {
		t.Errorf("it says %q", said)
	}
	if last := d.lastDrill("newest"); last == nil || last.Outcome != "Succeeded" || *last.Keys != 7 || last.Seconds != 60 {
		t.Errorf("the backup has the result %+v", last)
	}
	if err := d.Delete(context.Background(), restore); err != nil {
		t.Fatal(err)
	}
	if err := d.look(); err != nil || len(d.Writes) > 0 || d.drill().Name != "" {
		t.Errorf("once it is gone it does %v, %v", d.Writes, err)
	}
}

// If the EtcdCluster of a drill cannot be made, people are told why, once.
func TestADrillThatIsRefused(t *testing.T) {
	d := newDrilling(t)
	d.FailOn("create", "demo-drill", controllertest.ErrBroken)
	for _, told := range []bool{true, false} {
		if err := d.look(); !errors.Is(err, controllertest.ErrBroken) || strings.Contains(d.Told(), "DrillWaiting") != told {
			t.Errorf("it is %v", err)
		}
		if said := d.Cluster().Status.Backup; said == nil || said.DrillWaitsFor != "creating EtcdCluster default/demo-drill: the server is on fire" {
			t.Errorf("it waits for %+v", said)
		}
	}
}

// A result that could not be written down ends nothing.
func TestADrillWhoseResultIsNotWritten(t *testing.T) {
	d := newDrilling(t)
	if err := d.look(); err != nil {
		t.Fatal(err)
	}
	drill := d.drill()
	drill.CreationTimestamp = metav1.NewTime(controllertest.Noon.AddDate(0, 0, -1)) // It has taken too long.
	if err := d.Update(context.Background(), drill); err != nil {
		t.Fatal(err)
	}
	d.FailOn("report", "demo", controllertest.ErrBroken)
	if err := d.look(); !errors.Is(err, controllertest.ErrBroken) || slices.Contains(d.Writes, "delete demo-drill") {
		t.Errorf("it does %v, %v", d.Writes, err)
	}
}

// One that is another's stays, also when no drill is wanted; one of ours goes then.
func TestDrillsThatNobodyWants(t *testing.T) {
	foreign := controllertest.Demo()
	foreign.Name, foreign.UID = "demo-drill", "uid-2"
	d := newDrilling(t, foreign)
	if err := d.look(); err != nil || !strings.Contains(d.Told(), "NameTaken") {
		t.Error(err)
	}
	cluster := d.Cluster()
	cluster.Spec.Backup.Drill = nil
	if err := d.Update(context.Background(), cluster); err != nil {
		t.Fatal(err)
	}
	if err := d.look(); err != nil || d.drill().UID != "uid-2" || d.Cluster().Status.Backup != nil || d.Condition("Drilled") != "" {
		t.Errorf("it does %v, %v", d.Writes, err)
	}
	foreign = d.drill()
	foreign.Labels, foreign.OwnerReferences = map[string]string{v1alpha1.LabelDrillOf: "demo"}, []metav1.OwnerReference{(resources.Cluster{EtcdCluster: cluster}).ClaimOwner()}
	if err := d.Update(context.Background(), foreign); err != nil {
		t.Fatal(err)
	}
	if err := d.look(); err != nil || d.drill().Name != "" {
		t.Errorf("it does %v, %v", d.Writes, err)
	}
	if err := d.look(); err != nil || len(d.Writes) > 0 {
		t.Errorf("it does %v, %v", d.Writes, err)
	}
}

// TestDrillsAreToldOfWhileTheAPIServerIsAway: an alert that has waited for an hour would begin anew, and one that fires would be over for a moment.
func TestDrillsAreToldOfWhileTheAPIServerIsAway(t *testing.T) {
	d := newDrilling(t)
	if err := d.look(); err != nil {
		t.Fatal(err)
	}
	d.FailOn("get", "demo", controllertest.ErrBroken)
	if err := d.look(); !errors.Is(err, controllertest.ErrBroken) || !slices.Contains(controllertest.Published(t, "demo"), "etcd_operator_drill_overdue_timestamp_seconds") {
		t.Errorf("%v; it is told of by %v", err, controllertest.Published(t, "demo"))
	}
}
