package storage

import (
	"context"
	"fmt"
	"time"

	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/klog/v2"
)

// reconcileEach calls reconcile for each object of an informer that is added or changed, until the context ends. Errors are retried within five seconds.
func reconcileEach(ctx context.Context, informer cache.SharedIndexInformer, reconcile func(context.Context, cache.ObjectName) error) error {
	queue := workqueue.NewTypedRateLimitingQueue(workqueue.NewTypedItemExponentialFailureRateLimiter[cache.ObjectName](50*time.Millisecond, 5*time.Second))
	enqueue := func(object any) {
		if name, err := cache.ObjectToName(object); err == nil {
			queue.Add(name)
		}
	}
	if _, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{AddFunc: enqueue, UpdateFunc: func(_, changed any) { enqueue(changed) }}); err != nil {
		return fmt.Errorf("adding an event handler: %w", err)
	}
	context.AfterFunc(ctx, queue.ShutDown)
	go func() {
		for name, ended := queue.Get(); !ended; name, ended = queue.Get() {
			if err := reconcile(ctx, name); err != nil {
				klog.FromContext(ctx).Error(err, "Reconcile failed, retrying", "object", name)
				queue.AddRateLimited(name)
			} else {
				queue.Forget(name)
			}
			queue.Done(name)
		}
	}()
	return nil
}
