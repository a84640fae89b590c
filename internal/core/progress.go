package core

import "slices"

// underWay says what goes on although the operator has nothing to do for it.
func (v *view) underWay() Progress {
	if spec := v.Cluster.Spec; spec.Version != spec.FinalVersion && spec.FinalVersion != "" {
		waiting := v.waitsFor()
		if len(waiting) == 0 {
			waiting = v.foreignMember().list()
		}
		return Progress{Reason: ReasonRollingOut, Activity: BetweenVersions, Version: spec.Version, FinalVersion: spec.FinalVersion, Waiting: waiting}
	}
	if rotating := v.rotationProgress(); !rotating.IsZero() {
		return delegated(rotating)
	}
	if m := v.toMove(); m != nil {
		return Progress{Reason: ReasonCertificates, Activity: ChangingPeerScheme, Name: scheme(m.listed.WantedPeerURL), Waiting: v.waitsFor()}
	}
	for _, m := range v.members {
		if m.Pod.Resizing != "" {
			return Progress{Reason: ReasonRollingOut, Activity: ResizingPod, Member: m.Name, Cause: m.Pod.Resizing}
		}
	}
	for _, m := range v.leftovers {
		if m.Workload.Exists() {
			return Progress{Reason: ReasonCleaningUp, Activity: AwaitingCleanup, Member: m.Name}
		}
	}
	return v.expansionProgress()
}

// besides is what is done while members are on their way back, for the reason for which they are away. By this the next round knows that they are not lost.
func (v *view) besides(doing Progress) Progress {
	before, _ := v.Cluster.Recorded.condition(Progressing)
	if v.waking() {
		waking := v.creationProgress()
		waking.Also = &doing
		return waking
	}
	if m := v.restartedFor(ReasonRollingOut, ReasonDowngrading, ReasonDefragmenting); m != nil {
		doing.Reason, doing.Waiting = before.Reason, unhealthy(m).list()
	}
	return doing
}

// creationProgress says that members are being made, and why one of them does not start, if there is a problem.
func (v *view) creationProgress() Progress {
	doing := Progress{Reason: ReasonCreating, Activity: CreatingMembers, Count: len(v.members)}
	if v.waking() {
		doing.Reason, doing.Activity = ReasonWaking, StartingMembers
	}
	for _, m := range v.members {
		if !m.healthy && !isStartupReason(m.problem.Reason) {
			doing.Waiting = unhealthy(m).list()
			break
		}
	}
	return doing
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
