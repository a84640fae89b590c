//go:build integration

package operator

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// TestAdmissionPoliciesAreNotFought: a policy that gives all StatefulSets other CPU, a toleration, a label, another user and a mirror of the
// image does so at each write. The operator accepts that, and writes no more once the cluster has settled.
func TestAdmissionPoliciesAreNotFought(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.mutates(`[
		JSONPatch{op: "replace", path: "/spec/template/spec/containers/0/resources/requests/cpu", value: "50m"},
		JSONPatch{op: "add", path: "/spec/template/spec/tolerations", value: [Object.spec.template.spec.tolerations{key: "policy", operator: "Exists"}]},
		JSONPatch{op: "add", path: "/spec/template/metadata/labels/team", value: "platform"},
		JSONPatch{op: "add", path: "/spec/template/spec/securityContext/runAsUser", value: 1234},
		JSONPatch{op: "replace", path: "/spec/template/spec/containers/0/image",
			value: object.spec.template.spec.containers[0].image.replace("gcr.io/etcd-development/", "mirror.example.com/")}
	]`)
	o := s.operate()
	s.running(1)
	s.sealed()
	template := s.workloads()[0].Spec.Template.Spec
	etcd := template.Containers[0]
	if cpu := etcd.Resources.Requests.Cpu().String(); cpu != "50m" || len(template.Tolerations) != 1 || !strings.HasPrefix(etcd.Image, "mirror.example.com/etcd:") {
		t.Fatalf("the policy is not in force: %s CPU, tolerations %v, image %s", cpu, template.Tolerations, etcd.Image)
	}
	time.Sleep(5 * time.Second)
	writes, _ := s.requests(o.agent)
	time.Sleep(10 * time.Second)
	if after, _ := s.requests(o.agent); len(after) > len(writes)+1 {
		t.Errorf("the operator wrote %v while nothing was left to change", after[len(writes):])
	}
}

// TestAPolicyThatRemovesAnnotations: the operator cannot see then what it has applied. The cluster serves, the status says what is wrong, and the StatefulSet is
// written more and more seldom.
func TestAPolicyThatRemovesAnnotations(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.mutates(`[JSONPatch{op: "add", path: "/spec/template/spec/tolerations", value: [Object.spec.template.spec.tolerations{key: "policy", operator: "Exists"}]}] +
		(has(object.metadata.annotations) ? [JSONPatch{op: "remove", path: "/metadata/annotations"}] : [])`)
	o := s.operate()
	s.create(s.demo(1))
	s.says("Available", "QuorumServes")
	s.says("Degraded", "StepFailed", "metadata.annotations", "StatefulSet "+s.namespace+"/demo-0")
	applies := func() (count int) {
		writes, _ := s.requests(o.agent)
		for _, write := range writes {
			if strings.Contains(write, "statefulsets") {
				count++
			}
		}
		return count
	}
	before := applies()
	time.Sleep(20 * time.Second)
	if more := applies() - before; more > 4 {
		t.Errorf("the StatefulSet was written %d times in 20 s, after %d", more, before)
	}
}

// mutates has the API server change each StatefulSet of the scene that is written.
func (s *scene) mutates(patches string) {
	s.Helper()
	policy := &admissionv1.MutatingAdmissionPolicy{
		ObjectMeta: metav1.ObjectMeta{Name: s.namespace + "-mutation"},
		Spec: admissionv1.MutatingAdmissionPolicySpec{
			FailurePolicy: new(admissionv1.Fail), ReinvocationPolicy: admissionv1.NeverReinvocationPolicy,
			MatchConstraints: &admissionv1.MatchResources{ResourceRules: []admissionv1.NamedRuleWithOperations{{RuleWithOperations: admissionv1.RuleWithOperations{
				Operations: []admissionv1.OperationType{admissionv1.Create, admissionv1.Update},
				Rule:       admissionv1.Rule{APIGroups: []string{"apps"}, APIVersions: []string{"v1"}, Resources: []string{"statefulsets"}},
			}}}},
			Mutations: []admissionv1.Mutation{{PatchType: admissionv1.PatchTypeJSONPatch, JSONPatch: &admissionv1.JSONPatch{Expression: patches}}},
		},
	}
	s.create(policy)
	binding := &admissionv1.MutatingAdmissionPolicyBinding{
		ObjectMeta: metav1.ObjectMeta{Name: policy.Name},
		Spec: admissionv1.MutatingAdmissionPolicyBindingSpec{
			PolicyName:     policy.Name,
			MatchResources: &admissionv1.MatchResources{NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: s.namespace}}},
		},
	}
	s.create(binding)
	s.Cleanup(func() {
		_ = env.Client.Delete(context.Background(), binding)
		_ = env.Client.Delete(context.Background(), policy)
	})
	s.eventually("the policy is in force", patience, func() error {
		labels := map[string]string{"a": "b"}
		set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "trial"}}
		set.Spec.Selector, set.Spec.Template.Labels = &metav1.LabelSelector{MatchLabels: labels}, labels
		set.Spec.Template.Spec.Containers = []corev1.Container{{Name: "a", Image: "a"}}
		set.Spec.Template.Spec.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")}
		if err := env.Client.Create(s.Context(), set, client.DryRunAll); err != nil {
			return err
		}
		if len(set.Spec.Template.Spec.Tolerations) == 0 {
			return errors.New("it is not")
		}
		return nil
	})
}
