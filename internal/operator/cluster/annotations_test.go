package cluster_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/clustertest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/controllertest"
)

// Whoever applies an EtcdCluster that was saved during a restore, or after it, puts the notes of that restore back. The cluster serves on.
func TestNotesThatArePutBack(t *testing.T) {
	held := map[string]string{v1alpha1.AnnotationRestore: "undo"}
	if err := restore.PinnedSpecOf("undo", &controllertest.Demo().Spec).Note(held); err != nil {
		t.Fatal(err)
	}
	for name, test := range map[string]struct {
		notes map[string]string
		into  string
		phase v1alpha1.RestorePhase
		// keeps is whether the notes are right.
		keeps bool
	}{
		"of a restore that is over":        {held, "demo", v1alpha1.RestorePhaseCompleted, false},
		"of a restore that is gone":        {held, "demo", "", false},
		"of a restore into the one copied": {held, "original", v1alpha1.RestorePhaseRestored, false},
		"of earlier data":                  {map[string]string{naming.AnnotationRestoredClusterID: "c0"}, "demo", v1alpha1.RestorePhaseCompleted, false},
		"of data that was refused":         {map[string]string{naming.AnnotationRestoredClusterID: state.Unsettled}, "demo", v1alpha1.RestorePhaseFailed, false},
		"none are put back":                {held, "demo", v1alpha1.RestorePhaseFilling, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := clustertest.NewSituation(t, controllertest.Demo())
			s.Settle()
			if test.phase != "" {
				restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo"}, Status: v1alpha1.EtcdRestoreStatus{Phase: test.phase}}
				restore.Spec.ClusterRef.Name = test.into
				if err := s.Create(t.Context(), restore); err != nil {
					t.Fatal(err)
				}
				if err := s.Status().Update(t.Context(), restore); err != nil {
					t.Fatal(err)
				}
			}
			cluster := s.Cluster()
			cluster.Annotations = maps.Clone(test.notes)
			if err := s.Update(t.Context(), cluster); err != nil {
				t.Fatal(err)
			}
			for range 3 {
				if _, err := s.Reconcile(); err != nil {
					t.Fatal(err)
				}
			}
			got := s.Cluster()
			runs := *s.Workload().Spec.Replicas == 1 && got.Status.ClusterID == "c1" && strings.HasPrefix(s.Condition(v1alpha1.ConditionAvailable), "True")
			if keeps := maps.Equal(got.Annotations, test.notes); keeps != test.keeps || runs == test.keeps {
				t.Errorf("%v, %d pods; %s", got.Annotations, *s.Workload().Spec.Replicas, s.Condition(v1alpha1.ConditionAvailable))
			}
		})
	}
}

// An EtcdCluster that was saved after a restore, and is made again without volumes, is a new one.
func TestNotesWithoutVolumes(t *testing.T) {
	saved := controllertest.Demo()
	saved.Annotations = map[string]string{naming.AnnotationRestoredClusterID: "c0", v1alpha1.AnnotationRestore: "undo"}
	s := clustertest.NewSituation(t, saved)
	for range 2 {
		if _, err := s.Reconcile(); err != nil {
			t.Fatal(err)
		}
	}
	if !slices.Contains(s.Writes, "apply demo-0") || len(s.Cluster().Annotations) > 0 {
		t.Errorf("%v, written: %v", s.Cluster().Annotations, s.Writes)
	}
}
