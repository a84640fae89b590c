package observe_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// TestAPodThatWaitsForWhatItNames: the condition says what the warning said.
func TestAPodThatWaitsForWhatItNames(t *testing.T) {
	const volume, variable = "Secret gone in spec.podTemplate.spec.volumes does not exist: create it", "Secret lost in spec.podTemplate.spec.env does not exist: create it"
	for name, test := range map[string]struct {
		status corev1.ContainerStatus
		volume string
		want   string
	}{
		"its volume": {waiting("ContainerCreating", ""), "extra", "pod demo-0-0: " + volume},
		"a volume of its revision": {
			waiting("ContainerCreating", ""), "pruned", "pod demo-0-0: Secret gone in the member's current pod template does not exist: create it, " +
				"or start the pending update with kubectl etcd start-maintenance demo --namespace default",
		},
		"a volume of ours":        {waiting("ContainerCreating", ""), "server-tls", ""},
		"its variable":            {waiting("CreateContainerConfigError", `secret "lost" not found`), "", "pod demo-0-0: " + variable},
		"what else is in the way": {waiting("ErrImagePull", "no"), "extra", "pod demo-0-0: image etcd:v3.6.18 cannot be pulled: no"},
	} {
		s := readertest.NewSituation()
		s.Cluster.Spec.PodTemplate.Spec.Volumes = []v1alpha1.Volume{{Name: "extra", Secret: &corev1.SecretVolumeSource{SecretName: "gone"}}}
		pod := s.Pod("demo-0")
		if test.volume == "pruned" {
			s.Cluster.Spec.PodTemplate.Spec.Volumes = nil
		}
		if test.volume != "" {
			pod.Spec.Volumes = []corev1.Volume{{Name: test.volume, VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: "gone"}}}}
		} else {
			pod.Spec.Containers[0].Env = []corev1.EnvVar{{Name: "A", ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{LocalObjectReference: corev1.LocalObjectReference{Name: "lost"}, Key: "b"}}}}
			s.Cluster.Spec.PodTemplate.Spec.Env = pod.Spec.Containers[0].Env
		}
		readertest.SetContainer(pod, test.status)
		if got := s.Add(pod).Member(t, "demo-0").Pod.Problem.Message; got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
