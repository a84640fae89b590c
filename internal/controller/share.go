package controller

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
)

// reasonOtherOperator is that of the event on an EtcdCluster that this operator leaves to another one.
const reasonOtherOperator state.Reason = "LeftToOtherOperator"

// readOwn reads the object that a round is about. Every loop begins with it. In the namespace of another operator it finds nothing, so the loop forgets the object
// and its metrics, and writes nothing: two operators would each undo what only the other one wants.
func (r *Reconciler) readOwn(ctx context.Context, from client.Reader, name client.ObjectKey, into client.Object) (found bool, err error) {
	if other, err := r.Observer.OtherOperator(ctx, name.Namespace); other != "" || err != nil {
		return false, err
	}
	return observe.Read(ctx, from, name, into)
}

// sayOtherOperator makes a round that says why this operator leaves a cluster alone, if it does. The other operator may be gone, and people would wait in vain.
func (r *Reconciler) sayOtherOperator(ctx context.Context, name client.ObjectKey) (*Round, error) {
	other, err := r.Observer.OtherOperator(ctx, name.Namespace)
	if other == "" || err != nil {
		return &Round{}, err
	}
	cluster := &v1alpha1.EtcdCluster{}
	if found, err := observe.Read(ctx, r.Client, name, cluster); !found || err != nil {
		return &Round{}, err
	}
	message := fmt.Sprintf("ConfigMap %s/%s gives this namespace to the operator in namespace %s, so no other operator works here; if that one is gone, delete the ConfigMap",
		name.Namespace, observe.ShareConfigMap, other)
	return &Round{Object: cluster, Events: []state.Event{{Reason: reasonOtherOperator, Message: message}}}, nil
}

// watchShares starts a round of each object of a kind in a namespace when that is given to an operator, or taken from it.
func watchShares(b *builder.Builder, from client.Reader, kind client.ObjectList) {
	b.Watches(&corev1.ConfigMap{}, handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, share client.Object) (requests []reconcile.Request) {
		if share.GetName() != observe.ShareConfigMap {
			return nil
		}
		all, _ := kind.DeepCopyObject().(client.ObjectList)
		err := from.List(ctx, all, client.InNamespace(share.GetNamespace()))
		if err == nil {
			err = meta.EachListItem(all, func(item runtime.Object) error {
				object, _ := item.(client.Object)
				requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(object)})
				return nil
			})
		}
		if err != nil {
			log.FromContext(ctx).Error(err, "the objects of a namespace that has changed its operator could not be listed", "namespace", share.GetNamespace())
		}
		return requests
	}))
}
