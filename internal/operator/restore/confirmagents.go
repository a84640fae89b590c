package restore

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
)

// confirmAttempts limits the ephemeral containers that a restore adds to one pod: they cannot be removed.
const confirmAttempts = 3

// confirmAgents reads the Confirm agents that run as ephemeral containers in the members' pods. A Job is used only for the volumes of a
// member that has no pod and will get none, because it was removed or the cluster hibernates.
func (r *Reader) confirmAgents(ctx context.Context, observed *Observed) error {
	c := observed.Target.Cluster
	if observed.Recorded.Phase != v1alpha1.RestorePhaseConfirming || c.EtcdCluster == nil {
		return nil
	}
	pods, err := inventory.Pods(ctx, r.Live, c)
	if err != nil {
		return err
	}
	observed.InPod = map[string]string{}
	for i, member := range observed.Recorded.Members {
		key := restoreplan.AgentKey{Kind: restoreplan.Confirm, Index: i}
		at := slices.IndexFunc(pods, func(pod corev1.Pod) bool { return inventory.IsMemberPod(c, &pod) && inventory.MemberOf(&pod) == member })
		switch job := observed.Agents[key]; {
		case at < 0 && (observed.Claims[member].LeftBehind || ptr.Deref(c.Spec.Size, 0) == 0):
		case job.IsOwn():
			// An earlier release created it, or the member has started since. Unless it already runs, it may never get the volume.
			job.Outdated = true
			observed.Agents[key] = job
		case at < 0 || pods[at].Spec.NodeName == "" || pods[at].DeletionTimestamp != nil || kube.Ended(&pods[at]):
			observed.Agents[key] = reporting.Job{Exists: true, Message: fmt.Sprintf("pod %s is not running", naming.PodName(member))}
		default:
			observed.Agents[key], observed.InPod[member] = confirmAgent(observed.Target, &pods[at])
		}
	}
	return nil
}

// confirmAgent is the state of the last attempt in a pod. If another attempt is due, the agent does not exist, and next names its container.
func confirmAgent(r Target, pod *corev1.Pod) (agent reporting.Job, next string) {
	for attempt := range confirmAttempts {
		name := r.ConfirmContainer(attempt)
		if !slices.ContainsFunc(pod.Spec.EphemeralContainers, func(c corev1.EphemeralContainer) bool { return c.Name == name }) {
			return reporting.Job{}, name
		}
		status, statuses := &corev1.ContainerStatus{}, pod.Status.EphemeralContainerStatuses
		if i := slices.IndexFunc(statuses, func(s corev1.ContainerStatus) bool { return s.Name == name }); i >= 0 {
			status = &statuses[i]
		}
		switch end := status.State.Terminated; {
		case end == nil:
			return reporting.Job{Exists: true, Running: status.State.Running != nil, Message: kube.WaitingProblem(pod.Name, status).Message}, ""
		case end.ExitCode == 0:
			return reporting.Job{Exists: true, Ended: true}, ""
		default:
			agent = reporting.Job{Exists: true, Message: jobs.WhyFailed(end)}
		}
	}
	return agent, ""
}
