package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// EtcdRestore restores a backup into an EtcdCluster in place, or recovers the cluster from quorum loss with the data of a
// surviving member. The previous data is kept until the restore is confirmed. With spec.keys, it restores only some keys while
// the cluster stays available.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=etcdrestores,singular=etcdrestore
// +kubebuilder:printcolumn:name="Cluster",type=string,JSONPath=`.spec.clusterRef.name`,description="Whose data is replaced"
// +kubebuilder:printcolumn:name="Backup",type=string,JSONPath=`.spec.backupRef.name`,description="By what"
// +kubebuilder:printcolumn:name="Status",type=string,JSONPath=`.status.phase`,description="Summary of the condition"
// +kubebuilder:printcolumn:name="Revision",type=integer,JSONPath=`.status.revision`,description="The revision that the cluster began with"
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="Complete")].message`,description="What is being done, or went wrong"
// +kubebuilder:validation:XValidation:rule=`oldSelf.hasValue() || size(self.metadata.name) <= 50`,messageExpression=`'metadata.name %s has %d characters, must have at most 50: Job names are derived from it'.format([self.metadata.name, size(self.metadata.name)])`,optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule=`oldSelf.hasValue() || self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="metadata.name must be of lower-case letters, digits and '-', without dots: Job names are derived from it",optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule=`!has(self.spec.completion) || self.spec.completion != 'RollBack' || has(self.spec.keys) || !has(self.status) || !has(self.status.phase) || !(self.status.phase in ['Confirming','Completed']) || (has(oldSelf.spec.completion) && oldSelf.spec.completion == 'RollBack')`,message="spec.completion cannot become RollBack: the previous data is being deleted; create another EtcdRestore, for example of status.safetyBackup",fieldPath=".spec.completion"
// +kubebuilder:validation:XValidation:rule=`!has(self.spec.completion) || self.spec.completion != 'Confirm' || !has(self.status) || !has(self.status.phase) || !(self.status.phase in ['RollingBack','RolledBack']) || (has(oldSelf.spec.completion) && oldSelf.spec.completion == 'Confirm')`,message="spec.completion cannot become Confirm: the restore is being rolled back; create another EtcdRestore",fieldPath=".spec.completion"
type EtcdRestore struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitzero"`

	// Spec is the desired restore.
	// +required
	Spec EtcdRestoreSpec `json:"spec"`

	// Status is the observed state of the restore.
	// +optional
	//
	// Until the operator writes it, observedGeneration is -1, so that deployment tools wait.
	// +kubebuilder:default={"observedGeneration":-1}
	Status EtcdRestoreStatus `json:"status,omitzero"`
}

// EtcdRestoreList is a list of EtcdRestores.
//
// +kubebuilder:object:root=true
type EtcdRestoreList struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ListMeta `json:"metadata,omitzero"`
	Items           []EtcdRestore `json:"items"`
}

// DefaultBumpRevision is the default of spec.bumpRevision. It also applies to clusters that bootstrap from a backup.
const DefaultBumpRevision = 1_000_000_000

// EtcdRestoreSpec is the desired restore. Only completion, approvedUID, agent and leaveBehind can be changed.
//
// +kubebuilder:validation:XValidation:rule="has(self.backupRef) ? !has(self.survivor) : has(self.survivor) || has(self.keys) || has(self.revision) || has(self.pointInTime) || has(self.latest) && self.latest",message="set exactly one of backupRef and survivor, or restore the cluster's own archive with revision, pointInTime or latest"
// +kubebuilder:validation:XValidation:rule="!has(self.keys) || !has(self.backupRef) && !has(self.survivor) && !has(self.leaveBehind) && !(has(self.latest) && self.latest)",message="keys cannot be combined with backupRef, survivor, leaveBehind or latest: to read a backup, set keys.backupRef"
// +kubebuilder:validation:XValidation:rule="!has(self.keys) || has(self.keys.backupRef) || has(self.keys.object) || has(self.keys.deleted) || has(self.revision) || has(self.pointInTime)",message="keys requires pointInTime, revision or keys.backupRef"
// +kubebuilder:validation:XValidation:rule="!has(self.keys) || !has(self.keys.deleted) || !has(self.keys.deleted.since) && !has(self.keys.deleted.firstRevision) || !has(self.keys.backupRef) && !has(self.revision) && !has(self.pointInTime)",message="a period in keys.deleted cannot be combined with pointInTime, revision or keys.backupRef"
// +kubebuilder:validation:XValidation:rule="has(self.keys) == has(oldSelf.keys) && (!has(self.keys) || self.keys == oldSelf.keys) && has(self.survivor) == has(oldSelf.survivor)",message="keys cannot be changed, and survivor cannot be added or removed: create another EtcdRestore"
// +kubebuilder:validation:XValidation:rule="!has(self.survivor) || !has(self.revision) && !has(self.pointInTime) && !(has(self.latest) && self.latest) && self.bumpRevision > 0",message="survivor cannot be combined with revision, pointInTime, latest or bumpRevision"
// +kubebuilder:validation:XValidation:rule="self.clusterRef == oldSelf.clusterRef && has(self.backupRef) == has(oldSelf.backupRef) && (!has(self.backupRef) || self.backupRef == oldSelf.backupRef)",message="clusterRef and backupRef cannot be changed: create another EtcdRestore"
// +kubebuilder:validation:XValidation:rule="!has(self.survivor) || !has(oldSelf.survivor) || self.survivor == oldSelf.survivor",message="survivor cannot be changed: create another EtcdRestore"
// +kubebuilder:validation:XValidation:rule="has(self.revision) == has(oldSelf.revision) && (!has(self.revision) || self.revision == oldSelf.revision) && has(self.pointInTime) == has(oldSelf.pointInTime) && (!has(self.pointInTime) || self.pointInTime == oldSelf.pointInTime) && has(self.latest) == has(oldSelf.latest) && (!has(self.latest) || self.latest == oldSelf.latest)",message="revision, pointInTime and latest cannot be changed: create another EtcdRestore"
// +kubebuilder:validation:XValidation:rule="has(self.bumpRevision) == has(oldSelf.bumpRevision) && (!has(self.bumpRevision) || self.bumpRevision == oldSelf.bumpRevision)",message="bumpRevision cannot be changed: create another EtcdRestore"
// +kubebuilder:validation:XValidation:rule="has(self.safetyBackup) == has(oldSelf.safetyBackup) && (!has(self.safetyBackup) || self.safetyBackup == oldSelf.safetyBackup || self.safetyBackup == 'Skip' && self.completion == 'RollBack')",message="safetyBackup cannot be changed, except to Skip for a rollback: create another EtcdRestore"
// +kubebuilder:validation:XValidation:rule="[has(self.revision), has(self.pointInTime), has(self.latest) && self.latest].filter(said, said).size() <= 1",message="revision, pointInTime and latest are mutually exclusive: set one of them"
type EtcdRestoreSpec struct {
	// ClusterRef is the EtcdCluster, in the same namespace.
	// +required
	ClusterRef ClusterReference `json:"clusterRef"`

	// BackupRef is the EtcdBackup to restore, which can be of any cluster. To restore a backup that is only in a store, first adopt
	// it with an EtcdBackup that has spec.path. With revision, pointInTime or latest, it defaults to the cluster's own archive.
	// +optional
	BackupRef BackupReference `json:"backupRef,omitzero"`

	// Keys restores only these keys, with ordinary writes into the running cluster. To undo that, set completion to RollBack.
	// +optional
	Keys *KeyRestoreSpec `json:"keys,omitempty"`

	// Survivor recovers from quorum loss with the data of one member, instead of restoring backupRef. By default, the member with
	// the most recent WAL is used.
	// +optional
	Survivor *SurvivorSource `json:"survivor,omitempty"`

	// LeaveBehind lists members to exclude although their nodes are unreachable and etcd may still run there. Ensure that these
	// machines are off or that no client can reach them. Members whose node was deleted are excluded automatically.
	// +listType=set
	// +kubebuilder:validation:MaxItems=9
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	LeaveBehind []string `json:"leaveBehind,omitempty"`

	// Revision to restore from a continuous archive. backupRef then only identifies the store and the cluster.
	// +kubebuilder:validation:Minimum=1
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// PointInTime to restore from a continuous archive.
	// +kubebuilder:validation:XValidation:rule="self >= timestamp('2000-01-01T00:00:00Z')",message="spec.pointInTime must be a time after 2000, such as 2026-03-01T10:15:30.500000Z"
	// +optional
	PointInTime *Moment `json:"pointInTime,omitempty"`

	// Latest restores the last change that is archived when the restore starts. It is rejected if the backup is newer.
	// +optional
	Latest bool `json:"latest,omitempty"`

	// BumpRevision is the minimum increase of the revision. The restored cluster starts above every revision that it ever had, and
	// its history is compacted, so that watching clients relist (https://etcd.io/docs/v3.6/op-guide/recovery/). 0 keeps the
	// revisions of the backup, which can leave caching clients with stale data.
	// +kubebuilder:default=1000000000
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000000000000
	// +optional
	BumpRevision *int64 `json:"bumpRevision,omitempty"`

	// SafetyBackup controls the backup that is taken before the restore: Required, or Skip, for example if the cluster has no
	// quorum. A rollback first backs up the data that it discards. With Skip, it proceeds if that fails.
	// +kubebuilder:default=Required
	// +optional
	SafetyBackup SafetyBackupMode `json:"safetyBackup,omitempty"`

	// Completion controls when the previous data is deleted. Automatic deletes it after the restored data is verified. Manual waits
	// until you set Confirm, which deletes it, or RollBack, which returns to it. A restore that is created with one of these
	// two values waits for an approval.
	// +kubebuilder:default=Automatic
	// +optional
	Completion RestoreCompletion `json:"completion,omitempty"`

	// ApprovedUID starts a restore that waits with the reason AwaitingApproval, because a tool may have recreated it. Set it to
	// this object's metadata.uid.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	ApprovedUID string `json:"approvedUID,omitempty"`

	// Agent configures the restore pods. Defaults to the cluster's spec.backup.agent.
	// +optional
	Agent *AgentSpec `json:"agent,omitempty"`
}

// SurvivorSource selects the surviving member to recover from.
type SurvivorSource struct {
	// Member is its name, such as demo-0. Defaults to the member with the most recent WAL.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +optional
	Member string `json:"member,omitempty"`

	// AcceptDamage allows a WAL that is corrupt before its end. Acknowledged writes after the corruption are lost.
	// +optional
	AcceptDamage bool `json:"acceptDamage,omitempty"`
}

// SafetyBackupMode controls whether a cluster is backed up before its data is replaced.
//
// +kubebuilder:validation:Enum=Required;Skip
type SafetyBackupMode string

// Modes of the safety backup.
const (
	// SafetyRequired backs the cluster up first.
	SafetyRequired SafetyBackupMode = "Required"
	// SafetySkip takes no safety backup.
	SafetySkip SafetyBackupMode = "Skip"
)

// RestoreCompletion controls when the previous data is deleted.
//
// +kubebuilder:validation:Enum=Automatic;Manual;Confirm;RollBack
type RestoreCompletion string

// Ways of completion.
const (
	// CompleteAutomatically deletes the previous data after the restored data is verified.
	CompleteAutomatically RestoreCompletion = "Automatic"
	// CompleteManually keeps it until you change this to Confirm or RollBack.
	CompleteManually RestoreCompletion = "Manual"
	// CompleteNow deletes the previous data.
	CompleteNow RestoreCompletion = "Confirm"
	// CompleteByRollBack returns to the previous data.
	CompleteByRollBack RestoreCompletion = "RollBack"
)

// RestorePhase is a human-readable summary of a restore.
//
// +kubebuilder:validation:Enum=Pending;Checking;BackingUp;Stopping;Filling;Starting;Comparing;Restored;Confirming;Completed;RollingBack;RolledBack;Failed;Writing
type RestorePhase string

// RestoreProgress is the download progress of a restore.
type RestoreProgress struct {
	// Read is the number of bytes that all agents have read from the store.
	Read resource.Quantity `json:"read"`

	// Total is the number of bytes to read: once for the check, and once for each member.
	Total resource.Quantity `json:"total"`
}

// SurvivorStatus describes the data on a member's volumes.
type SurvivorStatus struct {
	// Name of the member.
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`

	// Revision is the last revision in its database.
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// Beyond is the number of WAL entries after that revision, which are applied during recovery.
	// +optional
	Beyond int64 `json:"beyond,omitempty"`

	// LastTerm is the raft term of its last WAL entry. The most recent WAL has the highest term, then the highest index.
	// +optional
	LastTerm int64 `json:"lastTerm,omitempty"`

	// LastIndex is the raft index of that entry.
	// +optional
	LastIndex int64 `json:"lastIndex,omitempty"`

	// Problem is what is wrong with its data.
	// +kubebuilder:validation:MaxLength=1024
	// +optional
	Problem string `json:"problem,omitempty"`
}

// EtcdRestoreStatus is the observed state of a restore.
type EtcdRestoreStatus struct {
	// ObservedGeneration is the metadata.generation that this status describes.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Phase is one of, in order: Pending, Checking (each member's node reads the data and checks its size), BackingUp (safety
	// backup), Stopping, Filling (restoring the volumes), Starting, Comparing (verification), Restored (waiting for
	// spec.completion), Confirming (deleting the previous data) and Completed. A restore can also end with RollingBack and
	// RolledBack, or as Failed before any data was changed. A restore of keys goes from Pending to Writing and Completed, and
	// may have written some keys if it is Failed.
	// +optional
	Phase RestorePhase `json:"phase,omitempty"`

	// Conditions include Complete: the data is restored and verified, unless notCompared is set.
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	// +optional
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// KeyRestore is the result of a restore with spec.keys.
	// +optional
	KeyRestore *KeyRestoreStatus `json:"keyRestore,omitempty"`

	// Verdict is why the restore is rolled back, or how the restored data differs from the backup.
	// +kubebuilder:validation:MaxLength=32768
	// +optional
	Verdict string `json:"verdict,omitempty"`

	// Corrupt is the name in the store of a backup that was found corrupt. For a base backup of the archive, that
	// includes the changes after it.
	// +kubebuilder:validation:MaxLength=512
	// +optional
	Corrupt string `json:"corrupt,omitempty"`

	// NotCompared is why the restore continued without verifying the restored data.
	// +kubebuilder:validation:MaxLength=4096
	// +optional
	NotCompared string `json:"notCompared,omitempty"`

	// Progress is the download progress during the phases Checking and Filling.
	// +optional
	Progress *RestoreProgress `json:"progress,omitempty"`

	// ProgressedAt is when progress was last recorded. If restoring the volumes stalls for too long, the restore is rolled back. In
	// Starting and Confirming, it is the start of the phase, and in RollingBack also when the members had stopped. In
	// BackingUp and Stopping, it is when the restore became blocked.
	// +optional
	ProgressedAt *metav1.Time `json:"progressedAt,omitempty"`

	// Survivors describes the data on the readable volumes during recovery from a survivor.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	// +optional
	Survivors []SurvivorStatus `json:"survivors,omitempty"`

	// NoSurvivor reports that no reachable member has usable data, so that only a backup can be restored.
	// +optional
	NoSurvivor bool `json:"noSurvivor,omitempty"`

	// Loss describes the known writes that are missing after a restore or a recovery from quorum loss, such as those after the safety backup.
	// +kubebuilder:validation:MaxLength=4096
	// +optional
	Loss string `json:"loss,omitempty"`

	// LastRevision is the survivor's last revision after its whole WAL is applied.
	// +optional
	LastRevision int64 `json:"lastRevision,omitempty"`

	// LeftBehind lists the excluded members. Their PVCs are kept, but are not used again unless the restore is rolled back.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	LeftBehind []string `json:"leftBehind,omitempty"`

	// LostMembers were unreachable, or unfrozen in a rollback, so the restore continued with the majority. The operator replaces them.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	LostMembers []string `json:"lostMembers,omitempty"`

	// EarlierLearners is the number of learners that the cluster had when it stopped.
	// +optional
	EarlierLearners int32 `json:"earlierLearners,omitempty"`

	// Learners lists the members that were learners when the cluster stopped.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	Learners []string `json:"learners,omitempty"`

	// EarlierQuorumLost reports that the cluster had no quorum when it stopped.
	// +optional
	EarlierQuorumLost bool `json:"earlierQuorumLost,omitempty"`

	// WithoutPreviousData lists the members whose volumes were empty or were lost during the restore.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	WithoutPreviousData []string `json:"withoutPreviousData,omitempty"`

	// NoRollback is why the restore cannot be rolled back, if its previous data is gone.
	// +kubebuilder:validation:MaxLength=4096
	// +optional
	NoRollback string `json:"noRollback,omitempty"`

	// NewMember is the member that the restore created because all others were excluded.
	// +kubebuilder:validation:MaxLength=63
	// +optional
	NewMember string `json:"newMember,omitempty"`

	// Members lists the members whose volumes are restored.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	Members []string `json:"members,omitempty"`

	// ClusterUID is the UID of the EtcdCluster. The restore does not apply to a recreated cluster with the same name.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	ClusterUID string `json:"clusterUID,omitempty"`

	// EarlierClusterID is the etcd cluster ID before the restore.
	// +kubebuilder:validation:MaxLength=32
	// +optional
	EarlierClusterID string `json:"earlierClusterID,omitempty"`

	// ClusterID is etcd's ID of the restored cluster.
	// +kubebuilder:validation:MaxLength=32
	// +optional
	ClusterID string `json:"clusterID,omitempty"`

	// SafetyBackup is the EtcdBackup that was taken before the restore.
	// +kubebuilder:validation:MaxLength=63
	// +optional
	SafetyBackup string `json:"safetyBackup,omitempty"`

	// TargetRevision is the revision that spec.latest resolved to when the restore started.
	// +optional
	TargetRevision int64 `json:"targetRevision,omitempty"`

	// RaisedTo is the revision that the restored data is bumped to, above all that clients have seen. 0 leaves it unchanged.
	// +optional
	RaisedTo int64 `json:"raisedTo,omitempty"`

	// RaftIndex is the value that the raft index is raised above, so that clients with an earlier simple token do not hang. 0 leaves it unchanged.
	// +optional
	RaftIndex int64 `json:"raftIndex,omitempty"`

	// AuthRevision is the value that etcd's revision of users and roles is raised to, which invalidates all earlier JWTs. 0 leaves it unchanged.
	// +optional
	AuthRevision int64 `json:"authRevision,omitempty"`

	// EarlierAuthRevision is etcd's revision of users and roles before the cluster stopped, or 0 if it is unknown. The cluster's
	// own data with this revision is not raised to authRevision, because no JWT was revoked since.
	// +optional
	EarlierAuthRevision int64 `json:"earlierAuthRevision,omitempty"`

	// AuthDisabled reports that the backup required authentication, and the restore turned it off because the cluster's spec.security.auth.mode is Disabled.
	// +optional
	AuthDisabled bool `json:"authDisabled,omitempty"`

	// LeasesExpiredAt is when the age of the data was measured. Leases with a shorter TTL are revoked with their keys. It is unset
	// if all leases are kept.
	// +optional
	LeasesExpiredAt *metav1.Time `json:"leasesExpiredAt,omitempty"`

	// ExpiredLeases is the number of leases that the restore revoked, or else its rollback.
	// +optional
	ExpiredLeases int64 `json:"expiredLeases,omitempty"`

	// EarlierRevision is the revision at which the previous data was frozen. Without it, a rollback cannot bump the revision.
	// +optional
	EarlierRevision int64 `json:"earlierRevision,omitempty"`

	// UnfrozenMembers did not stop at earlierRevision, for example because they were down. A rollback replaces them.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	UnfrozenMembers []string `json:"unfrozenMembers,omitempty"`

	// Revision at which the restored cluster started.
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// Keys is the number of keys of the restored cluster.
	// +optional
	Keys int64 `json:"keys,omitempty"`

	// Digest is a hash of all keys with their values, versions, revisions and leases.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	Digest string `json:"digest,omitempty"`

	// DataTime is when the restored data was backed up or imported, or a time at which its archive shows it to have been current. For a survivor, it is when the quorum was lost.
	// +optional
	DataTime *metav1.Time `json:"dataTime,omitempty"`

	// StartedAt is when the restore started.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`

	// StoppedAt is when the operator started to stop the members.
	// +optional
	StoppedAt *metav1.Time `json:"stoppedAt,omitempty"`

	// ForgottenAt is when Kubernetes deleted the pods of excluded members that may still run on unreachable nodes.
	// +optional
	ForgottenAt *metav1.Time `json:"forgottenAt,omitempty"`

	// AvailableAt is when the cluster became available again.
	// +optional
	AvailableAt *metav1.Time `json:"availableAt,omitempty"`

	// CompletedAt is when the restore ended.
	// +optional
	CompletedAt *metav1.Time `json:"completedAt,omitempty"`
}
