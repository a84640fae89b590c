package observe_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestMemorySize_IsObservedOfSpecAndPod(t *testing.T) {
	s := newSituation()
	s.cluster.Spec.Storage.Medium = v1alpha1.StorageMediumMemory
	set, pod := s.workload(t, "demo-0"), s.pod("demo-0")
	pod.Spec.Volumes = set.Spec.Template.Spec.Volumes
	s.cluster.Spec.Storage.Size = new(resource.MustParse("2Gi"))
	observed := s.add(set, pod).observe(t)
	spec, m := observed.Cluster.Spec, observed.Members[0]
	if spec.MemorySize != 2<<30 || m.Pod.MemorySize != 1<<30 || m.Workload.StorageHash == spec.StorageHash {
		t.Errorf("the spec has %d bytes and the hash %s, the member %d and %s", spec.MemorySize, spec.StorageHash, m.Pod.MemorySize, m.Workload.StorageHash)
	}
}
