// Package plan decides what happens next to an EtcdRestore. It is a pure function: it takes an Observation and
// returns a Decision.
package plan

import (
	"cmp"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// Kind is a kind of agents.
type Kind string

// Kinds of agents. The words are those of their tasks.
const (
	Check    Kind = "Check"
	Examine  Kind = "Examine"
	Bind     Kind = "Bind"
	Fill     Kind = "Fill"
	RollBack Kind = "RollBack"
	Confirm  Kind = "Confirm"
	Compare  Kind = "Compare"
)

// Completion is when what the cluster had is given up.
type Completion string

// Ways of completion.
const (
	Automatic   Completion = "Automatic"
	Manual      Completion = "Manual"
	ConfirmNow  Completion = "Confirm"
	RollBackNow Completion = "RollBack"
)

// Observation is all that a decision is made from.
type Observation struct {
	Now time.Time
	// WatchedSince is since when this operator has looked at restores, by a clock that did not jump; zero if that is not known.
	WatchedSince time.Time
	Namespace    kubectl.Namespace
	Name         string
	Generation   int64
	Deleting     bool
	// HasFinalizer is whether the EtcdRestore has our finalizer, by which nothing is left half done.
	HasFinalizer bool
	Completion   Completion
	// Latest is spec.latest.
	Latest bool
	// Bootstraps reports whether the operator has created the restore for the cluster's initial data.
	Bootstraps bool
	// SafetyWanted is whether the cluster is backed up before.
	SafetyWanted bool
	// Bump is by how much revisions are raised at least; 0 if they are to stay.
	Bump int64
	// Survivor says with the data of which member the cluster is to go on; nil if it is given that of a backup.
	Survivor *SurvivorWanted
	// LeaveBehind are members that the cluster is to go on without, whatever becomes of them.
	LeaveBehind []string
	// ByItself is whether the operator has made the EtcdRestore without a person, since the majority was lost, and OutOfReach are the members whose volumes
	// nobody could reach then.
	ByItself   bool
	OutOfReach []string
	Cluster    Cluster
	// Places are those of the members, by member, as long as it is not settled who is left behind.
	Places map[string]Place
	// Request decides whether the restore may start without an approval.
	Request Request
	// Backup is the data to restore. It is empty for a recovery from a survivor.
	Backup Backup
	// Drill reports whether the restore belongs to a drill, whose cluster has no clients.
	Drill bool
	// OwnData reports whether the restored data was backed up from this cluster.
	OwnData bool
	// KeepsLeases reports whether the data is to have all its leases, whatever its age.
	KeepsLeases bool
	// Reach compares what is restored with what the members still have after a quorum loss.
	Reach Reach
	// TrialTook is how long the trial of the backup took, if there was one: about what it takes to fill a volume.
	TrialTook time.Duration
	// OneNodeClaim is the claim of the backup's store if only one node at a time can mount it, and several volumes are to be made; else it is empty.
	OneNodeClaim string
	// Ahead is another EtcdRestore into the same cluster that comes first, or nil.
	Ahead *v1alpha1.EtcdRestore
	// Safety is the safety backup.
	Safety Safety
	// Discarded is the backup before a rollback. It has no name if there is no store for it.
	Discarded Safety
	// Claims are those of the members, by member.
	Claims map[string]Claim
	Agents map[AgentKey]reporting.Job
	// Preflight is why the pods that are needed after the members stop could not start, see [Observation.NeedsPreflight].
	Preflight string
	// APIError is the error with which the API server has rejected the last action, if it has.
	APIError string
	// Recorded is the status as it was last written.
	Recorded Report
}

// Cluster is the EtcdCluster.
type Cluster struct {
	Exists bool
	// Name is its name, and Version the version of etcd that its members run, or will run.
	Name, Version string
	// DBSize is the size of its largest database in bytes.
	DBSize int64
	// Migrating reports whether it is taking over another etcd, and MigrationConfirmed that this cannot be aborted.
	Migrating, MigrationConfirmed bool
	// EncryptionUnset reports that it has a store, and that the user has not chosen whether to encrypt its backups.
	EncryptionUnset bool
	// UID tells it apart from others of its name.
	UID      string
	Deleting bool
	Paused   bool
	InMemory bool
	Auth     ClusterAuth
	// RequiresPlacement reports whether its members have required pod affinity, anti-affinity or topology spread constraints.
	RequiresPlacement bool
	// AwaitsFirstData is whether it waits for its first data.
	AwaitsFirstData bool
	// StoppedFor is the EtcdRestore for which its members are stopped, and Restored etcd's ID of the data that it was last given; [state.Unsettled] if it waits for
	// its first data again.
	StoppedFor string
	Restored   string
	// PinnedFor is the EtcdRestore for which a part of the spec is pinned, see [StopCluster].
	PinnedFor string
	// LacksOrigin is whether it has the data of this restore for good, and nothing on it says so.
	LacksOrigin bool
	// ClusterID is what its status says.
	ClusterID string
	// Members are those that it has, or is to begin with. Learners is how many of them have no vote.
	Members  []string
	Learners int
	// LearnerNames lists those members.
	LearnerNames []string
	// Revision is the highest that its members were seen to have, or that a restore has given it: that may have been rolled back.
	Revision int64
	// Serves is whether a voter can be asked for a backup, and Available whether clients are served.
	Serves, Available bool
	// DataDiffers is whether members were found to hold different data.
	DataDiffers bool
	// Stopped is whether it is certain that no member runs, nor will by itself. Else Running says what there still is.
	Stopped bool
	Running string
	// NeverRan reports, in the phase Starting, that no member is running, and that none has responded with the restored data.
	NeverRan bool
	// Message is that of its condition Available, unless that only says that it is restored.
	Message string
	// QuorumLost is whether that says so, and LostSince since when it is not available.
	QuorumLost bool
	LostSince  time.Time
	// QuorumAnswers is whether a quorum has answered just now, and ReadyPods how many pods of members are ready. They are looked up before members are
	// stopped to go on with one of them.
	QuorumAnswers bool
	ReadyPods     int
	// NewName is one that no member has ever had.
	NewName string
}

// data is the cluster ID of the data on the volumes. The status gets the new one only some time after a restore. It is empty before the first data.
func (c Cluster) data() string {
	if c.AwaitsFirstData {
		return ""
	}
	return cmp.Or(c.Restored, c.ClusterID)
}

// Backup is the EtcdBackup to restore, or the one that locates an archive.
type Backup struct {
	// Name is empty for the cluster's own archive. NoStore reports that the cluster has no store for that.
	Name    string
	NoStore bool
	// ReadsArchive reports whether an archive is restored, and ArchiveMoved that it now uses another store.
	ReadsArchive, ArchiveMoved bool
	Missing, Deleting          bool
	// Undated reports that it is unknown until when the requested revision was current.
	Undated bool
	// OfOtherCluster reports that the backup names another cluster than the restore does.
	OfOtherCluster bool
	// Failed, Incomplete and Message are from its phase and its condition Complete.
	Failed, Incomplete bool
	Message            string
	// VerificationFailed reports that it has other data than its cluster had, and VerificationMessage why.
	VerificationFailed  bool
	VerificationMessage string
	// Verifying reports that its verification was deferred for the restore, which therefore waits for the result.
	Verifying bool
	// Encrypted reports whether it is encrypted for Recipients, and HasIdentity that a Secret for the key is named.
	Encrypted, HasIdentity bool
	Recipients             []string
	// Version is the version of etcd from which it was taken.
	Version string
	// StoreProblem is why no agent can read its store, such as a missing Secret.
	StoreProblem string
	// MovedStoreAdvice is appended to messages about reading a backup in the cluster's earlier store.
	MovedStoreAdvice string
}

// Safety is the backup that is made before.
type Safety struct {
	Exists, Complete, Failed, Deleting bool
	// Waits is whether something is in its way, such as a Secret that is missing.
	Waits         bool
	Foreign       bool
	Name, Message string
	CreatedAt     time.Time
	// Revision is the revision of the backup, and Archived reports that the archive has the later ones.
	Revision int64
	Archived bool
	// InSourceStore reports that it is in the store of the restored backup, because the cluster has none.
	InSourceStore bool
}

// Claim is the state of a member's claims.
type Claim struct {
	// Missing reports whether one of them does not exist, or was recreated after the members had started.
	// Terminating reports whether one is being deleted.
	Missing, Terminating bool
	// Unbound reports whether one of them has no volume yet.
	Unbound bool
	// Outdated reports that they were created for the initial data with another spec.storage, and are unbound or too small.
	Outdated bool
	// ClusterID is the mark that all of them bear; empty if they differ.
	ClusterID string
	// LeftBehind is whether they say that their member never runs on them again, and LeftInPart whether only one of them does: an operator was stopped
	// between the two.
	LeftBehind, LeftInPart bool
}

// AgentKey names an agent: its kind, and the place of its member in the list; 0 for one that is for the whole cluster.
type AgentKey struct {
	Kind  Kind
	Index int
}
