package state

import (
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

// OnlineResizeGracePeriod is how long the kubelet gets to resize a mounted file system. It tries at each pod sync, by default within 90 seconds.
const OnlineResizeGracePeriod = 3 * time.Minute

// RestartAt returns when a pod is restarted so that the kubelet resizes the file system at the next mount; zero if it is not. A pod is restarted once,
// and not after other errors: these would fail the mount, too.
func (e Expansion) RestartAt(pod Pod) time.Time {
	switch {
	case !e.Managed, !pod.Exists, !pod.Created.Before(e.FileSystemPendingSince), e.Error != "" && !e.InUse:
		return time.Time{}
	case e.InUse:
		return e.FileSystemPendingSince
	}
	return e.FileSystemPendingSince.Add(OnlineResizeGracePeriod)
}

// NeedsRemount reports whether a member has to restart now to finish the expansion of a volume.
func (v *View) NeedsRemount(m *MemberView) bool {
	return slices.ContainsFunc(m.Volumes, func(volume Volume) bool {
		at := volume.Expansion.RestartAt(m.Pod)
		return !at.IsZero() && !v.Now.Before(at) && !volume.Deleting
	})
}

// markRemounts treats the pods that need a remount as outdated, so that the rolling update restarts them with all of its safety checks.
func (v *View) markRemounts() {
	for _, m := range v.ClusterMembers {
		if v.NeedsRemount(m) {
			m.Pod.MemberHash, m.Pod.RestartHash = "", ""
		}
	}
}
