//go:build integration

package operator

import (
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// countsAsUpdated waits until the cluster has settled and Kubernetes counts all members as updated.
func (s *scene) countsAsUpdated() {
	s.Helper()
	s.settled()
	s.sealed()
	check := func() error {
		for _, set := range s.workloads() {
			if set.Status.ObservedGeneration != set.Generation || set.Status.UpdatedReplicas != 1 {
				return fmt.Errorf("StatefulSet %s has %d updated replicas", set.Name, set.Status.UpdatedReplicas)
			}
		}
		return nil
	}
	s.eventually("all members count as updated", patience, check)
	time.Sleep(time.Second)
	if err := check(); err != nil {
		s.Fatal(err)
	}
}

func TestKubernetesStatus_ShowsNoProblemOfAHealthyCluster(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	s.running(1)
	s.countsAsUpdated()
	first := s.pods()["demo-0-0"].UID

	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.CommonLabels = map[string]v1alpha1.LabelValue{"team": "shop"}
		spec.Maintenance.OnNodeDrain = v1alpha1.NodeDrainReplace // With it, even one member has a PDB.
		spec.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Requests: corev1.ResourceList{
			corev1.ResourceCPU: resource.MustParse("250m"), corev1.ResourceMemory: resource.MustParse("128Mi"),
		}}
	})
	s.countsAsUpdated()
	if s.pods()["demo-0-0"].UID != first {
		t.Fatal("the member was restarted for a change in place")
	}

	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Config = map[string]v1alpha1.ConfigValue{"max-txn-ops": "256"}
	})
	s.countsAsUpdated()
	if s.pods()["demo-0-0"].UID == first {
		t.Fatal("the member was not restarted for a new setting")
	}

	budget := &policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "demo"}}
	s.get("demo", budget)
	s.change(size(0))
	s.gone(budget)
	s.change(size(1))
	s.eventually("the member has a pod", patience, func() error {
		if pod := s.pods()["demo-0-0"]; pod == nil || pod.DeletionTimestamp != nil {
			return fmt.Errorf("its pod is %v", pod)
		}
		return nil
	})
	s.get("demo", budget)
}
