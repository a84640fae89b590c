package plan

import (
	"cmp"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// revisionOf returns the member whose current revision a StatefulSet gets outside a rolling update, or nil for the spec.
// A member keeps its own. One without a StatefulSet gets the revision of the others, unless it is new and could be updated now.
func revisionOf(v *state.View, m *state.MemberView) *state.MemberView {
	source := m
	if !m.Workload.Exists() {
		if start := startOf(v, m); start == state.StartBootstrap || start == state.StartJoin && !joinsAtCurrentRevision(v) {
			return nil
		}
		source = representative(v, m)
	}
	if source == nil || source.Workload.MemberHash == v.Cluster.Spec.MemberHash {
		return nil
	}
	return source
}

// joinsAtCurrentRevision reports whether new members get the revision of the others, because the rolling update waits. In
// a migration, the source's members are the ones that serve, and a new member is how a corrected spec is tried.
func joinsAtCurrentRevision(v *state.View) bool {
	return (v.Waits(operation.RollingUpdate) != "" || specIsRejected(v)) && !v.Migrating()
}

// representative returns the member whose revision is the safest for one that has no StatefulSet, or nil if none has the
// minor version of that member's data.
func representative(v *state.View, m *state.MemberView) *state.MemberView {
	sharing := map[string]int{}
	var candidates []*state.MemberView
	for _, other := range slices.Concat(v.ClusterMembers, v.Leftovers) {
		untried := other.Pod.Exists && other.Pod.MemberHash != "" && other.Pod.MemberHash != other.Workload.MemberHash
		otherMinor := slices.ContainsFunc(lastVersions(v, m), func(version string) bool {
			return state.MinorOf(version) != state.MinorOf(other.Workload.Version)
		})
		if other.Workload.Exists() && !untried && !otherMinor {
			candidates = append(candidates, other)
			sharing[other.Workload.MemberHash]++
		}
	}
	if len(candidates) == 0 {
		return nil
	}
	spec := v.Cluster.Spec.MemberHash
	return slices.MaxFunc(candidates, func(a, b *state.MemberView) int {
		return cmp.Or(
			cmp.Compare(rank(a.Serves), rank(b.Serves)),
			cmp.Compare(rank(slices.Contains(v.ClusterMembers, a)), rank(slices.Contains(v.ClusterMembers, b))),
			cmp.Compare(rank(a.Workload.MemberHash != spec), rank(b.Workload.MemberHash != spec)),
			cmp.Compare(sharing[a.Workload.MemberHash], sharing[b.Workload.MemberHash]),
		)
	})
}

// changeRevision adds a step that gives a member another revision. It replaces a step that would apply the current one.
func (p *Plan) changeRevision(step ApplyMember) {
	p.Actions = append(slices.DeleteFunc(p.Actions, func(action state.Action) bool {
		earlier, is := action.(ApplyMember)
		return is && earlier.Member == step.Member
	}), step)
}
