package core

import (
	"cmp"
	"fmt"
	"slices"
)

// underWay says what goes on although the operator has nothing to do for it.
func (v *view) underWay() Problem {
	if spec := v.Cluster.Spec; spec.Version != spec.FinalVersion && spec.FinalVersion != "" {
		return Problem{ReasonRollingOut, fmt.Sprintf("the cluster runs %s on the way to %s; waiting: %s", spec.Version, spec.FinalVersion, cmp.Or(v.waitsFor(), v.foreignMember()))}
	}
	if rotating := v.rotationProgress(); !rotating.IsZero() {
		return rotating
	}
	if m := v.toMove(); m != nil {
		return Problem{ReasonCertificates, fmt.Sprintf("members are to be reached at %s; waiting: %s", scheme(m.listed.WantedPeerURL), v.waitsFor())}
	}
	for _, m := range v.members {
		if m.Pod.Resizing != "" {
			return Problem{ReasonRollingOut, v.resizes(m)}
		}
	}
	for _, m := range v.leftovers {
		if m.Workload.Exists() {
			return Problem{ReasonCleaningUp, fmt.Sprintf("member %s was removed from the cluster; what is left of it waits until the member list is clear", m.Name)}
		}
	}
	return v.expansionProgress()
}

// besides is what is done while members are on their way back, for the reason for which they are away. By this the next round knows that they are not lost.
func (v *view) besides(doing Problem) Problem {
	before, _ := v.Cluster.Recorded.condition(Progressing)
	if v.waking() {
		return Problem{ReasonWaking, v.creationProgress().Message + "; " + doing.Message}
	} else if m := v.restartedFor(ReasonRollingOut, ReasonDowngrading, ReasonDefragmenting); m != nil {
		return Problem{before.Reason, fmt.Sprintf("%s; waiting: %s", doing.Message, m.problem.Message)}
	}
	return doing
}

// creationProgress says that members are being made, and why one of them does not start, if there is a problem.
func (v *view) creationProgress() Problem {
	reason, message := ReasonCreating, fmt.Sprintf("%d members are being made", len(v.members))
	switch only := len(v.members) == 1; {
	case v.waking() && only:
		reason, message = ReasonWaking, "the member starts again"
	case v.waking():
		reason, message = ReasonWaking, fmt.Sprintf("%d members start again", len(v.members))
	case only:
		message = "the member is being made"
	}
	for _, m := range v.members {
		if !m.healthy && !isStartupReason(m.problem.Reason) {
			return Problem{reason, message + "; waiting: " + m.problem.Message}
		}
	}
	return Problem{reason, message}
}

// lacksMember is whether a member that should exist has no StatefulSet.
func (v *view) lacksMember() bool {
	return slices.ContainsFunc(v.members, func(m *memberView) bool { return !m.Workload.Exists() })
}

// starting is whether a member has yet to run for the first time, or to be sealed after that. One whose claim was deleted before is never sealed.
func (v *view) starting() bool {
	return slices.ContainsFunc(v.members, func(m *memberView) bool {
		unsealed := m.Workload.Start != StartSealed && !m.losesVolume()
		return m.starting || m.Workload.Exists() && (unsealed || m.Workload.Stopped) || v.sealsPod(m)
	})
}
