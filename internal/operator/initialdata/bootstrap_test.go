package initialdata_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/initialdata"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

// importing is a cluster that begins with the data of an etcd outside, and mirrors that.
func importing(t *testing.T, objects ...client.Object) *controllertest.Situation {
	t.Helper()
	cluster := controllertest.Demo()
	cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{Source: &v1alpha1.ExternalEtcd{Endpoints: []v1alpha1.EtcdEndpoint{"http://old:2379"}}, Mirror: v1alpha1.MirrorFollow}
	s := controllertest.NewSituation(t, append(objects, cluster)...)
	s.Controller = initialdata.BootstrapReconciler{Frame: s.Frame}
	return s
}

// The etcd outside is backed up before anything is restored, and clients are kept away from the beginning.
func TestImport(t *testing.T) {
	s := importing(t)
	if result, err := s.Reconcile(); err != nil || result.RequeueAfter <= 0 || result.RequeueAfter > time.Second {
		t.Errorf("it is looked again after %s: %v", result.RequeueAfter, err)
	}
	if _, noted := s.Cluster().Annotations[v1alpha1.AnnotationMirrors]; !noted || !s.Has("demo-import", &v1alpha1.EtcdBackup{}) || s.Has("demo-bootstrap", &v1alpha1.EtcdRestore{}) {
		t.Error("clients are let in, or the wrong objects exist")
	}
	for range 2 {
		if result, err := s.Reconcile(); err != nil || result.RequeueAfter != 0 {
			t.Errorf("it is looked again after %s: %v", result.RequeueAfter, err)
		}
	}
	restore := &v1alpha1.EtcdRestore{}
	if !s.Has("demo-bootstrap", restore) || restore.Spec.BackupRef.Name != "demo-import" || *restore.Spec.BumpRevision != 0 || !resources.OwnedBy(restore, "uid-1") {
		t.Errorf("the restore is %+v", restore)
	}
}

// Clients of the source may have seen later revisions than the import has. A mirror needs the revisions of its source.
func TestImport_BumpsTheRevision(t *testing.T) {
	source := importing(t).Cluster().Spec.Bootstrap.Source
	file := &v1alpha1.BackupReference{Name: "file"}
	for name, c := range map[string]struct {
		bootstrap v1alpha1.BootstrapSpec
		want      int64
	}{
		"source":       {v1alpha1.BootstrapSpec{Source: source}, v1alpha1.DefaultBumpRevision},
		"backup":       {v1alpha1.BootstrapSpec{BackupRef: file}, v1alpha1.DefaultBumpRevision},
		"explicitly 0": {v1alpha1.BootstrapSpec{Source: source, BumpRevision: new(int64(0))}, 0},
		"mirror":       {v1alpha1.BootstrapSpec{Source: source, Mirror: v1alpha1.MirrorFollow}, 0},
	} {
		s := importing(t)
		cluster := s.Cluster()
		cluster.Spec.Bootstrap = &c.bootstrap
		if err := s.Update(t.Context(), cluster); err != nil {
			t.Fatal(err)
		}
		for range 3 {
			if _, err := s.Reconcile(); err != nil {
				t.Fatal(err)
			}
		}
		restore := &v1alpha1.EtcdRestore{}
		if !s.Has("demo-bootstrap", restore) || *restore.Spec.BumpRevision != c.want {
			t.Errorf("%s: the restore is %+v, want a bump of %d", name, restore.Spec, c.want)
		}
	}
}

// An EtcdBackup of somebody else has other data: it must not be restored.
func TestImportBesideAnotherBackup(t *testing.T) {
	s := importing(t, &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-import"}})
	if result, err := s.Reconcile(); err != nil || result.RequeueAfter <= 0 {
		t.Errorf("it is looked again after %s: %v", result.RequeueAfter, err)
	}
	if told := s.Told(); !strings.Contains(told, "NameTaken EtcdBackup demo-import exists") || s.Has("demo-bootstrap", &v1alpha1.EtcdRestore{}) {
		t.Errorf("people are told %q", told)
	}
}

// What a cluster begins with can be corrected as long as it has no data. What was made for another spec.bootstrap goes first.
func TestACorrectedBootstrap(t *testing.T) {
	s := importing(t)
	look := func() {
		t.Helper()
		if _, err := s.Reconcile(); err != nil {
			t.Fatal(err)
		}
	}
	correct := func(change func(*v1alpha1.BootstrapSpec)) {
		t.Helper()
		cluster := s.Cluster()
		change(cluster.Spec.Bootstrap)
		if err := s.Update(t.Context(), cluster); err != nil {
			t.Fatal(err)
		}
	}
	look()
	look()
	backup, restore := &v1alpha1.EtcdBackup{}, &v1alpha1.EtcdRestore{}
	if !s.Has("demo-import", backup) || !s.Has("demo-bootstrap", restore) {
		t.Fatal("nothing is made")
	}
	correct(func(b *v1alpha1.BootstrapSpec) {
		b.Source.Endpoints[0], b.Mirror = "http://right:2379", ""
	})
	// The EtcdRestore may be reading the backup of the wrong source.
	if look(); s.Has("demo-bootstrap", restore) || !s.Has("demo-import", backup) {
		t.Error("the backup goes before the EtcdRestore that reads it")
	}
	look()
	if _, noted := s.Cluster().Annotations[v1alpha1.AnnotationMirrors]; noted || s.Has("demo-import", backup) {
		t.Error("what was wrong is there")
	}
	look()
	if !s.Has("demo-import", backup) || backup.Spec.Source.Endpoints[0] != "http://right:2379" {
		t.Errorf("the backup is %+v", backup.Spec)
	}
	// The EtcdRestore has failed with a backup that people have deleted since, and that was made again.
	if look(); !s.Has("demo-bootstrap", restore) {
		t.Fatal("no EtcdRestore is made")
	}
	restore.CreationTimestamp = metav1.NewTime(controllertest.Noon)
	if err := s.Update(t.Context(), restore); err != nil {
		t.Fatal(err)
	}
	restore.Status.Phase = "Failed"
	if err := s.Status().Update(t.Context(), restore); err != nil {
		t.Fatal(err)
	}
	backup.CreationTimestamp = metav1.NewTime(controllertest.Noon.Add(time.Minute))
	if err := s.Update(t.Context(), backup); err != nil {
		t.Fatal(err)
	}
	if look(); s.Has("demo-bootstrap", restore) {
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
	if !s.Has("demo-bootstrap", restore) || restore.Spec.BackupRef.Name != "nightly" || restore.Spec.Latest {
		t.Errorf("the restore is %+v", restore.Spec)
	}
	if look(); slices.Contains(s.Writes, "delete demo-bootstrap") {
		t.Error("it is made again and again")
	}
}
