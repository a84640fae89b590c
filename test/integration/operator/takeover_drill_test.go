//go:build integration

package operator

import (
	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	drillplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/drill/plan"
)

// prepareRequestedDrill completes a drill that an annotation requested, in a cluster without a drill schedule.
func (s *scene) prepareRequestedDrill(release string) {
	store := s.store()
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} })
	s.put("written/then", "by "+release)
	s.backup("newest")
	s.becomes("newest", "Completed", "Verified", metav1.ConditionTrue)
	s.annotate(v1alpha1.AnnotationDrill, "recorded")
	s.drillIs(drillplan.Succeeded, "1 key")
	s.noDrill()
	s.sealed()
}

// checkRequestedDrill checks that the recorded request starts no second drill, and that a new request starts one.
func (s *scene) checkRequestedDrill(release string) {
	recorded := s.cluster().Status.Backup
	if recorded.DrillRequest != "recorded" || recorded.Drill.Request != "recorded" {
		s.Fatalf("the recorded status has no request: %+v", recorded)
	}
	s.takeOver(release, func() { s.settled() })
	if diff := cmp.Diff(recorded.Drill, s.cluster().Status.Backup.Drill); diff != "" {
		s.Errorf("status.backup.drill has changed; - before, + after the upgrade of the operator:\n%s", diff)
	}
	s.kubectlEtcd("drill", "demo", "--wait", "--timeout", longPatience.String())
	if drill := s.drillIs(drillplan.Succeeded, "1 key").Drill; drill.Request == "recorded" {
		s.Errorf("the new request has started no drill: %+v", drill)
	}
}
