package execute

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// updateMetadata gives a pod, PVC or Secret the labels and annotations of the spec. live is an empty object of its kind.
func (w *Executor) updateMetadata(ctx context.Context, c resources.Cluster, name string, live client.Object) error {
	if exists, err := kube.Read(ctx, w.Live, client.ObjectKey{Namespace: c.Namespace, Name: name}, live); !exists {
		return err
	}
	changed := observe.UpdatedMetadata(c, live)
	if changed == nil {
		return nil
	}
	return w.PatchIfChanged(ctx, live, changed)
}
