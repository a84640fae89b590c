package plan

import "time"

// Blocker is why a guard does not allow a step yet. The zero value allows the step. Package report turns it into a message.
type Blocker struct {
	Reason BlockerReason
	// Member is the member that blocks the step, and Members are several.
	Member  string
	Members []string
	// Other names a second object: a peer, the leader, a node, the EtcdCluster, an EtcdBackup or an EtcdRestore.
	Other string
	// Count of Total voters are healthy, or would be after the step.
	Count, Total int
	// Version is the member's etcd minor version, and StorageVersion the minor version of its data.
	Version, StorageVersion string
	// At is when the EtcdRestore was rolled back.
	At time.Time
	// Cause is the message of the underlying problem or error.
	Cause string
}

// IsZero reports whether nothing blocks the step.
func (b Blocker) IsZero() bool { return b.Reason == "" }

// list returns the blocker as a list, which is empty if nothing blocks the step.
func (b Blocker) list() []Blocker {
	if b.IsZero() {
		return nil
	}
	return []Blocker{b}
}

// BlockerReason is the kind of a [Blocker].
type BlockerReason string

// Blockers of removals and restarts.
const (
	MemberListUnknown  BlockerReason = "MemberListUnknown"
	LeaderUnknown      BlockerReason = "LeaderUnknown"
	OnlyVoter          BlockerReason = "OnlyVoter"
	OnlyReadyMember    BlockerReason = "OnlyReadyMember"
	MemberDraining     BlockerReason = "MemberDraining"
	DataUndecided      BlockerReason = "DataUndecided"
	RemovalLosesQuorum BlockerReason = "RemovalLosesQuorum"
	CleanupPending     BlockerReason = "CleanupPending"
	UnreachableVoter   BlockerReason = "UnreachableVoter"
	StillServing       BlockerReason = "StillServing"
	ServingUnknown     BlockerReason = "ServingUnknown"
	ConnectedToLeader  BlockerReason = "ConnectedToLeader"
	RestartLosesData   BlockerReason = "RestartLosesData"
	RestartLosesQuorum BlockerReason = "RestartLosesQuorum"
	NoLeaderCandidate  BlockerReason = "NoLeaderCandidate"
)

// Blockers of any step that disrupts a healthy member.
const (
	MemberUnhealthy   BlockerReason = "MemberUnhealthy"
	PodStopping       BlockerReason = "PodStopping"
	MemberLagging     BlockerReason = "MemberLagging"
	MemberReturning   BlockerReason = "MemberReturning"
	MemberSlow        BlockerReason = "MemberSlow"
	LearnerUnhealthy  BlockerReason = "LearnerUnhealthy"
	LearnerLagging    BlockerReason = "LearnerLagging"
	LearnerUnpromoted BlockerReason = "LearnerUnpromoted"
	PeersDisconnected BlockerReason = "PeersDisconnected"
	PeersUnknown      BlockerReason = "PeersUnknown"
	LeaderDisputed    BlockerReason = "LeaderDisputed"
	UpgradeUnfinished BlockerReason = "UpgradeUnfinished"
	NodeUnreachable   BlockerReason = "NodeUnreachable"
	ResizeInProgress  BlockerReason = "ResizeInProgress"
	UnknownMember     BlockerReason = "UnknownMember"
	BackupRunning     BlockerReason = "BackupRunning"
	StorageTooNew     BlockerReason = "StorageTooNew"
)

// Blockers of adding a member.
const (
	DowngradeNotEnabled BlockerReason = "DowngradeNotEnabled"
	TooManyLearners     BlockerReason = "TooManyLearners"
	TooFewVoters        BlockerReason = "TooFewVoters"
)

// Blockers of a migration.
const (
	PodUnready          BlockerReason = "PodUnready"
	AliasSwitching      BlockerReason = "AliasSwitching"
	NameUnresolved      BlockerReason = "NameUnresolved"
	DNSCached           BlockerReason = "DNSCached"
	SourceWithoutQuorum BlockerReason = "SourceWithoutQuorum"
)

// Blockers that delay an automatic recovery from quorum loss, because the majority may still exist or return.
const (
	PodReady              BlockerReason = "PodReady"
	MemberHasLeader       BlockerReason = "MemberHasLeader"
	UnmanagedMembers      BlockerReason = "UnmanagedMembers"
	RoleUnknown           BlockerReason = "RoleUnknown"
	SeenByPeer            BlockerReason = "SeenByPeer"
	MembersUnknown        BlockerReason = "MembersUnknown"
	PodsRescheduling      BlockerReason = "PodsRescheduling"
	NodesUnreachable      BlockerReason = "NodesUnreachable"
	DataMayReturn         BlockerReason = "DataMayReturn"
	MajorityMayReturn     BlockerReason = "MajorityMayReturn"
	OperatorMayBeCutOff   BlockerReason = "OperatorMayBeCutOff"
	MembersLoading        BlockerReason = "MembersLoading"
	MembersNotStarted     BlockerReason = "MembersNotStarted"
	VolumesMayBeUnmounted BlockerReason = "VolumesMayBeUnmounted"
)

// Blockers that leave an automatic recovery from quorum loss without a data source.
const (
	RestoreRunning     BlockerReason = "RestoreRunning"
	RestoreUnconfirmed BlockerReason = "RestoreUnconfirmed"
	RestoreByUser      BlockerReason = "RestoreByUser"
	RestoreRolledBack  BlockerReason = "RestoreRolledBack"
	RecoveryFailed     BlockerReason = "RecoveryFailed"
	VolumesOutOfReach  BlockerReason = "VolumesOutOfReach"
	NoSurvivor         BlockerReason = "NoSurvivor"
	ArchiveUnknown     BlockerReason = "ArchiveUnknown"
	NoVerifiedBackup   BlockerReason = "NoVerifiedBackup"
)
