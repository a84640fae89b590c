package drill_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

func backupOf(name, cluster, directory string) *v1alpha1.EtcdBackup {
	backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	backup.Spec.ClusterRef.Name = cluster
	backup.Status.Path, backup.Status.CompletedAt = directory+"/"+name, new(metav1.NewTime(controllertest.Noon.AddDate(0, 0, -2)))
	backup.Status.Conditions = []metav1.Condition{{Type: "Complete", Status: metav1.ConditionTrue}}
	return backup
}

func (d *drilling) must(err error) {
	d.T.Helper()
	if err != nil {
		d.T.Fatal(err)
	}
}

func (d *drilling) choose(backup string) {
	d.T.Helper()
	cluster := d.Cluster()
	cluster.Annotations = map[string]string{v1alpha1.AnnotationDrill: "2030-01-01T12:00:00.123456789Z backup=" + backup}
	d.must(d.Update(d.T.Context(), cluster))
}

func (d *drilling) lastDrill(name string) *v1alpha1.DrillStatus {
	d.T.Helper()
	backup := &v1alpha1.EtcdBackup{}
	if !d.Has(name, backup) {
		d.T.Fatalf("EtcdBackup %s does not exist", name)
	}
	return backup.Status.LastDrill
}

// finish ends the restore of a drill that has run for a minute.
func (d *drilling) finish(phase v1alpha1.RestorePhase) *v1alpha1.EtcdRestore {
	d.T.Helper()
	drill, now := d.drill(), metav1.NewTime(controllertest.Noon)
	drill.CreationTimestamp = metav1.NewTime(now.Add(-time.Minute))
	d.must(d.Update(d.T.Context(), drill))
	drill.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAvailable, Status: "True", Reason: "x", LastTransitionTime: now}}
	d.must(d.Status().Update(d.T.Context(), drill))
	restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: "demo-drill-bootstrap",
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "etcd.etcd.io/v1alpha1", Kind: "EtcdCluster", Name: drill.Name, UID: drill.UID}},
	}}
	restore.Status.Phase, restore.Status.Keys, restore.Status.Revision = phase, 7, 12
	restore.Status.Conditions = []metav1.Condition{{Type: "Complete", Status: "True", Message: "the cause", LastTransitionTime: now}}
	d.must(d.Create(d.T.Context(), restore))
	return restore
}

func TestChosenDrill_RecordsItsResultOnlyInTheBackup(t *testing.T) {
	old := strings.Repeat("o", 63) // The status holds only the beginning of the request.
	for phase, outcome := range map[v1alpha1.RestorePhase]v1alpha1.DrillOutcome{"Completed": "Succeeded", "Failed": "Failed"} {
		d := newDrilling(t, backupOf(old, "demo", "default/demo/uid-1"))
		cluster := d.Cluster()
		cluster.Spec.Backup.Continuous = &v1alpha1.ContinuousBackup{} // It lags, which must not block this drill.
		d.must(d.Update(t.Context(), cluster))
		d.choose(old)
		d.must(d.look())
		if from := d.drill().Spec.Bootstrap; from == nil || from.BackupRef.Name != old || from.Latest {
			t.Fatalf("the drill restores %+v", from)
		}
		restore := d.finish(phase)
		d.FailOn("report", old, controllertest.ErrBroken)
		if err := d.look(); !errors.Is(err, controllertest.ErrBroken) || d.drill().Name == "" {
			t.Fatalf("the drill was deleted before its result was recorded: %v, %v", d.Writes, err)
		}
		d.Fail = nil
		d.must(d.look())
		d.must(d.Delete(t.Context(), restore))
		d.must(d.look())
		last, status := d.lastDrill(old), d.Cluster().Status.Backup
		if last == nil || last.Outcome != outcome || last.Seconds != 60 || last.EndedAt == nil || d.drill().Name != "" {
			t.Fatalf("the backup has the result %+v after %v", last, d.Writes)
		}
		if outcome == "Succeeded" && (*last.Keys != 7 || last.Revision != 12) || outcome == "Failed" && !strings.Contains(last.Message, "the cause") {
			t.Errorf("the backup has the result %+v", last)
		}
		if status.Drill != nil || status.DrillTook != nil || status.DrillSucceededAt != nil || !strings.HasPrefix(d.Condition("Drilled"), "Unknown") {
			t.Errorf("the cluster has the status %+v and the condition %s", status, d.Condition("Drilled"))
		}
	}
}

func TestChosenDrill_RefusesOtherBackupsAndLetsTheScheduleContinue(t *testing.T) {
	incomplete := backupOf("incomplete", "demo", "default/demo/uid-1")
	incomplete.Status.CompletedAt = nil
	for _, name := range []string{"missing", "incomplete", "neighbor", "adopted"} {
		d := newDrilling(t, incomplete.DeepCopy(), backupOf("neighbor", "other", "default/other/uid-2"), backupOf("adopted", "demo", "prod/demo/uid-3"))
		d.choose(name)
		d.must(d.look())
		if got := d.Cluster().Status.Backup.ChosenDrill; d.drill().Name != "" || got == nil || got.Outcome != "Failed" || !strings.Contains(got.Message, name) {
			t.Fatalf("%s: got %+v after %v", name, got, d.Writes)
		}
		d.must(d.look())
		d.finish("Completed")
		d.must(d.look())
		if d.lastDrill("newest") == nil || !strings.HasPrefix(d.Condition("Drilled"), "True") {
			t.Errorf("%s: the scheduled drill ended with %s", name, d.Condition("Drilled"))
		}
	}
}
