package kube_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

func TestResourceFields_NamesWhatHelpsThePod(t *testing.T) {
	list := func(value string) corev1.ResourceList {
		return corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(value)}
	}
	for want, has := range map[string]corev1.ResourceRequirements{
		"requests.memory":                   {Requests: list("1Gi")},
		"limits.memory":                     {Requests: list("1Gi"), Limits: list("2Gi")},
		"limits.memory and requests.memory": {Requests: list("1024Mi"), Limits: list("1Gi")},
	} {
		pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: naming.ContainerName, Resources: has}, {Name: "sidecar"}}}}
		if got := strings.TrimPrefix(kube.ResourceFields(pod, corev1.ResourceMemory), "spec.podTemplate.spec.resources."); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
