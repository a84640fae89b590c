//go:build integration

package operator

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

func TestOpenShift_NeedsNoExtraGrant(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.enforceRestrictedSCC(1000680000, 10000)
	// An earlier operator has created the member with the default user, so its pod was rejected.
	earlier := s.operate()
	s.create(s.demo(1, continuous(s.store()), func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup.InitialData = v1alpha1.InitialDataEmpty // Otherwise the check of the store would be rejected first.
	}))
	s.says("Degraded", "PodRefused", "security context constraint")
	earlier.stop()

	s.operateWith(operatorOptions{openShift: true})
	s.settled()
	s.put("key", "before")
	s.keepsUp()
	s.backup("good")
	s.becomes("good", "Completed", "Verified", metav1.ConditionTrue)
	s.put("key", "after")
	s.restore("undo", "good", func(spec *v1alpha1.EtcdRestoreSpec) { spec.SafetyBackup = v1alpha1.SafetySkip })
	s.restoreIs("undo", "Completed")
	s.settled()
	s.holds("key", "before")
}

// enforceRestrictedSCC gives the namespace a range of IDs, and rejects pods as OpenShift's constraint restricted-v2 does
// (https://docs.okd.io/latest/authentication/managing-security-context-constraints.html). Unlike OpenShift, it fills in no missing fields.
func (s *scene) enforceRestrictedSCC(first, size int64) {
	s.Helper()
	ids := fmt.Sprintf(`{"metadata":{"annotations":{"openshift.io/sa.scc.uid-range":"%d/%d","openshift.io/sa.scc.supplemental-groups":"%[1]d/%[2]d"}}}`, first, size)
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: s.namespace}}
	if err := env.Client.Patch(s.Context(), namespace, client.RawPatch("application/merge-patch+json", []byte(ids))); err != nil {
		s.Fatal(err)
	}
	const security = "object.spec.securityContext"
	var validations []admissionv1.Validation
	for _, expression := range []string{
		fmt.Sprintf("%s.runAsUser >= %d && %[1]s.runAsUser < %[3]d", security, first, first+size),
		fmt.Sprintf("%s.fsGroup == %d", security, first),
		security + ".seccompProfile.type == 'RuntimeDefault'",
		"object.spec.?volumes.orValue([]).all(v, has(v.configMap) || has(v.downwardAPI) || has(v.emptyDir) || has(v.persistentVolumeClaim) || has(v.projected) || has(v.secret))",
		"(object.spec.containers + object.spec.?initContainers.orValue([])).all(c, !has(c.securityContext.runAsUser) && " +
			"!c.securityContext.allowPrivilegeEscalation && c.securityContext.capabilities.drop == ['ALL'])",
	} {
		validations = append(validations, admissionv1.Validation{Expression: expression, Message: "unable to validate against any security context constraint"})
	}
	name := metav1.ObjectMeta{Name: s.namespace + "-restricted-v2"}
	s.make(&admissionv1.ValidatingAdmissionPolicy{ObjectMeta: name, Spec: admissionv1.ValidatingAdmissionPolicySpec{
		MatchConstraints: &admissionv1.MatchResources{
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: s.namespace}},
			ResourceRules: []admissionv1.NamedRuleWithOperations{{RuleWithOperations: admissionv1.RuleWithOperations{
				Operations: []admissionv1.OperationType{admissionv1.Create},
				Rule:       admissionv1.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods"}},
			}}},
		},
		Validations: validations,
	}})
	s.make(&admissionv1.ValidatingAdmissionPolicyBinding{ObjectMeta: name, Spec: admissionv1.ValidatingAdmissionPolicyBindingSpec{
		PolicyName: name.Name, ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny},
	}})
	s.eventually("a pod with the default user is rejected", patience, func() error {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "probe"}, Spec: corev1.PodSpec{
			SecurityContext: resources.PodIDs{}.Security(nil),
			Containers: []corev1.Container{{Name: "a", Image: "a", SecurityContext: &corev1.SecurityContext{
				AllowPrivilegeEscalation: new(false), Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
			}}},
		}}
		if err := env.Client.Create(s.Context(), pod, client.DryRunAll); err == nil || !strings.Contains(err.Error(), "security context constraint") {
			return errors.Join(errors.New("the policy is not in effect"), err)
		}
		return nil
	})
}
