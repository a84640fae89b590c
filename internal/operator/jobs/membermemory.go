package jobs

import (
	"cmp"
	"context"
	"fmt"
	"math/bits"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// MemberMemory returns the memory of a cluster's smallest member. Pods can have a lower limit than the spec, during a rollout or from a LimitRange.
func MemberMemory(ctx context.Context, reader client.Reader, c resources.Cluster) (memory task.Memory, err error) {
	var pods corev1.PodList
	if err := reader.List(ctx, &pods, client.InNamespace(c.Namespace), client.MatchingLabels(c.Names().Selector())); err != nil {
		return memory, fmt.Errorf("listing the pods of %s/%s: %w", c.Namespace, c.Name, err)
	}
	return MemoryOf(c, pods.Items), nil
}

// MemoryOf is [MemberMemory] for pods that have already been read.
func MemoryOf(c resources.Cluster, pods []corev1.Pod) (memory task.Memory) {
	add := func(container string, has *corev1.ResourceRequirements) {
		if container == naming.ContainerName && has != nil && !has.Limits.Memory().IsZero() {
			limit := max(has.Limits.Memory().Value()-c.MemorySize(), 1)
			memory.Limit = min(cmp.Or(memory.Limit, limit), limit)
		}
	}
	add(naming.ContainerName, c.Spec.PodTemplate.Spec.Resources)
	for _, pod := range pods {
		for _, container := range pod.Spec.Containers {
			add(container.Name, &container.Resources)
		}
		for _, status := range pod.Status.ContainerStatuses { // A resize may be pending.
			add(status.Name, status.Resources)
		}
	}
	memory.Request, _ = strconv.ParseInt(string(c.Spec.Config["max-request-bytes"]), 0, 64) // Unset is 0.
	if memory.Limit == 0 {
		memory.Quota = c.Settings().LargestDatabase()
	}
	return memory
}

// RoundMemory rounds the limit down to 192 MiB, 384 MiB, 768 MiB and so on, for an agent that each change would restart.
// Most limits are powers of two, which lie between these values, so a small resize in either direction changes nothing.
func RoundMemory(memory task.Memory) task.Memory {
	if third := memory.Limit / 3; third > 0 {
		memory.Limit = 3 << (bits.Len64(uint64(third)) - 1)
	}
	return memory
}
