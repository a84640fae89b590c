package controller_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// Whoever applies an EtcdCluster that was saved during a restore, or after it, puts the notes of that restore back. The cluster serves on.
func TestNotesThatArePutBack(t *testing.T) {
	held := map[string]string{render.AnnotationRestore: "undo"}
	if err := render.PinnedSpecOf("undo", &demo().Spec).Note(held); err != nil {
		t.Fatal(err)
	}
	for name, test := range map[string]struct {
		notes       map[string]string
		into, phase string
		// keeps is whether the notes are right.
		keeps bool
	}{
		"of a restore that is over":        {held, "demo", restoreplan.Completed, false},
		"of a restore that is gone":        {held, "demo", "", false},
		"of a restore into the one copied": {held, "original", restoreplan.Restored, false},
		"of earlier data":                  {map[string]string{render.AnnotationRestoredClusterID: "c0"}, "demo", restoreplan.Completed, false},
		"of data that was refused":         {map[string]string{render.AnnotationRestoredClusterID: state.Unsettled}, "demo", restoreplan.Failed, false},
		"none are put back":                {held, "demo", restoreplan.Filling, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSituation(t, demo())
			s.settle()
			if test.phase != "" {
				restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo"}, Status: v1alpha1.EtcdRestoreStatus{Phase: v1alpha1.RestorePhase(test.phase)}}
				restore.Spec.ClusterRef.Name = test.into
				if err := s.Create(t.Context(), restore); err != nil {
					t.Fatal(err)
				}
				if err := s.Status().Update(t.Context(), restore); err != nil {
					t.Fatal(err)
				}
			}
			cluster := s.cluster()
			cluster.Annotations = maps.Clone(test.notes)
			if err := s.Update(t.Context(), cluster); err != nil {
				t.Fatal(err)
			}
			for range 3 {
				if _, err := s.reconcile(); err != nil {
					t.Fatal(err)
				}
			}
			got := s.cluster()
			runs := *s.workload().Spec.Replicas == 1 && got.Status.ClusterID == "c1" && strings.HasPrefix(s.condition(state.Available), "True")
			if keeps := maps.Equal(got.Annotations, test.notes); keeps != test.keeps || runs == test.keeps {
				t.Errorf("%v, %d pods; %s", got.Annotations, *s.workload().Spec.Replicas, s.condition(state.Available))
			}
		})
	}
}

// An EtcdCluster that was saved after a restore, and is made again without volumes, is a new one.
func TestNotesWithoutVolumes(t *testing.T) {
	saved := demo()
	saved.Annotations = map[string]string{render.AnnotationRestoredClusterID: "c0", render.AnnotationRestore: "undo"}
	s := newSituation(t, saved)
	for range 2 {
		if _, err := s.reconcile(); err != nil {
			t.Fatal(err)
		}
	}
	if !slices.Contains(s.writes, "apply demo-0") || len(s.cluster().Annotations) > 0 {
		t.Errorf("%v, written: %v", s.cluster().Annotations, s.writes)
	}
}
