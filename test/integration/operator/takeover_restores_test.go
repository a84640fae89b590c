//go:build integration

package operator

import (
	"fmt"
	"syscall"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// takeSeedBackup takes the EtcdBackup "seed" of a running cluster, and then changes its key.
func (s *scene) takeSeedBackup() {
	s.Helper()
	store := s.store()
	s.sealed()
	s.put("key", "in the backup")
	s.backup("seed", func(spec *v1alpha1.EtcdBackupSpec) {
		spec.Store = &store
		spec.Verification = v1alpha1.VerifyNever
	})
	s.becomes("seed", "Completed", "Complete", metav1.ConditionTrue)
	s.put("key", "after the backup")
}

// prepareContinuedCluster recreates a cluster from its own backup, and removes spec.bootstrap. Only status.lineage then
// shows that it continues an earlier cluster.
func (s *scene) prepareContinuedCluster(string) {
	earlier := s.running(1)
	s.takeSeedBackup()
	pvc := s.claimOf("demo-0")
	s.delete(earlier)
	s.gone(earlier)
	s.gone(pvc)
	s.running(1, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "seed"}}
	})
	s.restoreIs(naming.BootstrapRestore("demo"), v1alpha1.RestorePhaseCompleted)
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Bootstrap = nil })
	s.settled()
	s.sealed()
	s.put("key", "after the recreation")
}

// checkContinuedCluster checks that a restore waits for an approval, because a sync may be repeating it.
func (s *scene) checkContinuedCluster(release string) {
	s.restore("synced", "seed", skipSafety)
	s.takeOver(release, func() { s.restoreIs("synced", v1alpha1.RestorePhasePending, "approvedUID") })
	s.restoreIs("synced", v1alpha1.RestorePhasePending, "approvedUID")
	s.holds("key", "after the recreation")
}

// prepareImportedFile imports a snapshot that has a key with a lease of half an hour.
func (s *scene) prepareImportedFile(string) {
	s.running(1)
	s.takeSeedBackup() // This creates the store's directory.
	s.put("key", "in the file")
	stopRenewing := s.putLeased("lock", 1800)
	stopRenewing()
	file, err := s.connect().Snapshot(s.Context())
	if err != nil {
		s.Fatal(err)
	}
	defer file.Close()
	store, _ := s.archiveOf(storeOfRecordings)
	if err := store.Put(s.Context(), "old/snapshot.db", file); err != nil {
		s.Fatal(err)
	}
	s.backup("imported", func(spec *v1alpha1.EtcdBackupSpec) {
		spec.Store = &storeOfRecordings
		spec.Snapshot = &v1alpha1.SnapshotFile{File: "old/snapshot.db", Version: version}
	})
	s.becomes("imported", "Completed", "Verified", metav1.ConditionTrue)
	s.put("key", "after the import")
}

// checkImportedFile restores the file with the operator's clock at the time of the import. Only the backup's manifest
// then shows that the data may be older than the lease.
func (s *scene) checkImportedFile(release string) {
	clock := s.takeOver(release, func() {})
	imported := s.becomes("imported", "Completed", "Verified", metav1.ConditionTrue)
	clock.jump(time.Until(imported.CreationTimestamp.Add(time.Minute)))
	s.restore("file", "imported", skipSafety)
	s.restoreIs("file", v1alpha1.RestorePhaseCompleted)
	s.holds("key", "in the file")
	s.lacks("lock")
}

// restoreOverEmptyVolumes empties the volumes of some members, and leaves the EtcdRestore "unconfirmed" in the phase
// Restored.
func (s *scene) restoreOverEmptyVolumes(members int32, emptied ...string) {
	s.Helper()
	s.running(members)
	s.takeSeedBackup()
	pods := s.pods()
	for _, member := range emptied {
		s.pause(member)
	}
	for _, member := range emptied {
		pod := pods[naming.PodName(member)]
		s.empty(member, pod)
		if err := env.KillMember(s.namespace, pod.Name, syscall.SIGKILL); err != nil {
			s.Fatal(err)
		}
		s.eventually(member+" does not start on its empty volume", patience, func() error { return s.refused(pod) })
	}
	s.says(v1alpha1.ConditionAvailable, v1alpha1.ReasonQuorumLost)
	s.restore("unconfirmed", "seed", skipSafety, func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.Completion = v1alpha1.CompleteManually
	})
	s.restoreIs("unconfirmed", v1alpha1.RestorePhaseRestored)
	s.availableWith(members)
	s.sealed()
}

// prepareEmptiedVolume restores a cluster whose only member has lost its data.
func (s *scene) prepareEmptiedVolume(string) { s.restoreOverEmptyVolumes(1, "demo-0") }

// checkEmptiedVolume checks that a rollback does not replace the restored data with an empty volume.
func (s *scene) checkEmptiedVolume(release string) {
	s.changeRestore("unconfirmed", v1alpha1.CompleteByRollBack)
	s.takeOver(release, func() {})
	s.eventually("the operator has seen the request", patience, func() error {
		restore := s.restoreIs("unconfirmed", v1alpha1.RestorePhaseRestored, "the previous data is gone")
		if restore.Status.ObservedGeneration != restore.Generation {
			return fmt.Errorf("status.observedGeneration is %d", restore.Status.ObservedGeneration)
		}
		return nil
	})
	s.changeRestore("unconfirmed", v1alpha1.CompleteNow)
	s.restoreIs("unconfirmed", v1alpha1.RestorePhaseCompleted)
	s.holds("key", "in the backup")
}

// prepareLostQuorum restores a cluster in which only a minority has its data.
func (s *scene) prepareLostQuorum(string) { s.restoreOverEmptyVolumes(3, "demo-0", "demo-1") }

// checkLostQuorum checks that a rollback may return to that minority, because the cluster had no quorum before either.
func (s *scene) checkLostQuorum(release string) {
	s.takeOver(release, func() {})
	s.changeRestore("unconfirmed", v1alpha1.CompleteByRollBack)
	s.restoreIs("unconfirmed", v1alpha1.RestorePhaseRolledBack)
}
