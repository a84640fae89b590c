package observe

import (
	"context"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/status"
)

// stored looks up what the data of a cluster can be restored from. It reads the caches only. If they cannot be read, the status says nothing of
// backups, and members are mended all the same.
func (o *Observer) stored(ctx context.Context, cluster *v1alpha1.EtcdCluster) state.Stored {
	var made v1alpha1.EtcdBackupList
	if err := o.Cache.List(ctx, &made, client.InNamespace(cluster.Namespace)); err != nil {
		return state.Stored{}
	}
	stored := state.Stored{Known: true}
	switch archived := meta.FindStatusCondition(cluster.Status.Conditions, status.Archived); {
	case archived == nil || archived.Reason == string(status.ReasonArchiverStarts):
		if b := cluster.Spec.Backup; b != nil && b.Continuous != nil {
			return state.Stored{} // It may have archived for months, until a restore stopped the members. A backup alone would lack all since.
		}
	case archived.Reason == string(status.ReasonArchiveDataMissing):
		// Only backups can be restored.
	default:
		stored.Archived = true
		if archived.Status != metav1.ConditionTrue {
			stored.ArchiveBehindSince = archived.LastTransitionTime.Time
		}
	}
	if progress := status.ArchiveProgress(cluster); progress != nil && stored.Archived {
		stored.ArchiveRevision, stored.ArchiveUntil, stored.ArchiveFinal = progress.Revision, progress.CompleteUntil.Time, observedSinceQuorumLoss(cluster)
	}
	reaches := func(b *v1alpha1.EtcdBackup) bool {
		return stored.ArchiveReaches(comparableRevision(cluster, b), b.Status.CompletedAt.Time)
	}
	latest := func(of []v1alpha1.EtcdBackup) *v1alpha1.EtcdBackup {
		found, beside := status.LatestBackup(cluster, of), status.BesideArchive(cluster, of)
		switch {
		case beside != nil && reaches(beside) && (found == nil || reaches(found)):
			return beside // By it the archive is found, whose latest is restored.
		case beside == nil && found != nil && reaches(found):
			return nil // It is of an earlier EtcdCluster on the same volumes. The archive has what was written since, and is not found by it.
		}
		return found
	}
	tried := status.TriedBackups(cluster, made.Items)
	if found := latest(made.Items); found != nil {
		stored.Backup, stored.BackupAt, stored.BackupRevision = found.Name, found.Status.CompletedAt.Time, comparableRevision(cluster, found)
		stored.Verified = slices.ContainsFunc(tried, func(b v1alpha1.EtcdBackup) bool { return b.Name == found.Name })
	}
	if found := latest(tried); found != nil {
		stored.VerifiedBackup, stored.VerifiedAt, stored.VerifiedRevision = found.Name, found.Status.CompletedAt.Time, comparableRevision(cluster, found)
	}
	stored.Given = render.Cluster{EtcdCluster: cluster}.Origin().Backup
	return stored
}

// comparableRevision returns the revision of a backup, or 0 if it was taken before a restore, which renumbers revisions.
func comparableRevision(cluster *v1alpha1.EtcdCluster, b *v1alpha1.EtcdBackup) int64 {
	if b.Status.ClusterID != cluster.Status.ClusterID {
		return 0
	}
	return b.Status.Revision
}

// restoresInto are the EtcdRestores into a cluster that is to help itself when it loses its majority.
func (o *Observer) restoresInto(ctx context.Context, cluster *v1alpha1.EtcdCluster) state.Restores {
	if policy := cluster.Spec.Healing.QuorumLoss; policy == "" || policy == v1alpha1.QuorumLossManual {
		return state.Restores{}
	}
	var made v1alpha1.EtcdRestoreList
	if err := o.Cache.List(ctx, &made, client.InNamespace(cluster.Namespace)); err != nil {
		return state.Restores{}
	}
	seen := state.Restores{Known: true}
	for i := range made.Items {
		r := &made.Items[i]
		if r.Spec.ClusterRef.Name != cluster.Name {
			continue
		}
		said := status.RestoreReport(r)
		one := state.RestoreSeen{
			Name: r.Name, Made: r.CreationTimestamp.Time, Over: restoreplan.Over(said.Phase), NoSurvivor: said.NoSurvivor, Message: state.Brief(said.Condition.Message),
		}
		if said.Phase == restoreplan.RolledBack && said.SafetyBackup == "" { // Else there was a majority that made it, and is back.
			one.RolledBackAt = said.CompletedAt
		}
		seen.All = append(seen.All, one)
	}
	slices.SortFunc(seen.All, func(a, b state.RestoreSeen) int { return strings.Compare(a.Name, b.Name) })
	return seen
}
