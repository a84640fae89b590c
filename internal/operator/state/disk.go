package state

import (
	"fmt"
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// DiskState compares the disk of a member with those of the others.
type DiskState uint8

// The states of a disk.
const (
	DiskNormal DiskState = iota
	// DiskSuspect disks have looked slow or stalled too briefly to tell.
	DiskSuspect
	// DiskRecovering disks were slow or stalled within the last [DiskRecovery].
	DiskRecovering
	// DiskSlow disks take much longer for a write than the others.
	DiskSlow
	// DiskStalled disks complete no write.
	DiskStalled
)

// DiskRecovery is how long a disk has to be fast before its member serves clients again.
const DiskRecovery = 5 * time.Minute

// Disk is what a member's metrics say about its disk.
type Disk struct {
	Member string
	State  DiskState
	// Latency is the mean time of its slow writes, or how long it has stalled at least. Usual is the mean time of the other members' writes.
	Latency, Usual time.Duration
	// Since is when it became slow.
	Since time.Time
	// Progresses reports that the member has applied entries since the previous reading.
	Progresses bool
}

// joinDisks gives each member the state of its disk. A recorded stall lasts until the member makes progress: a process that is killed during
// the stall does not exit, and serves no metrics.
func (v *View) joinDisks() {
	for _, disk := range v.Etcd.Disks {
		if m := v.ByName[disk.Member]; m != nil {
			m.Disk = disk
		}
	}
	for _, before := range v.Cluster.Recorded.Members {
		m := v.ByName[before.Name]
		if m == nil || before.Reason != v1alpha1.ReasonDiskStalled || !m.Pod.Exists || m.Pod.Created.After(reporting.TimeOf(before.HealthySince)) {
			continue
		}
		if lag, _ := v.Etcd.lag(m.Status); !m.Status.Answered || lag > 0 && !m.Disk.Progresses {
			m.Disk.State = DiskStalled
		}
	}
}

// stallProblem replaces a problem that a stalled disk explains.
func (v *View) stallProblem(m *MemberView, other reporting.Problem) reporting.Problem {
	if m.Disk.State != DiskStalled || !other.IsZero() && !IsStartupReason(other.Reason) {
		return other
	}
	if before, _ := v.Cluster.Recorded.Member(m.Name); before.Reason == v1alpha1.ReasonDiskStalled {
		return reporting.Problem{Reason: before.Reason, Message: before.Message}
	}
	message := fmt.Sprintf("the disk of member %s is stalled: it has completed no write for more than %s", m.Name, m.Disk.Latency)
	if m.Disk.Usual > 0 {
		message += fmt.Sprintf(", while the others take %s", m.Disk.Usual)
	}
	return reporting.Problem{Reason: v1alpha1.ReasonDiskStalled, Message: message + "; check its volume and its node"}
}

// Stalled reports whether a stalled disk is why the member is unhealthy.
func (m *MemberView) Stalled() bool { return m.Problem.Reason == v1alpha1.ReasonDiskStalled }

// mayStall reports whether the disk may be why other members do not reach the member.
func (m *MemberView) mayStall() bool {
	return m.Disk.State == DiskStalled || m.Disk.State == DiskSuspect && !m.Disk.Progresses
}

// HasStaleTerm reports whether another member follows the leader of a later term. A leader whose disk stalls never learns of the election.
func (e Etcd) HasStaleTerm(s MemberStatus) bool {
	return slices.ContainsFunc(e.Statuses, func(other MemberStatus) bool {
		return other.ClusterID == s.ClusterID && other.LeaderID != "" && other.RaftTerm > s.RaftTerm
	})
}

// HasSuspectDisk reports whether the next readings decide about a disk.
func (e Etcd) HasSuspectDisk() bool {
	return slices.ContainsFunc(e.Disks, func(d Disk) bool { return d.State == DiskSuspect })
}
