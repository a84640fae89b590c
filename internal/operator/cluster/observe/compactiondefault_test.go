package observe_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestDefaultCompaction_SurvivesTheStatus(t *testing.T) {
	const periodic, disabled = v1alpha1.CompactionPeriodic, v1alpha1.CompactionDisabled
	for name, test := range map[string]struct {
		recorded, want v1alpha1.CompactionMode
		annotated      bool
	}{
		"adopted":                                 {annotated: true, want: periodic},
		"adopted, and it has kept all history":    {want: disabled},
		"compacted before the operator upgrade":   {recorded: periodic, want: periodic},
		"mode Disabled was removed from the spec": {recorded: disabled, annotated: true, want: disabled},
	} {
		s := readertest.NewSituation()
		s.Cluster.Status = v1alpha1.EtcdClusterStatus(state.Report{ClusterID: "c1", Maintenance: &v1alpha1.MaintenanceStatus{Compaction: test.recorded}})
		before, peer := s.Render(), &corev1.Service{}
		before.CompactsByDefault = test.annotated
		readertest.Applied(t, before.Objects()[1], peer)
		peer.OwnerReferences = nil

		observed := s.Add(peer).Observe(t)
		if mode := plan.CompactionMode(state.NewView(observed.Observation)); mode != test.want {
			t.Errorf("%s: the mode is %s, want %s", name, mode, test.want)
		}
		if _, annotated := observed.Desired.Objects()[1].GetAnnotations()[naming.AnnotationDefaultCompaction]; annotated != (test.want == periodic) {
			t.Errorf("%s: the peer Service is annotated: %v", name, annotated)
		}
	}
}

// The cluster ID of a migration is that of its source, so the cluster never looks new to the plan.
func TestDefaultCompaction_AppliesToAMigration(t *testing.T) {
	s := readertest.NewSituation()
	s.Cluster.Spec.Migration = &v1alpha1.MigrationSpec{}
	s.Cluster.Status = v1alpha1.EtcdClusterStatus(state.Report{ClusterID: "c1"})
	if mode := plan.CompactionMode(state.NewView(s.Observe(t).Observation)); mode != v1alpha1.CompactionPeriodic {
		t.Errorf("the mode is %s", mode)
	}
}
