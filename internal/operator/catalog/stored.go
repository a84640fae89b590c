package catalog

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// Stored looks up what the data of a cluster can be restored from. It reads the caches only. If they cannot be read, the status says nothing of
// backups, and members are mended all the same.
func Stored(ctx context.Context, r *kube.Reader, cluster *v1alpha1.EtcdCluster) state.Stored {
	made, err := CachedBackups(ctx, r.Cache, cluster)
	if err != nil {
		return state.Stored{}
	}
	stored := state.Stored{Known: true}
	switch archived := meta.FindStatusCondition(cluster.Status.Conditions, v1alpha1.ConditionArchived); {
	case archived == nil || archived.Reason == v1alpha1.ReasonArchiverStarts:
		if b := cluster.Spec.Backup; b != nil && b.Continuous != nil {
			return state.Stored{} // It may have archived for months, until a restore stopped the members. A backup alone would lack all since.
		}
	case archived.Reason == v1alpha1.ReasonArchiveDataMissing, ArchiveIsCorrupt(cluster):
		// Only backups can be restored.
	default:
		stored.Archived = true
		if archived.Status != metav1.ConditionTrue {
			stored.ArchiveBehindSince = archived.LastTransitionTime.Time
		}
	}
	if progress := ArchiveProgress(cluster); progress != nil && stored.Archived {
		stored.ArchiveRevision, stored.ArchiveUntil, stored.ArchiveFinal = progress.Revision, progress.CompleteUntil.Time, ObservedSinceQuorumLoss(cluster)
	}
	reaches := func(b *v1alpha1.EtcdBackup) bool {
		return stored.ArchiveReaches(ComparableRevision(cluster, b), b.Status.CompletedAt.Time)
	}
	latest := func(of []v1alpha1.EtcdBackup) *v1alpha1.EtcdBackup {
		found, beside := LatestBackup(cluster, of), BesideArchive(cluster, of)
		switch {
		case beside != nil && reaches(beside) && (found == nil || reaches(found)):
			return beside // By it the archive is found, whose latest is restored.
		case beside == nil && found != nil && reaches(found):
			return nil // It is of an earlier EtcdCluster on the same volumes. The archive has what was written since, and is not found by it.
		}
		return found
	}
	tried := TriedBackups(cluster, made)
	if found := latest(made); found != nil {
		stored.Backup, stored.BackupAt, stored.BackupRevision = found.Name, found.Status.CompletedAt.Time, ComparableRevision(cluster, found)
		stored.Verified = slices.ContainsFunc(tried, func(b v1alpha1.EtcdBackup) bool { return b.Name == found.Name })
	}
	if found := latest(tried); found != nil {
		stored.VerifiedBackup, stored.VerifiedAt, stored.VerifiedRevision = found.Name, found.Status.CompletedAt.Time, ComparableRevision(cluster, found)
	}
	stored.Given = Origin(cluster).Backup
	return stored
}

// ComparableRevision returns the revision of a backup, or 0 if it was taken before a restore, which renumbers revisions.
func ComparableRevision(cluster *v1alpha1.EtcdCluster, b *v1alpha1.EtcdBackup) int64 {
	if b.Status.ClusterID != cluster.Status.ClusterID {
		return 0
	}
	return b.Status.Revision
}

// CachedBackups returns the EtcdBackups of a cluster, and the one that it was restored from. The caller must not modify them.
func CachedBackups(ctx context.Context, cache client.Reader, cluster *v1alpha1.EtcdCluster) ([]v1alpha1.EtcdBackup, error) {
	all, err := kube.Backups(ctx, cache, cluster.Namespace, kube.BackupsByCluster, cluster.Name)
	name, given := client.ObjectKey{Namespace: cluster.Namespace, Name: Origin(cluster).Backup}, v1alpha1.EtcdBackup{}
	if err != nil || name.Name == "" {
		return all, err
	}
	exists, err := kube.Read(ctx, cache, name, &given)
	if exists && given.Spec.ClusterRef.Name != cluster.Name {
		all = append(all, given)
	}
	return all, err
}

// RunningBackup is the EtcdBackup that an agent is making of a cluster; empty if there is none.
func RunningBackup(ctx context.Context, r *kube.Reader, c resources.Cluster) (string, error) {
	running, err := kube.Backups(ctx, r.Cache, c.Namespace, kube.BackupsByPhase, string(v1alpha1.BackupPhaseRunning))
	for i := range running {
		if b := &running[i]; b.Spec.ClusterRef.Name == c.Name && b.Spec.Source == nil {
			return b.Name, nil
		}
	}
	return "", err
}
