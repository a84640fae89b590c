//go:build integration

package operator

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// holdsWithin is like eventually, but returns the last error, so that the test can continue.
func holdsWithin(limit time.Duration, condition func() error) error {
	deadline := time.Now().Add(limit)
	for {
		err := condition()
		if err == nil || time.Now().After(deadline) {
			return err
		}
		time.Sleep(250 * time.Millisecond)
	}
}

// checkDegraded checks that a cluster is Degraded if its members are stopped for a restore that does not advance.
func (u *restoreUser) checkDegraded(restore *v1alpha1.EtcdRestore, limit time.Duration) {
	err := holdsWithin(limit, func() error {
		cluster := u.cluster()
		degraded := meta.FindStatusCondition(cluster.Status.Conditions, v1alpha1.ConditionDegraded)
		advanced := describeRestore(u.readRestore(u.name)) != describeRestore(restore)
		if advanced || cluster.Annotations[v1alpha1.AnnotationRestore] != u.name || degraded.Status == "True" {
			return nil
		}
		return fmt.Errorf("the cluster has Degraded=%s (%s)", degraded.Status, degraded.Message)
	})
	if err != nil {
		u.Errorf("the members are stopped and the restore does not advance, but %v", err)
	}
}

// checkSecondRestoreWaits checks that two restores of all data never work on the cluster at the same time.
func (u *restoreUser) checkSecondRestoreWaits() {
	if u.laterHold == nil || u.name != mainRestore {
		return
	}
	second := u.readRestore(secondRestore)
	if second == nil || second.Status.StartedAt == nil {
		return
	}
	if first := u.readRestore(mainRestore); first != nil && !first.Status.Phase.Finished() {
		u.Fatalf("the second restore is %s while the first is %s", describeRestore(second), describeRestore(first))
	}
}

// previousDataIsDoomed reports whether a majority of the PVCs with the previous data is terminating or gone.
func (r *faultyRestore) previousDataIsDoomed() bool { return 2*r.deletedPVCs > int(r.size) }

// previousDataIsGone reports whether a majority of the PVCs with the previous data no longer exists.
func (r *faultyRestore) previousDataIsGone() bool {
	left := 0
	for _, pvc := range r.claims() {
		if slices.Contains(r.originalPVCs, pvc.UID) {
			left++
		}
	}
	return 2*left < int(r.size)
}

func offersRollback(restore *v1alpha1.EtcdRestore) bool {
	message := restoreMessage(restore)
	command := kubectl.Namespace(restore.Namespace).RollBackRestore(restore.Name)
	return strings.Contains(message, "previous data is kept") || strings.Contains(message, command)
}

func namesSafetyBackup(restore *v1alpha1.EtcdRestore) bool {
	return restore.Status.SafetyBackup != "" && strings.Contains(restoreMessage(restore), restore.Status.SafetyBackup)
}

// checkRollbackOffer checks that a Restored restore offers the rollback if, and only if, the previous data exists.
// While the PVCs are terminating, both are accepted.
func (u *restoreUser) checkRollbackOffer() {
	err := holdsWithin(stallSlack, func() error {
		restore := u.read()
		switch {
		case restore == nil:
			u.Fatal("the EtcdRestore is gone before the user has decided")
		case !strings.Contains(restoreMessage(restore), kubectl.Namespace(u.namespace).ConfirmRestore(u.name)):
			return fmt.Errorf("the restore does not say how to confirm it: %s", describeRestore(restore))
		case offersRollback(restore) && u.previousDataIsGone():
			return fmt.Errorf("the previous data is gone, but the restore offers it: %s", describeRestore(restore))
		case !offersRollback(restore) && !u.previousDataIsDoomed():
			return fmt.Errorf("the previous data exists, but no rollback is offered: %s", describeRestore(restore))
		case !offersRollback(restore) && !namesSafetyBackup(restore):
			return fmt.Errorf("neither a rollback nor the safety backup is offered: %s", describeRestore(restore))
		}
		return nil
	})
	if err != nil {
		u.Error(err)
	}
}

// checkKeepsServing checks that a rollback without previous data stops no member.
func (u *restoreUser) checkKeepsServing() {
	if u.mustKeepServing && u.cluster().Annotations[v1alpha1.AnnotationRestore] == u.name {
		u.Errorf("the rollback stops the members although the previous data is gone")
		u.mustKeepServing = false
	}
}

var mentionsRollback = regexp.MustCompile(`(?i)roll(ed|ing)? ?back`)

// checkRefusedRollback checks a restore that stays Restored although the user has requested a rollback.
func (u *restoreUser) checkRefusedRollback(restore *v1alpha1.EtcdRestore) {
	explains := mentionsRollback.MatchString(restoreMessage(restore)) && namesSafetyBackup(restore)
	if !u.previousDataIsDoomed() || offersRollback(restore) || !explains {
		u.Errorf("the rollback does not start, and the restore does not explain that: %s", describeRestore(restore))
	}
	u.expectData(u.restored, "the rollback was refused")
	u.writeTo(&u.restored)
	u.checkKeepsServing()
}

// checkOutcome checks that the cluster is healthy and has the data that the end of the restore promises.
// It returns that data.
func (u *restoreUser) checkOutcome() dataSet {
	state := "EtcdRestore " + u.name + " is deleted"
	var phase v1alpha1.RestorePhase
	if !u.deleted {
		state = "EtcdRestore " + u.name + " is " + describeRestore(u.last)
		phase = u.last.Status.Phase
	}
	failed := phase == v1alpha1.RestorePhaseFailed
	available := meta.IsStatusConditionTrue(u.cluster().Status.Conditions, v1alpha1.ConditionAvailable)
	if failed && !available && u.previousDataIsDoomed() && namesSafetyBackup(u.last) {
		u.restoreSafetyBackup()
		return u.previous
	}
	want := u.previous
	keptServing := failed && u.decided && u.previousDataIsDoomed()
	if phase == v1alpha1.RestorePhaseCompleted || (u.deleted && u.confirmed) || keptServing {
		want = u.restored
	}
	if phase == v1alpha1.RestorePhaseCompleted && !u.confirmed && !u.previousDataIsDoomed() {
		guarantee.Violated(u, "%s, but the user has not confirmed it", state)
	}
	u.eventually(state+", so the cluster is available", patience, func() error {
		condition := meta.FindStatusCondition(u.cluster().Status.Conditions, v1alpha1.ConditionAvailable)
		if condition.Status != "True" {
			return unmet(condition.Reason + ": " + condition.Message)
		}
		return nil
	})
	u.expectData(want, state)
	// The next restore may already keep the cluster from settling.
	if u.name != mainRestore || u.readRestore(secondRestore) == nil {
		u.eventually(state+", so the cluster becomes healthy", longPatience, func() error {
			u.followClusterAdvice()
			return u.isAuthOn()
		})
		u.expectData(want, state)
	}
	return want
}

// restoreSafetyBackup recovers a cluster that has lost both its previous and its restored data.
func (u *restoreUser) restoreSafetyBackup() {
	u.restore("recovery", u.last.Status.SafetyBackup, func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.SafetyBackup = v1alpha1.SafetySkip
	})
	u.restoreIs("recovery", v1alpha1.RestorePhaseCompleted)
	u.eventually("the cluster becomes healthy", longPatience, u.isAuthOn)
	u.expectData(u.previous, "the safety backup is restored")
}

// checkBackups waits until no backup of the restore can complete any more, and checks the complete ones.
func (u *restoreUser) checkBackups() {
	var complete []v1alpha1.EtcdBackup
	u.eventually("the backups of the restore are complete, failed or deleted", longPatience, func() (err error) {
		complete, err = u.completeBackups()
		return err
	})
	savedWrites := false
	for i := range complete {
		backup := &complete[i]
		want, promise := u.previous, "previous"
		if strings.HasSuffix(backup.Name, task.DiscardedSuffix) {
			want, promise = u.restored, "discarded"
			savedWrites = true
			if u.confirmed {
				want.revision = 0 // The rollback was canceled after its backup, and has discarded nothing.
			}
		}
		if backup.Status.ClusterID != want.clusterID || backup.Status.Revision < want.revision {
			guarantee.Violated(u, "EtcdBackup %s is complete, but lacks the %s data: "+
				"it has revision %d of cluster %s instead of revision %d of cluster %s",
				backup.Name, promise, backup.Status.Revision, backup.Status.ClusterID, want.revision, want.clusterID)
		}
	}
	if u.deleted {
		return
	}
	rolledBack := u.last.Status.Phase == v1alpha1.RestorePhaseRolledBack
	if rolledBack && u.decided && u.last.Spec.SafetyBackup != v1alpha1.SafetySkip && !savedWrites {
		guarantee.Violated(u, "the rollback has discarded writes without a backup: %s", describeRestore(u.last))
	}
	for _, match := range promisedBackup.FindAllStringSubmatch(restoreMessage(u.last), -1) {
		if !slices.ContainsFunc(complete, func(backup v1alpha1.EtcdBackup) bool { return backup.Name == match[1] }) {
			u.Errorf("EtcdBackup %s is not complete, but the restore is %s", match[1], describeRestore(u.last))
		}
	}
}

// promisedBackup matches a backup that a message refers the user to.
var promisedBackup = regexp.MustCompile(`(?:is|in) EtcdBackup ([a-z0-9-]+)`)

// completeBackups returns the complete backups that the restore has taken, or an error while one is in progress.
func (u *restoreUser) completeBackups() (complete []v1alpha1.EtcdBackup, err error) {
	var all v1alpha1.EtcdBackupList
	if err := env.Client.List(u.Context(), &all, client.InNamespace(u.namespace)); err != nil {
		return nil, err
	}
	for _, backup := range all.Items {
		switch {
		case !strings.HasPrefix(backup.Name, u.name+"-"):
		case backup.DeletionTimestamp != nil:
			return nil, fmt.Errorf("%s is terminating: %+v", backup.Name, backup.Status.Conditions)
		case meta.IsStatusConditionTrue(backup.Status.Conditions, v1alpha1.ConditionComplete):
			complete = append(complete, backup)
		case backup.Status.Phase != v1alpha1.BackupPhaseFailed:
			return nil, fmt.Errorf("%s is %s: %+v", backup.Name, backup.Status.Phase, backup.Status.Conditions)
		}
	}
	return complete, nil
}

// checkResultStays checks that the restore still has the result with which it finished.
func (u *restoreUser) checkResultStays() {
	if u.deleted || u.last.DeletionTimestamp != nil {
		if restore := u.readRestore(u.name); restore != nil {
			u.gone(restore)
		}
		return
	}
	if restore := u.readRestore(u.name); describeRestore(restore) != describeRestore(u.last) {
		u.Errorf("the restore finished as %s, but now is %s", describeRestore(u.last), describeRestore(restore))
	}
}

// leftovers returns an error while a Job, a pod, a staged file or an annotation of a restore is left.
func (r *faultyRestore) leftovers() error {
	var jobs batchv1.JobList
	if err := env.Client.List(r.Context(), &jobs, client.InNamespace(r.namespace)); err != nil {
		return err
	}
	pods := agentsOf(r.scene)
	for _, job := range jobs.Items {
		// A failed comparison stays, so that users can read its log.
		if !strings.Contains(job.Name, "-compare-") || job.Status.Failed == 0 || job.Status.Succeeded > 0 {
			return fmt.Errorf("the Job %s is left", job.Name)
		}
		pods = slices.DeleteFunc(pods, func(pod string) bool { return strings.HasPrefix(pod, job.Name+"-") })
	}
	if len(pods) > 0 {
		return fmt.Errorf("the pods %v are left", pods)
	}
	for _, annotation := range []string{v1alpha1.AnnotationRestore, v1alpha1.AnnotationPinnedSpec} {
		if value := r.cluster().Annotations[annotation]; value != "" {
			return fmt.Errorf("the EtcdCluster has the annotation %s=%s", annotation, value)
		}
	}
	if err := r.stagedFiles(); err != nil {
		return err
	}
	return r.partialBackups()
}

// stagedFiles returns an error if a member's volume has more than its data, and the restore does not report that.
func (r *faultyRestore) stagedFiles() error {
	restore := r.readRestore(mainRestore)
	if restore != nil && strings.Contains(restoreMessage(restore), "could not be deleted") {
		return nil
	}
	for _, pvc := range r.claims() {
		if pvc.Annotations[naming.AnnotationRemoved] != "" {
			continue
		}
		entries, err := os.ReadDir(env.VolumeFolder(&pvc))
		if err != nil {
			return err
		}
		for _, entry := range entries {
			if entry.Name() != "data" {
				return fmt.Errorf("PVC %s has %s", pvc.Name, entry.Name())
			}
		}
	}
	return nil
}

// partialBackups returns an error if the store has a snapshot without a manifest.
func (r *faultyRestore) partialBackups() error {
	return filepath.WalkDir(r.gateway.Folder, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || !strings.HasPrefix(entry.Name(), "snapshot-") {
			return err
		}
		if _, err := os.Stat(filepath.Join(filepath.Dir(path), "manifest.json")); err != nil {
			return fmt.Errorf("the store has a snapshot without a manifest: %w", err)
		}
		return nil
	})
}
