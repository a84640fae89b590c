package observe_test

import (
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// TestObjects: every supporting object in each of its states.
func TestObjects(t *testing.T) {
	s := readertest.NewSituation()
	s.Cluster.Status.ClusterID = "c1" // A new cluster would also get member Services.
	wanted := s.Observe(t).Desired.Objects()
	config, peer, clients, budget := &corev1.ConfigMap{}, &corev1.Service{}, &corev1.Service{}, &policyv1.PodDisruptionBudget{}
	for i, live := range []client.Object{config, peer, clients, budget} {
		readertest.Applied(t, wanted[i], live)
	}
	states := func() []state.ObjectState {
		var all []state.ObjectState
		for _, object := range s.Observe(t).Objects {
			all = append(all, object.State)
		}
		return all
	}
	expect := func(want ...state.ObjectState) {
		t.Helper()
		if got := states(); !slices.Equal(got, want) {
			t.Errorf("states %v, want %v", got, want)
		}
	}
	expect(state.Missing, state.Missing, state.Missing, state.Missing)
	s.Objects = []client.Object{config, peer, clients, budget}
	expect(state.Current, state.Current, state.Current, state.Current)
	peer.Spec.Selector = map[string]string{"app": "other"}
	clients.OwnerReferences = nil
	budget.DeletionTimestamp, budget.Finalizers = &metav1.Time{Time: readertest.Now}, []string{"example.com/wait"}
	s.Objects = []client.Object{config, peer, clients, budget}
	expect(state.Current, state.Drifted, state.Orphaned, state.Terminating)
	clients.Labels = nil
	expect(state.Current, state.Drifted, state.Foreign, state.Terminating)
	config.OwnerReferences[0].UID = "earlier"
	expect(state.Terminating, state.Drifted, state.Foreign, state.Terminating)
	config.OwnerReferences[0].APIVersion = "operator.etcd.io/v1alpha1" // Another operator's EtcdCluster has the same name.
	expect(state.Foreign, state.Drifted, state.Foreign, state.Terminating)
}

// TestNetworkPolicy: in each of its states, with and without one that is wanted. It lets in the operator's own pods.
func TestNetworkPolicy(t *testing.T) {
	s := readertest.NewSituation()
	s.Operator = resources.Operator{Namespace: "operators", Labels: map[string]string{"app": "operator"}}
	object := func() (found state.Object) {
		t.Helper()
		for _, object := range s.Observe(t).Objects {
			if object.Kind == "NetworkPolicy" {
				found = object
			}
		}
		return found
	}
	expect := func(what string, want state.ObjectState) {
		t.Helper()
		if got := object(); got != (state.Object{Kind: "NetworkPolicy", Name: "demo", State: want, Optional: want != state.Obsolete}) {
			t.Errorf("%s: %+v, want the state %d", what, got, want)
		}
	}
	expectNone := func(what string) {
		t.Helper()
		if got := object(); got.Kind != "" {
			t.Errorf("%s: %+v", what, got)
		}
	}
	network := &s.Cluster.Spec.Security.NetworkPolicy
	expectNone("of a cluster that never had one")
	network.Mode = v1alpha1.NetworkPolicyEnabled
	expect("before it is made", state.Missing)

	made := s.Render()
	made.Operator = s.Operator
	policy := &networkingv1.NetworkPolicy{}
	readertest.Applied(t, made.Objects()[4], policy)
	s.Add(policy)
	expect("once it is made", state.Current)
	network.Clients = []v1alpha1.NetworkPeer{{NamespaceSelector: &v1alpha1.LabelSelector{}}}
	expect("when others may connect", state.Drifted)
	network.Clients = nil
	s.Operator.Namespace = "elsewhere"
	expect("when the operator is elsewhere", state.Drifted)
	s.Operator.Namespace = "operators"
	policy.Spec.PodSelector.MatchLabels["a"] = "b"
	expect("when it selects nobody", state.Drifted)

	network.Mode = v1alpha1.NetworkPolicyDisabled
	expect("when it is not wanted any more", state.Obsolete)
	policy.DeletionTimestamp, policy.Finalizers = &metav1.Time{Time: readertest.Now}, []string{"example.com/wait"}
	expectNone("on its way out")
	network.Mode = v1alpha1.NetworkPolicyEnabled
	expect("on its way out and wanted again", state.Terminating)
	policy.DeletionTimestamp, policy.Finalizers, policy.OwnerReferences = nil, nil, nil
	expect("without an owner", state.Orphaned)
	policy.Labels = nil
	expect("someone else's", state.Foreign)
	network.Mode = v1alpha1.NetworkPolicyDisabled
	expectNone("someone else's that is in nobody's way")

	s.Breaks(&networkingv1.NetworkPolicy{}, readertest.ErrOnFire)
	if _, err := s.Try(t); err == nil {
		t.Error("it could not be read")
	}
}

// TestStaleConfigs: settings that neither the spec, nor a StatefulSet, nor a pod refers to.
func TestStaleConfigs(t *testing.T) {
	s := readertest.NewSituation()
	config := func(name string) *corev1.ConfigMap {
		c := &corev1.ConfigMap{}
		readertest.Applied(t, s.Render().Objects()[0], c)
		c.Name, c.UID = name, "uid-of-config"
		return c
	}
	set := s.Workload(t, "demo-0")
	envFrom(set).ConfigMapRef.Name = "demo-config-of-set"
	pod := s.Pod("demo-1")
	pod.Spec.Containers[0].EnvFrom = []corev1.EnvFromSource{{ConfigMapRef: &corev1.ConfigMapEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: "demo-config-of-pod"}}}}
	foreign, leaving := config("foreign"), config("leaving")
	foreign.OwnerReferences = nil
	leaving.DeletionTimestamp, leaving.Finalizers = &metav1.Time{Time: readertest.Now}, []string{"example.com/wait"}
	s.Add(set, pod, config(s.Render().Settings().ConfigMap()), config("demo-config-of-set"), config("demo-config-of-pod"), foreign, leaving, config("demo-config-of-none"))
	if got, want := s.Observe(t).StaleConfigs, []state.StaleConfig{{Name: "demo-config-of-none", UID: "uid-of-config"}}; !slices.Equal(got, want) {
		t.Errorf("stale: %v, want %v", got, want)
	}
}

func envFrom(set *appsv1.StatefulSet) *corev1.EnvFromSource {
	return &set.Spec.Template.Spec.Containers[0].EnvFrom[0]
}
