package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// JobTTL is how long the Job of a plugin stays that was killed before it removed it.
const JobTTL = 10 * time.Minute

// PodPollInterval is the time between two reads of a pod that is starting or ending.
const PodPollInterval = 500 * time.Millisecond

// DeleteJob removes a Job with its pods, also if the plugin was told to stop.
func (k *Client) DeleteJob(ctx context.Context, job *batchv1.Job) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 10*time.Second)
	defer cancel()
	// If it cannot be, it goes by itself after a while.
	_ = k.Delete(ctx, job, client.PropagationPolicy(metav1.DeletePropagationBackground))
}

// tellAfter is how long nothing is said of what a pod waits for: most start sooner.
const tellAfter = 5 * time.Second

// PodOf waits until the container of a Job is as far as is asked for. If that takes long, it tells what is in the way, and once more when it gives up.
func (k *Client) PodOf(ctx context.Context, job *batchv1.Job, far func(*corev1.ContainerStatus) bool) (*corev1.Pod, *corev1.ContainerStatus, error) {
	began, told, seen := time.Now(), map[string]bool{}, ""
	for {
		var pods corev1.PodList
		if err := k.List(ctx, &pods, client.InNamespace(job.Namespace), client.MatchingLabels{batchv1.JobNameLabel: job.Name}); err != nil {
			return nil, nil, OrCause(ctx, err)
		}
		if seen != "" && len(pods.Items) == 0 {
			if _, err := k.WhyStopped(ctx, seen); err != nil {
				return nil, nil, err
			}
		}
		doing, waited := "", time.Since(began) >= tellAfter
		for i := range pods.Items {
			pod := &pods.Items[i]
			for n := range pod.Status.ContainerStatuses { // Others may have added containers to the pod.
				if s := &pod.Status.ContainerStatuses[n]; s.Name == job.Spec.Template.Spec.Containers[0].Name && far(s) {
					return pod, s, checkOOMKilled(pod, s)
				}
			}
			if pod.Status.Phase == corev1.PodFailed {
				return nil, nil, podFailed(pod)
			}
			if doing, seen = WaitsFor(pod), pod.Name; waited && pod.Status.Phase == corev1.PodPending {
				// The kubelet retries a mount forever, and reports the cause only in events.
				if doing = cmp.Or(k.lastEvent(ctx, pod, "FailedMount"), doing); strings.HasSuffix(doing, `" not found`) && strings.HasPrefix(doing, "MountVolume") {
					return nil, nil, fmt.Errorf("pod %s/%s cannot start: %s; create it in this namespace, or name another one", pod.Namespace, pod.Name, doing)
				}
			}
		}
		if doing == "" {
			doing = "its pod has not been created yet"
			if refusal := k.lastEvent(ctx, job, "FailedCreate"); refusal != "" {
				doing = refusal + "; --requests and --limits set the pod's resources"
			}
		}
		if !told[doing] && waited {
			told[doing] = true
			fmt.Fprintf(cmp.Or(k.Notes, io.Discard), "waiting for Job %s/%s: %s\n", job.Namespace, job.Name, doing)
		}
		if timeutil.Sleep(ctx, PodPollInterval) != nil {
			return nil, nil, fmt.Errorf("the Job %s/%s did not finish: %w; %s", job.Namespace, job.Name, context.Cause(ctx), doing)
		}
	}
}

// lastEvent returns the message of an object's latest event with a reason, or "".
func (k *Client) lastEvent(ctx context.Context, object client.Object, reason string) (newest string) {
	var events corev1.EventList
	if err := k.List(ctx, &events, client.InNamespace(object.GetNamespace()), client.MatchingFields{"involvedObject.name": object.GetName()}); err != nil {
		return "" // Not everybody may read them.
	}
	for i := range events.Items {
		if events.Items[i].Reason == reason {
			newest = events.Items[i].Message
		}
	}
	return newest
}

// WaitsFor is what a pod says that keeps it from ending.
func WaitsFor(pod *corev1.Pod) string {
	for _, s := range pod.Status.ContainerStatuses {
		if w := s.State.Waiting; w != nil {
			return strings.TrimSuffix(w.Reason+": "+w.Message, ": ")
		}
	}
	if i := slices.IndexFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse
	}); i >= 0 {
		return "it is not scheduled: " + pod.Status.Conditions[i].Message
	}
	return "it is " + string(pod.Status.Phase)
}

// OrCause is why a context ended, if that is why something failed.
func OrCause(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}
