package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// restartSlow restarts a slow member after it has left the client Service. Most clients never reconnect unless the
// server closes their connection, and etcd does that only when it stops.
func restartSlow(v *state.View, p *Plan) bool {
	if m := RestartedFor(v, v1alpha1.ReasonMovingClients); m != nil {
		p.Progress = Progress{Reason: v1alpha1.ReasonMovingClients, Activity: MovingClients, Member: m.Name}
		return false
	}
	for _, m := range v.ClusterMembers {
		if hasSlowClients(v, m) && canSpare(v, m) && !preflightBlocks(v, p, m, false) {
			restart := restartMember(v, m)
			restart.MovesClients = true
			p.Progress = Progress{Reason: v1alpha1.ReasonMovingClients, Activity: MovingClients, Member: m.Name}
			p.Actions = append(p.Actions, restart)
			return true
		}
	}
	return false
}

// hasSlowClients reports whether a slow member is out of the client Service, and still has the pod that clients have
// connected to.
func hasSlowClients(v *state.View, m *state.MemberView) bool {
	return m.Disk.State == state.DiskSlow && m.Pod.Excluded && !m.Pod.Deleting && SlowPodUID(v, m) == m.Pod.UID
}

// canSpare reports whether a slow member can restart without any other effect: a quorum of fast members remains, and the
// member keeps its data and its revision. It may be lagging itself.
func canSpare(v *state.View, m *state.MemberView) bool {
	_, fastQuorum := avoidedFrom(v)
	othersWait := slices.ContainsFunc(waitsForNodes(v), func(b Blocker) bool { return b.Member != m.Name || b.Reason != MemberLagging })
	keepsData := !v.Cluster.Spec.InMemory && !m.LosesVolume() && !doubtsData(v)
	keepsRevision := m.Workload.Exists() && m.Workload.Observed && m.Workload.MemberHash == m.Pod.MemberHash
	// An eviction can be refused for long, and must not delay a change of the members.
	scales := v.Voters() != v.Cluster.Spec.Size || len(Replacements(v)) > 0
	return fastQuorum && !scales && !othersWait && keepsData && keepsRevision && !m.Leads && v.Backup == "" && mayRestart(v, m)
}

// SlowPodUID returns the pod that was in the client Service when the member's disk became slow. The status keeps it until
// the disk has recovered, so the member restarts once for each incident, even if the operator restarts too.
func SlowPodUID(v *state.View, m *state.MemberView) string {
	recorded, _ := v.Cluster.Recorded.Member(m.Name)
	switch measured := m.Disk.Member != ""; {
	case v.Cluster.Spec.SlowMembers == v1alpha1.SlowMembersReport, measured && m.Disk.State == state.DiskNormal:
		return ""
	case recorded.SlowPodUID == "" && m.Disk.State == state.DiskSlow && !m.Pod.Excluded:
		return m.Pod.UID
	}
	return recorded.SlowPodUID
}

// restartedWhileSlow reports whether a member has a new pod since its disk became slow.
func restartedWhileSlow(v *state.View, m *state.MemberView) bool {
	uid := SlowPodUID(v, m)
	return uid != "" && uid != m.Pod.UID
}
