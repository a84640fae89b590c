package jobs

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Read reads a Job of an owner. Due is whether it is about to be made, if there is none.
func Read(ctx context.Context, r *kube.Reader, name client.ObjectKey, owner types.UID, due bool) (reporting.Job, error) {
	live, err := findJob(ctx, r, name, due)
	if live == nil || err != nil {
		return reporting.Job{Namespace: name.Namespace, Name: name.Name}, err
	}
	seen := reporting.Job{
		Namespace: name.Namespace, Name: name.Name, UID: live.UID, Exists: true, Terminating: live.DeletionTimestamp != nil,
		Since: live.CreationTimestamp.Time, Hash: live.Annotations[naming.AnnotationAgentHash],
	}
	controller := metav1.GetControllerOf(live)
	ours := controller != nil && controller.UID == owner
	if !ours {
		// A Job of an earlier object of the same name is deleted with its owner.
		seen.Foreign = !naming.RefersTo(controller, "EtcdBackup", "EtcdRestore", "EtcdCluster")
		seen.Terminating = !seen.Foreign
		if seen.Foreign {
			return seen, nil
		}
	}
	for _, c := range live.Status.Conditions {
		if c.Status == corev1.ConditionTrue && (c.Type == batchv1.JobComplete || c.Type == batchv1.JobFailed) {
			seen.Ended, seen.Failed, seen.EndedAt, seen.Message = true, c.Type == batchv1.JobFailed, c.LastTransitionTime.Time, c.Message
			seen.SaidAt = seen.EndedAt
		}
	}
	var pods corev1.PodList
	// Pods of agents are in no cache: they are few, and short-lived.
	its := client.MatchingLabels{batchv1.JobNameLabel: name.Name, batchv1.ControllerUidLabel: string(live.UID)}
	if err := r.Live.List(ctx, &pods, client.InNamespace(name.Namespace), its); err != nil {
		return reporting.Job{}, fmt.Errorf("listing the pods of Job %s: %w", name, err)
	}
	if !ours {
		// Only whether it goes is of interest.
		return reporting.Job{Namespace: name.Namespace, Name: name.Name, UID: seen.UID, Exists: true, Terminating: true, LostOn: lostOn(pods.Items, r.Now())}, nil
	}
	seen.Failures = int(live.Status.Failed)
	readPods(&seen, pods.Items)
	seen.LostOn = lostOn(pods.Items, r.Now())
	if !seen.Ended && !slices.ContainsFunc(pods.Items, isActive) {
		if refused := refusedPod(ctx, r, live, seen.ChangedAt); refused != "" {
			seen.Message = refused
		}
	}
	if i := slices.IndexFunc(pods.Items, isActive); i >= 0 && !seen.Ended {
		seen.Message = cmp.Or(agentMountProblem(ctx, r, &pods.Items[i]), seen.Message)
	}
	return seen, nil
}

// lostOn is the node of a pod that was to have ended long ago. Its Job makes no other one until it has, which a node that is gone never says.
func lostOn(pods []corev1.Pod, now time.Time) string {
	if lost := LostPod(pods, now); lost != nil {
		return lost.Spec.NodeName
	}
	return ""
}

// LostPod is a pod that was to have ended long ago; nil if there is none.
func LostPod(pods []corev1.Pod, now time.Time) *corev1.Pod {
	i := slices.IndexFunc(pods, func(pod corev1.Pod) bool { return !kube.Ended(&pod) && kube.Overdue(&pod, now) })
	if i < 0 {
		return nil
	}
	return &pods[i]
}

// isActive is whether a pod runs, or is about to.
func isActive(pod corev1.Pod) bool { return !kube.Ended(&pod) && endOf(&pod) == nil }

// refusedPod is why a Job has no pod since its last one, such as a quota. Its controller says that in events only.
func refusedPod(ctx context.Context, r *kube.Reader, live *batchv1.Job, since time.Time) string {
	recent := 20 * time.Minute
	if !since.IsZero() {
		recent = min(recent, r.Now().Sub(since))
	}
	said := r.Warnings(ctx, live.Namespace, string(live.UID), "FailedCreate", recent)
	if len(said) == 0 {
		return ""
	}
	return fmt.Sprintf("Job %s cannot create a pod: %s", live.Name, errtext.WithoutPod(said[0]))
}

// agentMountProblem is why the volumes of an agent's pod cannot be attached or mounted; empty if they can. Kubernetes reports that only in
// events, which remain after the problem is solved.
func agentMountProblem(ctx context.Context, r *kube.Reader, pod *corev1.Pod) string {
	mounted := slices.ContainsFunc(slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses), func(c corev1.ContainerStatus) bool {
		return c.State.Waiting == nil || !kube.WaitingProblem(pod.Name, &c).IsZero()
	})
	if mounted || pod.Spec.NodeName == "" || r.Now().Sub(pod.CreationTimestamp.Time) < kube.MountGracePeriod {
		return ""
	}
	var events []corev1.Event
	for _, reason := range []string{"FailedAttachVolume", "FailedMount"} {
		events = append(events, r.Events(ctx, pod.Namespace, string(pod.UID), reason, corev1.EventTypeWarning, kube.WarningsLast)...)
	}
	if len(events) == 0 {
		return ""
	}
	slices.SortStableFunc(events, func(a, b corev1.Event) int { return kube.LastSeen(&b).Compare(kube.LastSeen(&a)) })
	// The kubelet's summary only says that it timed out.
	cause := slices.IndexFunc(events, func(e corev1.Event) bool { return !strings.HasPrefix(e.Message, "Unable to attach or mount volumes") })
	event := &events[max(cause, 0)]
	return fmt.Sprintf("pod %s: %s: %s", pod.Name, event.Reason, kube.Shorten(event.Message))
}

// findJob finds a Job; nil if there is none. The cache has those of agents only, and is late: whether a name is free is asked live.
func findJob(ctx context.Context, r *kube.Reader, name client.ObjectKey, due bool) (*batchv1.Job, error) {
	cached := &batchv1.Job{}
	if exists, err := kube.Read(ctx, r.Cache, name, cached); exists {
		return cached, nil
	} else if err != nil || !due {
		return nil, err
	}
	var live batchv1.JobList
	if err := r.Live.List(ctx, &live, client.InNamespace(name.Namespace), client.MatchingFields{metav1.ObjectNameField: name.Name}); err != nil {
		return nil, fmt.Errorf("reading Job %s: %w", name, err)
	}
	if len(live.Items) == 0 {
		return nil, nil
	}
	return &live.Items[0], nil
}

// readPods reads what the last pod of a Job has left, or the one that has done the task, or why none runs.
func readPods(j *reporting.Job, pods []corev1.Pod) {
	var last *corev1.Pod
	for i := range pods {
		if pod := &pods[i]; last == nil || done(pod) || !done(last) && last.CreationTimestamp.Before(&pod.CreationTimestamp) {
			last = pod
		}
		if pods[i].Status.Reason == "Evicted" {
			j.Evictions++ // A drained node gives another reason.
		}
	}
	if last == nil {
		return
	}
	j.Unstored = !slices.ContainsFunc(pods, func(pod corev1.Pod) bool {
		ended := endOf(&pod)
		return ended == nil || !task.Decode(ended.Message).Unstored
	})
	ended := endOf(last)
	if last.Status.Reason == "Evicted" && !done(last) {
		if j.ChangedAt = last.CreationTimestamp.Time; ended != nil {
			j.ChangedAt = ended.FinishedAt.Time
		}
		if !j.Ended {
			j.Message = fmt.Sprintf("pod %s was evicted and will be recreated: %s", last.Name, kube.Shorten(last.Status.Message))
		}
		return
	}
	if ended == nil {
		if !j.Ended {
			j.Node = last.Spec.NodeName
			j.Message = cmp.Or(agentProblem(last).Message, whyTriedAgain(pods, last))
		}
		began := beganAt(last)
		j.Running = !began.IsZero()
		if last.Status.Phase == corev1.PodRunning {
			j.Address, j.ChangedAt = last.Status.PodIP, began
		}
		return
	}
	readTermination(j, ended)
}

// readTermination reads the result of an agent that has exited.
func readTermination(j *reporting.Job, ended *corev1.ContainerStateTerminated) {
	j.ChangedAt = ended.FinishedAt.Time
	if j.Result = task.Decode(ended.Message); ended.ExitCode == 0 {
		// The task is done. The kubelet takes a second more to call the pod succeeded, and Kubernetes another one to call the Job complete. If the
		// node is lost before, there may be another pod, which finds all done.
		if !j.Ended {
			j.Ended, j.EndedAt = true, ended.FinishedAt.Time
		}
		return
	}
	j.Message = WhyFailed(ended)
	if !j.Ended && ended.ExitCode == task.ExitFinal {
		// Another try would fail as well. Kubernetes says so once the pod has ended, which a sidecar may keep from that.
		j.Ended, j.Failed, j.EndedAt = true, true, ended.FinishedAt.Time
	}
	if !j.Ended {
		j.Message = "the last attempt failed and will be retried: " + j.Message
	}
}

// WhyFailed is why a try has failed that ended so.
func WhyFailed(ended *corev1.ContainerStateTerminated) string {
	return cmp.Or(task.Decode(ended.Message).Problem, fmt.Sprintf("the agent exited with code %d (%s)", ended.ExitCode, ended.Reason))
}

// whyTriedAgain is why the try before that of a pod has failed; empty if there was none. While a store fails for now, each try takes minutes, and only its log
// tells of that.
func whyTriedAgain(pods []corev1.Pod, now *corev1.Pod) string {
	var before *corev1.Pod
	for i := range pods {
		if pod := &pods[i]; pod != now && endOf(pod) != nil && (before == nil || before.CreationTimestamp.Before(&pod.CreationTimestamp)) {
			before = pod
		}
	}
	if before == nil {
		return ""
	}
	return "retrying after a failed attempt: " + WhyFailed(endOf(before))
}

// Lingers is whether an agent has failed, and a sidecar keeps its pod from ending. Until that has, its Job makes no other.
func Lingers(pod *corev1.Pod) bool {
	failed := endOf(pod)
	return failed != nil && failed.ExitCode != 0 && pod.Status.Phase == corev1.PodRunning && pod.Spec.RestartPolicy == corev1.RestartPolicyNever && pod.DeletionTimestamp == nil
}

// FailedAt is when an agent's container ended.
func FailedAt(pod *corev1.Pod) time.Time {
	if failed := endOf(pod); failed != nil {
		return failed.FinishedAt.Time
	}
	return time.Time{}
}

// beganAt is when an agent's container began to run.
func beganAt(pod *corev1.Pod) time.Time {
	for _, c := range pod.Status.ContainerStatuses {
		if c.Name == AgentContainer && c.State.Running != nil {
			return c.State.Running.StartedAt.Time
		}
	}
	return time.Time{}
}

// AgentEnded is whether an agent's pod has done its task, or has failed to.
func AgentEnded(pod *corev1.Pod) bool {
	return endOf(pod) != nil || pod.Status.Phase == corev1.PodFailed
}

// done is whether an agent has done its task.
func done(pod *corev1.Pod) bool {
	ended := endOf(pod)
	return ended != nil && ended.ExitCode == 0
}

// endOf is how an agent's container ended, or the one before it; nil if none did.
func endOf(pod *corev1.Pod) *corev1.ContainerStateTerminated {
	for _, c := range pod.Status.ContainerStatuses {
		if c.Name == AgentContainer && c.State.Terminated != nil {
			return c.State.Terminated
		}
	}
	for _, c := range pod.Status.InitContainerStatuses {
		if ended := c.State.Terminated; ended != nil && ended.ExitCode != 0 {
			return ended
		}
	}
	return nil
}

// agentProblem says why no container of an agent runs.
func agentProblem(pod *corev1.Pod) reporting.Problem {
	if problem := kube.Unschedulable(pod); !problem.IsZero() {
		return problem
	}
	for _, statuses := range [][]corev1.ContainerStatus{pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses} {
		for i := range statuses {
			if problem := kube.WaitingProblem(pod.Name, &statuses[i]); !problem.IsZero() {
				return problem
			}
		}
	}
	return reporting.Problem{}
}
