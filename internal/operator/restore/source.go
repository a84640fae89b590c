package restore

import (
	"cmp"
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// backupToRestore is whether the backup can be restored.
func (r *Reader) backupToRestore(ctx context.Context, built *Target, observed *Observed) error {
	name := built.Spec.BackupRef.Name
	observed.Backup = restoreplan.Backup{Name: name, ReadsArchive: built.ReadsArchive()}
	observed.Backup.Undated = built.Spec.Revision != 0 && built.Cluster.EtcdCluster != nil && built.dataTime().IsZero()
	if name == "" {
		return r.ownArchive(ctx, built, observed)
	}
	backup := &v1alpha1.EtcdBackup{}
	if exists, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: built.Namespace, Name: name}, backup); err != nil {
		return err
	} else if !exists {
		observed.Backup.Missing = true
		return nil
	}
	built.Backup = catalog.Backup{EtcdBackup: backup, Agents: r.Agents}
	own := &v1alpha1.EtcdCluster{}
	if err := r.Cache.Get(ctx, client.ObjectKey{Namespace: built.Namespace, Name: backup.Spec.ClusterRef.Name}, own); err == nil {
		built.Backup.Cluster = r.Cluster(own)
	}
	if took := backup.Status.VerificationTook; took != nil {
		observed.TrialTook = took.Duration
	}
	if observed.Cluster.QuorumLost {
		observed.Reach = restoreReach(built)
	}
	r.readBackup(ctx, built, observed)
	return r.oneNodeClaim(ctx, built, observed)
}

// readBackup adds the state of an existing EtcdBackup.
func (r *Reader) readBackup(ctx context.Context, built *Target, observed *Observed) {
	backup := built.Backup.EtcdBackup
	conditions := catalog.Conditions(backup)
	b := &observed.Backup
	b.Deleting = !backup.DeletionTimestamp.IsZero()
	b.OfOtherCluster = backup.Spec.ClusterRef.Name != built.Spec.ClusterRef.Name
	b.Failed = backup.Status.Phase == v1alpha1.BackupPhaseFailed
	b.Incomplete = conditions.Complete.Status != reporting.True
	b.Message = conditions.Complete.Message
	b.Version = backup.Status.Version
	b.ArchiveMoved = archiveHasMoved(built.Backup)

	// Missing data may have returned, and an archive does not need it. The agents find that out.
	verified := conditions.Verified
	b.VerificationFailed = verified.Status == reporting.False && verified.Reason != v1alpha1.ReasonDataMissing
	b.VerificationMessage = verified.Message
	available := cmp.Or(reporting.TimeOf(built.Status.AvailableAt), observed.Now)
	deferred := built.Cluster.Lifecycle().VerifiesAfterStart(backup, available, observed.Now)
	b.Verifying = backup.Status.Phase == v1alpha1.BackupPhaseVerifying && deferred

	if encryption := backup.Status.Encryption; encryption != nil {
		b.Encrypted = true
		b.Recipients = encryption.Recipients
		b.HasIdentity = len(built.Backup.Identities(built.Cluster)) > 0
	}
	if !b.Incomplete {
		b.MovedStoreAdvice = built.Backup.MovedStoreAdvice()
		b.StoreProblem = catalog.StoreProblem(ctx, r.Reader, built.Backup, built.Identities()).Message
	}
}

// isEncryptionUnset reports whether a cluster has a store, and the user has not chosen whether to encrypt its backups.
// The cluster chart writes an empty list of recipients so that Helm can roll back, which is not the user's choice.
func isEncryptionUnset(c resources.Cluster) bool {
	if c.Spec.Backup == nil {
		return false
	}
	stated := c.Spec.Backup.Encryption
	return stated == nil || (len(stated.Recipients) == 0 && c.Annotations["etcd-cluster/encryption"] == "unset")
}

// ownArchive locates the archive of the restored cluster itself. If an EtcdBackup is next to it, the agent refuses an archive that ends before that backup.
func (r *Reader) ownArchive(ctx context.Context, built *Target, observed *Observed) error {
	c := built.Cluster
	if c.EtcdCluster == nil {
		return nil
	}
	if c.Spec.Backup == nil {
		observed.Backup.NoStore = true
		return nil
	}
	backups, err := catalog.CachedBackups(ctx, r.Cache, c.EtcdCluster)
	if err != nil {
		return err
	}
	built.Backup = catalog.OwnArchive(c, r.Agents)
	if beside := catalog.BesideArchive(c.EtcdCluster, backups); beside != nil {
		built.Backup.Status.Path = beside.Status.Path
	}
	if observed.Cluster.QuorumLost {
		observed.Reach = restoreReach(built)
	}
	observed.Backup.StoreProblem = catalog.StoreProblem(ctx, r.Reader, built.Backup, built.Identities()).Message
	return nil
}

// restoreReach compares the revision that a restore asks for with the revisions of the members in the cluster's status.
func restoreReach(built *Target) restoreplan.Reach {
	reach := restoreplan.Reach{Revision: built.Spec.Revision}
	if !built.ReadsArchive() {
		reach.Revision = catalog.ComparableRevision(built.Cluster.EtcdCluster, built.Backup.EtcdBackup)
	}
	for _, m := range built.Cluster.Status.Members {
		if m.Revision > reach.SurvivorRevision && m.Reason != v1alpha1.ReasonClusterIDMismatch {
			reach.Survivor, reach.SurvivorRevision = m.Name, m.Revision
		}
	}
	return reach
}

// archiveHasMoved is whether the continuous archive of the cluster that a backup was made of is in another store by now. Beside the backup it ends where it moved.
func archiveHasMoved(b catalog.Backup) bool {
	c := b.Cluster.EtcdCluster
	if of, _ := task.AtPath(b.Status.Path); c == nil || of.UID != string(c.UID) || c.Spec.Backup == nil || c.Spec.Backup.Continuous == nil {
		return false
	}
	return b.Status.Store != nil && !jobs.SameStore(&c.Spec.Backup.Store, b.Status.Store)
}

// sizeVolumes looks how large volumes have to be that the restore makes: they are given the whole backup, and those that were lost may have grown.
func (r *Reader) sizeVolumes(ctx context.Context, built *Target) (err error) {
	if built.Status.Phase != v1alpha1.RestorePhaseFilling || built.Cluster.EtcdCluster == nil {
		return nil // None is made.
	}
	if backup := built.Backup.EtcdBackup; backup != nil && backup.Status.SnapshotSize != nil {
		built.Cluster.Database = backup.Status.SnapshotSize.Value()
	}
	built.Cluster.VolumeSize, err = inventory.LargestVolume(ctx, r.Reader, built.Cluster)
	return err
}

// oneNodeClaim notes whether only one node at a time can mount the store: then all new volumes are made there.
func (r *Reader) oneNodeClaim(ctx context.Context, built *Target, observed *Observed) error {
	// The EtcdRestore warns of this claim once the cluster has its first data. AwaitsFirstData is false by then, but there is still no earlier ID.
	first, store := observed.Recorded.EarlierClusterID == "", built.Backup.Store()
	if !first || store == nil || store.Volume == nil || len(observed.Cluster.Members) < 2 {
		return nil
	}
	claim, err := kube.ReadPVC(ctx, r.Live, built.Namespace, store.Volume.ClaimName)
	if claim == nil {
		return err
	}
	modes := claim.Spec.AccessModes
	if len(modes) > 0 && !slices.Contains(modes, corev1.ReadWriteMany) && !slices.Contains(modes, corev1.ReadOnlyMany) {
		observed.OneNodeClaim = claim.Name
	}
	return nil
}
