package restore

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reconcile"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
)

const (
	recordFieldManager = naming.FieldManager + "-restores"
	// maxRecorded is the limit of status.restores.
	maxRecorded = 200
)

// Request reads what decides whether a restore needs an approval. The cluster is the one that its plan sees.
func (r *Reader) Request(
	ctx context.Context, restore *v1alpha1.EtcdRestore, c resources.Cluster,
) (q restoreplan.Request, err error) {
	if phase := restore.Status.Phase; restoreplan.Begun(phase) || phase.Finished() {
		return q, nil
	}
	q = restoreplan.Request{Restore: restore, Cluster: c.EtcdCluster}
	if q.Cluster == nil {
		return q, nil
	}
	safety := client.ObjectKey{Namespace: restore.Namespace, Name: Target{EtcdRestore: restore}.SafetyBackup()}
	if q.HasSafetyBackup, err = kube.Read(ctx, r.Live, safety, &v1alpha1.EtcdBackup{}); err != nil {
		return q, err
	}
	lineage, err := r.Lineage(ctx, c)
	q.Continues = lineage == v1alpha1.LineageContinued
	return q, err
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
