package reconcile

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// ReadOwn reads the object that a round is about. Every loop begins with it. In the namespace of another operator it finds nothing, so the loop forgets the object
// and its metrics, and writes nothing: two operators would each undo what only the other one wants.
func (r *Frame) ReadOwn(ctx context.Context, from client.Reader, name client.ObjectKey, into client.Object) (found bool, err error) {
	if other, err := r.Reader.OtherOperator(ctx, name.Namespace); other != "" || err != nil {
		return false, err
	}
	return kube.Read(ctx, from, name, into)
}

// SayOtherOperator makes a round that says why this operator leaves a cluster alone, if it does. The other operator may be gone, and people would wait in vain.
func (r *Frame) SayOtherOperator(ctx context.Context, name client.ObjectKey) (*Result, error) {
	other, err := r.Reader.OtherOperator(ctx, name.Namespace)
	if other == "" || err != nil {
		return &Result{}, err
	}
	cluster := &v1alpha1.EtcdCluster{}
	if found, err := kube.Read(ctx, r.Client, name, cluster); !found || err != nil {
		return &Result{}, err
	}
	message := fmt.Sprintf("ConfigMap %s/%s assigns this namespace to the operator in namespace %s, so other operators ignore it. If that operator was removed, delete the ConfigMap",
		name.Namespace, kube.ShareConfigMap, other)
	return &Result{Object: cluster, Events: []reporting.Event{{Reason: v1alpha1.ReasonLeftToOtherOperator, Message: message}}}, nil
}

// WatchShares starts a round of each object of a kind in a namespace when that is given to an operator, or taken from it.
func WatchShares(b *builder.Builder, from client.Reader, kind client.ObjectList) {
	b.Watches(&corev1.ConfigMap{}, handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, share client.Object) (requests []ctrl.Request) {
		if share.GetName() != kube.ShareConfigMap {
			return nil
		}
		all, _ := kind.DeepCopyObject().(client.ObjectList)
		err := from.List(ctx, all, client.InNamespace(share.GetNamespace()), client.UnsafeDisableDeepCopy)
		if err == nil {
			err = meta.EachListItem(all, func(item runtime.Object) error {
				object, _ := item.(client.Object)
				requests = append(requests, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(object)})
				return nil
			})
		}
		if err != nil {
			log.FromContext(ctx).Error(err, "failed to list the objects of a namespace that moved to another operator", "namespace", share.GetNamespace())
		}
		return requests
	}))
}
