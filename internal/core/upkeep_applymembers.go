package core

import (
	"slices"
	"time"
)

// applyMembers makes the StatefulSets that are missing, and mends those that drifted, that are to be sealed, or whose next pod is to defragment.
//
// All members of a new cluster are made at once, with a static initial cluster
// (https://etcd.io/docs/v3.6/op-guide/clustering/#static), so that creation is as fast as the pods start. Members that have data start one
// at a time. Each compares its data with its peers first; if all started at once, they would wait for each other: 5 s and twice the election
// timeout, 7 s in all by default (server/etcdserver/corrupt.go). A peer that does not listen yet is skipped at once.
func (v *view) applyMembers() []Action {
	var actions []Action
	asking := slices.ContainsFunc(v.members, v.checksPeers)
	for _, m := range v.members {
		stopped := m.Workload.Exists() && m.Workload.Stopped && v.Cluster.Spec.Size > 0
		switch {
		case v.leftBehind(m), stopped && !v.mayStartBack():
		case stopped, m.Workload.State == Missing && v.mayMake(m):
			if starts := v.apply(m); starts.Start != StartSealed || !asking {
				actions = append(actions, starts)
				asking = asking || starts.Start == StartSealed
			}
		case m.Workload.State == Missing:
		case m.Workload.MemberHash != v.Cluster.Spec.MemberHash:
			// Applying would bring in what the rollout has not come to yet.
			if m.Workload.HasAdditions {
				actions = append(actions, RevertMember{Member: m.Name})
			}
		case m.Workload.State == Drifted, m.Workload.State == Current && (v.sealsNow(m) || m.Workload.Defragments != v.defragmentsNext(m)):
			actions = append(actions, v.apply(m))
		}
	}
	return actions
}

// RevertMember removes the fields that other clients have added to the StatefulSet of a member that waits for a rolling update.
type RevertMember struct{ Member string }

// Describe implements [Action].
func (a RevertMember) Describe() Description {
	return Description{Step: "RevertMember", Text: "StatefulSet " + a.Member, Optional: true}
}

// joinCheckLimit is how long the start of a member holds others back.
const joinCheckLimit = 10 * time.Second

// checksPeers is whether a member has just begun to start, and does not answer yet.
func (v *view) checksPeers(m *memberView) bool {
	if !m.Workload.Exists() || m.Workload.Stopped || m.Workload.Start != StartSealed || !m.Pod.Problem.IsZero() || !m.Workload.Problem.IsZero() {
		return false
	}
	if !m.Pod.Exists {
		// Its controller tells that it has seen the StatefulSet when it has made the pod, or could not.
		return !m.Workload.Observed
	}
	return !m.Pod.Started && !m.Pod.Deleting && !m.status.Answered && v.Now.Sub(m.Pod.Created).Abs() < joinCheckLimit
}

// mayMake is whether the StatefulSet of a member that has none may be made now.
func (v *view) mayMake(m *memberView) bool {
	switch start := v.startOf(m); {
	case v.clusterID != "" && (!v.versionRefused().IsZero() || !v.mayStartBack()):
		// A version that is refused reaches no member, not even one that is made again.
		return false
	case m.listed != nil && m.listed.Learner && len(v.Etcd.List.Members) > v.targetSize():
		// It was added and is not wanted any more.
		return false
	case start == StartSealed && len(m.Volumes) == 0 && !v.Etcd.List.Known:
		// It could not start on nothing. It may be one that is to join, which only etcd can say.
		return false
	}
	return m.countTerminating() == 0 && v.Cluster.Spec.Size > 0 && !v.nameInUse()
}

// nameInUse is whether a StatefulSet under a member's name is not ours, or is leaving: members of an earlier cluster
// may still run, and what is made beside them would found another one.
func (v *view) nameInUse() bool {
	return slices.ContainsFunc(v.members, func(m *memberView) bool {
		return m.Workload.State == Foreign || m.Workload.State == Terminating
	})
}

// countTerminating counts what is left of an earlier StatefulSet of the member and is on its way out: a new one would only
// wait for that.
func (m *memberView) countTerminating() int {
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

// apply is the action that makes a member's StatefulSet what it should be.
func (v *view) apply(m *memberView) ApplyMember {
	apply := ApplyMember{
		Member: m.Name, Start: v.startOf(m), Stopped: v.Cluster.Spec.Size == 0, MustExist: m.Workload.Exists(), Retry: m.Workload.Retry,
		Defragment: v.defragmentsNext(m),
	}
	if m.Workload.Exists() && !v.Cluster.Spec.InMemory && !m.marked() {
		apply.Start = m.Workload.Start
	}
	switch {
	case apply.Start == StartBootstrap:
		apply.InitialCluster = v.founders
	case apply.Start == StartJoin && m.Workload.Exists():
		apply.InitialCluster = m.Workload.InitialCluster
	case apply.Start == StartJoin:
		apply.InitialCluster = v.listedNames()
	}
	if apply.Start == StartJoin {
		apply.Departing = v.departing(m)
	}
	return apply
}

// listedNames are the members that etcd lists. One that joins has to know all of them, and nothing else
// (https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#add-a-new-member).
func (v *view) listedNames() []string {
	var names []string
	for _, l := range v.Etcd.List.Members {
		names = append(names, l.Name)
	}
	slices.SortFunc(names, CompareNames)
	return names
}
