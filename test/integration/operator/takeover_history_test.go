//go:build integration

package operator

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
)

// scheduleHas waits until the schedule's verified backups include this many unscheduled ones, and returns both kinds.
func (s *scene) scheduleHas(count int) (scheduled, unscheduled []v1alpha1.EtcdBackup) {
	s.Helper()
	s.eventually(fmt.Sprintf("the schedule has verified %d unscheduled backups", count), patience, func() error {
		var all v1alpha1.EtcdBackupList
		if err := env.Client.List(s.Context(), &all, client.InNamespace(s.namespace), client.HasLabels{v1alpha1.LabelScheduledFor}); err != nil {
			return err
		}
		scheduled, unscheduled = nil, nil
		for _, b := range all.Items {
			switch {
			case !meta.IsStatusConditionTrue(b.Status.Conditions, v1alpha1.ConditionVerified):
				return unmet(b.Name + " is not verified")
			case strings.HasPrefix(b.Name, "demo-u"):
				unscheduled = append(unscheduled, b)
			default:
				scheduled = append(scheduled, b)
			}
		}
		if len(all.Items) == 0 || len(unscheduled) != count {
			return fmt.Errorf("%d are scheduled, and %d are not", len(scheduled), len(unscheduled))
		}
		return nil
	})
	return scheduled, unscheduled
}

// prepareRestoredHistory restores a cluster with a schedule in place, which leaves a timeline record and an unscheduled backup.
func (s *scene) prepareRestoredHistory(string) {
	s.store()
	s.create(s.demo(1, continuesLatest, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup.Schedule, spec.Backup.Retention = "0 0 29 2 *", &v1alpha1.BackupRetention{KeepLast: 2}
	}))
	s.scheduleHas(0)
	s.backUpValue("restored")
	s.backUpValue("replaced")
	s.restore("back", "restored", func(spec *v1alpha1.EtcdRestoreSpec) { spec.SafetyBackup = v1alpha1.SafetySkip })
	s.restoreIs("back", "Completed")
	s.scheduleHas(1)
	s.eventually("the store has recorded the restore", patience, func() error {
		if cluster := s.cluster(); catalog.Unrecorded(cluster) {
			return unmet(summary(cluster))
		}
		return nil
	})
	s.sealed()
}

// checkRestoredHistory checks that the members stay out of the mesh, that another unscheduled backup deletes no scheduled one,
// and that a recovery without the unscheduled backups returns the restored data, not the replaced data of the newest backup.
func (s *scene) checkRestoredHistory(release string) {
	before, _ := s.scheduleHas(1)
	s.takeOver(release, func() { s.settled() })
	if mode := s.cluster().Status.AmbientMesh; mode != v1alpha1.MeshExcluded {
		s.Errorf("status.ambientMesh is %q for pods that have the label", mode)
	}
	s.restore("keys", "", func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.Keys = &v1alpha1.KeyRestoreSpec{Prefixes: []string{"key"}, BackupRef: v1alpha1.BackupReference{Name: "restored"}}
	})
	s.restoreIs("keys", "Completed")
	_, unscheduled := s.scheduleHas(2)
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Suspend = true })
	s.settled()
	if kept := s.becomes(before[0].Name, "Completed", "Verified", metav1.ConditionTrue); kept.DeletionTimestamp != nil {
		s.Errorf("the scheduled backup %s is being deleted", kept.Name)
	}
	for i := range unscheduled {
		s.delete(&unscheduled[i])
		s.gone(&unscheduled[i])
	}
	s.says("DataContinued", v1alpha1.ReasonContinued, s.recreate(continuesLatest))
	s.settled()
	s.holds("key", "restored")
	for name, pod := range s.pods() {
		if mode := pod.Labels["istio.io/dataplane-mode"]; mode != "none" {
			s.Errorf("pod %s has the data plane mode %q", name, mode)
		}
	}
}
