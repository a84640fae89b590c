//go:build integration

package operator

import (
	"errors"
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// TestOrphanedObjects_AreAdoptedWithoutRestart orphans every kind of object: by --cascade=orphan, and then by a tool that edits owner references.
func TestOrphanedObjects_AreAdoptedWithoutRestart(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	if _, err := buildOperator(); err != nil {
		t.Fatal(err)
	}
	o := s.operate()
	s.become(rootLogin)
	features := []func(*v1alpha1.EtcdClusterSpec){
		secured, authOn, continuous(s.store()), isolation(v1alpha1.NetworkPolicyEnabled),
		aliases(v1alpha1.ServiceAlias{Name: "etcd"}, v1alpha1.ServiceAlias{Name: "pods", Hostnames: []string{"a"}}),
	}
	first := s.running(3, append(features, withSecondary)...)
	s.secures("authentication is enabled")
	s.sealed()
	s.keepsUp()
	s.publishes("a")
	s.put("key", "value")
	copier := &appsv1.Deployment{}
	s.get("demo-copier", copier)
	lives, owned := s.readyPods(), s.ownedBy(first.UID)
	delete(owned, "*v1.Deployment demo-copier")

	o.stop() // It would stop the agents of a cluster that is being deleted.
	s.delete(first, client.PropagationPolicy(metav1.DeletePropagationOrphan))
	s.gone(first)
	o = s.operate()
	second := s.running(3, features...)
	s.adopts(owned)
	s.gone(copier) // The new spec has no secondary store.
	if mode := s.settled().Status.Maintenance.Compaction; mode != v1alpha1.CompactionPeriodic {
		t.Errorf("after the adoption, the compaction is %q", mode)
	}

	o.stop()
	for _, object := range s.ownedBy(second.UID) {
		owners := `null`
		if _, isConfigMap := object.(*corev1.ConfigMap); isConfigMap || object.GetName() == "demo-peer-ca" {
			owners = fmt.Sprintf(`[{"apiVersion":%q,"kind":"EtcdCluster","name":"demo","uid":%q}]`, v1alpha1.GroupVersion, second.UID)
		}
		s.setOwners(object, owners)
	}
	s.operate()
	s.adopts(owned)
	s.settled()
	if diff := cmp.Diff(lives, s.readyPods()); diff != "" {
		t.Errorf("members have restarted; - before, + now:\n%s", diff)
	}
	s.holds("key", "value")
}

// ownedBy returns the objects that have an owner, by type and name.
func (s *scene) ownedBy(owner types.UID) map[string]client.Object {
	s.Helper()
	owned := map[string]client.Object{}
	for _, list := range []client.ObjectList{
		&appsv1.StatefulSetList{}, &appsv1.DeploymentList{}, &corev1.ServiceList{}, &corev1.ConfigMapList{}, &corev1.SecretList{},
		&corev1.PersistentVolumeClaimList{}, &policyv1.PodDisruptionBudgetList{}, &networkingv1.NetworkPolicyList{},
		&discoveryv1.EndpointSliceList{},
	} {
		if err := env.Client.List(s.Context(), list, client.InNamespace(s.namespace)); err != nil {
			s.Fatal(err)
		}
		_ = meta.EachListItem(list, func(item runtime.Object) error {
			if object := item.(client.Object); resources.OwnedBy(object, owner) {
				owned[fmt.Sprintf("%T %s", object, object.GetName())] = object
			}
			return nil
		})
	}
	return owned
}

// adopts waits until the cluster is the only owner of these objects, and checks that none has been recreated.
func (s *scene) adopts(objects map[string]client.Object) {
	s.Helper()
	s.eventually("the EtcdCluster owns all its objects", patience, func() (missing error) {
		owned := s.ownedBy(s.cluster().UID)
		for name, before := range objects {
			now := owned[name]
			switch {
			case now == nil, len(now.GetOwnerReferences()) != 1, metav1.GetControllerOf(now) == nil && metav1.GetControllerOf(before) != nil:
				missing = errors.Join(missing, fmt.Errorf("%s is not adopted", name))
			case now.GetUID() != before.GetUID():
				s.Fatalf("%s was recreated", name)
			}
		}
		return missing
	})
}

func (s *scene) setOwners(object client.Object, owners string) {
	s.Helper()
	patch := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"ownerReferences":`+owners+`}}`))
	if err := env.Client.Patch(s.Context(), object, patch); err != nil {
		s.Fatal(err)
	}
}

func TestRefusedAdoption_IsReportedAndStopsNeitherHealingNorRenewal(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	o := s.operate()
	cluster := s.running(3, secured)
	s.sealed()
	o.stop()
	owned := s.ownedBy(cluster.UID)
	maps.DeleteFunc(owned, func(_ string, object client.Object) bool {
		_, isPVC := object.(*corev1.PersistentVolumeClaim)
		return isPVC
	})
	for _, object := range owned {
		s.setOwners(object, "null")
	}
	allow := s.forbidAdoptions()
	s.operate()
	s.says("Degraded", "StepFailed", "owner references are frozen")

	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.TLS.Client.DNSNames = []string{"etcd.example.com"} })
	s.eventually("the certificate is reissued", patience, func() error {
		if shown := s.shown("demo-0", naming.ClientPort); shown == nil || shown.VerifyHostname("etcd.example.com") != nil {
			return errors.New(summary(s.cluster()))
		}
		return nil
	})
	victim := s.follower()
	s.loseVolume(victim)
	s.eventually("member "+victim+" is replaced", longPatience, func() error {
		if cluster := s.cluster(); cluster.Status.ReadyMembers != 3 || s.pods()[victim+"-0"] != nil || s.pods()["demo-3-0"] == nil {
			return unmet(summary(cluster))
		}
		return nil
	})
	s.says("Degraded", "StepFailed", "owner references are frozen")

	allow()
	s.tidy(patience)
	maps.DeleteFunc(owned, func(_ string, object client.Object) bool { return object.GetName() == victim })
	s.adopts(owned)
}

// forbidAdoptions installs a policy that denies adding an owner to an existing object in the scene, and returns a function that removes it.
func (s *scene) forbidAdoptions() (allow func()) {
	s.Helper()
	name := metav1.ObjectMeta{Name: s.namespace + "-frozen-owners"}
	s.make(&admissionv1.ValidatingAdmissionPolicy{ObjectMeta: name, Spec: admissionv1.ValidatingAdmissionPolicySpec{
		MatchConstraints: &admissionv1.MatchResources{
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: s.namespace}},
			ResourceRules: []admissionv1.NamedRuleWithOperations{{RuleWithOperations: admissionv1.RuleWithOperations{
				Operations: []admissionv1.OperationType{admissionv1.Update},
				Rule: admissionv1.Rule{
					APIGroups: []string{"", "apps"}, APIVersions: []string{"v1"}, Resources: []string{"secrets", "services", "statefulsets"},
				},
			}}},
		},
		Validations: []admissionv1.Validation{{
			Expression: "has(oldObject.metadata.ownerReferences) || !has(object.metadata.ownerReferences)", Message: "owner references are frozen",
		}},
	}})
	binding := &admissionv1.ValidatingAdmissionPolicyBinding{ObjectMeta: name, Spec: admissionv1.ValidatingAdmissionPolicyBindingSpec{
		PolicyName: name.Name, ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny},
	}}
	s.make(binding)
	s.eventually("the policy is enforced", patience, func() error {
		service := &corev1.Service{}
		s.get("demo-peer", service)
		resources.Cluster{EtcdCluster: s.cluster()}.Adopt(service)
		if err := env.Client.Update(s.Context(), service, client.DryRunAll); err == nil || !strings.Contains(err.Error(), "frozen") {
			return errors.Join(errors.New("the update is not denied"), err)
		}
		return nil
	})
	return func() { s.delete(binding) }
}

// TestSecretsPolicy_AllowsOnlyTheAdoptionOfOwnSecrets checks which Secrets without an owner the chart lets the operator adopt.
func TestSecretsPolicy_AllowsOnlyTheAdoptionOfOwnSecrets(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	operator, err := client.New(operatorAccess(), client.Options{Scheme: env.Client.Scheme()})
	if err != nil {
		t.Fatal(err)
	}
	demo, other := resources.Cluster{EtcdCluster: s.demo(1)}, resources.Cluster{EtcdCluster: s.demo(1)}
	other.Name = "other"
	s.create(demo.EtcdCluster)
	s.create(other.EtcdCluster)
	foreignOwner := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "foreign"}}
	s.create(foreignOwner)
	foreign := []metav1.OwnerReference{*metav1.NewControllerRef(foreignOwner, corev1.SchemeGroupVersion.WithKind("ConfigMap"))}
	for _, test := range []struct {
		name    string
		labels  map[string]string
		owners  []metav1.OwnerReference
		by      resources.Cluster
		allowed bool
	}{
		{name: "demo-server-tls", labels: demo.Names().Labels(), by: demo, allowed: true},
		{name: "demo-user-web-tls", labels: demo.Names().KeptLabels(), by: demo, allowed: true},
		{name: "demo-peer-tls", labels: demo.Names().Labels(), by: other},
		{name: "demo-client-tls", by: demo},
		{name: "demo-login-tls", labels: demo.Names().Selector(), by: demo},
		{name: "demo-operator-tls", labels: demo.Names().Labels(), owners: foreign, by: demo},
		{name: "demo-server-tls-issued", labels: demo.Names().KeptLabels(), by: demo},
		{name: "shop-server-tls", labels: demo.Names().Labels(), by: demo},
	} {
		secret := &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: test.name, Labels: test.labels, OwnerReferences: test.owners},
			Type:       corev1.SecretTypeTLS, Data: map[string][]byte{corev1.TLSCertKey: nil, corev1.TLSPrivateKeyKey: nil},
		}
		s.create(secret)
		secret.Labels, secret.OwnerReferences = test.by.Names().Labels(), nil
		test.by.Adopt(secret)
		err := operator.Update(t.Context(), secret)
		if test.allowed && err != nil || !test.allowed && (err == nil || !isDenial(err.Error())) {
			t.Errorf("adopting %s by %s: allowed should be %v, got %v", test.name, test.by.Name, test.allowed, err)
		}
	}
}
