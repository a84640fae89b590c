package inventory_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

func TestUndersized(t *testing.T) {
	parse := func(text string) (resources corev1.ResourceRequirements) {
		if err := yaml.UnmarshalStrict([]byte(text), &resources); err != nil {
			t.Fatal(err)
		}
		return resources
	}
	pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{
		{Name: "sidecar"}, {Name: naming.ContainerName, Resources: parse("{requests: {cpu: 100m, memory: 1Gi}, limits: {cpu: 100m}}")},
	}}}
	for wanted, want := range map[string]bool{
		"{limits: {cpu: 300m}}":                          true,
		"{requests: {memory: 2Gi}, limits: {cpu: 100m}}": true,
		"{limits: {cpu: 100m}}":                          false,
		"{limits: {cpu: 50m}}":                           false,
		"{requests: {memory: 1Mi}, limits: {cpu: 300m}}": false,
		"{limits: {cpu: 300m, memory: 8Gi}}":             false,
	} {
		if got := inventory.Undersized(pod, parse(wanted)); got != want {
			t.Errorf("%s: got %t, want %t", wanted, got, want)
		}
	}
}
