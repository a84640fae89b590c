package resources

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// Istio's ambient mode tunnels through port 15008, which the cluster's NetworkPolicy blocks.
const labelDataplaneMode, annotationRedirection = "istio.io/dataplane-mode", "ambient.istio.io/redirection"

func isReady(pod corev1.Pod) bool {
	return slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
}

func optsOutOfMesh(labels map[string]string) bool { return labels[labelDataplaneMode] == "none" }

// AnyInMesh reports whether a ready pod is in Istio's ambient mesh.
func AnyInMesh(pods []corev1.Pod) bool {
	return slices.ContainsFunc(pods, func(pod corev1.Pod) bool {
		return pod.Annotations[annotationRedirection] == "enabled" && isReady(pod)
	})
}

// MeshMode returns the mode that a cluster keeps, so that it neither joins nor leaves the mesh when its pods are
// recreated. It is empty for a new cluster, whose pods are excluded.
func (c Cluster) MeshMode(
	pods []corev1.Pod, sets []appsv1.StatefulSet, pvcs []corev1.PersistentVolumeClaim,
) v1alpha1.MeshMode {
	recorded := c.Status.AmbientMesh
	podInherits := func(pod corev1.Pod) bool { return !optsOutOfMesh(pod.Labels) }
	setOptsOut := func(set appsv1.StatefulSet) bool { return optsOutOfMesh(set.Spec.Template.Labels) }
	switch {
	case AnyInMesh(pods):
		return v1alpha1.MeshInherited
	case recorded == v1alpha1.MeshInherited && slices.ContainsFunc(pods, podInherits):
		return recorded // Istio may be down. Only the user's label takes a cluster out of the mesh.
	case slices.ContainsFunc(pods, isReady):
		return v1alpha1.MeshExcluded
	case recorded != "":
		return recorded
	case slices.ContainsFunc(sets, setOptsOut):
		return ""
	case len(sets) > 0, c.Lifecycle().InheritedMesh(pvcs):
		return v1alpha1.MeshInherited // Nothing shows whether these pods were in the mesh, so they start as they did.
	}
	return ""
}

// KeepOutOfMesh labels a pod template, unless the user has set that label.
func KeepOutOfMesh(template *corev1.PodTemplateSpec) {
	template.Labels = naming.Overlay(map[string]string{labelDataplaneMode: "none"}, template.Labels)
}

// KeepMeshLabel gives a template that label if the live one has it.
func KeepMeshLabel(template, live *corev1.PodTemplateSpec) {
	if optsOutOfMesh(live.Labels) {
		KeepOutOfMesh(template)
	}
}
