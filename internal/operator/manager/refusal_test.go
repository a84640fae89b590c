package manager_test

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
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/initialdata"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	restorectrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/clustertest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

// beginning is a cluster that is to begin with the data of a backup, which is there.
func beginning(t *testing.T) *controllertest.Situation {
	t.Helper()
	cluster := controllertest.Demo()
	cluster.Spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "nightly"}}
	backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "nightly", UID: "b1", Finalizers: []string{naming.Finalizer}}}
	backup.Spec.ClusterRef.Name = "earlier"
	backup.Spec.Store = &v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups"}}
	backup.Status = v1alpha1.EtcdBackupStatus{
		Phase: "Completed", Path: "default/earlier/u/nightly", Version: "3.6.18", CompletedAt: new(metav1.NewTime(controllertest.Noon)),
		Conditions: []metav1.Condition{{Type: "Complete", Status: metav1.ConditionTrue}, {Type: "Verified", Status: metav1.ConditionTrue}},
	}
	pvc := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "backups"}}
	s := clustertest.NewSituation(t, cluster, backup, pvc)
	return s
}

// runs reconciles the object with a name.
func runs(s *controllertest.Situation, c reconcile.Controller, name string) error {
	_, err := controllertest.Run(s.T.Context(), c, ctrl.Request{NamespacedName: client.ObjectKey{Namespace: "default", Name: name}})
	return err
}

// If the API server refuses what a restore needs, its EtcdRestore says so in these words, and the EtcdCluster that waits for it as well.
func TestARestoreThatIsRefused(t *testing.T) {
	s, restore := beginning(t), &v1alpha1.EtcdRestore{}
	refused := apierrors.NewForbidden(schema.GroupResource{Group: "batch", Resource: "jobs"}, "demo-bootstrap-fill-0", errors.New("exceeded quota: small"))
	s.FailOn("create", "demo-bootstrap-fill-0", refused)
	loop := restorectrl.NewReconciler(s.Frame, controllertest.Agents, s.Etcd, observe.Endpoints)
	clusters := clustertest.NewController(s)
	if err := runs(s, initialdata.BootstrapReconciler{Frame: s.Frame}, "demo"); err != nil || !s.Has("demo-bootstrap", restore) {
		t.Fatalf("there is no EtcdRestore: %v", err)
	}
	refusals := 0
	for range 20 {
		switch err := runs(s, loop, "demo-bootstrap"); {
		case apierrors.IsForbidden(err):
			refusals++
		case err != nil:
			t.Fatal(err)
		}
	}
	said := func() string {
		t.Helper()
		if !s.Has("demo-bootstrap", restore) {
			t.Fatal("the EtcdRestore is gone")
		}
		for _, c := range restore.Status.Conditions {
			if c.Type == v1alpha1.ConditionComplete {
				return c.Reason + " " + c.Message
			}
		}
		return ""
	}
	if words := said(); refusals < 10 || !strings.HasPrefix(words, "RestoreBlocked ") || strings.Count(words, "exceeded quota: small") != 1 {
		t.Errorf("after %d refusals the EtcdRestore says %q", refusals, words)
	}
	if told := strings.Count(s.Told(), "exceeded quota: small"); told != 1 {
		t.Errorf("it is told %d times", told)
	}
	if err := runs(s, clusters, "demo"); err != nil {
		t.Fatal(err)
	}
	if words := s.Condition("Degraded"); !strings.HasPrefix(words, "True RestoreBlocked") || !strings.Contains(words, "exceeded quota: small") {
		t.Errorf("the EtcdCluster says %q", words)
	}
	s.Fail = nil
	for range 2 {
		if err := runs(s, loop, "demo-bootstrap"); err != nil {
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
	s.RefuseRestores = apierrors.NewForbidden(schema.GroupResource{Group: "etcd.etcd.io", Resource: "etcdrestores"}, "demo-bootstrap", errors.New("a policy denied it"))
	if err := runs(s, initialdata.BootstrapReconciler{Frame: s.Frame}, "demo"); !apierrors.IsForbidden(err) {
		t.Errorf("it is %v", err)
	}
	if told := s.Told(); !strings.Contains(told, "Warning StepFailed") || !strings.Contains(told, "a policy denied it") {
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
		if err := runs(s, initialdata.BootstrapReconciler{Frame: s.Frame}, "demo"); err != nil {
			t.Fatal(err)
		}
		restore := &v1alpha1.EtcdRestore{}
		if !s.Has("demo-bootstrap", restore) {
			t.Fatal("there is no EtcdRestore")
		}
		// All volumes are filled, and the cluster is let run.
		filled := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: naming.ClaimName(naming.DataVolume, "demo-0"), Annotations: map[string]string{naming.AnnotationClusterID: "c2", naming.AnnotationFoundedBy: "uid-1"},
		}}
		if err := s.Create(t.Context(), filled); err != nil {
			t.Fatal(err)
		}
		cluster := s.Cluster()
		cluster.Annotations = map[string]string{naming.AnnotationRestoredClusterID: "c2", naming.AnnotationBeginsWith: restore.Annotations[naming.AnnotationBeginsWith]}
		change(cluster.Spec.Bootstrap)
		if err := s.Update(t.Context(), cluster); err != nil {
			t.Fatal(err)
		}
		if err := runs(s, clustertest.NewController(s), "demo"); err != nil {
			t.Fatal(err)
		}
		begins := name == "it stays"
		if id := s.Cluster().Status.ClusterID; (id == "c2") != begins {
			t.Errorf("%s: the cluster is said to be %q", name, id)
		}
		if err := runs(s, initialdata.BootstrapReconciler{Frame: s.Frame}, "demo"); err != nil {
			t.Fatal(err)
		}
		if s.Has("demo-bootstrap", restore) != begins {
			t.Errorf("%s: the EtcdRestore is there: %v", name, !begins)
		}
	}
}
