package backup

import (
	"context"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// correctionPoll is how often a schedule whose last backup has failed is reconciled. The operator may not watch the store's Secrets.
const correctionPoll = time.Minute

// storeSettings returns a hash of everything that a user edits to correct a failed backup. It has the versions of the Secrets, not their content.
func (r *ScheduleReconciler) storeSettings(ctx context.Context, cluster *v1alpha1.EtcdCluster) (string, error) {
	spec, store := cluster.Spec.Backup, jobs.StoreOf(cluster.Spec.Backup.Store)
	settings := []any{spec.Store, spec.Agent, spec.Encryption}
	for _, name := range []string{store.Credentials, store.CA} {
		if name == "" {
			continue
		}
		secret, err := r.Reader.Secret(ctx, resources.Cluster{EtcdCluster: cluster}, name)
		if err != nil {
			return "", err
		}
		if secret != nil {
			settings = append(settings, secret.UID, secret.ResourceVersion)
		}
	}
	return naming.Hash(settings), nil
}

// markCorrected marks the last backup as outdated if it has failed, and the settings have changed or the archiver has reached the store since. It reports
// whether that backup has failed. Each correction starts one backup.
func (r *ScheduleReconciler) markCorrected(ctx context.Context, o *schedule.Observation, cluster *v1alpha1.EtcdCluster, made []v1alpha1.EtcdBackup) bool {
	last := -1
	for i, b := range o.Backups {
		if !b.Deleting && (last < 0 || b.Scheduled.After(o.Backups[last].Scheduled)) {
			last = i
		}
	}
	if last < 0 || !o.Backups[last].Failed {
		return false
	}
	failed := &o.Backups[last]
	recorded, known := made[last].Annotations[naming.AnnotationStoreSettings]
	if !known || failed.Outdated != "" {
		return true
	}
	archived := reporting.ClusterCondition(cluster, v1alpha1.ConditionArchived)
	storeWorks := archived.Status == reporting.True && archived.LastTransitionTime.After(failed.Made) && !archived.LastTransitionTime.After(o.Now)
	if settings, err := r.storeSettings(ctx, cluster); storeWorks || err == nil && settings != recorded {
		failed.Outdated = schedule.Corrected
	}
	return true
}
