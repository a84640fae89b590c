package controller_test

import (
	"errors"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/controller"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// beginning is a cluster that is to begin with the data of a backup, which is there.
func beginning(t *testing.T) *situation {
	t.Helper()
	cluster := demo()
	cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "nightly"}}
	backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "nightly", UID: "b1", Finalizers: []string{render.Finalizer}}}
	backup.Spec.ClusterRef.Name = "earlier"
	backup.Spec.Store = &v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}}
	backup.Status = v1alpha1.EtcdBackupStatus{
		Phase: "Completed", Path: "default/earlier/u/nightly", Version: "3.6.16", CompletedAt: new(metav1.NewTime(noon)),
		Conditions: []metav1.Condition{{Type: "Complete", Status: metav1.ConditionTrue}, {Type: "Verified", Status: metav1.ConditionTrue}},
	}
	s := newSituation(t, cluster, backup, &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "backups"}})
	s.reconciler.Observer.Agents.Image = "etcd-operator:1"
	return s
}

// runs has a loop do one round for an object of a name.
func (s *situation) runs(loop controller.Loop, name string) error {
	s.reconciler.Loop = loop
	_, err := s.reconciler.Reconcile(s.t.Context(), ctrl.Request{NamespacedName: client.ObjectKey{Namespace: "default", Name: name}})
	return err
}

// If the API server refuses what a restore needs, its EtcdRestore says so in these words, and the EtcdCluster that waits for it as well.
func TestARestoreThatIsRefused(t *testing.T) {
	s, restore := beginning(t), &v1alpha1.EtcdRestore{}
	refused := apierrors.NewForbidden(schema.GroupResource{Group: "batch", Resource: "jobs"}, "demo-bootstrap-fill-0", errors.New("exceeded quota: small"))
	s.failOn("create", "demo-bootstrap-fill-0", refused)
	loop, clusters := (&controller.Restores{}).Loop, (&controller.Clusters{Watcher: s.etcd}).Loop
	if err := s.runs(controller.Bootstrap, "demo"); err != nil || !s.has("demo-bootstrap", restore) {
		t.Fatalf("there is no EtcdRestore: %v", err)
	}
	refusals := 0
	for range 20 {
		switch err := s.runs(loop, "demo-bootstrap"); {
		case apierrors.IsForbidden(err):
			refusals++
		case err != nil:
			t.Fatal(err)
		}
	}
	said := func() string {
		t.Helper()
		if !s.has("demo-bootstrap", restore) {
			t.Fatal("the EtcdRestore is gone")
		}
		for _, c := range restore.Status.Conditions {
			if c.Type == restoreplan.Complete {
				return c.Reason + " " + c.Message
			}
		}
		return ""
	}
	if words := said(); refusals < 10 || !strings.HasPrefix(words, "RestoreBlocked ") || strings.Count(words, "exceeded quota: small") != 1 {
		t.Errorf("after %d refusals the EtcdRestore says %q", refusals, words)
	}
	if told := strings.Count(s.told(), "exceeded quota: small"); told != 1 {
		t.Errorf("it is told %d times", told)
	}
	if err := s.runs(clusters, "demo"); err != nil {
		t.Fatal(err)
	}
	if words := s.condition("Degraded"); !strings.HasPrefix(words, "True RestoreBlocked") || !strings.Contains(words, "exceeded quota: small") {
		t.Errorf("the EtcdCluster says %q", words)
	}
	s.fail = nil
	for range 2 {
		if err := s.runs(loop, "demo-bootstrap"); err != nil {
			t.Fatal(err)
		}
	}
	if words := said(); strings.Contains(words, "quota") {
		t.Errorf("the EtcdRestore still says %q", words)
	}
}

// An object that the API server does not let the operator make cannot say so. People are told by an event of the cluster.
func TestAnEtcdRestoreThatIsRefused(t *testing.T) {
	s := beginning(t)
	s.refuseRestores = apierrors.NewForbidden(schema.GroupResource{Group: "etcd.etcd.io", Resource: "etcdrestores"}, "demo-bootstrap", errors.New("a policy denied it"))
	if err := s.runs(controller.Bootstrap, "demo"); !apierrors.IsForbidden(err) {
		t.Errorf("it is %v", err)
	}
	if told := s.told(); !strings.Contains(told, "Warning StepFailed") || !strings.Contains(told, "a policy denied it") {
		t.Errorf("people are told %q", told)
	}
}

// Until the first member starts, spec.bootstrap can be changed, and the cluster begins with what was asked last.
func TestABootstrapThatIsChangedAtTheLastMoment(t *testing.T) {
	for name, change := range map[string]func(*v1alpha1.BootstrapSpec){
		"it stays":       func(*v1alpha1.BootstrapSpec) {},
		"another backup": func(b *v1alpha1.BootstrapSpec) { b.BackupRef.Name = "older" },
		"other changes":  func(b *v1alpha1.BootstrapSpec) { b.Latest = true },
	} {
		s := beginning(t)
		if err := s.runs(controller.Bootstrap, "demo"); err != nil {
			t.Fatal(err)
		}
		restore := &v1alpha1.EtcdRestore{}
		if !s.has("demo-bootstrap", restore) {
			t.Fatal("there is no EtcdRestore")
		}
		// All volumes are filled, and the cluster is let run.
		filled := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: render.ClaimName(render.DataVolume, "demo-0"), Annotations: map[string]string{render.AnnotationClusterID: "c2", render.AnnotationFoundedBy: "uid-1"},
		}}
		if err := s.Create(t.Context(), filled); err != nil {
			t.Fatal(err)
		}
		cluster := s.cluster()
		cluster.Annotations = map[string]string{render.AnnotationRestoredClusterID: "c2", render.AnnotationBeginsWith: restore.Annotations[render.AnnotationBeginsWith]}
		change(cluster.Spec.Bootstrap)
		if err := s.Update(t.Context(), cluster); err != nil {
			t.Fatal(err)
		}
		if err := s.runs((&controller.Clusters{Watcher: s.etcd}).Loop, "demo"); err != nil {
			t.Fatal(err)
		}
		begins := name == "it stays"
		if id := s.cluster().Status.ClusterID; (id == "c2") != begins {
			t.Errorf("%s: the cluster is said to be %q", name, id)
		}
		if err := s.runs(controller.Bootstrap, "demo"); err != nil {
			t.Fatal(err)
		}
		if s.has("demo-bootstrap", restore) != begins {
			t.Errorf("%s: the EtcdRestore is there: %v", name, !begins)
		}
	}
}
