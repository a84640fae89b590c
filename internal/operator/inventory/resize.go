package inventory

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// ResizesTo reports whether a pod's pending resize would give etcd the wanted CPU and memory. Otherwise another tool,
// such as a VerticalPodAutoscaler, has requested it.
func ResizesTo(pod *corev1.Pod, wanted corev1.ResourceRequirements) bool {
	for i := range pod.Status.ContainerStatuses {
		status := &pod.Status.ContainerStatuses[i]
		if has := status.Resources; status.Name == naming.ContainerName && has != nil &&
			covers(has.Requests, wanted.Requests) && covers(has.Limits, wanted.Limits) {
			return false
		}
	}
	for i := range pod.Spec.Containers {
		if container := &pod.Spec.Containers[i]; container.Name == naming.ContainerName {
			return agrees(container.Resources.Requests, wanted.Requests) && agrees(container.Resources.Limits, wanted.Limits)
		}
	}
	return false
}

// agrees compares the resources that are in both lists. A LimitRange may have added others.
func agrees(requested, wanted corev1.ResourceList) bool {
	for name, want := range wanted {
		if value, set := requested[name]; set && !value.Equal(want) {
			return false
		}
	}
	return true
}

// Undersized reports whether the wanted resources raise a request or a limit of a pod's etcd, and lower none. A new limit
// lowers. Values that only the pod has are ignored, because the API server or a LimitRange may have added them.
func Undersized(pod *corev1.Pod, wanted corev1.ResourceRequirements) bool {
	i := slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == naming.ContainerName })
	if i < 0 {
		return false
	}
	has := pod.Spec.Containers[i].Resources
	var changes []int
	for name, want := range wanted.Requests {
		changes = append(changes, want.Cmp(has.Requests[name]))
	}
	for name, want := range wanted.Limits {
		limit, limited := has.Limits[name]
		if !limited {
			return false
		}
		changes = append(changes, want.Cmp(limit))
	}
	return slices.Contains(changes, 1) && !slices.Contains(changes, -1)
}
