package restore

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// safety reads the backups that are taken before the restore and before its rollback.
func (r *Reader) safety(ctx context.Context, built Target, observed *Observed) (err error) {
	observed.SafetyBackups = map[string]*v1alpha1.EtcdBackup{}
	if phase := built.Status.Phase; phase == v1alpha1.RestorePhaseRollingBack || phase == v1alpha1.RestorePhaseFailed {
		observed.Discarded, err = r.readSafety(ctx, built, observed, built.uniqueName(task.DiscardedSuffix))
		if err != nil {
			return err
		}
		c := built.Cluster
		hasStore := built.Backup.EtcdBackup != nil || (c.EtcdCluster != nil && c.Spec.Backup != nil)
		if !hasStore && !observed.Discarded.Exists {
			observed.Discarded.Name = ""
		}
	}
	observed.Safety, err = r.readSafety(ctx, built, observed, built.SafetyBackup())
	if observed.Safety.Foreign { // An earlier EtcdRestore with this name has left that backup.
		observed.Safety, err = r.readSafety(ctx, built, observed, built.uniqueName("-safety"))
	}
	return err
}

func (r *Reader) readSafety(ctx context.Context, built Target, o *Observed, name string) (restoreplan.Safety, error) {
	backup := &v1alpha1.EtcdBackup{}
	key := client.ObjectKey{Namespace: built.Namespace, Name: name}
	if exists, err := kube.Read(ctx, r.Live, key, backup); !exists {
		return restoreplan.Safety{Name: name}, err
	}
	o.SafetyBackups[name] = backup
	complete := catalog.Conditions(backup).Complete
	// The archiver stores what it has received when it is stopped. Its condition outlives it only if it was lagging.
	c := built.Cluster
	archived := c.EtcdCluster != nil && c.Archives() &&
		reporting.ClusterCondition(c.EtcdCluster, v1alpha1.ConditionArchived).Status != reporting.False
	waits := backup.Status.Phase == v1alpha1.BackupPhasePending && complete.Reason != v1alpha1.ReasonAgentRuns
	return restoreplan.Safety{
		Name:          name,
		Exists:        true,
		Foreign:       backup.Annotations[naming.AnnotationSafetyFor] != string(built.UID),
		Deleting:      !backup.DeletionTimestamp.IsZero(),
		Complete:      complete.Status == reporting.True,
		Failed:        backup.Status.Phase == v1alpha1.BackupPhaseFailed,
		Waits:         waits,
		Message:       complete.Message,
		CreatedAt:     backup.CreationTimestamp.Time,
		Revision:      backup.Status.Revision,
		InSourceStore: backup.Spec.Store != nil,
		Archived:      archived,
	}, nil
}
