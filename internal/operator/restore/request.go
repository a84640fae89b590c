package restore

import (
	"cmp"
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	recordFieldManager = naming.FieldManager + "-restores"
	// maxRecorded is the limit of status.restores.
	maxRecorded = 200
)

// Request reads what decides whether a restore needs an approval. The cluster and the backup are those that its plan sees.
func (r *Reader) Request(ctx context.Context, restore *v1alpha1.EtcdRestore, c resources.Cluster, backup *v1alpha1.EtcdBackup) (q restoreplan.Request, err error) {
	if phase := restore.Status.Phase; restoreplan.Begun(phase) || phase.Finished() {
		return q, nil
	}
	if q = (restoreplan.Request{Restore: restore, Cluster: c.EtcdCluster, Backup: backup}); q.Cluster == nil {
		return q, nil
	}
	safety := client.ObjectKey{Namespace: restore.Namespace, Name: Target{EtcdRestore: restore}.SafetyBackup()}
	if q.HasSafetyBackup, err = kube.Read(ctx, r.Live, safety, &v1alpha1.EtcdBackup{}); err != nil {
		return q, err
	}
	q.Continues, err = r.continues(ctx, c)
	return q, err
}

// continues reports whether a cluster has or awaits the data of an earlier one with its name: from its store, on its PVCs,
// or from spec.bootstrap.
func (r *Reader) continues(ctx context.Context, c resources.Cluster) (bool, error) {
	life := c.Lifecycle()
	pvcs, err := inventory.Claims(ctx, r.Cache, c)
	recovers := life.Recovery().InitialData == v1alpha1.InitialDataLatest || life.AwaitsStore() && len(life.Recovery().Earlier) > 0
	if found := recovers || life.HasEarlierClaims(pvcs); found || err != nil || life.Bootstrap() == nil {
		return found, err
	}
	backup := &v1alpha1.EtcdBackup{}
	exists, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: c.Namespace, Name: life.BootstrapBackup()}, backup)
	of, _ := task.AtPath(cmp.Or(backup.Status.Path, backup.Spec.Path))
	return exists && !isImport(backup) && of.Name == c.Name, err
}

// isImport reports whether a backup has the data of an external etcd or of a file.
func isImport(backup *v1alpha1.EtcdBackup) bool {
	return backup != nil && (backup.Spec.Source != nil || backup.Spec.Snapshot != nil)
}

// recordName returns a step that adds a restore that starts or waits for an approval to status.restores of its cluster.
// It precedes all steps that change data.
func (r *Reconciler) recordName(restore *v1alpha1.EtcdRestore, status *v1alpha1.EtcdRestoreStatus) reconcile.Step {
	return func(ctx context.Context) error {
		starts := status.StartedAt != nil && (restore.Spec.Keys == nil || !restore.Spec.Keys.DryRun)
		waits := restoreplan.Report(*status).Condition().Reason == v1alpha1.ReasonAwaitingApproval
		// Git cannot have a generated name, and a copy of an approved restore has another UID.
		if !starts && !waits || restore.GenerateName != "" && (waits || lifecycle.IsApproved(restore)) {
			return nil
		}
		cluster := &v1alpha1.EtcdCluster{}
		exists, err := kube.Read(ctx, r.Reader.Cache, client.ObjectKey{Namespace: restore.Namespace, Name: restore.Spec.ClusterRef.Name}, cluster)
		if !exists || slices.Contains(cluster.Status.Restores, restore.Name) {
			return err
		}
		names := append(cluster.Status.Restores, restore.Name) //nolint:gocritic // The cluster is a copy.
		wanted := &v1alpha1.EtcdClusterStatus{Restores: names[max(0, len(names)-maxRecorded):]}
		return r.Report(ctx, &reconcile.Result{Object: cluster, Writer: recordFieldManager, Status: wanted})
	}
}
