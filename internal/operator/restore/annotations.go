package restore

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// CorrectNotes sets annotations of an EtcdCluster to what is right, unless it has changed since it was read. An empty value removes the annotation.
func (w *Executor) CorrectNotes(ctx context.Context, cluster *v1alpha1.EtcdCluster, right map[string]string) error {
	changed := cluster.DeepCopy()
	for name, value := range right {
		if metav1.SetMetaDataAnnotation(&changed.ObjectMeta, name, value); value == "" {
			delete(changed.Annotations, name)
		}
	}
	if err := w.Patch(ctx, cluster, changed); err != nil {
		return fmt.Errorf("correcting the restore annotations: %w", err)
	}
	log.FromContext(ctx).Info("corrected outdated restore annotations", "annotations", right)
	return nil
}
