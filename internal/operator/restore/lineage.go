package restore

import (
	"cmp"
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Lineage returns status.lineage. Until the cluster controller has recorded that, it follows from the data that the
// cluster has or awaits: from its store, on its PVCs, or from spec.bootstrap.
func (r *Reader) Lineage(ctx context.Context, c resources.Cluster) (v1alpha1.Lineage, error) {
	if c.Status.Lineage != "" {
		return c.Status.Lineage, nil
	}
	life := c.Lifecycle()
	pvcs, err := inventory.Claims(ctx, r.Cache, c)
	if err != nil {
		return "", err
	}
	recovers := life.Recovery().InitialData == v1alpha1.InitialDataLatest
	mayRecover := life.AwaitsStore() && len(life.Recovery().Earlier) > 0
	if recovers || mayRecover || life.HasEarlierClaims(pvcs) {
		return v1alpha1.LineageContinued, nil
	}
	if life.Bootstrap() == nil {
		return v1alpha1.LineageNew, nil
	}
	backup := &v1alpha1.EtcdBackup{}
	name := client.ObjectKey{Namespace: c.Namespace, Name: life.BootstrapBackup()}
	exists, err := kube.Read(ctx, r.Live, name, backup)
	of, _ := task.AtPath(cmp.Or(backup.Status.Path, backup.Spec.Path))
	if exists && !isImport(backup) && of.Name == c.Name {
		return v1alpha1.LineageContinued, nil
	}
	return v1alpha1.LineageNew, err
}
