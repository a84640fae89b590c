package jobs

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// followerGrace is how long an archiver has to store what it still holds. It gives up after 10 seconds itself.
const followerGrace = 30

// ClusterAgent is one that talks to members as long as the cluster is there.
func ClusterAgent(c resources.Cluster, agents Agents, name string) Agent {
	agent := Agent{
		Owner: *metav1.NewControllerRef(c.EtcdCluster, v1alpha1.GroupVersion.WithKind("EtcdCluster")), Namespace: c.Namespace, Name: name,
		Image: agents.Image, PullSecrets: c.Spec.PodTemplate.Spec.ImagePullSecrets,
	}
	agent.Owner.BlockOwnerDeletion = nil // Nobody waits for it.
	agent.Spec = SpecOf(c.EtcdCluster)
	if agent.Spec.Resources == nil {
		agent.Spec.Resources = &corev1.ResourceRequirements{Requests: corev1.ResourceList{
			corev1.ResourceCPU: resource.MustParse("50m"), corev1.ResourceMemory: *resource.NewQuantity(agentMemory, resource.BinarySI),
		}}
	}
	agent.Task = task.Task{OperatorVersion: agents.Version, Cluster: task.Cluster{Namespace: c.Namespace, Name: c.Name, UID: string(c.UID)}}
	AddMemberAccess(c, &agent)
	// It is started again when they change, not when they are told in another order.
	slices.SortFunc(agent.Task.Members, func(a, b task.Member) int { return cmp.Compare(a.Name, b.Name) })
	return agent
}

// replaceFollower has the earlier pod told to end before there is another one. Nobody waits until it has ended: on a node that is lost it never does. Two
// archivers at once only do everything twice, and of two mirrors only the one writes that has the lock.
var replaceFollower = appsv1.DeploymentStrategy{Type: appsv1.RollingUpdateDeploymentStrategyType, RollingUpdate: &appsv1.RollingUpdateDeployment{
	MaxSurge: ptr.To(intstr.FromInt32(0)), MaxUnavailable: ptr.To(intstr.FromInt32(1)),
}}

// Deployment is the Deployment of an agent that follows the cluster, or another one, for good.
func Deployment(c resources.Cluster, agent Agent, app string) (*appsv1.Deployment, error) {
	order, err := agent.taskJSON()
	if err != nil {
		return nil, err
	}
	template := agent.template(app, order)
	pod := &template.Spec
	pod.RestartPolicy, pod.TerminationGracePeriodSeconds = corev1.RestartPolicyAlways, ptr.To[int64](followerGrace)
	probe := func(path string, every, failures int32) *corev1.Probe {
		return &corev1.Probe{
			ProbeHandler:  corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: path, Port: intstr.FromInt32(task.Port), Scheme: corev1.URISchemeHTTP}},
			PeriodSeconds: every, TimeoutSeconds: 5, FailureThreshold: failures, SuccessThreshold: 1,
		}
	}
	container := &pod.Containers[0]
	container.Ports = []corev1.ContainerPort{{Name: "metrics", ContainerPort: task.Port, Protocol: corev1.ProtocolTCP}}
	container.LivenessProbe, container.ReadinessProbe = probe("/healthz", 10, 6), probe("/readyz", 5, 2)
	return &appsv1.Deployment{
		TypeMeta: metav1.TypeMeta{APIVersion: "apps/v1", Kind: "Deployment"},
		ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name, Labels: template.Labels,
			OwnerReferences: []metav1.OwnerReference{agent.Owner}},
		Spec: appsv1.DeploymentSpec{
			Replicas: ptr.To[int32](1),
			Strategy: replaceFollower,
			Selector: &metav1.LabelSelector{MatchLabels: map[string]string{v1alpha1.LabelAgentOf: c.Name, naming.LabelApp: app}},
			Template: template,
		},
	}, nil
}
