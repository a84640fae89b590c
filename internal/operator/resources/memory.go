package resources

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// MemorySize returns the size in bytes of the data volume of a member that keeps its data in memory, and 0 for other members.
func (c Cluster) MemorySize() int64 {
	if c.Spec.Storage.Medium != v1alpha1.StorageMediumMemory || c.Spec.Storage.Size == nil {
		return 0
	}
	return c.Spec.Storage.Size.Value()
}

// MemorySizeOf returns the [Cluster.MemorySize] that a pod was created with.
func MemorySizeOf(pod *corev1.Pod) int64 {
	for i := range pod.Spec.Volumes {
		if volume := &pod.Spec.Volumes[i]; volume.Name == naming.DataVolume && volume.EmptyDir != nil && volume.EmptyDir.SizeLimit != nil {
			return volume.EmptyDir.SizeLimit.Value()
		}
	}
	return 0
}

// MemoryLimitOf returns the memory limit of a pod's etcd if its data is in memory, and otherwise 0.
func MemoryLimitOf(pod *corev1.Pod) int64 {
	for i := range pod.Spec.Containers {
		if container := &pod.Spec.Containers[i]; container.Name == naming.ContainerName && MemorySizeOf(pod) > 0 {
			return container.Resources.Limits.Memory().Value()
		}
	}
	return 0
}
