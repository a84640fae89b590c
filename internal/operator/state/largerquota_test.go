package state

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestLargerQuota_RestartsALegacyMemberOnlyIfItsQuotaWasLowered(t *testing.T) {
	for name, c := range map[string]struct {
		spec, pod int64
		restarts  bool
	}{"unchanged": {}, "max-wals in the spec": {spec: 2, pod: 2}, "lowered": {pod: 2, restarts: true}} {
		m := &MemberView{}
		m.Pod.MemberHash, m.Pod.Quota, m.Pod.WALFiles, m.Status.DBSize = "a", 100, c.pod, 90
		m.Workload.Quota, m.Workload.WALFiles = 200, c.spec
		v := &View{ClusterMembers: []*MemberView{m}}
		v.Cluster.Spec.Sizing, v.Cluster.Spec.Maintenance.Volumes.WALFiles = v1alpha1.SizingLegacy, c.spec
		if v.markLargerQuotas(); (m.Pod.MemberHash == "") != c.restarts {
			t.Errorf("%s: the pod has the hash %q, want a restart: %t", name, m.Pod.MemberHash, c.restarts)
		}
	}
}
