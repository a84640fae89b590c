package backup

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/Masterminds/semver/v3"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// authRevision returns etcd's revision of users and roles: "0" without authentication, and "" while they are being changed.
func authRevision(cluster *v1alpha1.EtcdCluster) string {
	switch auth := cluster.Status.Auth; {
	case auth == nil:
		return "0"
	case auth.Revision > 0:
		return strconv.FormatInt(auth.Revision, 10)
	}
	return ""
}

// rewroteData returns when a restore changed the data without giving it a new cluster ID: it restored keys, or was rolled back.
func rewroteData(restore *v1alpha1.EtcdRestore) (at time.Time) {
	keys, phase := restore.Spec.Keys, restore.Status.Phase
	served := restore.Status.AvailableAt != nil && phase == v1alpha1.RestorePhaseRolledBack
	if !served && (keys == nil || keys.DryRun || phase != v1alpha1.RestorePhaseCompleted && phase != v1alpha1.RestorePhaseRolledBack) {
		return at
	}
	for _, c := range restore.Status.Conditions {
		if c.LastTransitionTime.After(at) {
			at = c.LastTransitionTime.Time
		}
	}
	return at
}

// markOutdated compares the scheduled backups with the cluster as it is now.
func markOutdated(o *schedule.Observation, cluster *v1alpha1.EtcdCluster, backups []v1alpha1.EtcdBackup, restores []v1alpha1.EtcdRestore) {
	var rewritten time.Time
	for i := range restores {
		if at := rewroteData(&restores[i]); restores[i].Spec.ClusterRef.Name == cluster.Name && at.After(rewritten) && !at.After(o.Now) {
			rewritten = at
		}
	}
	for i := range backups {
		seen := &o.Backups[i]
		if seen.Outdated = outdatedCause(cluster, &backups[i]); seen.Scheduled.Before(rewritten) {
			seen.Outdated = schedule.Replaced
		}
	}
}

func outdatedCause(cluster *v1alpha1.EtcdCluster, b *v1alpha1.EtcdBackup) schedule.Cause {
	recipients := func(e *v1alpha1.BackupEncryption) []string {
		return ptr.Deref(e, v1alpha1.BackupEncryption{}).Recipients
	}
	users, recorded := b.Annotations[naming.AnnotationAuthRevision]
	switch now := cluster.Status; {
	case !catalog.InOwnStore(cluster, b):
		return schedule.OtherStore
	case b.Status.ClusterID == "" || now.ClusterID == "":
		return "" // It has not stored anything.
	case b.Status.ClusterID != now.ClusterID:
		return schedule.Replaced
	case !slices.Equal(recipients(b.Status.Encryption), recipients(cluster.Spec.Backup.Encryption)):
		return schedule.OtherRecipients
	case len(now.Members) > 0 && !slices.ContainsFunc(now.Members, func(m v1alpha1.MemberStatus) bool { return !isOlderMinor(m.Version, b.Status.Version) }):
		return schedule.NewerVersion
	case catalog.Conditions(b).Verified.Reason == v1alpha1.ReasonMemberWasWrong &&
		!slices.ContainsFunc(now.Members, func(m v1alpha1.MemberStatus) bool { return m.Name == b.Status.Member }):
		return schedule.Diverged
	case recorded && authRevision(cluster) != "" && users != authRevision(cluster):
		return schedule.OtherUsers // It comes last, because its successor may have to wait.
	}
	return ""
}

func isOlderMinor(a, b string) bool {
	first, errA := semver.NewVersion(a)
	second, errB := semver.NewVersion(b)
	return errA == nil && errB == nil && first.Minor() < second.Minor()
}

// outdatesBackups reports whether a change of the status may outdate a backup, or allow its successor to start.
func outdatesBackups(before, now *v1alpha1.EtcdCluster) bool {
	summary := func(c *v1alpha1.EtcdCluster) string {
		return fmt.Sprint(c.Status.ClusterID, c.Status.Phase, authRevision(c), canBackUp(c))
	}
	return now.Spec.Backup != nil && now.Spec.Backup.Schedule != "" && summary(before) != summary(now)
}

// canBackUp reports whether an unscheduled backup can start, and would not be outdated by the first users at once.
func canBackUp(cluster *v1alpha1.EtcdCluster) bool {
	return meta.IsStatusConditionTrue(cluster.Status.Conditions, v1alpha1.ConditionAvailable) && !ptr.Deref(cluster.Status.Auth, v1alpha1.AuthStatus{}).ClientsBlocked
}

// clusterOfRewrite enqueues the cluster whose data a restore has rewritten.
func clusterOfRewrite(_ context.Context, object client.Object) []ctrl.Request {
	restore, is := object.(*v1alpha1.EtcdRestore)
	if !is || rewroteData(restore).IsZero() {
		return nil
	}
	return []ctrl.Request{{NamespacedName: client.ObjectKey{Namespace: restore.Namespace, Name: restore.Spec.ClusterRef.Name}}}
}
