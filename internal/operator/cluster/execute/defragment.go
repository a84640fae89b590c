package execute

import (
	"context"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// endDefragmentation takes the annotation off a pod for which its etcd defragments the database whenever it starts.
func (w *Executor) endDefragmentation(ctx context.Context, c resources.Cluster, step plan.EndDefragmentation) error {
	pod, err := w.livePod(ctx, c, step.Member, step.PodUID)
	if err != nil {
		return err
	}
	if _, defragments := pod.Annotations[naming.AnnotationDefragments]; !defragments {
		return nil
	}
	changed := pod.DeepCopy()
	delete(changed.Annotations, naming.AnnotationDefragments)
	return w.Patch(ctx, pod, changed)
}
