//go:build integration

package operator

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// TestANamespaceIsHandedOver: an operator that works in a namespace leaves it to one that the chart installs for it, and takes it back once that is gone. No
// member restarts for either.
func TestANamespaceIsHandedOver(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	first := s.operate()
	s.running(1)
	s.sealed()
	store, pod := s.store(), s.pods()["demo-0-0"]
	inStore := func(spec *v1alpha1.EtcdBackupSpec) { spec.Store, spec.Verification = &store, v1alpha1.VerifyNever }

	second := s.install()
	s.tells("LeftToOtherOperator")
	second.pod()
	before, _ := s.requests(first.agent)
	// Each operator would have this policy let in its own pods.
	s.change(isolation(v1alpha1.NetworkPolicyEnabled))
	s.backup("by-the-second", inStore)
	s.becomes("by-the-second", "Completed", "Complete", metav1.ConditionTrue)
	s.change(isolation(v1alpha1.NetworkPolicyDisabled))
	s.settled()
	second.stop()
	s.change(size(3))
	s.backup("by-the-first", inStore)
	if after, _ := s.requests(first.agent); len(after) > len(before) {
		t.Errorf("the first operator has written in the namespace of the second: %v", after[len(before):])
	}

	s.delete(&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: kube.ShareConfigMap}})
	s.becomes("by-the-first", "Completed", "Complete", metav1.ConditionTrue)
	s.tidy(longPatience)
	if now := s.pods()["demo-0-0"]; now.UID != pod.UID {
		t.Error("the first member was restarted")
	}
}
