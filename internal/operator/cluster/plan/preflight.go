package plan

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// preflightBlocks is the guard of every voluntary restart: a healthy voter stops only if its next pod can start. If the observation has no result
// for that pod, the plan requests one. A rule that is blocked must let the later rules run, so that members are still replaced.
func preflightBlocks(v *state.View, p *Plan, m *state.MemberView, fromSpec bool) bool {
	// A manual edit may be force-new-cluster, and an expiry would stop all members.
	if !m.Serves || !isVoter(m) || m.Pod.Edited || slices.ContainsFunc(v.Planes, v.RotationIsUrgent) {
		return false
	}
	successor := state.Successor{Member: m.Name, FromSpec: fromSpec}
	cause, checked := v.Preflight[successor]
	if !checked {
		p.Unchecked = successor
	}
	if cause == "" {
		return false
	}
	p.Progress = Progress{}
	if p.Blocked.IsZero() {
		p.Blocked = state.Problem{
			Reason:  v1alpha1.ReasonRestartBlocked,
			Message: fmt.Sprintf("Not restarting member %s: %s. %s", m.Name, cause, state.PreflightOverride),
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
	return m.Pod.MemberHash != want && !resizable(v, m) && preflightBlocks(v, p, m, m.Workload.MemberHash != want)
}
