package core

import (
	"fmt"
	"slices"
	"time"
)

// Expansion is what Kubernetes reports about a volume that is smaller than its PVC requests.
type Expansion struct {
	// Managed reports whether the operator recorded the request on the PVC. It disrupts members only for those, so that an operator upgrade restarts none.
	Managed bool
	// FileSystemPendingSince is when the storage backend finished and left the file system to the kubelet; zero before that.
	FileSystemPendingSince time.Time
	// Error is the driver's error in the current step, if any.
	Error string
	// InUse reports whether that error means that the driver cannot expand a volume while it is in use.
	InUse bool
}

// NeedsDetach reports whether the storage backend expands the volume only while it is detached. A restart does not help, because the next pod uses the
// volume before the resizer retries. The member is replaced instead.
func (e Expansion) NeedsDetach() bool {
	return e.Managed && e.InUse && e.FileSystemPendingSince.IsZero()
}

// onlineResizeGracePeriod is how long the kubelet gets to resize a mounted file system. It tries at each pod sync, by default within 90 seconds.
const onlineResizeGracePeriod = 3 * time.Minute

// restartAt returns when a pod is restarted so that the kubelet resizes the file system at the next mount; zero if it is not. A pod is restarted once,
// and not after other errors: these would fail the mount, too.
func (e Expansion) restartAt(pod Pod) time.Time {
	switch {
	case !e.Managed, !pod.Exists, !pod.Created.Before(e.FileSystemPendingSince), e.Error != "" && !e.InUse:
		return time.Time{}
	case e.InUse:
		return e.FileSystemPendingSince
	}
	return e.FileSystemPendingSince.Add(onlineResizeGracePeriod)
}

// needsRemount reports whether a member has to restart now to finish the expansion of a volume.
func (v *view) needsRemount(m *memberView) bool {
	return slices.ContainsFunc(m.Volumes, func(volume Volume) bool {
		at := volume.Expansion.restartAt(m.Pod)
		return !at.IsZero() && !v.Now.Before(at) && !volume.Deleting
	})
}

// markRemounts treats the pods that need a remount as outdated, so that the rolling update restarts them with all of its safety checks.
func (v *view) markRemounts() {
	for _, m := range v.members {
		if v.needsRemount(m) {
			m.Pod.MemberHash, m.Pod.RestartHash = "", ""
		}
	}
}

// expansionProgress reports the first volume that is still being expanded.
func (v *view) expansionProgress() Progress {
	for _, m := range v.members {
		for _, volume := range m.Volumes {
			underWay := volume.Growing && v.expansionStuck(m, volume) == ""
			if !underWay && (!volume.shouldGrow() || !v.ours(volume)) {
				continue
			}
			return Progress{
				Reason: ReasonExpanding, Activity: ExpandingVolume, Member: m.Name, Name: volume.Name,
				Size: max(volume.Size, volume.WantedSize), At: volume.Expansion.restartAt(m.Pod),
			}
		}
	}
	return Progress{}
}

// expansionFailure reports the first volume whose expansion cannot finish without the user.
func (v *view) expansionFailure() Problem {
	for _, m := range v.members {
		for _, volume := range m.Volumes {
			if cause := v.expansionStuck(m, volume); cause != "" {
				return Problem{ReasonExpansionFailed, fmt.Sprintf("PVC %s cannot be expanded to %d MiB: %s. Fix the cause, or run: kubectl etcd replace %s %s",
					volume.Name, volume.Size>>20, cause, v.Cluster.Name, m.Name)}
			}
		}
	}
	return Problem{}
}

// expansionStuck returns why an expansion does not finish, unless the operator is going to restart or replace the member.
func (v *view) expansionStuck(m *memberView, volume Volume) string {
	e := volume.Expansion
	waited := min(v.Now.Sub(e.FileSystemPendingSince), v.Now.Sub(m.Pod.RunningSince))
	switch {
	case !volume.Growing, !e.restartAt(m.Pod).IsZero(), v.exchangeReason(m) != "":
		return ""
	case e.Error != "" && !e.InUse, e.Error != "" && e.FileSystemPendingSince.IsZero():
		return e.Error
	case e.FileSystemPendingSince.IsZero(), !m.Pod.Running, waited < onlineResizeGracePeriod:
		return "" // After a restart, the PVC keeps the earlier error until the kubelet has resized the file system.
	case m.Pod.Created.Before(e.FileSystemPendingSince):
		return fmt.Sprintf("its file system is resized only after a restart (kubectl etcd restart %s)", v.Cluster.Name)
	}
	return "its file system was not resized although the pod has restarted"
}
