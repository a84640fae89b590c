package plan

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// applyMembers makes the StatefulSets that are missing, and mends those that drifted, that are to be sealed, or whose next pod is to defragment.
//
// All members of a new cluster are made at once, with a static initial cluster
// (https://etcd.io/docs/v3.6/op-guide/clustering/#static), so that creation is as fast as the pods start. Members that have data start one
// at a time. Each compares its data with its peers first; if all started at once, they would wait for each other: 5 s and twice the election
// timeout, 7 s in all by default (server/etcdserver/corrupt.go). A peer that does not listen yet is skipped at once. If no member has that check,
// they start together.
func applyMembers(v *state.View) []state.Action {
	var actions []state.Action
	asking := slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return checksPeers(v, m) })
	together := !slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return hasInitialCheck(v, m) })
	for _, m := range v.ClusterMembers {
		stopped := m.Workload.Exists() && m.Workload.Stopped && v.Cluster.Spec.Size > 0
		switch {
		case v.LeftBehind(m), stopped && !mayStartBack(v) && revisionOf(v, m) == nil:
		case stopped, m.Workload.State == state.Missing && mayMake(v, m):
			if starts := applyMember(v, m); starts.Start != state.StartSealed || !asking || together {
				actions = append(actions, starts)
				asking = asking || starts.Start == state.StartSealed
			}
		case m.Workload.State == state.Missing:
		case m.Workload.MemberHash != v.Cluster.Spec.MemberHash && m.Workload.HasAdditions:
			actions = append(actions, RevertMember{Member: m.Name})
		case templateIsStale(v, m),
			m.Workload.Exists() && (sealsNow(v, m) || m.Workload.Defragments != defragmentsNext(v, m)):
			actions = append(actions, applyMember(v, m))
		}
	}
	return actions
}

// hasInitialCheck reports whether the pod of a member, or else its next one, has etcd's initial corruption check.
func hasInitialCheck(v *state.View, m *state.MemberView) bool {
	if m.Pod.Exists {
		return !m.Pod.InitialCheckOff
	}
	if source := revisionOf(v, m); source != nil {
		return !source.Workload.InitialCheckOff
	}
	return !v.Cluster.Spec.InitialCheckOff
}

// templateIsStale reports whether a StatefulSet at the spec's revision has drifted, or lacks the namespace guard or the settings for
// expanded volumes or for the size of the database.
func templateIsStale(v *state.View, m *state.MemberView) bool {
	spec, w := v.Cluster.Spec, m.Workload
	expanded := w.Exists() && w.Quota > 0 && w.Quota < spec.Maintenance.Quota && !spec.Maintenance.QuotaConfigured && !spec.InMemory
	otherCheck := w.Exists() && w.Quota > 0 && w.InitialCheckOff != spec.InitialCheckOff
	forNextPod := (otherCheck || w.LacksNamespaceGuard) && (!m.Pod.Mutated || m.Pod.Deleting)
	return w.MemberHash == spec.MemberHash && (w.State == state.Drifted || forNextPod || expanded)
}

// RevertMember removes the fields that other clients have added to the StatefulSet of a member that waits for a rolling update.
type RevertMember struct{ Member string }

// Describe implements [Action].
func (a RevertMember) Describe() state.Description {
	return state.Description{Step: "RevertMember", Text: "StatefulSet " + a.Member, Optional: true}
}

// joinCheckLimit is how long the start of a member holds others back.
const joinCheckLimit = 10 * time.Second

// checksPeers is whether a member has just begun to start, and does not answer yet.
func checksPeers(v *state.View, m *state.MemberView) bool {
	if !m.Workload.Exists() || m.Workload.Stopped || m.Workload.Start != state.StartSealed || !m.Pod.Problem.IsZero() || !m.Workload.Problem.IsZero() {
		return false
	}
	if !m.Pod.Exists {
		// Its controller tells that it has seen the StatefulSet when it has made the pod, or could not.
		return !m.Workload.Observed
	}
	return !m.Pod.Started && !m.Pod.Deleting && !m.Status.Answered && v.Now.Sub(m.Pod.Created).Abs() < joinCheckLimit
}

// mayMake is whether the StatefulSet of a member that has none may be made now.
func mayMake(v *state.View, m *state.MemberView) bool {
	switch start := startOf(v, m); {
	case v.ClusterID != "" && revisionOf(v, m) == nil && (!versionRefused(v).IsZero() || !mayStartBack(v)):
		// A version that is refused reaches no member, not even one that is made again.
		return false
	case m.Listed != nil && m.Listed.Learner && len(v.Etcd.List.Members) > targetSize(v):
		// It was added and is not wanted any more.
		return false
	case slices.Contains(v.TakenNames, m.Name):
		// The learner is removed instead. It must not start on a foreign PVC.
		return false
	case start == state.StartSealed && len(m.Volumes) == 0 && !v.Etcd.List.Known:
		// It could not start on nothing. It may be one that is to join, which only etcd can say.
		return false
	}
	return countTerminating(m) == 0 && v.Cluster.Spec.Size > 0 && !nameInUse(v)
}

// nameInUse is whether a StatefulSet under a member's name is not ours, or is leaving: members of an earlier cluster
// may still run, and what is made beside them would found another one.
func nameInUse(v *state.View) bool {
	return slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool {
		return m.Workload.State == state.Foreign || m.Workload.State == state.Terminating
	})
}

// countTerminating counts what is left of an earlier StatefulSet of the member and is on its way out: a new one would only
// wait for that.
func countTerminating(m *state.MemberView) int {
	count := 0
	if m.Pod.Exists {
		count++
	}
	for _, volume := range m.Volumes {
		if volume.Deleting {
			count++
		}
	}
	return count
}

// applyMember returns the action that applies a member's StatefulSet, at the [revisionOf] that member.
func applyMember(v *state.View, m *state.MemberView) ApplyMember {
	apply := ApplyMember{
		Member: m.Name, Start: startOf(v, m), Stopped: v.Cluster.Spec.Size == 0, MustExist: m.Workload.Exists(), Retry: m.Workload.Retry,
		Defragment: defragmentsNext(v, m),
	}
	if source := revisionOf(v, m); source != nil {
		if apply.Revision = source.Name; source != m {
			apply.Urgent = urgentFor(v, source.Workload.Revision)
		} else {
			apply.Urgent.Quota = outgrewQuota(v, m.Workload.Revision)
		}
	}
	if m.Workload.Exists() && !v.Cluster.Spec.InMemory && !m.Marked() {
		apply.Start = m.Workload.Start
	}
	switch {
	case apply.Start == state.StartBootstrap:
		apply.InitialCluster = v.Founders
	case apply.Start == state.StartJoin && m.Workload.Exists():
		apply.InitialCluster = m.Workload.InitialCluster
	case apply.Start == state.StartJoin:
		apply.InitialCluster = listedNames(v)
	}
	if apply.Start == state.StartJoin {
		apply.Departing, apply.AvoidedNode = departing(v, m), nodeToAvoid(v)
	}
	return apply
}

// listedNames are the members that etcd lists. One that joins has to know all of them, and nothing else
// (https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#add-a-new-member).
func listedNames(v *state.View) []string {
	var names []string
	for _, l := range v.Etcd.List.Members {
		names = append(names, cmp.Or(l.Name, l.Source))
	}
	slices.SortFunc(names, state.CompareNames)
	return names
}
