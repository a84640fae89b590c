package observe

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
func (o *Observer) OtherOperator(ctx context.Context, namespace string) (string, error) {
	share := &corev1.ConfigMap{}
	if _, err := Read(ctx, o.Cache, client.ObjectKey{Namespace: namespace, Name: ShareConfigMap}, share); err != nil {
		return "", err
	}
	other := share.Data[shareKey]
	if other == "" || other == o.Operator.Namespace {
		return "", nil
	}
	o.clocksOfShares.Store(namespace, &steadyClock{})
	return other, nil
}

// watchedSince is since when this operator has looked after a namespace without a jump of its clock. If it takes the namespace over from another operator, that
// time begins anew: a member that the status calls unhealthy for an hour may have served while no operator looked.
func (o *Observer) watchedSince(namespace string, now, steady time.Time) time.Time {
	known, _ := o.clocksOfShares.Load(namespace)
	if clock, is := known.(*steadyClock); is {
		return clock.steadySince(now, steady)
	}
	return o.clock.steadySince(now, steady)
}
