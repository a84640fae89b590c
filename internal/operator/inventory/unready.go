package inventory

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// whyUnready returns what keeps a pod from being ready whose etcd container is. A failed container comes first.
func whyUnready(pod *corev1.Pod) (unready state.Unready) {
	commands := kubectl.Namespace(pod.Namespace)
	statuses := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	for i := range statuses {
		status := &statuses[i]
		if status.Ready || unready.Failed || isPlainInitContainer(pod, status.Name) {
			continue
		}
		switch {
		case !kube.WaitingProblem(pod.Name, status).IsZero():
			unready.Failed = true
			unready.Cause = fmt.Sprintf("container %s cannot start. Run: %s", status.Name, commands.DescribePod(pod.Name))
		case status.State.Running == nil && status.RestartCount > 0:
			unready.Failed = true
			unready.Cause = fmt.Sprintf("container %s keeps exiting. Run: %s", status.Name, commands.Logs(pod.Name, status.Name))
		case unready.Cause == "":
			unready.Cause = fmt.Sprintf("container %s is not ready. Run: %s", status.Name, commands.DescribePod(pod.Name))
		}
	}
	passed := map[corev1.PodConditionType]bool{}
	for _, c := range pod.Status.Conditions {
		passed[c.Type] = c.Status == corev1.ConditionTrue
		if (c.Type == corev1.PodReady || c.Type == corev1.ContainersReady) && c.LastTransitionTime.After(unready.Since) {
			unready.Since = c.LastTransitionTime.Time
		}
	}
	for _, gate := range pod.Spec.ReadinessGates {
		if !passed[gate.ConditionType] {
			unready.Cause = cmp.Or(unready.Cause,
				fmt.Sprintf("readiness gate %s is not True. Check the controller that sets it", gate.ConditionType))
		}
	}
	return unready
}

// isPlainInitContainer reports whether a container runs to completion before etcd starts, unlike a sidecar.
func isPlainInitContainer(pod *corev1.Pod, name string) bool {
	return slices.ContainsFunc(pod.Spec.InitContainers, func(c corev1.Container) bool {
		return c.Name == name && (c.RestartPolicy == nil || *c.RestartPolicy != corev1.ContainerRestartPolicyAlways)
	})
}
