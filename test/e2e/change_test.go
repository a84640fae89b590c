//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

func objectKey(namespace, name string) client.ObjectKey {
	return client.ObjectKey{Namespace: namespace, Name: name}
}

// expectSameCluster checks that a cluster was not bootstrapped again.
func expectSameCluster(now, before *v1alpha1.EtcdCluster) {
	GinkgoHelper()
	Expect(now.Status.ClusterID).To(Equal(before.Status.ClusterID), guarantee.Marker+"this is another cluster, without the data of the earlier one")
}

// readyPods are the names of the pods of a cluster that are ready.
func readyPods(k *live.Kubernetes, cluster string) []string {
	GinkgoHelper()
	var ready []string
	for name, pod := range k.Pods(cluster) {
		if live.Ready(&pod) {
			ready = append(ready, name)
		}
	}
	return ready
}

// revertsManualChanges deletes and edits objects of the cluster, and waits until the operator has restored them.
func revertsManualChanges(k *live.Kubernetes) {
	GinkgoHelper()
	for _, kind := range []client.Object{&corev1.Service{}, &policyv1.PodDisruptionBudget{}, &appsv1.StatefulSet{}} {
		name := map[string]string{"*v1.Service": "demo-client", "*v1.PodDisruptionBudget": "demo", "*v1.StatefulSet": "demo-1"}[fmt.Sprintf("%T", kind)]
		kind.SetNamespace(k.Namespace)
		kind.SetName(name)
		k.MustDelete(kind)
		k.Eventually(fmt.Sprintf("%T %s is back", kind, name), patience, func(ctx context.Context) error {
			return k.Get(ctx, objectKey(k.Namespace, name), kind)
		})
	}
	// A selector that was changed by hand is set right.
	service := &corev1.Service{}
	k.Eventually("spoiling the client Service", patience, func(ctx context.Context) error {
		if err := k.Get(ctx, objectKey(k.Namespace, "demo-client"), service); err != nil {
			return err
		}
		service.Spec.Selector = map[string]string{"etcd.etcd.io/cluster": "other"}
		return k.Update(ctx, service)
	})
	k.Eventually("the selector is right again", patience, func(ctx context.Context) error {
		if err := k.Get(ctx, objectKey(k.Namespace, "demo-client"), service); err != nil {
			return err
		}
		if service.Spec.Selector["etcd.etcd.io/cluster"] != "demo" {
			return fmt.Errorf("it is %v", service.Spec.Selector)
		}
		return nil
	})
}

// leftOf lists what is left of a cluster.
func leftOf(ctx context.Context, k *live.Kubernetes, cluster string) ([]string, error) {
	var left []string
	for _, list := range []client.ObjectList{
		&appsv1.StatefulSetList{}, &corev1.ServiceList{}, &corev1.ConfigMapList{}, &corev1.PersistentVolumeClaimList{},
		&corev1.PodList{}, &policyv1.PodDisruptionBudgetList{}, &appsv1.ControllerRevisionList{},
	} {
		if err := k.List(ctx, list, client.InNamespace(k.Namespace)); err != nil {
			return nil, err
		}
		for _, object := range items(list) {
			if strings.Contains(object.GetName(), cluster) {
				left = append(left, fmt.Sprintf("%T %s", object, object.GetName()))
			}
		}
	}
	return left, nil
}

func waitNothingLeft(k *live.Kubernetes, cluster string) {
	GinkgoHelper()
	k.Eventually("no object is left of "+cluster, patience, func(ctx context.Context) error {
		left, err := leftOf(ctx, k, cluster)
		if err == nil && len(left) > 0 {
			err = fmt.Errorf("left are %v", left)
		}
		return err
	})
}

func items(list client.ObjectList) []client.Object {
	var objects []client.Object
	_ = meta.EachListItem(list, func(item runtime.Object) error {
		objects = append(objects, item.(client.Object))
		return nil
	})
	return objects
}
