package execute

import (
	"context"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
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

// defragmentMember starts a Defragment call, unless the pod was replaced or has returned to the client Service since the plan.
func (w *Executor) defragmentMember(ctx context.Context, o observe.Observed, step plan.DefragmentMember) error {
	pod, err := w.livePod(ctx, o.Desired, step.Member, step.PodUID)
	if err != nil {
		return err
	}
	if live := inventory.ObservePod(pod); live.Deleting || !live.Defragments || step.Drained && !live.Draining {
		return &kube.StaleError{What: "pod " + pod.Name + " has changed"}
	}
	return w.callMember(o, step.Member, func(address string) error {
		o.Defragmenter.Start(ctx, step.PodUID, step.Size, func(ctx context.Context) error { return w.Etcd.Defragment(ctx, address, step.Timeout) })
		return nil
	})
}
