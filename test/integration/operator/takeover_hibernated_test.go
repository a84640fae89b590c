//go:build integration

package operator

import (
	"slices"
	"strings"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// prepareHibernated hibernates a cluster with a backup schedule. Only its final backup has the last write.
func (s *scene) prepareHibernated(release string) {
	store := s.store()
	s.running(1, longLivedTLS, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = &v1alpha1.BackupSpec{Store: store, Schedule: "0 3 1 1 *"}
	})
	s.sealed()
	s.says("BackedUp", "BackupStored")
	s.put("written/then", "by "+release)
	s.change(size(0))
	s.says("Available", "Hibernated")
	s.says("BackedUpForHibernation", "FinalBackupStored")
	for _, name := range s.backupNames() {
		s.becomes(name, "Completed", "Verified", metav1.ConditionTrue)
	}
}

// checkHibernated checks that the cluster stays hibernated without another backup, that it wakes up, and that its final backup can be restored.
func (s *scene) checkHibernated(release string) {
	backups, templates := s.backupNames(), s.templates()
	s.upgradeOperator()
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Backup.Retention = &v1alpha1.BackupRetention{KeepLast: 9} })
	s.eventually("both controllers have seen the cluster", patience, func() error {
		c := s.cluster()
		if c.Status.ObservedGeneration != c.Generation || meta.FindStatusCondition(c.Status.Conditions, "BackedUp").ObservedGeneration != c.Generation {
			return unmet(summary(c))
		}
		return nil
	})
	s.says("Available", "Hibernated")
	s.says("BackedUpForHibernation", "FinalBackupStored")
	if now := s.backupNames(); !slices.Equal(now, backups) || len(s.readyPods()) > 0 {
		s.Errorf("the hibernated cluster has the pods %v and the backups %v, want no pods and %v", s.readyPods(), now, backups)
	}
	if diff := cmp.Diff(templates, s.templates()); diff != "" {
		s.Errorf("pod templates have changed; - before, + after the upgrade of the operator:\n%s", diff)
	}

	s.change(size(1))
	s.settled()
	s.holds("written/then", "by "+release)
	s.put("written/then", "overwritten")
	final := backups[slices.IndexFunc(backups, func(name string) bool { return strings.HasPrefix(name, "demo-h") })]
	s.restore("final", final, func(spec *v1alpha1.EtcdRestoreSpec) { spec.SafetyBackup = v1alpha1.SafetySkip })
	s.restoreIs("final", "Completed")
	s.holds("written/then", "by "+release)
}
