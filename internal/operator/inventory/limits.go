package inventory

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// cpuLimit returns the CPU limit of a pod's etcd, or "" if it has none.
func cpuLimit(pod *corev1.Pod) string {
	for i := range pod.Spec.Containers {
		if container := &pod.Spec.Containers[i]; container.Name == naming.ContainerName && !container.Resources.Limits.Cpu().IsZero() {
			return container.Resources.Limits.Cpu().String()
		}
	}
	return ""
}
