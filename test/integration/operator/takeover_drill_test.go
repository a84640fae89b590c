//go:build integration

package operator

import (
	"slices"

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

// prepareChosenDrill completes a drill of a backup that the request names.
func (s *scene) prepareChosenDrill(release string) {
	store := s.store()
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup = &v1alpha1.BackupSpec{Store: store} })
	s.put("written/then", "by "+release)
	s.backup("chosen")
	s.becomes("chosen", "Completed", "Verified", metav1.ConditionTrue)
	s.kubectlEtcd("drill", "demo", "--backup", "chosen", "--wait", "--timeout", longPatience.String())
	s.noDrill()
	s.sealed()
}

// checkChosenDrill checks that the cluster and the backup keep the result, and that the drill is not repeated.
func (s *scene) checkChosenDrill(release string) {
	results := func() []*v1alpha1.DrillStatus {
		backup := &v1alpha1.EtcdBackup{}
		s.get("chosen", backup)
		return []*v1alpha1.DrillStatus{s.cluster().Status.Backup.ChosenDrill, backup.Status.LastDrill}
	}
	recorded := results()
	if slices.Contains(recorded, nil) {
		s.Fatalf("the recording lacks a result: %+v", recorded)
	}
	s.takeOver(release, func() { s.settled() })
	if diff := cmp.Diff(recorded, results()); diff != "" {
		s.Errorf("the results have changed; - before, + after the upgrade of the operator:\n%s", diff)
	}
}
