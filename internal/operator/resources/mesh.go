package resources

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// Istio's ambient mode tunnels through port 15008, which the cluster's NetworkPolicy blocks.
const labelDataplaneMode, annotationRedirection = "istio.io/dataplane-mode", "ambient.istio.io/redirection"

// AnyInMesh reports whether a ready pod is in Istio's ambient mesh. Its cluster stays there, because the mesh may reject other peers.
func AnyInMesh(pods []corev1.Pod) bool {
	ready := func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue }
	return slices.ContainsFunc(pods, func(pod corev1.Pod) bool {
		return pod.Annotations[annotationRedirection] == "enabled" && slices.ContainsFunc(pod.Status.Conditions, ready)
	})
}

// KeepOutOfMesh labels a pod template, unless the user has set that label.
func KeepOutOfMesh(template *corev1.PodTemplateSpec) {
	template.Labels = naming.Overlay(map[string]string{labelDataplaneMode: "none"}, template.Labels)
}

// KeepMeshLabel gives a template that label if the live one has it.
func KeepMeshLabel(template, live *corev1.PodTemplateSpec) {
	if live.Labels[labelDataplaneMode] == "none" {
		KeepOutOfMesh(template)
	}
}
