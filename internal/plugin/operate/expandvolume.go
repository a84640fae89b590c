package operate

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// move recreates a PVC with its data. The name of a StatefulSet's PVC is fixed, so the data passes through a temporary one.
func (e expansion) move(ctx context.Context, original *corev1.PersistentVolumeClaim) error {
	set, err := e.stop(ctx, original.Labels[v1alpha1.LabelMember])
	if err != nil {
		return err
	}
	larger := e.enlarged(original)
	manifest, err := json.Marshal(original)
	if err != nil {
		return err
	}
	temporary := &corev1.PersistentVolumeClaim{Spec: *larger.Spec.DeepCopy(), ObjectMeta: metav1.ObjectMeta{
		Namespace: e.Namespace, Name: original.Name + copySuffix, Annotations: map[string]string{annotationCopyOf: string(manifest)},
		Labels: naming.Of(e.cluster).Selector(), // The operator reports it in the status.
	}}
	live := &corev1.PersistentVolumeClaim{}
	if err := client.IgnoreNotFound(e.Get(ctx, client.ObjectKeyFromObject(original), live)); err != nil {
		return err
	}
	if live.UID == original.UID {
		if live.DeletionTimestamp == nil && !e.isSmall(live) { // The user has reverted the size.
			return cmp.Or(e.removeJob(ctx, set), client.IgnoreNotFound(e.Delete(ctx, temporary)))
		}
		if err := e.evacuate(ctx, set, live, temporary); err != nil {
			return err
		}
	}
	if err := e.copyVolume(ctx, set, "copy-back", temporary.Name, larger); err != nil {
		return err
	}
	return e.Delete(ctx, temporary)
}

// evacuate copies a PVC, and deletes it unless its member could have run in the meantime.
func (e expansion) evacuate(ctx context.Context, set *appsv1.StatefulSet, pvc, temporary *corev1.PersistentVolumeClaim) error {
	if pvc.DeletionTimestamp == nil {
		if err := e.copyVolume(ctx, set, "copy", pvc.Name, temporary); err != nil {
			return err
		}
		now := &appsv1.StatefulSet{}
		if err := e.Get(ctx, client.ObjectKeyFromObject(set), now); err != nil || now.Generation != set.Generation {
			return cmp.Or(err, errors.New("its member was started during the copy; suspend the tool that reverts spec.paused"))
		}
		if err := e.Delete(ctx, pvc, client.Preconditions{UID: &pvc.UID}); err != nil {
			return err
		}
	}
	return e.awaitDeletion(ctx, pvc.Name, &corev1.PersistentVolumeClaim{})
}

// stop scales a member's StatefulSet to zero. The operator starts it again when the cluster is resumed.
func (e expansion) stop(ctx context.Context, member string) (*appsv1.StatefulSet, error) {
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: member}}
	if err := e.Patch(ctx, set, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"replicas":0}}`))); err != nil {
		return nil, err
	}
	return set, e.awaitDeletion(ctx, naming.PodName(member), &corev1.Pod{})
}

func (e expansion) awaitDeletion(ctx context.Context, name string, object client.Object) error {
	return await(ctx, "the deletion of "+name, func(ctx context.Context) (bool, error) {
		err := e.Get(ctx, client.ObjectKey{Namespace: e.Namespace, Name: name}, object)
		return apierrors.IsNotFound(err), client.IgnoreNotFound(err)
	})
}

// enlarged returns an unbound PVC like the original, with the size in the spec.
func (e expansion) enlarged(original *corev1.PersistentVolumeClaim) *corev1.PersistentVolumeClaim {
	size := e.sizeOf(original.Name)
	annotations := naming.Overlay(maps.Clone(original.Annotations), map[string]string{naming.AnnotationAskedSize: size.String()})
	maps.DeleteFunc(annotations, func(key, _ string) bool { return strings.Contains(key, ".kubernetes.io/") })
	class := original.Spec.StorageClassName
	if wanted := e.classOf(original.Name); wanted != nil && *wanted != annotations[naming.AnnotationAskedClass] {
		class, annotations[naming.AnnotationAskedClass] = wanted, *wanted
	}
	return &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: e.Namespace, Name: original.Name, Labels: original.Labels, Annotations: annotations, OwnerReferences: original.OwnerReferences,
		},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: original.Spec.AccessModes, StorageClassName: class,
			VolumeAttributesClassName: original.Spec.VolumeAttributesClassName,
			Resources:                 corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: *size}},
		},
	}
}

// copyVolume creates the target PVC, and runs the agent with both, as the member's user. The Job has a fixed name, so that the
// copy of an interrupted run is removed first.
func (e expansion) copyVolume(ctx context.Context, set *appsv1.StatefulSet, verb, from string, to *corev1.PersistentVolumeClaim) error {
	member := set.Spec.Template.Spec
	agent := commandAgent(e.cluster, set.Name+jobSuffix)
	agent.Volumes = &jobs.MemberVolumes{Security: member.SecurityContext}
	template := agent.PodTemplate("etcd-agent")
	pod := &template.Spec
	pod.NodeSelector = member.NodeSelector // The new volume has to be where the member can run.
	copier := agent.Container(jobs.AgentContainer, e.image, task.Etcd+"/etcd-agent", verb, "/from", "/to")
	copier.SecurityContext = member.Containers[0].SecurityContext
	copier.VolumeMounts = []corev1.VolumeMount{{Name: "from", MountPath: "/from", ReadOnly: true},
		{Name: "to", MountPath: "/to"}}
	pod.Containers = []corev1.Container{copier}
	for name, pvc := range map[string]string{"from": from, "to": to.Name} {
		source := corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: pvc}}
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: name, VolumeSource: source})
	}
	job := &batchv1.Job{
		ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: agent.Owner.Name, Labels: template.Labels},
		Spec:       batchv1.JobSpec{BackoffLimit: new(int32(0)), Template: template},
	}
	if err := e.removeJob(ctx, set); err != nil {
		return err
	}
	if err := e.createPVC(ctx, to); err != nil {
		return err
	}
	if err := e.CreateJob(ctx, job); err != nil {
		return err
	}
	_, container, err := e.PodOf(ctx, job, func(s *corev1.ContainerStatus) bool { return s.State.Terminated != nil })
	if err == nil && container.State.Terminated.ExitCode != 0 {
		err = fmt.Errorf("the copy failed with exit code %d: %s", container.State.Terminated.ExitCode, container.State.Terminated.Message)
	}
	return cmp.Or(err, e.removeJob(ctx, set))
}

const jobSuffix = "-expand"

func (e expansion) removeJob(ctx context.Context, set *appsv1.StatefulSet) error {
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: set.Name + jobSuffix}}
	err := e.Delete(ctx, job, client.PropagationPolicy(metav1.DeletePropagationForeground))
	return cmp.Or(client.IgnoreNotFound(err), e.awaitDeletion(ctx, job.Name, &batchv1.Job{}))
}

// createPVC replaces the PVC of an earlier run if that is still unbound, because the spec may have been corrected since.
func (e expansion) createPVC(ctx context.Context, pvc *corev1.PersistentVolumeClaim) error {
	live := &corev1.PersistentVolumeClaim{}
	switch err := e.Get(ctx, client.ObjectKeyFromObject(pvc), live); {
	case apierrors.IsNotFound(err):
		return e.Create(ctx, pvc)
	case err != nil, live.Spec.VolumeName != "":
		return err
	}
	if err := e.Delete(ctx, live, client.Preconditions{UID: &live.UID, ResourceVersion: &live.ResourceVersion}); err != nil {
		return err
	}
	if err := e.awaitDeletion(ctx, live.Name, live); err != nil {
		return err
	}
	return e.Create(ctx, pvc)
}
