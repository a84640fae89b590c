package kube

import (
	"cmp"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// OOMKilledAt returns when a pod's etcd was killed for lack of memory, if that was the cause of its last termination.
func OOMKilledAt(pod *corev1.Pod) time.Time {
	for i := range pod.Status.ContainerStatuses {
		status := &pod.Status.ContainerStatuses[i]
		ended := cmp.Or(status.State.Terminated, status.LastTerminationState.Terminated)
		if status.Name == naming.ContainerName && ended != nil && ended.Reason == "OOMKilled" {
			return ended.FinishedAt.Time
		}
	}
	return time.Time{}
}

// ResourceFields names the fields that give a pod's etcd more of a resource. Without a limit, only the request helps. A request that equals
// the limit has to rise with it, because Kubernetes rejects a resize that changes the QoS class.
func ResourceFields(pod *corev1.Pod, name corev1.ResourceName) string {
	const path = "spec.podTemplate.spec.resources."
	var has corev1.ResourceRequirements
	for i := range pod.Spec.Containers {
		if pod.Spec.Containers[i].Name == naming.ContainerName {
			has = pod.Spec.Containers[i].Resources
		}
	}
	switch limit := has.Limits[name]; {
	case limit.IsZero():
		return path + "requests." + string(name)
	case limit.Equal(has.Requests[name]):
		return path + "limits." + string(name) + " and requests." + string(name)
	}
	return path + "limits." + string(name)
}
