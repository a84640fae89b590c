package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// ExitKilled is the exit code after SIGKILL.
const ExitKilled = 137

// WhyKilled explains [ExitKilled] of a process that [Client.Exec] ran in a temporary pod. Unless the pod was stopped,
// the cause is memory. The pod's status cannot confirm that: it lags, and with cgroup v1 the container survives.
func (k *Client) WhyKilled(ctx context.Context, name, container string) error {
	pod, err := k.WhyStopped(ctx, name)
	return cmp.Or(err, outOfMemory(pod, container))
}

// WhyStopped returns a temporary pod, and an error if the command or the pod was stopped. That explains any failure of the process in it.
func (k *Client) WhyStopped(ctx context.Context, name string) (*corev1.Pod, error) {
	pod := &corev1.Pod{}
	err := k.Get(ctx, client.ObjectKey{Namespace: k.Namespace, Name: name}, pod)
	pod.Namespace, pod.Name = k.Namespace, name
	disrupted := slices.IndexFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.DisruptionTarget && c.Status == corev1.ConditionTrue
	})
	switch {
	case ctx.Err() != nil:
		return pod, context.Cause(ctx)
	case disrupted >= 0:
		return pod, Unknown(fmt.Errorf("pod %s/%s was evicted: %s", k.Namespace, name, pod.Status.Conditions[disrupted].Message))
	case apierrors.IsNotFound(err) || pod.DeletionTimestamp != nil:
		return pod, Unknown(fmt.Errorf("pod %s/%s was deleted while the command ran; retry", k.Namespace, name))
	case pod.Status.Reason != "":
		return pod, podFailed(pod)
	}
	return pod, nil
}

func podFailed(pod *corev1.Pod) error {
	cause := strings.TrimSuffix(pod.Status.Reason+": "+pod.Status.Message, ": ")
	return fmt.Errorf("pod %s/%s failed: %s", pod.Namespace, pod.Name, cause)
}

// checkOOMKilled returns an error if a container was killed for lack of memory, also while runc started it.
func checkOOMKilled(pod *corev1.Pod, status *corev1.ContainerStatus) error {
	ended := status.State.Terminated
	if ended == nil || ended.ExitCode == 0 {
		return nil
	}
	if ended.Reason == "OOMKilled" || ended.Reason == "StartError" && strings.Contains(ended.Message, "OOM-killed") {
		return outOfMemory(pod, status.Name)
	}
	return nil
}

func outOfMemory(pod *corev1.Pod, container string) error {
	for _, c := range pod.Spec.Containers {
		if limit := c.Resources.Limits.Memory(); c.Name == container && !limit.IsZero() {
			return fmt.Errorf("pod %s/%s was killed at its memory limit of %s; raise it, as with --limits memory=%s",
				pod.Namespace, pod.Name, limit, resource.NewQuantity(max(2*limit.Value(), 256<<20), resource.BinarySI))
		}
	}
	return fmt.Errorf("pod %s/%s was killed for lack of memory; give it more with --requests and --limits, such as memory=1Gi",
		pod.Namespace, pod.Name)
}
