package inventory_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

func TestPeerProxy_NamesAProxyThatApplies(t *testing.T) {
	const advice = "pod demo-0-0 connects to its peers through the proxy in HTTPS_PROXY: add .svc.cluster.local to its NO_PROXY"
	for variables, want := range map[string]string{
		"HTTP_PROXY=proxy":                              "",
		"https_proxy=http://user:secret@proxy":          advice,
		"HTTPS_PROXY=proxy NO_PROXY=.svc":               advice,
		"HTTPS_PROXY=proxy no_proxy=.svc.cluster.local": "",
	} {
		set := resourcetest.WithTLS().StatefulSet(resources.Member{Name: "demo-0"})
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "demo-0-0"}, Spec: set.Spec.Template.Spec}
		for variable := range strings.FieldsSeq(variables) {
			name, value, _ := strings.Cut(variable, "=")
			pod.Spec.Containers[0].Env = append(pod.Spec.Containers[0].Env, corev1.EnvVar{Name: name, Value: value})
		}
		if got := inventory.ObservePod(pod).Proxy; got != want {
			t.Errorf("%s: got %q, want %q", variables, got, want)
		}
	}
}
