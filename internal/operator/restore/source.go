package restore

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// backupToRestore is whether the backup can be restored.
func (r *Reader) backupToRestore(ctx context.Context, built *Target, observed *Observed) error {
	name := built.Spec.BackupRef.Name
	if name == "" {
		return r.ownArchive(ctx, built, observed)
	}
	backup := &v1alpha1.EtcdBackup{}
	if exists, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: built.Namespace, Name: name}, backup); err != nil {
		return err
	} else if !exists {
		observed.Backup = reporting.Problem{Reason: v1alpha1.ReasonWaiting, Message: fmt.Sprintf("EtcdBackup %s in spec.backupRef does not exist: create it, or delete this object", name)}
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
	r.checkBackup(ctx, built, observed)
	return r.oneNodeClaim(ctx, built, observed)
}

// checkBackup records why an existing EtcdBackup cannot be restored, or not yet.
func (r *Reader) checkBackup(ctx context.Context, built *Target, observed *Observed) {
	backup := built.Backup.EtcdBackup
	name, recorded := backup.Name, catalog.Conditions(backup)
	complete, verified := recorded.Complete, recorded.Verified
	available := cmp.Or(reporting.TimeOf(built.Status.AvailableAt), observed.Now)
	observed.BackupVerifying = backup.Status.Phase == v1alpha1.BackupPhaseVerifying && built.Cluster.Lifecycle().VerifiesAfterStart(backup, available, observed.Now)
	refuse := func(format string, values ...any) {
		observed.Refused = reporting.Problem{Reason: v1alpha1.ReasonRefused, Message: fmt.Sprintf("EtcdBackup %s ", name) + fmt.Sprintf(format, values...)}
	}
	switch {
	case !backup.DeletionTimestamp.IsZero():
		refuse("is being deleted: choose another one")
	case backup.Status.Phase == v1alpha1.BackupPhaseFailed:
		refuse("has failed: choose another one (%s)", complete.Message)
	case verified.Status == reporting.False && verified.Reason != v1alpha1.ReasonDataMissing: // Missing data may be back, and an archive does not need it. The agents find out.
		refuse("failed verification: choose another one (%s)", verified.Message)
		if !built.ReadsArchive() { // Else the archive may have another base.
			observed.BackupDiffers = observed.Refused.Message
		}
	case complete.Status != reporting.True:
		observed.Backup = reporting.Problem{Reason: v1alpha1.ReasonWaiting, Message: fmt.Sprintf("EtcdBackup %s is not complete: %s", name, complete.Message)}
	case backup.Status.Encryption != nil && len(built.Backup.Identities(built.Cluster)) == 0:
		refuse("is encrypted: set its spec.encryption to {recipients: [%s], identitySecret: {name: SECRET}}, where the Secret has the private key in %s, "+
			"and create another EtcdRestore", strings.Join(backup.Status.Encryption.Recipients, ", "), task.KeyIdentity)
	case built.Cluster.EtcdCluster != nil && !built.ReadsArchive() && !startsWithData(built.Version(), backup.Status.Version):
		refuse("was taken from etcd %s, whose data etcd %s cannot open: the cluster must run the same or a later minor version", backup.Status.Version, built.Version())
	case built.Spec.Latest && archiveHasMoved(built.Backup):
		refuse("is not in the store that the cluster's continuous archive now uses: choose a backup from that store, or set pointInTime")
	case losesEncryption(built, observed):
		observed.Backup = reporting.Problem{Reason: v1alpha1.ReasonWaiting, Message: fmt.Sprintf("EtcdBackup %s is encrypted, but the backups of EtcdCluster %s would not be. "+
			"To continue, set its spec.backup.encryption, or add encryption: {recipients: []} to store them unencrypted", name, built.Cluster.Name)}
	default:
		observed.MovedStoreAdvice = built.Backup.MovedStoreAdvice()
		if observed.Backup = catalog.StoreProblem(ctx, r.Reader, built.Backup, built.Identities()); !observed.Backup.IsZero() {
			observed.Backup.Message += observed.MovedStoreAdvice
		}
	}
}

// losesEncryption reports whether a restore that has not started would give encrypted data to a new or another cluster, which would back it up
// unencrypted because its spec omits the setting. A drill takes no backups.
func losesEncryption(built *Target, observed *Observed) bool {
	c, backup := built.Cluster, built.Backup
	pending := cmp.Or(observed.Recorded.Phase, v1alpha1.RestorePhasePending) == v1alpha1.RestorePhasePending
	if !pending || backup.Status.Encryption == nil || c.EtcdCluster == nil || c.Spec.Backup == nil {
		return false
	}
	// The cluster chart writes an empty list of recipients so that Helm can roll back. That is not the user's choice.
	if stated := c.Spec.Backup.Encryption; stated != nil && (len(stated.Recipients) > 0 || c.Annotations["etcd-cluster/encryption"] != "unset") {
		return false
	}
	return !naming.IsDrill(c.EtcdCluster) && (observed.Cluster.AwaitsFirstData || backup.Spec.ClusterRef.Name != c.Name)
}

// ownArchive locates the archive of the restored cluster itself. If an EtcdBackup is next to it, the agent refuses an archive that ends before that backup.
func (r *Reader) ownArchive(ctx context.Context, built *Target, observed *Observed) error {
	c := built.Cluster
	if c.EtcdCluster == nil {
		return nil
	}
	if c.Spec.Backup == nil {
		observed.Backup = reporting.Problem{Reason: v1alpha1.ReasonWaiting, Message: fmt.Sprintf(
			"EtcdCluster %s has no spec.backup, so its archive cannot be located: set spec.backup.store, or create an EtcdRestore with spec.backupRef", c.Name)}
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
	observed.Backup = catalog.StoreProblem(ctx, r.Reader, built.Backup, built.Identities())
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

// startsWithData is whether etcd of a version starts with the data of another one. Each minor knows that of all before it since 3.5 (schemaChanges in
// server/storage/schema/schema.go), and 3.5 knows that of 3.4.
func startsWithData(version, made string) bool {
	runs, errRuns := semver.NewVersion(version)
	from, errFrom := semver.NewVersion(made)
	if errRuns != nil || errFrom != nil || runs.Major() != from.Major() || runs.Minor() < from.Minor() {
		return false
	}
	return from.Minor() >= 5 || runs.Minor() == from.Minor()+1
}

// safety reads the backups that are taken before the restore and before its rollback.
func (r *Reader) safety(ctx context.Context, built Target, observed *Observed) error {
	hasStore := built.Cluster.Spec.Backup != nil || built.Backup.EtcdBackup != nil
	if hasStore && built.Status.Phase == v1alpha1.RestorePhaseRollingBack {
		if err := r.readSafety(ctx, built, built.uniqueName(task.DiscardedSuffix), &observed.Discarded); err != nil {
			return err
		}
	}
	err := r.readSafety(ctx, built, built.SafetyBackup(), &observed.Safety)
	if observed.Safety.Foreign {
		observed.Safety = restoreplan.Safety{} // An earlier EtcdRestore with this name has left that backup.
		return r.readSafety(ctx, built, built.uniqueName("-safety"), &observed.Safety)
	}
	return err
}

func (r *Reader) readSafety(ctx context.Context, built Target, name string, s *restoreplan.Safety) error {
	s.Name = name
	backup := &v1alpha1.EtcdBackup{}
	if exists, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: built.Namespace, Name: name}, backup); !exists {
		return err
	}
	complete := catalog.Conditions(backup).Complete
	s.Exists, s.Foreign, s.Message = true, backup.Annotations[naming.AnnotationSafetyFor] != string(built.UID), complete.Message
	s.Complete, s.Failed = complete.Status == reporting.True, backup.Status.Phase == v1alpha1.BackupPhaseFailed
	// The archiver stores what it has received when it is stopped. Its condition outlives it only if it was lagging.
	s.Revision, s.InSourceStore = backup.Status.Revision, backup.Spec.Store != nil
	s.Archived = built.Cluster.Archives() && reporting.ClusterCondition(built.Cluster.EtcdCluster, v1alpha1.ConditionArchived).Status != reporting.False
	s.Waits = backup.Status.Phase == v1alpha1.BackupPhasePending && complete.Reason != v1alpha1.ReasonAgentRuns
	return nil
}
