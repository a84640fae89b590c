package restore

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// outdatedPVCs returns all PVCs of a member if one of them is unbound or too small, and spec.storage has changed since. It returns
// none unless all were created for the initial data of this cluster, and no member has run on them.
func outdatedPVCs(ctx context.Context, live client.Reader, c resources.Cluster, member string) ([]*corev1.PersistentVolumeClaim, error) {
	var all []*corev1.PersistentVolumeClaim
	outdated := false
	for _, volume := range []string{naming.DataVolume, naming.WALVolume} {
		pvc, err := kube.ReadPVC(ctx, live, c.Namespace, naming.ClaimName(volume, member))
		switch {
		case err != nil:
			return nil, err
		case pvc == nil:
			continue
		case pvc.Annotations[naming.AnnotationClusterID] != "", pvc.Spec.VolumeName != "" && pvc.Annotations[naming.AnnotationFoundedBy] != string(c.UID):
			return nil, nil
		}
		small := volume == naming.DataVolume && pvc.Status.Capacity.Storage().Cmp(*c.Spec.Storage.Size) < 0
		hash := pvc.Annotations[naming.AnnotationStorageHash]
		outdated = outdated || hash != "" && hash != c.StorageHash() && (small || pvc.Spec.VolumeName == "" || pvc.DeletionTimestamp != nil)
		all = append(all, pvc)
	}
	if !outdated {
		return nil, nil
	}
	return all, nil
}

func (w *Executor) deleteOutdatedPVCs(ctx context.Context, o Observed, member string) error {
	pvcs, err := outdatedPVCs(ctx, w.Live, o.Target.Cluster, member)
	for _, pvc := range pvcs {
		if err := w.DeleteUnchanged(ctx, "PVC", pvc); err != nil {
			return err
		}
	}
	return err
}

func (r *Reader) markOutdatedPVCs(ctx context.Context, c resources.Cluster, observed *Observed, member string) error {
	if !observed.Cluster.AwaitsFirstData {
		return nil
	}
	pvcs, err := outdatedPVCs(ctx, r.Live, c, member)
	known := observed.Claims[member]
	known.Outdated = len(pvcs) > 0
	observed.Claims[member] = known
	return err
}
