package plan

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// preflightBlocks is the guard of every voluntary restart: a healthy voter stops only if its next pod can start. If the observation has no result
// for that pod, the plan requests one. A rule that is blocked must let the later rules run, so that members are still replaced.
func preflightBlocks(v *state.View, p *Plan, m *state.MemberView, fromSpec bool) bool {
	// A manual edit may be force-new-cluster, and an expiry would stop all members.
	if !m.Serves || !isVoter(m) || m.Pod.Edited || slices.ContainsFunc(v.Planes, v.RotationIsUrgent) {
		return false
	}
	if !rejects(v, p, state.Successor{Member: m.Name, FromSpec: fromSpec, AnyNode: fromSpec && resizable(v, m)}) {
		return false
	}
	p.Progress = Progress{}
	return true
}

// rejects reports whether a pod has failed the preflight check, and adds the cause to the plan.
func rejects(v *state.View, p *Plan, successor state.Successor) bool {
	cause, checked := v.Preflight[successor]
	if !checked {
		p.Unchecked = successor
	}
	if cause == "" {
		return false
	}
	if p.Blocked.IsZero() {
		p.Blocked = reporting.Problem{
			Reason:  v1alpha1.ReasonRestartBlocked,
			Message: fmt.Sprintf("Not restarting member %s: %s. %s", successor.Member, cause, state.PreflightOverride),
		}
	}
	return true
}

// preflightBlocksUpdate applies the guard to the next step of a rolling update. It also guards the update of the StatefulSet, so that an eviction
// does not bring a template into use that was rejected.
func preflightBlocksUpdate(v *state.View, p *Plan, m *state.MemberView) bool {
	if p.Progress.Activity == UrgentRestart {
		return preflightBlocks(v, p, m, false)
	}
	want := v.Cluster.Spec.MemberHash
	fromSpec := m.Workload.MemberHash != want
	return m.Pod.MemberHash != want && (fromSpec || !resizable(v, m)) && preflightBlocks(v, p, m, fromSpec)
}

// keepsRevision reports whether a member that is down must return with its current revision, because the spec's pod is rejected.
func keepsRevision(v *state.View, p *Plan, m *state.MemberView) bool {
	return p.Progress.Activity == RollingUpdate && m.Workload.MemberHash != v.Cluster.Spec.MemberHash && v.ClusterID != "" &&
		rejects(v, p, state.Successor{Member: m.Name, FromSpec: true})
}

// specPod returns a pod that stands for the spec while a healthy member has another revision.
func specPod(v *state.View) (pod state.Successor) {
	for _, m := range v.ClusterMembers {
		if m.Serves && m.Workload.Exists() && m.Workload.MemberHash != v.Cluster.Spec.MemberHash {
			return state.Successor{Member: m.Name, FromSpec: true, AnyNode: true}
		}
	}
	return pod
}

// specIsRejected reports whether a new member could not start with the spec.
func specIsRejected(v *state.View) bool { return v.Preflight[specPod(v)] != "" }

// checkNewMembers requests the preflight check if a member is about to be created.
func checkNewMembers(v *state.View, p *Plan) {
	if pod := specPod(v); pod.FromSpec {
		_, replacements := dueReplacements(v)
		joins := slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return m.Workload.State == state.Missing })
		if joins || len(replacements) > 0 && v.Waits(replacementOperation(v)) == "" {
			rejects(v, p, pod)
		}
	}
}
