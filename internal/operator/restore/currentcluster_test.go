package restore_test

import (
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

func TestStopCluster_IgnoresOnlyANewDiagnosis(t *testing.T) {
	for name, c := range map[string]struct {
		member v1alpha1.MemberStatus
		stops  bool
	}{
		"the member has crashed again": {v1alpha1.MemberStatus{Name: "demo-0", Message: "exited", Restarts: 1}, true},
		"the member has recovered":     {v1alpha1.MemberStatus{Name: "demo-0", Healthy: true}, false},
		"the member has more data":     {v1alpha1.MemberStatus{Name: "demo-0", Revision: 9}, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := executortest.NewServer(t, executortest.ARestore())
			cluster := &v1alpha1.EtcdCluster{}
			report := func(member v1alpha1.MemberStatus) {
				s.Read(t, "demo", cluster)
				cluster.Status.Members = []v1alpha1.MemberStatus{member}
				if err := s.Update(t.Context(), cluster); err != nil {
					t.Fatal(err)
				}
			}
			report(v1alpha1.MemberStatus{Name: "demo-0"})
			observed := s.ObserveRestore(t)
			report(c.member)
			err := s.Restore(observed, restoreplan.StopCluster{})
			s.Read(t, "demo", cluster)
			stopped := cluster.Annotations[v1alpha1.AnnotationRestore] == "undo"
			if stopped != c.stops || apierrors.IsConflict(err) == c.stops {
				t.Errorf("stopped: %t, error: %v", stopped, err)
			}
		})
	}
}

func TestStopCluster_IgnoresANewDiagnosisWhileTheSpecIsPinned(t *testing.T) {
	s := executortest.NewServer(t, executortest.ARestore())
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	must(s.Restore(s.ObserveRestore(t), restoreplan.StopCluster{}))
	must(s.Restore(s.ObserveRestore(t), restoreplan.ResumeCluster{ClusterID: "c2", KeepPinned: true}))
	cluster := &v1alpha1.EtcdCluster{}
	s.Read(t, "demo", cluster)
	cluster.Spec.Version = "3.7.5"
	must(s.Update(t.Context(), cluster))

	observed := s.ObserveRestore(t)
	pinned, err := restore.AsRestored(observed.Target.Cluster.EtcdCluster)
	must(err)
	observed.Target.Cluster.EtcdCluster = pinned
	cluster.Status.Incidents = []v1alpha1.Incident{{Reason: v1alpha1.ReasonCrashLooping}}
	must(s.Update(t.Context(), cluster))

	must(s.Restore(observed, restoreplan.StopCluster{}))
	s.Read(t, "demo", cluster)
	if cluster.Annotations[v1alpha1.AnnotationRestore] != "undo" || cluster.Spec.Version != "3.7.5" {
		t.Errorf("the annotations are %v, and the version is %s", cluster.Annotations, cluster.Spec.Version)
	}
}
