package execute

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// expandVolumes raises what the claims of a member ask for, and notes the size in the spec. Nothing shrinks.
func (w *Executor) expandVolumes(ctx context.Context, c resources.Cluster, step plan.ExpandVolumes) error {
	for _, volume := range step.Volumes {
		size := resource.NewQuantity(volume.WantedSize, resource.BinarySI)
		err := w.patchClaim(ctx, c, volume, func(claim *corev1.PersistentVolumeClaim) {
			if claim.Spec.Resources.Requests.Storage().Cmp(*size) < 0 {
				claim.Spec.Resources.Requests[corev1.ResourceStorage] = *size
				claim.Annotations[naming.AnnotationExpandedTo] = size.String()
			}
			if asked := c.VolumeSizeOf(claim.Name); asked != nil {
				claim.Annotations[naming.AnnotationAskedSize] = asked.String()
			}
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// resizeMember changes the CPU and memory of a member's running pod. What Kubernetes does not do in place is recorded on
// the pod: the member is then restarted instead. Once the change is accepted the pod says that it is up to date; before it is
// asked for, that it is not: should this end in between, nobody takes the pod for what it was.
func (w *Executor) resizeMember(ctx context.Context, c resources.Cluster, step plan.ResizeMember) error {
	pod, err := w.livePod(ctx, c, step.Member, step.PodUID)
	if err != nil {
		return err
	}
	name := client.ObjectKeyFromObject(pod)
	note := map[string]string{naming.AnnotationMemberHash: c.MemberHash()}
	if resized := withResources(pod, c.Resources()); !equality.Semantic.DeepEqual(pod.Spec.Containers, resized.Spec.Containers) {
		if err := w.annotate(ctx, pod, map[string]string{naming.AnnotationMemberHash: naming.Resizing}); err != nil {
			return err
		}
		resized = withResources(pod, c.Resources())
		patch := kube.MergeFrom(pod, client.MergeFromWithOptimisticLock{})
		err := w.Client.SubResource("resize").Patch(ctx, resized, patch, client.FieldOwner(naming.FieldManager))
		switch {
		case apierrors.IsInvalid(err), apierrors.IsNotFound(err), apierrors.IsMethodNotSupported(err),
			apierrors.IsForbidden(err) && !errtext.IsQuota(err.Error()):
			note = map[string]string{naming.AnnotationResizeRefused: c.MemberHash()}
		case err != nil:
			return fmt.Errorf("resizing pod %s: %w", name, err)
		default:
			pod = resized
		}
	}
	return w.annotate(ctx, pod, note)
}

// withResources is a pod whose etcd has other CPU and memory.
func withResources(pod *corev1.Pod, requirements corev1.ResourceRequirements) *corev1.Pod {
	changed := pod.DeepCopy()
	for i := range changed.Spec.Containers {
		if changed.Spec.Containers[i].Name == naming.ContainerName {
			changed.Spec.Containers[i].Resources = requirements
		}
	}
	return changed
}

// sealPod seals the pod of a member, if it is still the one that was decided about.
func (w *Executor) sealPod(ctx context.Context, c resources.Cluster, step plan.SealPod) error {
	pod, err := w.livePod(ctx, c, step.Member, step.PodUID)
	if err != nil {
		return err
	}
	switch start, fixed := resources.PodStart(pod); {
	case start == state.StartSealed:
		return nil
	case fixed || pod.DeletionTimestamp != nil:
		return &kube.StaleError{What: fmt.Sprintf("pod %s cannot be sealed", pod.Name)}
	}
	sealed := c.StartAnnotations(resources.Member{Name: step.Member, Start: state.StartSealed})
	return w.annotate(ctx, pod, sealed)
}

// livePod reads the pod of a member, if it is still the one with that UID.
func (w *Executor) livePod(ctx context.Context, c resources.Cluster, member, uid string) (*corev1.Pod, error) {
	pod := &corev1.Pod{}
	name := client.ObjectKey{Namespace: c.Namespace, Name: naming.PodName(member)}
	err := w.Live.Get(ctx, name, pod)
	switch {
	case apierrors.IsNotFound(err):
		return nil, &kube.StaleError{What: fmt.Sprintf("pod %s was deleted", name.Name)}
	case err != nil:
		return nil, fmt.Errorf("reading pod %s: %w", name, err)
	case string(pod.UID) != uid:
		return nil, &kube.StaleError{What: fmt.Sprintf("pod %s was recreated", name.Name)}
	}
	return pod, nil
}

// annotate writes annotations on a pod, if it is just as it was read, and updates pod.
func (w *Executor) annotate(ctx context.Context, pod *corev1.Pod, annotations map[string]string) error {
	before := pod.DeepCopy()
	for key, value := range annotations {
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, key, value)
	}
	return w.PatchIfChanged(ctx, before, pod)
}
