package kube

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// ShareConfigMap is the ConfigMap that the chart makes in each of its watchNamespaces. Its key shareKey has the namespace in which that operator runs.
const (
	ShareConfigMap = "etcd-operator.etcd.etcd.io"
	shareKey       = "operatorNamespace"
)

// OtherOperator is the namespace of the operator that looks after a namespace. It is empty if the namespace is given to this operator, or to none.
func (r *Reader) OtherOperator(ctx context.Context, namespace string) (string, error) {
	share := &corev1.ConfigMap{}
	if _, err := Read(ctx, r.Cache, client.ObjectKey{Namespace: namespace, Name: ShareConfigMap}, share); err != nil {
		return "", err
	}
	other := share.Data[shareKey]
	if other == "" || other == r.Operator.Namespace {
		return "", nil
	}
	r.clocksOfShares.Store(namespace, &steadyClock{})
	return other, nil
}

// WatchedSince is since when this operator has looked after a namespace without a jump of its clock. If it takes the namespace over from another operator, that
// time begins anew: a member that the status calls unhealthy for an hour may have served while no operator looked.
func (r *Reader) WatchedSince(namespace string, now, steady time.Time) time.Time {
	known, _ := r.clocksOfShares.Load(namespace)
	if clock, is := known.(*steadyClock); is {
		return clock.steadySince(now, steady)
	}
	return r.clock.steadySince(now, steady)
}
