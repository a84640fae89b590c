package storage

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
)

const (
	// failAnnotation, set on a PersistentVolume to "attach" or "detach", makes that operation fail until the annotation is removed.
	failAnnotation = "etcd-operator.local/fail"
	// attacherFinalizer keeps a VolumeAttachment until its volume is detached.
	attacherFinalizer = "etcd-operator.local/attacher"
)

// attacher does for diskDriver what the CSI external-attacher does: it answers the VolumeAttachments of Kubernetes' attach/detach controller.
type attacher struct{ client kubernetes.Interface }

func (a attacher) reconcile(ctx context.Context, name cache.ObjectName) error {
	attachments := a.client.StorageV1().VolumeAttachments()
	attachment, err := attachments.Get(ctx, name.Name, metav1.GetOptions{})
	if err != nil || attachment.Spec.Attacher != diskDriver || attachment.Spec.Source.PersistentVolumeName == nil {
		return ignoreNotFound(err)
	}
	volume := *attachment.Spec.Source.PersistentVolumeName
	switch {
	case attachment.DeletionTimestamp != nil:
		if err := a.try(ctx, "detach", volume); err != nil {
			return a.report(ctx, attachment, &attachment.Status.DetachError, err)
		}
		attachment.Finalizers = slices.DeleteFunc(attachment.Finalizers, func(finalizer string) bool { return finalizer == attacherFinalizer })
		_, err = attachments.Update(ctx, attachment, metav1.UpdateOptions{})
	case !slices.Contains(attachment.Finalizers, attacherFinalizer):
		attachment.Finalizers = append(attachment.Finalizers, attacherFinalizer)
		_, err = attachments.Update(ctx, attachment, metav1.UpdateOptions{})
	case !attachment.Status.Attached:
		if err := a.try(ctx, "attach", volume); err != nil {
			return a.report(ctx, attachment, &attachment.Status.AttachError, err)
		}
		attachment.Status = storagev1.VolumeAttachmentStatus{Attached: true}
		_, err = attachments.UpdateStatus(ctx, attachment, metav1.UpdateOptions{})
	}
	return ignoreNotFound(err)
}

// try returns the driver's error for an operation on a volume. A volume whose directory was deleted is a deleted disk.
func (a attacher) try(ctx context.Context, operation, name string) error {
	volume, err := a.client.CoreV1().PersistentVolumes().Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		if operation == "detach" {
			return ignoreNotFound(err)
		}
		return err
	}
	if volume.Annotations[failAnnotation] == operation {
		return status.Errorf(codes.Internal, "could not %s disk %s: it has the annotation %s", operation, name, failAnnotation)
	}
	if _, err := os.Stat(directoryOf(volume)); operation == "attach" && err != nil {
		return status.Errorf(codes.NotFound, "disk %s not found", name)
	}
	return nil
}

// report writes an error into a field of the attachment's status, and returns it so that the operation is retried.
func (a attacher) report(ctx context.Context, attachment *storagev1.VolumeAttachment, field **storagev1.VolumeError, failure error) error {
	if *field != nil && (*field).Message == failure.Error() {
		return failure
	}
	*field = &storagev1.VolumeError{Time: metav1.Now(), Message: failure.Error()}
	if _, err := a.client.StorageV1().VolumeAttachments().UpdateStatus(ctx, attachment, metav1.UpdateOptions{}); err != nil {
		return errors.Join(failure, fmt.Errorf("reporting the error: %w", err))
	}
	return failure
}

func ignoreNotFound(err error) error {
	if apierrors.IsNotFound(err) {
		return nil
	}
	return err
}
