package backups

import (
	"context"
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// parallelDeletions is how many EtcdBackups are deleted at the same time.
const parallelDeletions = 8

// deleteObjects deletes EtcdBackups, and waits until they are gone.
func deleteObjects(ctx context.Context, k *cli.Client, objects []*v1alpha1.EtcdBackup, progress io.Writer) error {
	err := forEachObject(ctx, objects, progress, "Deleting EtcdBackups", func(object *v1alpha1.EtcdBackup) error {
		if err := client.IgnoreNotFound(deleteObject(ctx, k, object)); err != nil {
			return fmt.Errorf("deleting EtcdBackup %s: %w", object.Name, cli.OrCause(ctx, err))
		}
		return nil
	})
	if err != nil {
		return err
	}
	return forEachObject(ctx, objects, progress, "Waiting for the operator", func(object *v1alpha1.EtcdBackup) error {
		if err := awaitGone(ctx, k, object); err != nil {
			return fmt.Errorf("waiting for the operator to release EtcdBackup %s: %w", object.Name,
				cli.OrCause(ctx, err))
		}
		return nil
	})
}

// forEachObject calls do in parallel until it fails, and prints the progress every second.
func forEachObject(
	ctx context.Context, objects []*v1alpha1.EtcdBackup, progress io.Writer, activity string,
	do func(*v1alpha1.EtcdBackup) error,
) error {
	var done atomic.Int64
	result := make(chan error)
	go func() {
		group, running := errgroup.WithContext(context.WithoutCancel(ctx))
		group.SetLimit(parallelDeletions)
		for i := 0; i < len(objects) && running.Err() == nil; i++ {
			group.Go(func() error {
				defer done.Add(1)
				return do(objects[i])
			})
		}
		result <- group.Wait()
	}()
	for {
		select {
		case err := <-result:
			return err
		case <-time.After(time.Second):
			fmt.Fprintf(progress, "%s: %d of %d\n", activity, done.Load(), len(objects))
		}
	}
}

// deleteObject leaves the data of a complete backup to the command's agent. The operator would start a pod for each
// backup, as it still does for a user who may not patch EtcdBackups.
func deleteObject(ctx context.Context, k *cli.Client, object *v1alpha1.EtcdBackup) error {
	if b := (catalog.Backup{EtcdBackup: object}); b.IsStored() && !b.Keep() && b.DeletionTimestamp == nil {
		// A backup whose deletion is refused has to keep its policy.
		if err := k.Delete(ctx, object, client.DryRunAll, client.Preconditions{UID: &object.UID}); err != nil {
			return err
		}
		retained := object.DeepCopy()
		retained.Spec.DeletionPolicy = v1alpha1.BackupRetain
		if err := k.Patch(ctx, retained, client.MergeFrom(object)); err != nil && !apierrors.IsForbidden(err) {
			return err
		}
	}
	return k.Delete(ctx, object, client.Preconditions{UID: &object.UID})
}

// awaitGone waits for the finalizer, which stops the backup's agents and waits for any restore that reads it.
func awaitGone(ctx context.Context, k *cli.Client, object *v1alpha1.EtcdBackup) error {
	return wait.PollUntilContextCancel(ctx, cli.PollInterval, true, func(ctx context.Context) (bool, error) {
		live := &v1alpha1.EtcdBackup{}
		if err := k.Get(ctx, client.ObjectKeyFromObject(object), live); err != nil || live.UID != object.UID {
			return true, client.IgnoreNotFound(err)
		}
		c := cli.Condition(live.Status.Conditions, v1alpha1.ConditionComplete)
		if c.Reason == v1alpha1.ReasonDeletionFailed {
			return false, fmt.Errorf("%s: %s", c.Reason, c.Message)
		}
		return false, nil
	})
}
