package act

import (
	"context"
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// endDefragmentation takes the annotation off a pod for which its etcd defragments the database whenever it starts.
func (a *Actor) endDefragmentation(ctx context.Context, c render.Cluster, step plan.EndDefragmentation) error {
	pod, err := a.livePod(ctx, c, step.Member, step.PodUID)
	if err != nil {
		return err
	}
	if _, defragments := pod.Annotations[render.AnnotationDefragments]; !defragments {
		return nil
	}
	changed := pod.DeepCopy()
	delete(changed.Annotations, render.AnnotationDefragments)
	if err := a.patch(ctx, pod, changed); err != nil {
		return fmt.Errorf("ending the defragmentation at the start of pod %s/%s: %w", pod.Namespace, pod.Name, err)
	}
	return nil
}
