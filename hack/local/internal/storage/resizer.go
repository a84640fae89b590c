package storage

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
)

// provisionedByAnnotation is where Kubernetes notes which provisioner a volume came from.
const provisionedByAnnotation = "pv.kubernetes.io/provisioned-by"

// resizer expands volumes. For CSI volumes it writes the status that the CSI external-resizer
// writes, and the kubelet finishes the expansion.
type resizer struct {
	client  kubernetes.Interface
	claims  corelisters.PersistentVolumeClaimLister
	volumes *folders
}

// wantsMore says whether a bound claim asks for more than it has.
func wantsMore(claim *corev1.PersistentVolumeClaim) bool {
	if claim.Status.Phase != corev1.ClaimBound || claim.DeletionTimestamp != nil {
		return false
	}
	has, known := claim.Status.Capacity[corev1.ResourceStorage]
	return known && claim.Spec.Resources.Requests.Storage().Cmp(has) > 0
}

// resize raises the volume's capacity first and the claim's second, so that a claim never shows more than
// its volume has.
func (r resizer) resize(ctx context.Context, key cache.ObjectName) error {
	claim, err := r.claims.PersistentVolumeClaims(key.Namespace).Get(key.Name)
	if err != nil || !wantsMore(claim) || hasCondition(claim, corev1.PersistentVolumeClaimFileSystemResizePending) {
		return ignoreNotFound(err)
	}
	volume, err := r.client.CoreV1().PersistentVolumes().Get(ctx, claim.Spec.VolumeName, metav1.GetOptions{})
	if err != nil || volume.Annotations[provisionedByAnnotation] != ProvisionerName {
		return err
	}
	claim = claim.DeepCopy()
	wanted := claim.Spec.Resources.Requests[corev1.ResourceStorage]
	if volume.Spec.CSI != nil && volume.Spec.CSI.VolumeAttributes[parameterExpansion] == expandDetached {
		if err := r.refuseWhileInUse(ctx, claim, wanted); err != nil {
			return err
		}
	}
	if volume.Spec.Capacity.Storage().Cmp(wanted) < 0 {
		volume.Spec.Capacity[corev1.ResourceStorage] = wanted
		if _, err := r.client.CoreV1().PersistentVolumes().Update(ctx, volume, metav1.UpdateOptions{}); err != nil {
			return fmt.Errorf("raising the capacity of volume %s to %s: %w", volume.Name, wanted.String(), err)
		}
	}
	if volume.Spec.CSI != nil {
		return r.report(ctx, claim, wanted, corev1.PersistentVolumeClaimNodeResizePending,
			corev1.PersistentVolumeClaimFileSystemResizePending, "Waiting for user to (re-)start a pod to finish file system resize of volume on node.")
	}
	if err := r.volumes.expand(ctx, directoryOf(volume), wanted.Value()); err != nil {
		return err
	}
	claim.Status.Capacity[corev1.ResourceStorage], claim.Status.Conditions = wanted, nil
	_, err = r.client.CoreV1().PersistentVolumeClaims(key.Namespace).UpdateStatus(ctx, claim, metav1.UpdateOptions{})
	return err
}

// refuseWhileInUse reports and returns the driver's error while a pod uses a PVC.
func (r resizer) refuseWhileInUse(ctx context.Context, claim *corev1.PersistentVolumeClaim, wanted resource.Quantity) error {
	pods, err := r.client.CoreV1().Pods(claim.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("listing the pods of namespace %s: %w", claim.Namespace, err)
	}
	inUse := slices.ContainsFunc(pods.Items, func(pod corev1.Pod) bool {
		return pod.Status.Phase != corev1.PodSucceeded && pod.Status.Phase != corev1.PodFailed && slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
			return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim.Name
		})
	})
	if !inUse {
		return nil
	}
	refusal := status.Error(codes.FailedPrecondition, "the disk cannot be expanded while it is attached")
	return errors.Join(refusal, r.report(ctx, claim, wanted, corev1.PersistentVolumeClaimControllerResizeInProgress,
		corev1.PersistentVolumeClaimControllerResizeError, "failed to expand pvc with "+refusal.Error()))
}

// report records the step of an expansion on a PVC, and adds a condition.
func (r resizer) report(
	ctx context.Context, claim *corev1.PersistentVolumeClaim, wanted resource.Quantity,
	step corev1.ClaimResourceStatus, condition corev1.PersistentVolumeClaimConditionType, message string,
) error {
	if hasCondition(claim, condition) {
		return nil
	}
	claim.Status.AllocatedResources = corev1.ResourceList{corev1.ResourceStorage: wanted}
	claim.Status.AllocatedResourceStatuses = map[corev1.ResourceName]corev1.ClaimResourceStatus{corev1.ResourceStorage: step}
	claim.Status.Conditions = append(claim.Status.Conditions,
		corev1.PersistentVolumeClaimCondition{Type: condition, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now(), Message: message})
	_, err := r.client.CoreV1().PersistentVolumeClaims(claim.Namespace).UpdateStatus(ctx, claim, metav1.UpdateOptions{})
	return err
}

func hasCondition(claim *corev1.PersistentVolumeClaim, kind corev1.PersistentVolumeClaimConditionType) bool {
	return slices.ContainsFunc(claim.Status.Conditions, func(c corev1.PersistentVolumeClaimCondition) bool { return c.Type == kind })
}
