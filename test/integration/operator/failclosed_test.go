//go:build integration

package operator

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
)

// routedServices returns the client Services whose selectors match the first member.
func (s *scene) routedServices() (routed []string) {
	s.Helper()
	for _, name := range []string{"demo-client", "etcd"} {
		service := &corev1.Service{}
		if s.get(name, service); labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(s.pods()["demo-0-0"].Labels)) {
			routed = append(routed, name)
		}
	}
	return routed
}

func TestAuth_FailsClosed(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	store := s.store()
	rootOnly := func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.Auth.Mode, spec.Security.Auth.RootSecret = v1alpha1.AuthEnabled, &v1alpha1.AuthSecret{Name: "root-password"}
		spec.Services.Aliases = []v1alpha1.ServiceAlias{{Name: "etcd"}}
	}
	expectRouted := func(when string, want int) {
		t.Helper()
		if routed := s.routedServices(); len(routed) != want {
			guarantee.Violated(t, "%s, the Services %v select the member, want %d", when, routed, want)
		}
	}

	s.create(s.demo(1, rootOnly))
	s.says("Degraded", v1alpha1.ReasonSecretMissing, "root-password", "key password")
	if len(s.workloads()) > 0 {
		guarantee.Violated(t, "a member was created without a root password")
	}

	s.change(authOff)
	s.settled()
	s.put("key", "value")
	s.backup("open", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
	s.becomes("open", "Completed", "Verified", metav1.ConditionTrue)
	s.change(rootOnly)
	s.says("AuthReady", v1alpha1.ReasonSecretMissing, "still open")
	expectRouted("while authentication is being enabled", 2)

	s.restore("open", "open", func(spec *v1alpha1.EtcdRestoreSpec) { spec.SafetyBackup = v1alpha1.SafetySkip })
	s.says("Available", v1alpha1.ReasonAwaitingAuth, "root-password")
	expectRouted("with restored data and no authentication", 0)

	s.become(rootLogin)
	s.restoreIs("open", "Completed")
	s.secures("authentication is enabled")
	expectRouted("with authentication", 2)
	s.holds("key", "value")
}
