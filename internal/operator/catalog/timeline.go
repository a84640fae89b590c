package catalog

import (
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// InOwnStore reports whether a backup is where a recovery of the cluster looks. Without spec.backup, the user names the store.
func InOwnStore(cluster *v1alpha1.EtcdCluster, b *v1alpha1.EtcdBackup) bool {
	spec, store := cluster.Spec.Backup, b.Status.Store
	return spec == nil || store == nil || reflect.DeepEqual(&spec.Store, store) || jobs.SameStore(&spec.Store, store)
}

// IsBad reports whether a backup is known to be corrupt, or to be from a member whose data had diverged.
func IsBad(b *v1alpha1.EtcdBackup) bool {
	reason := Conditions(b).Verified.Reason
	return reason == v1alpha1.ReasonContentDiffers || reason == v1alpha1.ReasonMemberWasWrong
}

// Timeline returns what the cluster's store should record about its data.
func Timeline(cluster *v1alpha1.EtcdCluster, backups []v1alpha1.EtcdBackup) task.Timeline {
	t := task.Timeline{Origin: Origin(cluster), Required: lifecycle.Of(cluster).RestoredInPlace(), Restored: lifecycle.Of(cluster).RestoredRevision()}
	for i := range backups {
		switch b := &backups[i]; {
		case !InOwnStore(cluster, b):
			t.Required = t.Required || canBeRestored(b) && b.Status.ClusterID == cluster.Status.ClusterID
		case IsBad(b):
			t.Bad = append(t.Bad, b.Status.Path)
		}
	}
	t.Required = t.Required || cluster.Status.Archive != nil && cluster.Status.Archive.Store != "" && ArchiveProgress(cluster) == nil
	slices.Sort(t.Bad)
	return t
}

// TimelineID identifies the store of a cluster and its current data. status.recovery has it once the store has recorded that.
func TimelineID(cluster *v1alpha1.EtcdCluster) string {
	if cluster.Spec.Backup == nil {
		return ""
	}
	return naming.Hash([]any{jobs.StoreID(&cluster.Spec.Backup.Store), Origin(cluster), lifecycle.Of(cluster).RestoredRevision()})
}

// Unrecorded reports whether the store does not know yet that the cluster's data was replaced.
func Unrecorded(cluster *v1alpha1.EtcdCluster) bool {
	life := lifecycle.Of(cluster)
	return cluster.Spec.Backup != nil && life.RestoredInPlace() && life.Recovery().Timeline != TimelineID(cluster)
}

// BackupAfterLoss returns the one of these backups that a total loss would bring back, or nil if it would bring back none, or
// replaced data. It applies the recovery's rule to what the EtcdBackups say about the store.
func BackupAfterLoss(cluster *v1alpha1.EtcdCluster, backups []v1alpha1.EtcdBackup) *v1alpha1.EtcdBackup {
	if cluster.Spec.Backup == nil {
		return LatestBackup(cluster, backups)
	}
	var usable []*v1alpha1.EtcdBackup
	for i := range backups {
		if b := &backups[i]; canBeRestored(b) && !IsBad(b) && InOwnStore(cluster, b) {
			usable = append(usable, b)
		}
	}
	slices.SortFunc(usable, compareCompletion)
	own := lifecycle.Of(cluster).InStore(string(cluster.UID))
	found := []task.Found{{Timeline: &task.Timeline{Of: own, Origin: Origin(cluster)}}}
	if Unrecorded(cluster) {
		found = nil
	}
	for _, b := range usable {
		found = append(found, task.Found{Backup: &task.FoundBackup{
			Path: b.Status.Path, Imported: b.Spec.Source != nil || b.Spec.Snapshot != nil,
			Stored: task.Stored{Ended: b.Status.CompletedAt.Time, ClusterID: b.Status.ClusterID, Revision: b.Status.Revision},
		}})
	}
	c := lineage.Find(lineage.Clusters(found), own)
	i := slices.IndexFunc(usable, func(b *v1alpha1.EtcdBackup) bool { return b.Status.Path == c.Backup.Path })
	if i < 0 || c.Replaced || c.Backup.Imported && c.Backup.Path != Origin(cluster).Path || Unrecorded(cluster) && !takenSinceRestore(cluster, usable[i]) {
		return nil
	}
	return usable[i]
}

// takenSinceRestore reports whether a backup is newer than the last restore or rollback, which have bumped the revision.
func takenSinceRestore(cluster *v1alpha1.EtcdCluster, b *v1alpha1.EtcdBackup) bool {
	return b.Status.ClusterID == cluster.Status.ClusterID && b.Status.Revision >= lifecycle.Of(cluster).RestoredRevision()
}

// RecoveryPoint returns the time before which no write would be lost in a total loss, or nil. It counts only verified backups and
// confirmed archive data. backup is nil if the time is the archive's.
func RecoveryPoint(cluster *v1alpha1.EtcdCluster, backups []v1alpha1.EtcdBackup) (point *metav1.Time, backup *v1alpha1.EtcdBackup) {
	if KeyUnusable(cluster) {
		return nil, nil
	}
	if backup = BackupAfterLoss(cluster, TriedBackups(cluster, backups)); backup != nil && predatesDowngrade(cluster, backup) {
		backup = nil
	}
	if backup != nil {
		// A backup lacks the writes during its upload. An adopted one has started after its completion.
		if point = backup.Status.CompletedAt; backup.Status.StartedAt.Before(point) {
			point = backup.Status.StartedAt
		}
	}
	progress := ArchiveProgress(cluster)
	// After a rollback, the progress may be from before the restore.
	stale := progress == nil || Unrecorded(cluster) && progress.Revision < lifecycle.Of(cluster).RestoredRevision()
	if !stale && (point == nil || point.Before(progress.CompleteUntil)) {
		return progress.CompleteUntil, nil
	}
	return point, backup
}

// KeyUnusable reports whether the cluster's identitySecret is known not to decrypt its backups.
func KeyUnusable(cluster *v1alpha1.EtcdCluster) bool {
	return meta.IsStatusConditionFalse(cluster.Status.Conditions, v1alpha1.ConditionDecryptable)
}

// WhyNoRecoveryPoint explains why [RecoveryPoint] returns nil.
func WhyNoRecoveryPoint(cluster *v1alpha1.EtcdCluster, backups []v1alpha1.EtcdBackup) string {
	switch newest := NewestBackup(cluster, TriedBackups(cluster, backups)); {
	case KeyUnusable(cluster):
		return "the private key in spec.backup.encryption.identitySecret is unusable"
	case newest == nil:
		return "there is no verified backup"
	case !InOwnStore(cluster, newest):
		return "the current store has no verified backup"
	case predatesDowngrade(cluster, newest):
		return "there is no verified backup since the downgrade"
	}
	return "there is no verified backup since the last restore or rollback"
}

// predatesDowngrade reports whether a backup is of a later minor version than both the spec and the members have. etcd 3.5 opens the data of 3.6.
func predatesDowngrade(cluster *v1alpha1.EtcdCluster, b *v1alpha1.EtcdBackup) bool {
	wanted := cluster.Spec.Version
	return state.MinorOf(wanted) != "3.5" && state.IsLaterMinor(b.Status.Version, wanted) && state.IsLaterMinor(b.Status.Version, cluster.Status.Version)
}
