// Command create-cluster creates an EtcdCluster with three members, waits until it is ready, and prints its endpoints.
//
//	go run ./examples/create-cluster --namespace default --name demo
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/config"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func main() {
	cluster := &v1alpha1.EtcdCluster{Spec: v1alpha1.EtcdClusterSpec{Size: new(int32(3))}}
	flag.StringVar(&cluster.Namespace, "namespace", "default", "namespace of the EtcdCluster")
	flag.StringVar(&cluster.Name, "name", "demo", "name of the EtcdCluster")
	flag.StringVar(&cluster.Spec.Version, "version", "3.6.18", "version of etcd")
	flag.Parse()
	if err := create(context.Background(), cluster); err != nil {
		log.Fatalf("EtcdCluster %s/%s: %v", cluster.Namespace, cluster.Name, err)
	}
	for _, endpoint := range cluster.Status.Endpoints {
		fmt.Println(endpoint)
	}
}

func create(ctx context.Context, cluster *v1alpha1.EtcdCluster) error {
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		return err
	}
	kubeconfig, err := config.GetConfig()
	if err != nil {
		return err
	}
	kubernetes, err := client.New(kubeconfig, client.Options{Scheme: scheme})
	if err != nil {
		return err
	}
	if err := kubernetes.Create(ctx, cluster); err != nil {
		return err
	}
	return wait.PollUntilContextTimeout(ctx, time.Second, 10*time.Minute, true, func(ctx context.Context) (bool, error) {
		if err := kubernetes.Get(ctx, client.ObjectKeyFromObject(cluster), cluster); err != nil {
			return false, err
		}
		return isReady(cluster)
	})
}

// isReady reports whether the cluster matches its current spec. It returns an error if the cluster needs manual intervention.
func isReady(cluster *v1alpha1.EtcdCluster) (bool, error) {
	ready := meta.FindStatusCondition(cluster.Status.Conditions, v1alpha1.ConditionReady)
	if ready == nil || ready.ObservedGeneration != cluster.Generation {
		return false, nil
	}
	if meta.IsStatusConditionTrue(cluster.Status.Conditions, v1alpha1.ConditionStalled) {
		return false, fmt.Errorf("%s: %s", ready.Reason, ready.Message)
	}
	return ready.Status == metav1.ConditionTrue, nil
}
