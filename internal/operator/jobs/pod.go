package jobs

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// SpecOf returns the agent settings of a cluster, which may have none.
func SpecOf(cluster *v1alpha1.EtcdCluster) v1alpha1.AgentSpec {
	if backup := cluster.Spec.Backup; backup != nil && backup.Agent != nil {
		return *backup.Agent
	}
	return v1alpha1.AgentSpec{}
}

// PodTemplate returns the metadata and the settings of a pod, without containers and volumes. Apart from members, every
// pod that the operator or the plugin starts for a cluster is built on it. app is the value of its name label.
func (a Agent) PodTemplate(app string) corev1.PodTemplateSpec {
	pod := corev1.PodSpec{
		RestartPolicy:                corev1.RestartPolicyNever,
		ServiceAccountName:           a.Spec.ServiceAccountName,
		AutomountServiceAccountToken: new(false),
		EnableServiceLinks:           new(false),
		NodeSelector:                 naming.Plain(a.Spec.NodeSelector),
		Tolerations:                  a.Spec.Tolerations,
		ImagePullSecrets:             a.pullSecrets(),
		SecurityContext:              a.IDs.Security(nil),
	}
	if v := a.Volumes; v != nil {
		pod.SecurityContext = a.IDs.Security(v.Security)
		pod.Affinity, pod.TopologySpreadConstraints = v.Affinity, v.Spread
		pod.SchedulerName, pod.PriorityClassName = v.SchedulerName, v.PriorityClassName
	}
	metadata := metav1.ObjectMeta{Labels: a.labels(app), Annotations: naming.Plain(a.Spec.Annotations)}
	return corev1.PodTemplateSpec{ObjectMeta: metadata, Spec: pod}
}

// Container returns a container for [Agent.PodTemplate], with the agents' resources and without privileges.
func (a Agent) Container(name, image string, command ...string) corev1.Container {
	return corev1.Container{
		Name: name, Image: image, Command: command, Resources: a.Resources(),
		TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError,
		SecurityContext: &corev1.SecurityContext{
			AllowPrivilegeEscalation: new(false),
			ReadOnlyRootFilesystem:   new(true),
			Capabilities:             &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		},
	}
}

// MemberMetadata returns the agents' labels and annotations for a temporary member, without the keys that
// spec.podTemplate reserves.
func MemberMetadata(spec v1alpha1.AgentSpec) v1alpha1.PodMetadata {
	isOurs := func(key string) bool { return strings.HasPrefix(key, v1alpha1.GroupVersion.Group+"/") }
	metadata := v1alpha1.PodMetadata{Labels: maps.Clone(spec.Labels), Annotations: maps.Clone(spec.Annotations)}
	maps.DeleteFunc(metadata.Annotations, func(key string, _ v1alpha1.AnnotationValue) bool { return isOurs(key) })
	maps.DeleteFunc(metadata.Labels, func(key string, _ v1alpha1.LabelValue) bool {
		return isOurs(key) || key == naming.LabelApp || key == naming.LabelInstance || key == naming.LabelManagedBy
	})
	return metadata
}

// labels returns the spec's labels and the operator's, which take precedence.
func (a Agent) labels(app string) map[string]string {
	labels := map[string]string{}
	maps.Copy(labels, naming.Plain(a.Spec.Labels))
	maps.Copy(labels, map[string]string{
		naming.LabelAgentFor: a.Owner.Name, v1alpha1.LabelAgentOf: cmp.Or(a.AgentOf, a.Task.Cluster.Name),
		naming.LabelApp: app, naming.LabelInstance: a.Owner.Name, naming.LabelManagedBy: naming.ManagedBy,
	})
	maps.Copy(labels, StoreOf(a.Store).Described.IdentityLabels())
	if a.Secondary != nil {
		maps.Copy(labels, StoreOf(*a.Secondary).Described.IdentityLabels())
	}
	return labels
}

// pullSecrets returns the members' pull Secrets and the spec's, without duplicates.
func (a Agent) pullSecrets() []corev1.LocalObjectReference {
	all := a.PullSecrets
	for _, secret := range a.Spec.ImagePullSecrets {
		if reference := (corev1.LocalObjectReference{Name: secret.Name}); !slices.Contains(all, reference) {
			all = append(slices.Clone(all), reference)
		}
	}
	return all
}
