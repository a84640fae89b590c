package kube

import (
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// stoppingGracePeriod is for how long after its grace period a pod may still be about to go: volumes are unmounted, and clocks differ.
const stoppingGracePeriod = 30 * time.Second

// Overdue is whether a pod was to have stopped by now: the API server notes when its grace period ends.
func Overdue(pod *corev1.Pod, now time.Time) bool {
	return pod.DeletionTimestamp != nil && now.After(pod.DeletionTimestamp.Add(stoppingGracePeriod))
}

// Unschedulable returns the scheduler's reason if a pod cannot be scheduled.
func Unschedulable(pod *corev1.Pod) reporting.Problem {
	for _, condition := range pod.Status.Conditions {
		if condition.Type == corev1.PodScheduled && condition.Status == corev1.ConditionFalse && condition.Reason == corev1.PodReasonUnschedulable {
			return reporting.Problem{Reason: v1alpha1.ReasonUnschedulable, Message: fmt.Sprintf("pod %s cannot be scheduled: %s", pod.Name, Shorten(condition.Message))}
		}
	}
	return reporting.Problem{}
}

// WaitingProblem says why a container has not been made.
func WaitingProblem(pod string, status *corev1.ContainerStatus) reporting.Problem {
	if waiting := status.State.Waiting; waiting != nil {
		switch waiting.Reason {
		case "ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull", "ImageInspectError", "RegistryUnavailable":
			return reporting.Problem{Reason: v1alpha1.ReasonImagePullFailed, Message: fmt.Sprintf("pod %s: image %s cannot be pulled: %s", pod, status.Image, pullMessage(waiting))}
		case "CreateContainerConfigError", "CreateContainerError", "RunContainerError":
			return reporting.Problem{Reason: v1alpha1.ReasonContainerConfigError, Message: fmt.Sprintf("pod %s: its container cannot be created: %s", pod, Shorten(waiting.Message))}
		}
	}
	return reporting.Problem{}
}

// pullMessage is the same while the kubelet alternates between trying and waiting.
func pullMessage(waiting *corev1.ContainerStateWaiting) string {
	if _, cause, ok := strings.Cut(waiting.Message, "ErrImagePull: "); ok {
		return Shorten(cause)
	}
	return Shorten(waiting.Message)
}

// MountGracePeriod is for how long a volume may fail to be mounted before that is told: it may have to be detached from another node first.
const MountGracePeriod = 10 * time.Second

// Ended is whether nothing of a pod will run any more.
func Ended(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}
