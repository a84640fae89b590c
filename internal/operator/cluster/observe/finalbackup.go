package observe

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// finalBackup reads the EtcdBackup that hibernation or a change of the minor version waits for.
func (r *Reader) finalBackup(ctx context.Context, cluster *v1alpha1.EtcdCluster) state.FinalBackup {
	spec, requested := cluster.Spec.Backup, catalog.FinalBackupRequest(cluster)
	final := state.FinalBackup{Wanted: spec != nil && spec.Schedule != "" && !spec.Suspend}
	if requested.IsZero() {
		return final
	}
	final.Name = schedule.FinalName(cluster.Name, requested)
	backup := &v1alpha1.EtcdBackup{}
	if exists, _ := kube.Read(ctx, r.Cache, client.ObjectKey{Namespace: cluster.Namespace, Name: final.Name}, backup); !exists {
		final.Problem = fmt.Sprintf("EtcdBackup %s has not been created", final.Name)
		return final
	}
	recorded := catalog.Conditions(backup)
	final.Stored, final.Failed = recorded.Complete.Status == reporting.True, backup.Status.Phase == v1alpha1.BackupPhaseFailed
	if trouble := recorded.Trouble(); !trouble.IsZero() {
		final.Problem = fmt.Sprintf("EtcdBackup %s: %s", final.Name, trouble.Message)
	}
	return final
}
