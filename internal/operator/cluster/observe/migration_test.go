package observe_test

import (
	"fmt"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// portsFor returns the ports that a policy opens to pods with this app label, or to every address if it is empty.
func portsFor(policy *networkingv1.NetworkPolicy, app string) (ports []string) {
	selects := func(peer networkingv1.NetworkPolicyPeer) bool {
		return app != "" && peer.PodSelector != nil && peer.PodSelector.MatchLabels["app"] == app
	}
	for _, rule := range policy.Spec.Ingress {
		if len(rule.From) > 0 && !slices.ContainsFunc(rule.From, selects) {
			continue
		}
		if len(rule.Ports) == 0 {
			return []string{"all"}
		}
		for _, port := range rule.Ports {
			ports = append(ports, port.Port.String())
		}
	}
	return ports
}

func TestNetworkPolicy_AppliesDuringAMigrationAndAdmitsTheSource(t *testing.T) {
	const peerPorts = "[2380 2382]"
	for name, test := range map[string]struct {
		change         func(*readertest.Situation, *appsv1.StatefulSet)
		source, anyone string
	}{
		"a StatefulSet": {func(*readertest.Situation, *appsv1.StatefulSet) {}, "[all]", "[]"},
		"members have joined": {func(s *readertest.Situation, _ *appsv1.StatefulSet) {
			s.Cluster.Status.ClusterID = "c1"
			s.Lists(state.ListedMember{ID: "1", PeerURL: "http://old-0.old:2380"},
				state.ListedMember{ID: "2", PeerURL: s.Render().WantedPeerURL("demo-0")})
		}, "[all]", "[]"},
		"no StatefulSet": {func(s *readertest.Situation, _ *appsv1.StatefulSet) {
			s.Cluster.Spec.Migration.StatefulSet = ""
		}, peerPorts, peerPorts},
		"a deleted StatefulSet": {func(s *readertest.Situation, _ *appsv1.StatefulSet) { s.Objects = nil }, peerPorts, peerPorts},
		"the host's network": {func(_ *readertest.Situation, set *appsv1.StatefulSet) {
			set.Spec.Template.Spec.HostNetwork = true
		}, peerPorts, peerPorts},
		"a member outside the StatefulSet": {func(s *readertest.Situation, _ *appsv1.StatefulSet) {
			s.Lists(state.ListedMember{ID: "1", PeerURL: "http://old-0.old:2380"}, state.ListedMember{ID: "2", PeerURL: "http://192.0.2.1:2380"})
		}, peerPorts, peerPorts},
		"completed": {func(s *readertest.Situation, _ *appsv1.StatefulSet) {
			s.Cluster.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionMigrated, Status: metav1.ConditionTrue}}
		}, "[]", "[]"},
	} {
		t.Run(name, func(t *testing.T) {
			set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "old"}}
			set.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": "old"}}
			s := readertest.NewSituation(set)
			s.Cluster.Spec.Migration = &v1alpha1.MigrationSpec{StatefulSet: "old"}
			s.Cluster.Spec.Security.NetworkPolicy = v1alpha1.NetworkPolicySpec{Mode: v1alpha1.NetworkPolicyEnabled}
			test.change(s, set)

			objects := s.Observe(t).Desired.Objects()

			policy, found := objects[len(objects)-1].(*networkingv1.NetworkPolicy)
			if !found {
				t.Fatal("the members have no NetworkPolicy")
			}
			source, anyone := fmt.Sprint(portsFor(policy, "old")), fmt.Sprint(portsFor(policy, ""))
			if source != test.source || anyone != test.anyone {
				t.Errorf("the source may use the ports %s and anyone %s, want %s and %s", source, anyone, test.source, test.anyone)
			}
		})
	}
}
