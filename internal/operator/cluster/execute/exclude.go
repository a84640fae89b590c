package execute

import (
	"context"
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// routeClients runs an action that changes the endpoints of the client Service.
func (w *Executor) routeClients(ctx context.Context, c resources.Cluster, action state.Action) error {
	switch step := action.(type) {
	case plan.ExcludeMember:
		return w.setExcluded(ctx, c, step.Member, step.PodUID, naming.ExcludedForDisk)
	case plan.DrainMember:
		if step.ToDefragment {
			return w.setExcluded(ctx, c, step.Member, step.PodUID, naming.ExcludedForDefragmentation)
		}
		return w.setExcluded(ctx, c, step.Member, step.PodUID, naming.ExcludedForRemoval)
	case plan.IncludeMember:
		return w.setExcluded(ctx, c, step.Member, step.PodUID, "")
	}
	return fmt.Errorf("unknown action %T", action)
}

// setExcluded takes the pod of a member out of the client Service, or returns it if the cause is empty.
func (w *Executor) setExcluded(ctx context.Context, c resources.Cluster, member, podUID, cause string) error {
	pod, err := w.livePod(ctx, c, member, podUID)
	if err != nil {
		return err
	}
	return w.PatchIfChanged(ctx, pod, resources.WithExclusion(pod, cause))
}
