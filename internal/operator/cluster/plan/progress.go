package plan

import (
	"slices"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// Progress is what the operator is doing to a cluster, and what it waits for. The zero value means that it does nothing. Package report
// turns it into a message.
type Progress struct {
	// Reason is the reason of the Progressing condition.
	Reason   reporting.Reason
	Activity Activity
	// Member is the member that the activity is about.
	Member string
	// Name is its other subject: a member, a PVC, an alarm, a URL, an EtcdBackup or an EtcdRestore.
	Name string
	// Count and Total are numbers of members or objects, such as the present and the desired size.
	Count, Total int
	// Version is the next etcd version, and FinalVersion the version in the spec.
	Version, FinalVersion string
	// Size is the size of a volume in bytes, and At the time of a planned restart.
	Size int64
	At   time.Time
	// Remount reports whether a rolling update finishes an offline volume expansion.
	Remount bool
	// Cause explains the activity.
	Cause string
	// Next is the member of the next step. NextCannotJoin reports whether it is a learner that is removed because it is stuck.
	Next           string
	NextCannotJoin bool
	// Waiting are the blockers of that step.
	Waiting []Blocker
	// Also is a second activity at the same time, if there is one.
	Also *Progress
}

// IsZero reports whether nothing is in progress.
func (p Progress) IsZero() bool { return p.Reason == "" }

// WaitsForSlowDisk reports whether the next step waits for nothing but slow members.
func (p Progress) WaitsForSlowDisk() bool {
	return len(p.Waiting) > 0 && !slices.ContainsFunc(p.Waiting, func(b Blocker) bool { return b.Reason != MemberSlow })
}

// Activity is the kind of a [Progress].
type Activity string

// Activities of gates.
const (
	Deleting                Activity = "Deleting"
	Paused                  Activity = "Paused"
	Hibernated              Activity = "Hibernated"
	BackingUpForHibernation Activity = "BackingUpForHibernation"
	BackingUpForUpgrade     Activity = "BackingUpForUpgrade"
	StoppedForRestore       Activity = "StoppedForRestore"
	AwaitingBootstrapData   Activity = "AwaitingBootstrapData"
	Adopting                Activity = "Adopting"
	AwaitingOldMembers      Activity = "AwaitingOldMembers"
	AwaitingOldCertificates Activity = "AwaitingOldCertificates"
	AwaitingOldPVCs         Activity = "AwaitingOldPVCs"
	DeletingUnboundPVCs     Activity = "DeletingUnboundPVCs"
	KeepingPVCs             Activity = "KeepingPVCs"
	RotatingUrgently        Activity = "RotatingUrgently"
	RecoveringFromExpiry    Activity = "RecoveringFromExpiry"
)

// Activities that change the members.
const (
	CreatingMembers    Activity = "CreatingMembers"
	StartingMembers    Activity = "StartingMembers"
	RecreatingMember   Activity = "RecreatingMember"
	ReplacingBroken    Activity = "ReplacingBroken"
	ReplacingMembers   Activity = "ReplacingMembers"
	Scaling            Activity = "Scaling"
	Joining            Activity = "Joining"
	RestartingLearner  Activity = "RestartingLearner"
	Promoting          Activity = "Promoting"
	MovingLeader       Activity = "MovingLeader"
	MovingClients      Activity = "MovingClients"
	CleaningUp         Activity = "CleaningUp"
	AwaitingCleanup    Activity = "AwaitingCleanup"
	RecoveringQuorum   Activity = "RecoveringQuorum"
	ChangingPeerScheme Activity = "ChangingPeerScheme"
	ChangingPeerURL    Activity = "ChangingPeerURL"
)

// Activities of a migration.
const (
	CheckingSource       Activity = "CheckingSource"
	BackingUpSource      Activity = "BackingUpSource"
	JoiningSource        Activity = "JoiningSource"
	AwaitingConfirmation Activity = "AwaitingConfirmation"
	RemovingSource       Activity = "RemovingSource"
	LeavingSource        Activity = "LeavingSource"
)

// Activities of updates.
const (
	RollingUpdate       Activity = "RollingUpdate"
	UrgentRestart       Activity = "UrgentRestart"
	FinishingUpdate     Activity = "FinishingUpdate"
	BetweenVersions     Activity = "BetweenVersions"
	ResizingPod         Activity = "ResizingPod"
	ExpandingVolume     Activity = "ExpandingVolume"
	Downgrading         Activity = "Downgrading"
	AwaitingDowngrade   Activity = "AwaitingDowngrade"
	CancelingDowngrade  Activity = "CancelingDowngrade"
	PostponingDowngrade Activity = "PostponingDowngrade"
)

// Activities of maintenance.
const (
	Defragmenting        Activity = "Defragmenting"
	DefragmentingMember  Activity = "DefragmentingMember"
	DefragmentingOnline  Activity = "DefragmentingOnline"
	StoppingRehashing    Activity = "StoppingRehashing"
	ClearingStaleAlarm   Activity = "ClearingStaleAlarm"
	ClearingCorruptAlarm Activity = "ClearingCorruptAlarm"
	ClearingSpaceAlarm   Activity = "ClearingSpaceAlarm"
	// Delegated is work of the TLS or the authentication feature, which Cause describes.
	Delegated Activity = "Delegated"
)

// delegated is the progress of work that another feature reports.
func delegated(work reporting.Problem) Progress {
	if work.IsZero() {
		return Progress{}
	}
	return Progress{Reason: work.Reason, Activity: Delegated, Cause: work.Message}
}
