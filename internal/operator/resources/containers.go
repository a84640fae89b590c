package resources

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// addedContainers returns the init containers of the spec, followed by its sidecars. In a Pod, a sidecar is an init container that keeps running.
func (c Cluster) addedContainers() (containers []corev1.Container) {
	want := &c.Spec.PodTemplate.Spec
	for i := range want.InitContainers {
		containers = append(containers, addedContainer(&want.InitContainers[i]))
	}
	for i := range want.Sidecars {
		sidecar := addedContainer(&want.Sidecars[i])
		sidecar.RestartPolicy = new(corev1.ContainerRestartPolicyAlways)
		containers = append(containers, sidecar)
	}
	return containers
}

func addedContainer(want *v1alpha1.Container) corev1.Container {
	container := corev1.Container{
		Name: want.Name, Image: want.Image, ImagePullPolicy: want.ImagePullPolicy, Command: want.Command, Args: want.Args, Env: want.Env,
		Resources:                ptr.Deref(want.Resources, corev1.ResourceRequirements{}),
		TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError,
		SecurityContext: &corev1.SecurityContext{
			AllowPrivilegeEscalation: new(false),
			Capabilities:             &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		},
	}
	for _, mount := range want.VolumeMounts {
		container.VolumeMounts = append(container.VolumeMounts, corev1.VolumeMount{
			Name: mount.Name, MountPath: mount.MountPath, SubPath: mount.SubPath, ReadOnly: mount.ReadOnly,
		})
	}
	return container
}
