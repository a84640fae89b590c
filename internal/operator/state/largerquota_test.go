package state

import "testing"

func TestLargerQuota_RestartsAMemberOnlyIfItIsAlmostFull(t *testing.T) {
	for database, restarts := range map[int64]bool{89: false, 90: true} {
		m := &MemberView{}
		m.Pod.MemberHash, m.Pod.Quota, m.Workload.Quota, m.Status.DBSize = "a", 100, 200, database
		v := &View{ClusterMembers: []*MemberView{m}}
		if v.markLargerQuotas(); (m.Pod.MemberHash == "") != restarts {
			t.Errorf("at %d%%, the pod has the hash %q, want a restart: %t", database, m.Pod.MemberHash, restarts)
		}
	}
}
