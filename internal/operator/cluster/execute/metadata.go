package execute

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// updateMetadata gives a pod, PVC or Secret the labels and annotations of the spec, and marks a pod that is up to date
// as updated. live is an empty object of its kind.
func (w *Executor) updateMetadata(ctx context.Context, o observe.Observed, name string, live client.Object) error {
	c := o.Desired
	if exists, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: c.Namespace, Name: name}, live); !exists {
		return err
	}
	changed := observe.UpdatedMetadata(c, live)
	if changed == nil {
		changed, _ = live.DeepCopyObject().(client.Object)
	}
	if pod, is := changed.(*corev1.Pod); is {
		set := &appsv1.StatefulSet{}
		key := client.ObjectKey{Namespace: c.Namespace, Name: inventory.MemberOf(pod)}
		exists, err := kube.Read(ctx, w.Live, key, set)
		if err != nil {
			return err
		}
		if exists {
			observe.MarkUpdated(c, pod, set, o.Now)
		}
	}
	return w.PatchIfChanged(ctx, live, changed)
}
