//go:build linux

package storage

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/sig-storage-lib-external-provisioner/v13/controller"
)

// Run provisions, attaches, mounts, resizes and removes volumes until the context ends. kubelets has the kubelets' root directories by node name.
func Run(ctx context.Context, kubeconfig, root string, sized bool, kubelets map[string]string) error {
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return fmt.Errorf("reading kubeconfig %q: %w", kubeconfig, err)
	}
	// A test that creates many claims at once must not wait for the default of five requests a second.
	config.QPS, config.Burst = 100, 200
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("making a client from kubeconfig %q: %w", kubeconfig, err)
	}
	factory := informers.NewSharedInformerFactory(client, 0)
	claims, volumes := factory.Core().V1().PersistentVolumeClaims(), &folders{root: root, sized: sized, client: client}
	if err := errors.Join(
		reconcileEach(ctx, claims.Informer(), resizer{client, claims.Lister(), volumes}.resize),
		reconcileEach(ctx, factory.Storage().V1().VolumeAttachments().Informer(), attacher{client}.reconcile),
		serveNodePlugins(ctx, client, volumes, kubelets),
	); err != nil {
		return err
	}
	factory.Start(ctx.Done())
	provisioner := controller.NewProvisionController(ctx, client, ProvisionerName, volumes,
		controller.LeaderElection(false),
		// The library retries after 15 s by default; a folder that could not be made is worth a sooner try.
		controller.RateLimiter(
			workqueue.NewTypedItemExponentialFailureRateLimiter[string](50*time.Millisecond, 5*time.Second)),
		controller.ExponentialBackOffOnError(true),
		controller.FailedProvisionThreshold(0),
		controller.FailedDeleteThreshold(0),
		controller.CreateProvisionedPVInterval(100*time.Millisecond),
		controller.Threadiness(8),
	)
	provisioner.Run(ctx)
	return nil
}
