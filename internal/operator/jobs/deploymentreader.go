package jobs

import (
	"cmp"
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// DeploymentRefusal is why a Deployment gets no pod, in the words of the API server; empty if it does.
func DeploymentRefusal(live *appsv1.Deployment) string {
	if live == nil {
		return ""
	}
	for _, c := range live.Status.Conditions {
		if c.Type == appsv1.DeploymentReplicaFailure && c.Status == corev1.ConditionTrue {
			return reporting.Brief(errtext.WithoutPod(c.Message))
		}
	}
	return ""
}

// OwnDeployment reads the Deployment of a name; nil if there is none, or if it is not the cluster's. One that has lost its owner
// is the cluster's: [ApplyDeployment] adopts it, and it is removed if the spec no longer has its agent.
func OwnDeployment(ctx context.Context, reader client.Reader, cluster *v1alpha1.EtcdCluster, name string) (*appsv1.Deployment, error) {
	live := &appsv1.Deployment{}
	found, err := kube.Read(ctx, reader, client.ObjectKey{Namespace: cluster.Namespace, Name: name}, live)
	// Until the status has been rebuilt, it is unknown which agents the cluster needs.
	orphan := cluster.Status.ClusterID != "" && resources.Cluster{EtcdCluster: cluster}.IsOrphan(live)
	if !found || !metav1.IsControlledBy(live, cluster) && !orphan {
		return nil, err
	}
	return live, nil
}

// DeploymentPods are the pods of a cluster's mirror, or of its archiver.
func DeploymentPods(ctx context.Context, r *kube.Reader, c resources.Cluster, app string) ([]corev1.Pod, error) {
	var pods corev1.PodList
	its := client.MatchingLabels{v1alpha1.LabelAgentOf: c.Name, naming.LabelApp: app}
	if err := r.Live.List(ctx, &pods, client.InNamespace(c.Namespace), its); err != nil {
		return nil, fmt.Errorf("listing the %s pods of %s/%s: %w", app, c.Namespace, c.Name, err)
	}
	return pods.Items, nil
}

// HasSuccessor is whether another pod takes the place of a follower's. One that was evicted, or has ended with its node, is there for months, and its address may
// be that of another agent.
func HasSuccessor(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil || kube.Ended(pod) }

// DeploymentProblem returns why the pod of an agent's Deployment is not ready.
func DeploymentProblem(ctx context.Context, r *kube.Reader, c resources.Cluster, app string) (string, error) {
	pods, err := DeploymentPods(ctx, r, c, app)
	if err != nil {
		return "", err
	}
	for i := range pods {
		pod := &pods[i]
		if HasSuccessor(pod) {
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
		if problem := cmp.Or(agentProblem(pod).Message, agentMountProblem(ctx, r, pod)); problem != "" {
			return problem, nil
		}
	}
	return "", nil
}
