package observe

import (
	"cmp"
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// CutOver is the agent that waits until a cluster has everything that its source has.
type CutOver struct {
	UID types.UID
	// Foreign is whether the Job has the name of the agent's but is somebody else's.
	Exists, Foreign, Terminating bool
	// Ended is whether it will not run again, without having come to its end.
	Ended   bool
	EndedAt time.Time
	// Lost is whether its node does not answer. Its Job makes no other pod then.
	Lost bool
	// Message is why it does not get on, or failed.
	Message string
	// Content is what both clusters have; nil until they were compared.
	Content *task.Content
}

// CutOver reads the Job of the cut-over, and what has become of it.
func (o *Observer) CutOver(ctx context.Context, c render.Cluster) (CutOver, error) {
	job, err := o.job(ctx, client.ObjectKey{Namespace: c.Namespace, Name: render.CutOverName(c.Name)}, c.UID, c.WantsMirror() && c.Spec.Bootstrap.Mirror == v1alpha1.MirrorCutOver)
	if err != nil {
		return CutOver{}, err
	}
	seen := CutOver{UID: job.uid, Exists: job.exists, Foreign: job.foreign, Terminating: job.terminating, EndedAt: job.endedAt, Lost: job.lostOn != "", Message: job.message}
	if job.result.Problem == "" && !job.failed && !job.terminating { // It goes for a restore, after which the cluster has something else.
		// The pod says so before Kubernetes calls its Job complete.
		seen.Content = job.result.CutOver
	}
	seen.Ended = job.ended && seen.Content == nil
	if seen.Ended && seen.Message == "" {
		seen.Message = "what the agent found out is lost with its pod"
	}
	return seen, nil
}

// ClientsBlocked is why clients cannot reach a cluster that has cut over; empty if they can.
func (o *Observer) ClientsBlocked(ctx context.Context, c render.Cluster) (string, error) {
	service := &corev1.Service{}
	exists, err := Read(ctx, o.Live, client.ObjectKey{Namespace: c.Namespace, Name: c.ClientService()}, service)
	switch {
	case err != nil:
		return "", err
	case !exists || service.Spec.Selector[render.AnnotationMirrors] != "":
		return fmt.Sprintf("waiting for Service %s to select the members", c.ClientService()), nil
	case !meta.IsStatusConditionTrue(c.Status.Conditions, state.Available):
		return "waiting for the cluster to be available", nil
	}
	return "", nil
}

// followers are the pods of a cluster's mirror, or of its archiver.
func (o *Observer) followers(ctx context.Context, c render.Cluster, app string) ([]corev1.Pod, error) {
	var pods corev1.PodList
	its := client.MatchingLabels{render.LabelAgentOf: c.Name, render.LabelApp: app}
	if err := o.Live.List(ctx, &pods, client.InNamespace(c.Namespace), its); err != nil {
		return nil, fmt.Errorf("listing the pods that are the %s of %s/%s: %w", app, c.Namespace, c.Name, err)
	}
	return pods.Items, nil
}

// hasSuccessor is whether another pod takes the place of a follower's. One that was evicted, or has ended with its node, is there for months, and its address may
// be that of another agent.
func hasSuccessor(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil || ended(pod) }

// MirrorRuns is whether a mirror of the cluster may still write. Its Deployment goes after all that it has made.
func (o *Observer) MirrorRuns(ctx context.Context, c render.Cluster) (bool, error) {
	pods, err := o.followers(ctx, c, render.MirrorApp)
	if err != nil || len(pods) > 0 {
		return true, err
	}
	err = o.Live.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: render.MirrorName(c.Name)}, &appsv1.Deployment{})
	if apierrors.IsNotFound(err) {
		return false, nil
	}
	return true, err
}

// LostMirror says which pod of the cluster's mirror was to have ended by now, if its node does not say that it has: it may still write. It is empty if there
// is none.
func (o *Observer) LostMirror(ctx context.Context, c render.Cluster) (string, error) {
	pods, err := o.followers(ctx, c, render.MirrorApp)
	if lost := lostPod(pods, o.Now()); lost != nil {
		return fmt.Sprintf("pod %s was to have ended, and node %s does not say that it has", lost.Name, lost.Spec.NodeName), nil
	}
	return "", err
}

// MirrorProblem is why the mirror of a cluster does not keep up, as its pod has said; empty if it has said nothing.
func (o *Observer) MirrorProblem(ctx context.Context, c render.Cluster) (string, error) {
	return o.followerProblem(ctx, c, render.MirrorApp)
}

// ArchiverProblem is the same of its archiver.
func (o *Observer) ArchiverProblem(ctx context.Context, c render.Cluster) (string, error) {
	return o.followerProblem(ctx, c, render.ArchiverApp)
}

// ArchiverBehindFor is for how long this operator has seen that no pod of a cluster's archiver keeps up; 0 if one does. The Deployment does not say it: as its only
// pod may be replaced, Kubernetes calls it available without one.
func (o *Observer) ArchiverBehindFor(cluster client.ObjectKey, follows bool) time.Duration {
	if follows {
		o.ForgetArchiver(cluster)
		return 0
	}
	now := o.Now()
	known, _ := o.archiversBehind.LoadOrStore(cluster, now)
	since, _ := known.(time.Time)
	if since.After(now) { // The clock was set back.
		since = now
		o.archiversBehind.Store(cluster, since)
	}
	return now.Sub(since)
}

// ForgetArchiver forgets for how long an archiver is behind.
func (o *Observer) ForgetArchiver(cluster client.ObjectKey) { o.archiversBehind.Delete(cluster) }

func (o *Observer) followerProblem(ctx context.Context, c render.Cluster, app string) (string, error) {
	pods, err := o.followers(ctx, c, app)
	if err != nil {
		return "", err
	}
	for i := range pods {
		pod := &pods[i]
		if hasSuccessor(pod) {
			continue
		}
		for _, status := range pod.Status.ContainerStatuses {
			for _, ended := range []*corev1.ContainerStateTerminated{status.State.Terminated, status.LastTerminationState.Terminated} {
				if ended == nil || status.State.Running != nil && status.Ready {
					continue
				}
				if result := task.Decode(ended.Message); result.Problem != "" {
					return result.Problem, nil
				}
			}
		}
		if problem := cmp.Or(agentProblem(pod).Message, o.agentMountProblem(ctx, pod)); problem != "" {
			return problem, nil
		}
	}
	return "", nil
}
