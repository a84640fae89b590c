package observe

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// explainWaitingPod finds out what a pod's container waits for. About volumes the kubelet says that in events only.
func (r *Reader) explainWaitingPod(ctx context.Context, c resources.Cluster, pod *corev1.Pod, claims []corev1.PersistentVolumeClaim, observed *state.Pod) {
	for i := range pod.Status.ContainerStatuses {
		status := &pod.Status.ContainerStatuses[i]
		waits := status.State.Waiting
		if status.Name != naming.ContainerName || waits == nil || waits.Reason != "ContainerCreating" && waits.Reason != "CreateContainerConfigError" {
			continue
		}
		if problem := r.MissingForMember(ctx, c, &pod.Spec); !problem.IsZero() {
			observed.Problem = reporting.Problem{Reason: problem.Reason, Message: fmt.Sprintf("pod %s: %s", pod.Name, problem.Message)}
		}
		// After a restart of the node its state still says how the container ended then.
		if observed.Problem.IsZero() || observed.Problem.Reason == v1alpha1.ReasonCrashLooping {
			observed.Problem = cmp.Or(r.mountProblem(ctx, pod, status, claims), observed.Problem)
		}
	}
}
