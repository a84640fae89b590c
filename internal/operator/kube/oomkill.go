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
