package plan

import (
	"fmt"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	tlsplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/plan"
)

// underWay says what goes on although the operator has nothing to do for it.
func underWay(v *state.View) Progress {
	if spec := v.Cluster.Spec; spec.Version != spec.FinalVersion && spec.FinalVersion != "" {
		waiting := waitsFor(v)
		if len(waiting) == 0 {
			waiting = ForeignMember(v).list()
		}
		return Progress{Reason: v1alpha1.ReasonRollingOut, Activity: BetweenVersions, Version: spec.Version, FinalVersion: spec.FinalVersion, Waiting: waiting}
	}
	if rotating := tlsplan.RotationProgress(v); !rotating.IsZero() {
		return delegated(rotating)
	}
	if m := toMove(v); m != nil {
		return Progress{Reason: v1alpha1.ReasonChangingCertificates, Activity: ChangingPeerScheme, Name: scheme(m.Listed.WantedPeerURL), Waiting: waitsFor(v)}
	}
	for _, m := range v.ClusterMembers {
		if m.Pod.Resizing != "" {
			return Progress{Reason: v1alpha1.ReasonRollingOut, Activity: ResizingPod, Member: m.Name, Cause: m.Pod.Resizing}
		}
	}
	for _, m := range v.Leftovers {
		if m.Workload.Exists() {
			return Progress{Reason: v1alpha1.ReasonCleaningUp, Activity: AwaitingCleanup, Member: m.Name}
		}
	}
	return expansionProgress(v)
}

// besides is what is done while members are on their way back, for the reason for which they are away. By this the next round knows that they are not lost.
func besides(v *state.View, doing Progress) Progress {
	before, _ := v.Cluster.Recorded.Condition(v1alpha1.ConditionProgressing)
	if v.Waking() {
		waking := creationProgress(v)
		waking.Also = &doing
		return waking
	}
	if m := RestartedFor(v, v1alpha1.ReasonRollingOut, v1alpha1.ReasonDowngrading, v1alpha1.ReasonDefragmenting); m != nil {
		doing.Reason, doing.Waiting = before.Reason, unhealthy(m).list()
	}
	return doing
}

// creationProgress says that members are being made, and why one of them does not start, if there is a problem.
func creationProgress(v *state.View) Progress {
	doing := Progress{Reason: v1alpha1.ReasonCreating, Activity: CreatingMembers, Count: len(v.ClusterMembers)}
	if v.Waking() {
		doing.Reason, doing.Activity = v1alpha1.ReasonWakingUp, StartingMembers
	}
	for _, m := range v.ClusterMembers {
		if !m.Healthy && !state.IsStartupReason(m.Problem.Reason) {
			doing.Waiting = unhealthy(m).list()
			break
		}
	}
	return doing
}

// lacksMember is whether a member that should exist has no StatefulSet.
func lacksMember(v *state.View) bool {
	return slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool { return !m.Workload.Exists() })
}

// anyStarting is whether a member has yet to run for the first time, or to be sealed after that. One whose claim was deleted before is never sealed.
func anyStarting(v *state.View) bool {
	return slices.ContainsFunc(v.ClusterMembers, func(m *state.MemberView) bool {
		unsealed := m.Workload.Start != state.StartSealed && !m.LosesVolume()
		return m.Starting || m.Workload.Exists() && (unsealed || m.Workload.Stopped) || sealsPod(v, m)
	})
}

// expansionProgress reports the first volume that is still being expanded.
func expansionProgress(v *state.View) Progress {
	for _, m := range v.ClusterMembers {
		for _, volume := range m.Volumes {
			underWay := volume.Growing && ExpansionStuck(v, m, volume) == ""
			if !underWay && (!ShouldGrow(volume) || !v.Ours(volume)) {
				continue
			}
			return Progress{
				Reason: v1alpha1.ReasonExpandingVolumes, Activity: ExpandingVolume, Member: m.Name, Name: volume.Name,
				Size: max(volume.Size, volume.WantedSize), At: volume.Expansion.RestartAt(m.Pod),
			}
		}
	}
	return Progress{}
}

// ExpansionStuck returns why an expansion does not finish, unless the operator is going to restart or replace the member.
func ExpansionStuck(v *state.View, m *state.MemberView, volume state.Volume) string {
	e := volume.Expansion
	waited := min(v.Now.Sub(e.FileSystemPendingSince), v.Now.Sub(m.Pod.RunningSince))
	switch {
	case !volume.Growing, !e.RestartAt(m.Pod).IsZero(), exchangeReason(v, m) != "":
		return ""
	case e.Error != "" && !e.InUse, e.Error != "" && e.FileSystemPendingSince.IsZero():
		return e.Error
	case e.FileSystemPendingSince.IsZero(), !m.Pod.Running, waited < state.OnlineResizeGracePeriod:
		return "" // After a restart, the PVC keeps the earlier error until the kubelet has resized the file system.
	case m.Pod.Created.Before(e.FileSystemPendingSince):
		return fmt.Sprintf("its file system is resized only after a restart (%s)", v.Commands().Restart())
	}
	return "its file system was not resized although the pod has restarted"
}
