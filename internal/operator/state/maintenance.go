package state

import (
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
)

// Maintenance is the part of the spec that keeps databases small, with what else decides about it.
type Maintenance struct {
	// Compaction reports whether the operator removes history. If the spec does not say it, see [compactionMode].
	Compaction v1alpha1.CompactionMode
	// Retention is for how long history is kept; 0 means the default.
	Retention time.Duration
	// EtcdCompacts is whether etcd was told in spec.config to remove history by itself.
	EtcdCompacts bool
	// ArchiveBehind is whether a continuous archive may lack changes for long, ArchiveLag for how long one that keeps up may lack them.
	ArchiveBehind bool
	ArchiveLag    time.Duration
	// ArchivedRevision is the last revision of the cluster's current data that the archiver has confirmed; 0 if there is none.
	ArchivedRevision int64
	// FreePercent is how much of a database has to be free for the operator to have it defragmented by itself; 0 if it is not to do that.
	FreePercent int
	// HasWindow is whether that is done in a window only, and WindowOpen whether it may begin now.
	HasWindow, WindowOpen bool
	// WindowProblem is why nobody knows when the window opens.
	WindowProblem reporting.Problem
	// Request is the value of the annotation by which people ask for a defragmentation.
	Request string
	// Quota is etcd's quota of the members that start next, in bytes.
	Quota int64
	// QuotaConfigured reports that spec.config sets the quota, which then does not grow with the volume.
	QuotaConfigured bool
	// DeferredQuota is set while Quota replaces the one in spec.config.
	DeferredQuota DeferredQuota
	// Volumes are the sizes from which the default quota follows.
	Volumes sizing.Volumes
	// HasBackups reports whether the cluster has a store or a backup.
	HasBackups bool
}

// DefragmentCall is a call of etcd's Defragment API, which runs in the background.
type DefragmentCall struct {
	// PodUID is the pod that was called, and SizeBefore the size of its database file at that time.
	PodUID     string
	SizeBefore int64
	Running    bool
	Error      string
}

// DefragmentCallOf returns the last call to the current pod of a member, and reports whether there was one.
func (o *Observation) DefragmentCallOf(m Member) (DefragmentCall, bool) {
	if !m.Pod.Exists || m.Pod.UID != o.DefragmentCall.PodUID {
		return DefragmentCall{}, false
	}
	return o.DefragmentCall, true
}

// HasFreePages reports whether a database file is clearly larger than a defragmentation would leave it.
func (s MemberStatus) HasFreePages() bool {
	return s.DBSize-s.DBSizeInUse > max(s.DBSizeInUse/10, 1<<20)
}
