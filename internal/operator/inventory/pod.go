package inventory

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// ObservePod reads what there is to know about the pod of a member.
func ObservePod(pod *corev1.Pod) state.Pod {
	observed := state.Pod{
		Exists:      true,
		UID:         string(pod.UID),
		Created:     pod.CreationTimestamp.Time,
		Deleting:    pod.DeletionTimestamp != nil,
		MemberHash:  pod.Annotations[naming.AnnotationMemberHash],
		RestartHash: pod.Annotations[naming.AnnotationRestartHash],
		Problem:     PodProblem(pod),
		Resizing:    resizing(pod),
		Zone:        pod.Labels[corev1.LabelTopologyZone],
		Proxy:       peerProxy(pod),
		MemorySize:  resources.MemorySizeOf(pod),
	}
	observed.MemoryLimit, observed.CPULimit, observed.OOMKilledAt = resources.MemoryLimitOf(pod), cpuLimit(pod), kube.OOMKilledAt(pod)
	observed.CPUFields, observed.MemoryFields = kube.ResourceFields(pod, corev1.ResourceCPU), kube.ResourceFields(pod, corev1.ResourceMemory)
	observed.Start, observed.StartFixed = resources.PodStart(pod)
	cause, excluded := pod.Annotations[naming.AnnotationExcluded]
	observed.DrainedToDefragment, observed.LivenessTolerance = cause == naming.ExcludedForDefragmentation, livenessTolerance(pod)
	observed.Draining = cause == naming.ExcludedForRemoval || observed.DrainedToDefragment
	observed.Excluded = excluded && !observed.Draining
	observed.Node, observed.Unselectable = pod.Spec.NodeName, !excluded && pod.Labels[naming.LabelManagedBy] != naming.ManagedBy
	_, observed.Defragments = pod.Annotations[naming.AnnotationDefragments]
	for _, condition := range pod.Status.Conditions {
		switch condition.Type { //nolint:exhaustive // Others say nothing that decisions depend on.
		case corev1.PodReady:
			observed.Ready = condition.Status == corev1.ConditionTrue
		case corev1.PodResizePending:
			observed.ResizeRefused = condition.Status == corev1.ConditionTrue && condition.Reason == corev1.PodReasonInfeasible && !unseen(pod)
		}
	}
	for i := range pod.Status.ContainerStatuses {
		status := &pod.Status.ContainerStatuses[i]
		if status.Name == naming.ContainerName {
			if observed.Running = status.State.Running != nil; observed.Running {
				observed.RunningSince = status.State.Running.StartedAt.Time
			}
			observed.Started = status.Started != nil && *status.Started
			observed.Restarts = int(status.RestartCount)
			if status.Ready && !observed.Ready && !observed.Deleting {
				observed.Unready = whyUnready(pod)
			}
		}
	}
	return observed
}

func livenessTolerance(pod *corev1.Pod) time.Duration {
	for i := range pod.Spec.Containers {
		if container := &pod.Spec.Containers[i]; container.Name == naming.ContainerName && container.LivenessProbe != nil {
			return time.Duration(container.LivenessProbe.PeriodSeconds) * time.Duration(container.LivenessProbe.FailureThreshold) * time.Second
		}
	}
	return 0
}

// resizing says what a change of a pod's CPU and memory waits for; empty if the node puts it off or can never carry it out, which is told
// in other ways.
func resizing(pod *corev1.Pod) string {
	wait := ""
	has, known := hasResources(pod)
	switch {
	case pod.DeletionTimestamp != nil:
		return ""
	case unseen(pod) && (!known || !has):
		// Other changes of a pod count as generations, too.
		return "the kubelet has not started the resize"
	}
	for _, condition := range pod.Status.Conditions {
		switch {
		case condition.Status != corev1.ConditionTrue:
		case condition.Type == corev1.PodResizePending && (condition.Reason == corev1.PodReasonDeferred || condition.Reason == corev1.PodReasonInfeasible):
			return ""
		case condition.Type == corev1.PodResizePending, condition.Type == corev1.PodResizeInProgress:
			wait = kube.Shorten(cmp.Or(condition.Message, "the kubelet is resizing the pod"))
		}
	}
	if wait == "" && pod.Status.ObservedGeneration == 0 && known && !has {
		wait = "the kubelet has not completed the resize"
	}
	return wait
}

// unseen is whether the kubelet has not seen yet what is asked of a pod. Before Kubernetes 1.34 it does not say.
func unseen(pod *corev1.Pod) bool {
	return pod.Status.ObservedGeneration > 0 && pod.Status.ObservedGeneration < pod.Generation
}

// hasResources is whether a container has what its pod asks for, if its kubelet says that.
func hasResources(pod *corev1.Pod) (has, known bool) {
	for _, container := range pod.Spec.Containers {
		for i := range pod.Status.ContainerStatuses {
			status := &pod.Status.ContainerStatuses[i]
			if status.Name == naming.ContainerName && container.Name == status.Name && status.Resources != nil {
				return covers(status.Resources.Requests, container.Resources.Requests) && covers(status.Resources.Limits, container.Resources.Limits), true
			}
		}
	}
	return false, false
}

// covers is whether a list of resources has the CPU and memory of another one.
func covers(has, asked corev1.ResourceList) bool {
	for _, name := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
		if want, ok := asked[name]; ok && want.Cmp(has[name]) != 0 {
			return false
		}
	}
	return true
}

// PodProblem says why a pod's etcd does not run, if that would not mend itself.
func PodProblem(pod *corev1.Pod) reporting.Problem {
	if problem := kube.Unschedulable(pod); !problem.IsZero() && !lacksClaim(problem) {
		return problem
	}
	for i := range pod.Status.ContainerStatuses {
		if status := &pod.Status.ContainerStatuses[i]; status.Name == naming.ContainerName {
			if waiting := status.State.Waiting; waiting != nil && waiting.Reason == "PodInitializing" {
				return cmp.Or(initProblem(pod), containerProblem(pod, status))
			}
			return containerProblem(pod, status)
		}
	}
	return reporting.Problem{}
}

// initProblem reports an init container or sidecar that keeps etcd from starting. Its output is never taken as evidence about the member's data.
func initProblem(pod *corev1.Pod) reporting.Problem {
	for i := range pod.Status.InitContainerStatuses {
		status := &pod.Status.InitContainerStatuses[i]
		if problem := kube.WaitingProblem(pod.Name, status); !problem.IsZero() {
			return problem
		}
		ended := cmp.Or(status.State.Terminated, status.LastTerminationState.Terminated)
		if status.State.Running == nil && ended != nil && ended.ExitCode != 0 {
			return reporting.Problem{Reason: v1alpha1.ReasonContainerConfigError, Message: fmt.Sprintf(
				"pod %s: container %s exited with code %d, so etcd cannot start. Run: %s",
				pod.Name, status.Name, ended.ExitCode, kubectl.Namespace(pod.Namespace).Logs(pod.Name, status.Name))}
		}
	}
	return reporting.Problem{}
}

// lacksClaim is whether the scheduler has not seen a claim yet. The StatefulSet's controller makes it right before the pod, and makes it again if it is lost.
func lacksClaim(p reporting.Problem) bool {
	_, claim, found := strings.Cut(p.Message, `persistentvolumeclaim "`)
	return found && strings.Contains(claim, "not found")
}

// containerProblem says why etcd does not run in a pod: its container has not been made, or etcd has ended, which its last words explain.
func containerProblem(pod *corev1.Pod, status *corev1.ContainerStatus) reporting.Problem {
	if problem := kube.WaitingProblem(pod.Name, status); !problem.IsZero() {
		return problem
	}
	ended := status.State.Terminated
	if ended == nil {
		ended = status.LastTerminationState.Terminated
	}
	if status.State.Running == nil && ended != nil && (status.RestartCount > 0 || ended.ExitCode != 0) {
		if diskFull(ended.Message) {
			return reporting.Problem{Reason: v1alpha1.ReasonDiskFull, Message: fmt.Sprintf("pod %s: etcd exited because its volume is full: increase spec.storage.size, or spec.storage.wal.size for a separate WAL volume", pod.Name)}
		}
		if unknownSetting(ended.Message) {
			return reporting.Problem{Reason: v1alpha1.ReasonImageVersionDiffers, Message: fmt.Sprintf(
				"pod %s: etcd exited on an unknown flag, so the image does not contain version %s: set spec.image and spec.version to the same version",
				pod.Name, resources.VersionOf(pod.ObjectMeta, pod.Spec))}
		}
		reason := cmp.Or(dataProblem(ended.Message), v1alpha1.ReasonCrashLooping)
		return reporting.Problem{Reason: reason, Message: fmt.Sprintf("pod %s: etcd exited with code %d (%s): %s", pod.Name, ended.ExitCode, ended.Reason, whyEnded(pod, reason, ended))}
	}
	return reporting.Problem{}
}
