package controller_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/controller"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// importing is a cluster that begins with the data of an etcd outside, and mirrors that.
func importing(t *testing.T, objects ...client.Object) *situation {
	t.Helper()
	cluster := demo()
	cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{Source: &v1alpha1.ExternalEtcd{Endpoints: []v1alpha1.EtcdEndpoint{"http://old:2379"}}, Mirror: v1alpha1.MirrorFollow}
	s := newSituation(t, append(objects, cluster)...)
	s.reconciler.Loop = controller.Bootstrap
	return s
}

// has is whether an object exists.
func (s *situation) has(name string, object client.Object) bool {
	s.t.Helper()
	err := s.Get(s.t.Context(), client.ObjectKey{Namespace: "default", Name: name}, object)
	if client.IgnoreNotFound(err) != nil {
		s.t.Fatal(err)
	}
	return err == nil
}

// The etcd outside is backed up before anything is restored, and clients are kept away from the beginning.
func TestImport(t *testing.T) {
	s := importing(t)
	if result, err := s.reconcile(); err != nil || result.RequeueAfter <= 0 || result.RequeueAfter > time.Second {
		t.Errorf("it is looked again after %s: %v", result.RequeueAfter, err)
	}
	if _, noted := s.cluster().Annotations[render.AnnotationMirrors]; !noted || !s.has("demo-import", &v1alpha1.EtcdBackup{}) || s.has("demo-bootstrap", &v1alpha1.EtcdRestore{}) {
		t.Error("clients are let in, or the wrong objects exist")
	}
	for range 2 {
		if result, err := s.reconcile(); err != nil || result.RequeueAfter != 0 {
			t.Errorf("it is looked again after %s: %v", result.RequeueAfter, err)
		}
	}
	restore := &v1alpha1.EtcdRestore{}
	if !s.has("demo-bootstrap", restore) || restore.Spec.BackupRef.Name != "demo-import" || *restore.Spec.BumpRevision != 0 || !render.OwnedBy(restore, "uid-1") {
		t.Errorf("the restore is %+v", restore)
	}
}

// An imported cluster was rolled back, whose clients have written since: they have seen later revisions than the source has. If it began with those once more,
// clients that cache would keep what they had read. Those of a mirror were never let in, and it has to go on with the revisions of its source.
func TestAnotherImport(t *testing.T) {
	for mirror, raised := range map[v1alpha1.MirrorMode]bool{"": true, v1alpha1.MirrorFollow: false} {
		s := importing(t)
		cluster := s.cluster()
		cluster.Spec.Bootstrap.Mirror = mirror
		cluster.Annotations = map[string]string{render.AnnotationRestoredClusterID: state.Unsettled}
		if err := s.Update(t.Context(), cluster); err != nil {
			t.Fatal(err)
		}
		for range 3 {
			if _, err := s.reconcile(); err != nil {
				t.Fatal(err)
			}
		}
		restore := &v1alpha1.EtcdRestore{}
		if !s.has("demo-bootstrap", restore) || (*restore.Spec.BumpRevision > 0) != raised {
			t.Errorf("with mirror %q the restore is %+v", mirror, restore.Spec)
		}
	}
}

// An EtcdBackup of somebody else has other data: it must not be restored.
func TestImportBesideAnotherBackup(t *testing.T) {
	s := importing(t, &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-import"}})
	if result, err := s.reconcile(); err != nil || result.RequeueAfter <= 0 {
		t.Errorf("it is looked again after %s: %v", result.RequeueAfter, err)
	}
	if told := s.told(); !strings.Contains(told, "NameTaken EtcdBackup demo-import exists") || s.has("demo-bootstrap", &v1alpha1.EtcdRestore{}) {
		t.Errorf("people are told %q", told)
	}
}

// A schedule makes the backup that is due, and deletes those that retention does not keep.
func TestBackupSchedule(t *testing.T) {
	cluster := demo()
	cluster.CreationTimestamp = metav1.NewTime(noon.AddDate(0, 0, -9))
	cluster.Spec.Backup = &v1alpha1.BackupSpec{Schedule: "@daily", Retention: v1alpha1.BackupRetention{KeepLast: 1}}
	objects := []client.Object{cluster}
	for _, day := range []string{"2029-12-29", "2029-12-30", "2029-12-31"} {
		backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: "demo-" + day, Labels: map[string]string{render.LabelScheduledFor: "demo"},
			Annotations: map[string]string{render.AnnotationScheduledAt: day + "T00:00:00Z"},
		}}
		backup.Status.Conditions = []metav1.Condition{{Type: "Complete", Status: metav1.ConditionTrue}, {Type: "Verified", Status: metav1.ConditionTrue}}
		objects = append(objects, backup)
	}
	s := newSituation(t, objects...)
	s.reconciler.Loop = controller.BackupSchedule
	if _, err := s.reconcile(); err != nil || !slices.Equal(s.writes, []string{"report demo", "delete demo-2029-12-29", "delete demo-2029-12-30"}) {
		t.Errorf("it does %v: %v", s.writes, err)
	}
	if !s.has("demo-300101-0000", &v1alpha1.EtcdBackup{}) {
		t.Error("the backup that is due is not made")
	}
	cluster = s.cluster()
	cluster.Spec.Backup.Schedule = "at night"
	if err := s.Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	if result, err := s.reconcile(); err != nil || result.RequeueAfter != 0 || !strings.Contains(s.told(), `ScheduleInvalid spec.backup.schedule is "at night"`) {
		t.Errorf("it is looked again after %s: %v", result.RequeueAfter, err)
	}
	if said := s.condition("BackedUp"); !strings.HasPrefix(said, "False ScheduleInvalid") {
		t.Errorf("it says %q", said)
	}
	cluster = s.cluster()
	cluster.Spec.Backup.Schedule = ""
	if err := s.Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	if _, err := s.reconcile(); err != nil || s.condition("BackedUp") != "" {
		t.Errorf("without a schedule it says %q: %v", s.condition("BackedUp"), err)
	}
}

// The next backup is due in months, but the clock may be set, or the machine sleep, and no timer hears of that.
func TestAScheduleIsLookedAtNowAndThen(t *testing.T) {
	cluster := demo()
	cluster.Spec.Backup, cluster.CreationTimestamp = &v1alpha1.BackupSpec{Schedule: "@yearly"}, metav1.NewTime(noon)
	s := newSituation(t, cluster)
	s.reconciler.Loop = controller.BackupSchedule
	if result, err := s.reconcile(); err != nil || result.RequeueAfter <= 0 || result.RequeueAfter > time.Hour {
		t.Errorf("it is looked again after %s: %v", result.RequeueAfter, err)
	}
}

// Retention keeps the backup whose data a restore has given the cluster, until there is one of what it has written since: nothing else has the latest of it.
func TestARestoredBackupIsKept(t *testing.T) {
	for now, want := range map[string][]string{"restored": {"demo-2"}, "another": {"demo-1", "demo-2"}} {
		cluster := demo()
		cluster.Spec.Backup = &v1alpha1.BackupSpec{Schedule: "@yearly", Retention: v1alpha1.BackupRetention{KeepLast: 1}}
		cluster.Status.ClusterID = now
		cluster.Annotations = map[string]string{render.AnnotationOrigin: `{"clusterIDs":["restored"],"backup":"demo-1","path":"default/demo/1/demo-1"}`}
		objects := []client.Object{cluster}
		for day := 1; day <= 3; day++ {
			name, at := fmt.Sprint("demo-", day), noon.AddDate(0, 0, day-4)
			backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{
				Namespace: "default", Name: name, Labels: map[string]string{render.LabelScheduledFor: "demo"},
				Annotations: map[string]string{render.AnnotationScheduledAt: at.Format(time.RFC3339)},
			}}
			backup.Spec.ClusterRef.Name, backup.Status.ClusterID, backup.Status.Path = "demo", "before", "default/demo/1/"+name
			backup.Status.CompletedAt = &metav1.Time{Time: at}
			backup.Status.Conditions = []metav1.Condition{{Type: "Complete", Status: metav1.ConditionTrue}, {Type: "Verified", Status: metav1.ConditionTrue}}
			objects = append(objects, backup)
		}
		s := newSituation(t, objects...)
		s.reconciler.Loop = controller.BackupSchedule
		if _, err := s.reconcile(); err != nil {
			t.Fatal(err)
		}
		var deleted []string
		for _, write := range s.writes {
			if name, is := strings.CutPrefix(write, "delete "); is {
				deleted = append(deleted, name)
			}
		}
		if !slices.Equal(deleted, want) {
			t.Errorf("the data of %s: deleted are %v, want %v", now, deleted, want)
		}
	}
}

// What a cluster begins with can be corrected as long as it has no data. What was made for another spec.bootstrap goes first.
func TestACorrectedBootstrap(t *testing.T) {
	s := importing(t)
	look := func() {
		t.Helper()
		if _, err := s.reconcile(); err != nil {
			t.Fatal(err)
		}
	}
	correct := func(change func(*v1alpha1.BootstrapSpec)) {
		t.Helper()
		cluster := s.cluster()
		change(cluster.Spec.Bootstrap)
		if err := s.Update(t.Context(), cluster); err != nil {
			t.Fatal(err)
		}
	}
	look()
	look()
	backup, restore := &v1alpha1.EtcdBackup{}, &v1alpha1.EtcdRestore{}
	if !s.has("demo-import", backup) || !s.has("demo-bootstrap", restore) {
		t.Fatal("nothing is made")
	}
	correct(func(b *v1alpha1.BootstrapSpec) {
		b.Source.Endpoints[0], b.Mirror = "http://right:2379", ""
	})
	// The EtcdRestore may be reading the backup of the wrong source.
	if look(); s.has("demo-bootstrap", restore) || !s.has("demo-import", backup) {
		t.Error("the backup goes before the EtcdRestore that reads it")
	}
	look()
	if _, noted := s.cluster().Annotations[render.AnnotationMirrors]; noted || s.has("demo-import", backup) {
		t.Error("what was wrong is there")
	}
	look()
	if !s.has("demo-import", backup) || backup.Spec.Source.Endpoints[0] != "http://right:2379" {
		t.Errorf("the backup is %+v", backup.Spec)
	}
	// The EtcdRestore has failed with a backup that people have deleted since, and that was made again.
	if look(); !s.has("demo-bootstrap", restore) {
		t.Fatal("no EtcdRestore is made")
	}
	restore.CreationTimestamp = metav1.NewTime(noon)
	if err := s.Update(t.Context(), restore); err != nil {
		t.Fatal(err)
	}
	restore.Status.Phase = "Failed"
	if err := s.Status().Update(t.Context(), restore); err != nil {
		t.Fatal(err)
	}
	backup.CreationTimestamp = metav1.NewTime(noon.Add(time.Minute))
	if err := s.Update(t.Context(), backup); err != nil {
		t.Fatal(err)
	}
	if look(); s.has("demo-bootstrap", restore) {
		t.Error("the EtcdRestore has failed for good")
	}
	look()
	correct(func(b *v1alpha1.BootstrapSpec) {
		b.Source, b.BackupRef, b.Latest = nil, &v1alpha1.BackupReference{Name: "nightly"}, true
	})
	look()
	look()
	correct(func(b *v1alpha1.BootstrapSpec) { b.Latest = false })
	look()
	look()
	if !s.has("demo-bootstrap", restore) || restore.Spec.BackupRef.Name != "nightly" || restore.Spec.Latest {
		t.Errorf("the restore is %+v", restore.Spec)
	}
	if look(); slices.Contains(s.writes, "delete demo-bootstrap") {
		t.Error("it is made again and again")
	}
}
