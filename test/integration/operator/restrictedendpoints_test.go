//go:build integration

package operator

import (
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/source"
)

func TestOpenShift_RefusesAMigrationUntilHostnamesMayBePublished(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	installed := s.install()
	old := s.startSource(source.StatefulSet{Version: version, Replicas: 1})
	s.restrictEndpoints(installed)
	s.create(s.demo(1, old.join, aliases(v1alpha1.ServiceAlias{Name: source.Name, Hostnames: old.Pods()})))
	old.refusedFor("endpointslices/restricted and endpoints/restricted", "address is not allowed in endpointslices")

	apply := plugin.Command("test")
	apply.SetOut(io.Discard)
	apply.SetArgs([]string{
		"migrate", "statefulset/" + source.Name, "--name=demo", "--apply", "--timeout=1s",
		"--kubeconfig", env.Kubeconfig, "--namespace", s.namespace,
	})
	if err := apply.ExecuteContext(t.Context()); err == nil || !strings.Contains(err.Error(), "migration continues, ") {
		t.Errorf("want an error that says that the migration continues, got %v", err)
	}

	s.allowRestricted(installed, discoveryv1.GroupName, "endpointslices")
	old.refusedFor("address is not allowed in endpoints.")
	time.Sleep(2 * time.Second)
	old.refusedFor()

	s.allowRestricted(installed, corev1.GroupName, "endpoints")
	s.says(v1alpha1.ConditionMigrated, v1alpha1.ReasonAwaitingConfirmation)
	slice := &discoveryv1.EndpointSlice{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "old-hostnames"}}
	s.gone(slice) // The check has stored nothing.
}

// restrictEndpoints rejects the operator's EndpointSlices and Endpoints unless it may create their subresource
// "restricted". OpenShift does that for addresses in the networks of pods and Services.
func (s *scene) restrictEndpoints(operator *installation) {
	s.Helper()
	name := metav1.ObjectMeta{Name: s.namespace + "-restricted-endpoints"}
	rule := admissionv1.RuleWithOperations{
		Operations: []admissionv1.OperationType{admissionv1.Create, admissionv1.Update},
		Rule: admissionv1.Rule{
			APIGroups:   []string{corev1.GroupName, discoveryv1.GroupName},
			APIVersions: []string{"v1"},
			Resources:   []string{"endpoints", "endpointslices"},
		},
	}
	namespace := &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: s.namespace}}
	s.make(&admissionv1.ValidatingAdmissionPolicy{ObjectMeta: name, Spec: admissionv1.ValidatingAdmissionPolicySpec{
		MatchConstraints: &admissionv1.MatchResources{
			NamespaceSelector: namespace,
			ResourceRules:     []admissionv1.NamedRuleWithOperations{{RuleWithOperations: rule}},
		},
		Validations: []admissionv1.Validation{{
			Expression: "request.name != 'probe' && (request.userInfo.username != '" + operator.user() + "' || " +
				"authorizer.group(request.resource.group).resource(request.resource.resource)" +
				".subresource('restricted').namespace(request.namespace).check('create').allowed())",
			MessageExpression: "'address is not allowed in ' + request.resource.resource + '.'",
		}},
	}})
	s.make(&admissionv1.ValidatingAdmissionPolicyBinding{
		ObjectMeta: name,
		Spec: admissionv1.ValidatingAdmissionPolicyBindingSpec{
			PolicyName: name.Name, ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny},
		},
	})
	s.eventually("the policy is in effect", patience, func() error {
		probe := &discoveryv1.EndpointSlice{
			ObjectMeta:  metav1.ObjectMeta{Namespace: s.namespace, Name: "probe"},
			AddressType: discoveryv1.AddressTypeIPv4,
		}
		err := env.Client.Create(s.Context(), probe, client.DryRunAll)
		if err == nil || !strings.Contains(err.Error(), "address is not allowed") {
			return errors.Join(errors.New("it has not rejected the probe"), err)
		}
		return nil
	})
}

// allowRestricted grants the operator one of the permissions from the manual.
func (s *scene) allowRestricted(operator *installation, group, resource string) {
	s.Helper()
	name := metav1.ObjectMeta{Namespace: s.namespace, Name: "restricted-" + resource}
	s.create(&rbacv1.Role{ObjectMeta: name, Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{group}, Resources: []string{resource + "/restricted"}, Verbs: []string{"create"}},
	}})
	s.create(&rbacv1.RoleBinding{
		ObjectMeta: name,
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: name.Name},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: operator.user()}},
	})
}
