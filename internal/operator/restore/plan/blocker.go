package plan

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"

// Blocker is why a restore may not take its next step. The zero value allows the step. [Blocker.Message] words it.
type Blocker struct {
	Reason BlockerReason
	// Name is the object that blocks the step, and Other a second one, as the message of the reason describes.
	Name, Other string
	// Namespace is the EtcdRestore's namespace, if the message has a command for it.
	Namespace kubectl.Namespace
	// Members are the members that block the step, or the ones to choose from.
	Members []string
	// Details describes each of those members, or lists the recipients of a backup.
	Details []string
	// Count of Total member pods are ready.
	Count, Total int
	// Cause is the message of the underlying problem or error.
	Cause string
}

// IsZero reports whether nothing blocks the step.
func (b Blocker) IsZero() bool { return b.Reason == BlockerReason{} }

// NeedsApproval reports whether only spec.approvedUID ends the wait.
func (b Blocker) NeedsApproval() bool { return b.Reason.effect == needsApproval }

// Refuses reports whether the restore fails.
func (b Blocker) Refuses() bool { return b.Reason.effect == refuses }

// BlockerReason is the kind of a [Blocker].
type BlockerReason struct {
	name   string
	effect effect
}

// effect is what a [Blocker] does to a restore.
type effect int

const (
	// waits continues automatically once the cause is gone.
	waits effect = iota + 1
	// stalls does so too, but the user has to act.
	stalls
	needsApproval
	refuses
)

// Reasons for which a restore waits for an approval.
var (
	nameUsed         = BlockerReason{"NameUsed", needsApproval}
	otherApproved    = BlockerReason{"OtherApproved", needsApproval}
	createdDecided   = BlockerReason{"CreatedDecided", needsApproval}
	clusterContinues = BlockerReason{"ClusterContinues", needsApproval}
	stillUnapproved  = BlockerReason{"StillUnapproved", needsApproval}
)

// Reasons for which a restore fails without changing data.
var (
	canceled            = BlockerReason{"Canceled", refuses}
	clusterMigrating    = BlockerReason{"ClusterMigrating", refuses}
	clusterBootstrapped = BlockerReason{"ClusterBootstrapped", refuses}
	clusterDeleting     = BlockerReason{"ClusterDeleting", refuses}
	clusterInMemory     = BlockerReason{"ClusterInMemory", refuses}
	clusterHasNoData    = BlockerReason{"ClusterHasNoData", refuses}
	clusterHasQuorum    = BlockerReason{"ClusterHasQuorum", refuses}
	survivorUnknown     = BlockerReason{"SurvivorUnknown", refuses}
	quorumReturned      = BlockerReason{"QuorumReturned", refuses}
	volumesReturned     = BlockerReason{"VolumesReturned", refuses}
	dataReplaced        = BlockerReason{"DataReplaced", refuses}
	backupDeleting      = BlockerReason{"BackupDeleting", refuses}
	backupFailed        = BlockerReason{"BackupFailed", refuses}
	backupDiffers       = BlockerReason{"BackupDiffers", refuses}
	backupWithoutKey    = BlockerReason{"BackupWithoutKey", refuses}
	backupTooNew        = BlockerReason{"BackupTooNew", refuses}
	archiveMoved        = BlockerReason{"ArchiveMoved", refuses}
)

// Reasons for which a restore waits.
var (
	clusterMissing      = BlockerReason{"ClusterMissing", waits}
	restoreAhead        = BlockerReason{"RestoreAhead", waits}
	archiveWithoutStore = BlockerReason{"ArchiveWithoutStore", waits}
	backupMissing       = BlockerReason{"BackupMissing", waits}
	backupIncomplete    = BlockerReason{"BackupIncomplete", waits}
	encryptionUnset     = BlockerReason{"EncryptionUnset", waits}
	storeUnusable       = BlockerReason{"StoreUnusable", waits}
	clusterHeld         = BlockerReason{"ClusterHeld", waits}
	clusterPaused       = BlockerReason{"ClusterPaused", waits}
	storeUnchecked      = BlockerReason{"StoreUnchecked", waits}
	clusterHasNoMembers = BlockerReason{"ClusterHasNoMembers", waits}
	statusOutdated      = BlockerReason{"StatusOutdated", waits}
	notBootstrapped     = BlockerReason{"NotBootstrapped", waits}
	quorumNotLost       = BlockerReason{"QuorumNotLost", waits}
	podsReady           = BlockerReason{"PodsReady", waits}
	nodesUnreachable    = BlockerReason{"NodesUnreachable", waits}
	noSurvivorVolumes   = BlockerReason{"NoSurvivorVolumes", waits}
	previousDataDoomed  = BlockerReason{"PreviousDataDoomed", waits}
	survivorDataDoomed  = BlockerReason{"SurvivorDataDoomed", waits}
	noHealthyVoter      = BlockerReason{"NoHealthyVoter", waits}
	preflightFailed     = BlockerReason{"PreflightFailed", stalls}
	previousDataGone    = BlockerReason{"PreviousDataGone", stalls}
	previousQuorumGone  = BlockerReason{"PreviousQuorumGone", stalls}
	stepRejected        = BlockerReason{"StepRejected", stalls}
)
