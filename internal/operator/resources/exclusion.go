package resources

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// WithExclusion returns a copy of a pod that the client Service does not select, or selects again if the cause is empty. The Service then requires a label that every
// new pod has, so it keeps its other endpoints if pods are recreated while the operator is down.
func WithExclusion(pod *corev1.Pod, cause string) *corev1.Pod {
	pod = AdmitClients(pod)
	delete(pod.Annotations, naming.AnnotationExcluded)
	if cause != "" {
		delete(pod.Labels, naming.LabelManagedBy)
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, naming.AnnotationExcluded, cause)
	}
	return pod
}

// avoidingWeight tells the term of [avoidingNode] from those of users. The scheduler normalizes weights, so its value has no effect of its own.
const avoidingWeight = 97

// avoidingNode returns a pod spec that prefers other nodes.
func avoidingNode(spec corev1.PodSpec, node string) corev1.PodSpec {
	if node == "" {
		return spec
	}
	spec = *spec.DeepCopy()
	if spec.Affinity == nil {
		spec.Affinity = &corev1.Affinity{}
	}
	if spec.Affinity.NodeAffinity == nil {
		spec.Affinity.NodeAffinity = &corev1.NodeAffinity{}
	}
	other := corev1.NodeSelectorRequirement{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpNotIn, Values: []string{node}}
	preferred := &spec.Affinity.NodeAffinity.PreferredDuringSchedulingIgnoredDuringExecution
	*preferred = append(*preferred, corev1.PreferredSchedulingTerm{
		Weight: avoidingWeight, Preference: corev1.NodeSelectorTerm{MatchFields: []corev1.NodeSelectorRequirement{other}},
	})
	return spec
}

// forgetAvoidedNode undoes [avoidingNode].
func forgetAvoidedNode(pod *corev1.PodSpec) {
	if pod.Affinity == nil || pod.Affinity.NodeAffinity == nil {
		return
	}
	affinity := pod.Affinity.NodeAffinity
	before := len(affinity.PreferredDuringSchedulingIgnoredDuringExecution)
	affinity.PreferredDuringSchedulingIgnoredDuringExecution = slices.DeleteFunc(affinity.PreferredDuringSchedulingIgnoredDuringExecution,
		func(term corev1.PreferredSchedulingTerm) bool {
			return term.Weight == avoidingWeight && len(term.Preference.MatchFields) == 1
		})
	if before == 1 && affinity.Size() == 0 {
		pod.Affinity.NodeAffinity = nil
	}
}
