package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// EtcdRestore gives an EtcdCluster the data of a backup, under the same names and Services, or that of a member which has survived the loss of
// the majority. What the cluster had is kept beside it until the restore is confirmed.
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
// +kubebuilder:validation:XValidation:rule=`oldSelf.hasValue() || size(self.metadata.name) <= 50`,message="metadata.name must be at most 50 characters: names of Jobs are made from it",messageExpression=`'metadata.name %s has %d characters, must have at most 50: names of Jobs are made from it'.format([self.metadata.name, size(self.metadata.name)])`,optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule=`oldSelf.hasValue() || self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="metadata.name must be of lower-case letters, digits and '-', without dots: names of Jobs are made from it",optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule=`oldSelf.hasValue() || !has(self.spec.completion) || self.spec.completion in ['Automatic','Manual']`,message="spec.completion is Confirm or RollBack only once there is something to confirm or to roll back: begin with Automatic or Manual",fieldPath=".spec.completion",optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule=`!has(self.spec.completion) || self.spec.completion != 'RollBack' || !has(self.status) || !has(self.status.phase) || !(self.status.phase in ['Confirming','Completed']) || !oldSelf.hasValue() || (has(oldSelf.value().spec.completion) && oldSelf.value().spec.completion == 'RollBack')`,message="spec.completion cannot become RollBack: what the cluster had is given up; make another EtcdRestore, such as of status.safetyBackup",fieldPath=".spec.completion",optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule=`!has(self.spec.completion) || self.spec.completion != 'Confirm' || !has(self.status) || !has(self.status.phase) || !(self.status.phase in ['RollingBack','RolledBack']) || !oldSelf.hasValue() || (has(oldSelf.value().spec.completion) && oldSelf.value().spec.completion == 'Confirm')`,message="spec.completion cannot become Confirm: the cluster is given back what it had; make another EtcdRestore",fieldPath=".spec.completion",optionalOldSelf=true
type EtcdRestore struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitzero"`

	// Spec is the restore that is wanted.
	// +required
	Spec EtcdRestoreSpec `json:"spec"`

	// Status is what has become of it.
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

// DefaultBumpRevision is the default of spec.bumpRevision, which the operator also uses for clusters that begin with a backup.
const DefaultBumpRevision = 1_000_000_000

// EtcdRestoreSpec is the restore that is wanted. Only its completion, its agents and who is left behind can be changed.
//
// +kubebuilder:validation:XValidation:rule="has(self.backupRef) != has(self.survivor)",message="the cluster is given the data of a backup or that of a member: set either backupRef or survivor"
// +kubebuilder:validation:XValidation:rule="!has(self.survivor) || !has(self.revision) && !has(self.pointInTime) && !(has(self.latest) && self.latest) && self.bumpRevision > 0",message="a survivor is revived with all that it has, and at a later revision: leave revision, pointInTime, latest and bumpRevision out"
// +kubebuilder:validation:XValidation:rule="self.clusterRef == oldSelf.clusterRef && has(self.backupRef) == has(oldSelf.backupRef) && (!has(self.backupRef) || self.backupRef == oldSelf.backupRef)",message="clusterRef and backupRef cannot be changed: make another EtcdRestore"
// +kubebuilder:validation:XValidation:rule="!has(self.survivor) || !has(oldSelf.survivor) || self.survivor == oldSelf.survivor",message="survivor cannot be changed: make another EtcdRestore"
// +kubebuilder:validation:XValidation:rule="has(self.revision) == has(oldSelf.revision) && (!has(self.revision) || self.revision == oldSelf.revision) && has(self.pointInTime) == has(oldSelf.pointInTime) && (!has(self.pointInTime) || self.pointInTime == oldSelf.pointInTime) && has(self.latest) == has(oldSelf.latest) && (!has(self.latest) || self.latest == oldSelf.latest)",message="revision, pointInTime and latest cannot be changed: make another EtcdRestore"
// +kubebuilder:validation:XValidation:rule="has(self.bumpRevision) == has(oldSelf.bumpRevision) && (!has(self.bumpRevision) || self.bumpRevision == oldSelf.bumpRevision)",message="bumpRevision cannot be changed: make another EtcdRestore"
// +kubebuilder:validation:XValidation:rule="has(self.safetyBackup) == has(oldSelf.safetyBackup) && (!has(self.safetyBackup) || self.safetyBackup == oldSelf.safetyBackup)",message="safetyBackup cannot be changed: make another EtcdRestore"
// +kubebuilder:validation:XValidation:rule="[has(self.revision), has(self.pointInTime), has(self.latest) && self.latest].filter(said, said).size() <= 1",message="revision, pointInTime and latest are three ways to say how far: set one of them"
type EtcdRestoreSpec struct {
	// ClusterRef is the EtcdCluster, in the same namespace.
	// +required
	ClusterRef ClusterReference `json:"clusterRef"`

	// BackupRef is the EtcdBackup, of whatever cluster. One that is only in a store is made known by an EtcdBackup with spec.path.
	// +optional
	BackupRef BackupReference `json:"backupRef,omitzero"`

	// Survivor has the cluster go on with the data of one of its members, after it has lost the majority: instead of backupRef. The one with the
	// latest log is taken, or the one that is named.
	// +optional
	Survivor *SurvivorSource `json:"survivor,omitempty"`

	// LeaveBehind are members that the cluster goes on without although their nodes do not answer, so that nobody knows whether their etcd still runs.
	// Make sure that these machines are off, or that no client reaches them. Members whose node does not exist are left behind without that.
	// +listType=set
	// +kubebuilder:validation:MaxItems=9
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	LeaveBehind []string `json:"leaveBehind,omitempty"`

	// Revision is the revision to restore, out of a continuous archive. backupRef then only says in which store that is, and of which cluster.
	// +kubebuilder:validation:Minimum=1
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// PointInTime is the moment to restore, out of a continuous archive.
	// +kubebuilder:validation:XValidation:rule="self >= timestamp('2000-01-01T00:00:00Z')",message="spec.pointInTime must be a moment since 2000, such as 2026-03-01T10:15:30.500000Z"
	// +optional
	PointInTime *Moment `json:"pointInTime,omitempty"`

	// Latest restores the last change that is archived when the restore begins. It is refused if the backup is newer.
	// +optional
	Latest bool `json:"latest,omitempty"`

	// BumpRevision is by how much the revision is raised at least. It is raised above every revision that the cluster ever had, whatever
	// was restored before, and all before is compacted, so that clients that watch find out
	// (https://etcd.io/docs/v3.6/op-guide/recovery/). 0 leaves revisions as they were: clients that cache may then keep old data for good.
	// +kubebuilder:default=1000000000
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000000000000
	// +optional
	BumpRevision *int64 `json:"bumpRevision,omitempty"`

	// SafetyBackup is whether the cluster is backed up before: Required, or Skip, e.g. if it no longer serves.
	// +kubebuilder:default=Required
	// +optional
	SafetyBackup SafetyBackupMode `json:"safetyBackup,omitempty"`

	// Completion is when the data that the cluster had is given up: Automatic (when the restored data has been compared with the
	// backup), Manual (not until this is changed to one of the following), Confirm, or RollBack, which brings it back.
	// +kubebuilder:default=Automatic
	// +optional
	Completion RestoreCompletion `json:"completion,omitempty"`

	// Agent is how the pods run that move the data: as the cluster's spec.backup says if it is left out.
	// +optional
	Agent *AgentSpec `json:"agent,omitempty"`
}

// SurvivorSource is a member that has survived.
type SurvivorSource struct {
	// Member is its name, such as demo-0. If it is left out, the member with the latest log is taken.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +optional
	Member string `json:"member,omitempty"`

	// AcceptDamage goes on with a log that is damaged before its end. Writes that come after the damage are lost, although they were acknowledged.
	// +optional
	AcceptDamage bool `json:"acceptDamage,omitempty"`
}

// SafetyBackupMode is whether a cluster is backed up before its data is replaced.
//
// +kubebuilder:validation:Enum=Required;Skip
type SafetyBackupMode string

// Modes of the safety backup.
const (
	// SafetyRequired backs the cluster up first.
	SafetyRequired SafetyBackupMode = "Required"
	// SafetySkip does not.
	SafetySkip SafetyBackupMode = "Skip"
)

// RestoreCompletion is when the earlier data is given up.
//
// +kubebuilder:validation:Enum=Automatic;Manual;Confirm;RollBack
type RestoreCompletion string

// Ways of completion.
const (
	// CompleteAutomatically deletes the earlier data once the restored data has been compared.
	CompleteAutomatically RestoreCompletion = "Automatic"
	// CompleteManually keeps it until you change this to Confirm or RollBack.
	CompleteManually RestoreCompletion = "Manual"
	// CompleteNow deletes the earlier data.
	CompleteNow RestoreCompletion = "Confirm"
	// CompleteByRollBack brings the earlier data back.
	CompleteByRollBack RestoreCompletion = "RollBack"
)

// RestorePhase sums the restore up in one word.
//
// +kubebuilder:validation:Enum=Pending;Checking;BackingUp;Stopping;Filling;Starting;Comparing;Restored;Confirming;Completed;RollingBack;RolledBack;Failed
type RestorePhase string

// RestoreProgress is how far the agents of a restore are.
type RestoreProgress struct {
	// Read is how many bytes they have read from the store, all together.
	Read resource.Quantity `json:"read"`

	// Total is how many they have to read: all of it once to check, and once for each member.
	Total resource.Quantity `json:"total"`
}

// SurvivorStatus is what a member has on its volumes.
type SurvivorStatus struct {
	// Name is that of the member.
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`

	// Revision is the last in its database, and Beyond how many entries its log has after that. They are applied when the member is revived.
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// Beyond is the number of these entries.
	// +optional
	Beyond int64 `json:"beyond,omitempty"`

	// LastTerm and LastIndex are those of the last entry of its log. The highest has the latest log: first the term counts, then the index.
	// +optional
	LastTerm int64 `json:"lastTerm,omitempty"`

	// LastIndex is the index of that entry.
	// +optional
	LastIndex int64 `json:"lastIndex,omitempty"`

	// Problem is what is wrong with its data.
	// +kubebuilder:validation:MaxLength=1024
	// +optional
	Problem string `json:"problem,omitempty"`
}

// EtcdRestoreStatus is what has become of the restore.
type EtcdRestoreStatus struct {
	// ObservedGeneration is the metadata.generation that this status is about.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Phase is how far it is: Pending, Checking (on the node of each member all that is to be restored is read through, and room is looked
	// for), BackingUp (a safety backup is made), Stopping (members stop), Filling (volumes are given the data), Starting, Comparing (the data
	// is compared with the backup), Restored (waiting for spec.completion), Confirming (the earlier data is deleted) and Completed; or
	// RollingBack and RolledBack; or Failed, before anything was touched.
	// +optional
	Phase RestorePhase `json:"phase,omitempty"`

	// Conditions is Complete: the cluster has the data of the backup, and that was compared, unless notCompared says why not.
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	// +optional
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// Verdict is why the restore is rolled back, or how the restored data differs from the backup.
	// +kubebuilder:validation:MaxLength=32768
	// +optional
	Verdict string `json:"verdict,omitempty"`

	// NotCompared is why the restore went on although what the cluster serves was not compared with what its volumes were filled with.
	// +kubebuilder:validation:MaxLength=4096
	// +optional
	NotCompared string `json:"notCompared,omitempty"`

	// Progress is how much was read from the store in the phases Checking and Filling, as long as that goes on.
	// +optional
	Progress *RestoreProgress `json:"progress,omitempty"`

	// ProgressedAt is when that last grew. If volumes are not filled for too long after it, the restore is rolled back. In the phases Starting, Confirming and RollingBack
	// it is when these began, and in BackingUp and Stopping since when something is in the way.
	// +optional
	ProgressedAt *metav1.Time `json:"progressedAt,omitempty"`

	// Survivors is what was found on the volumes that could be read, if the cluster is to go on with the data of a member.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	// +optional
	Survivors []SurvivorStatus `json:"survivors,omitempty"`

	// NoSurvivor is whether the data of no member can be used that could be reached, so that only a backup is left.
	// +optional
	NoSurvivor bool `json:"noSurvivor,omitempty"`

	// Loss describes the writes that a recovery from quorum loss discards, as far as they are known.
	// +kubebuilder:validation:MaxLength=4096
	// +optional
	Loss string `json:"loss,omitempty"`

	// LastRevision is the last revision of the member with whose data the cluster goes on, when its whole log is applied.
	// +optional
	LastRevision int64 `json:"lastRevision,omitempty"`

	// LeftBehind are the members that the cluster goes on without. Their claims are kept, and no member runs on them again unless the restore is
	// rolled back.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	LeftBehind []string `json:"leftBehind,omitempty"`

	// LostMembers became unreachable during the restore, which continued with the majority. The operator replaces them.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	LostMembers []string `json:"lostMembers,omitempty"`

	// EarlierLearners is the number of learners that the cluster had when it stopped.
	// +optional
	EarlierLearners int32 `json:"earlierLearners,omitempty"`

	// NewMember is the member that the restore has made, since all others are left behind.
	// +kubebuilder:validation:MaxLength=63
	// +optional
	NewMember string `json:"newMember,omitempty"`

	// Members are those whose volumes are filled.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	Members []string `json:"members,omitempty"`

	// ClusterUID is that of the EtcdCluster. Another one of its name is none of this restore's.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	ClusterUID string `json:"clusterUID,omitempty"`

	// EarlierClusterID and ClusterID are etcd's IDs of the cluster before and after.
	// +kubebuilder:validation:MaxLength=32
	// +optional
	EarlierClusterID string `json:"earlierClusterID,omitempty"`

	// ClusterID is etcd's ID of the restored cluster.
	// +kubebuilder:validation:MaxLength=32
	// +optional
	ClusterID string `json:"clusterID,omitempty"`

	// SafetyBackup is the EtcdBackup that was made before.
	// +kubebuilder:validation:MaxLength=63
	// +optional
	SafetyBackup string `json:"safetyBackup,omitempty"`

	// TargetRevision is what spec.latest was when the restore began.
	// +optional
	TargetRevision int64 `json:"targetRevision,omitempty"`

	// RaisedTo is the revision that the data on the volumes is raised to: above all that clients of the cluster have seen. 0 leaves it as it is.
	// +optional
	RaisedTo int64 `json:"raisedTo,omitempty"`

	// RaftIndex is the value that the raft index is raised above, so that clients with an earlier simple token do not hang. 0 leaves it unchanged.
	// +optional
	RaftIndex int64 `json:"raftIndex,omitempty"`

	// DropsRemovedUsers reports that users and roles removed from the cluster's spec since the backup are not restored.
	// +optional
	DropsRemovedUsers bool `json:"dropsRemovedUsers,omitempty"`

	// EarlierRevision is the last revision of what the cluster had, if all members stopped with the same. Only then its revisions can be
	// raised if it is brought back.
	// +optional
	EarlierRevision int64 `json:"earlierRevision,omitempty"`

	// Revision is that which the restored cluster began with, and Keys how many keys it had.
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// Keys is the number of keys of the restored cluster.
	// +optional
	Keys int64 `json:"keys,omitempty"`

	// Digest stands for all keys with their values, versions, revisions and leases.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	Digest string `json:"digest,omitempty"`

	// StartedAt is when the restore began, StoppedAt when members were stopped.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`

	// StoppedAt is when the members were told to stop.
	// +optional
	StoppedAt *metav1.Time `json:"stoppedAt,omitempty"`

	// ForgottenAt is when Kubernetes had forgotten the pods of members that are left behind and may still run: nobody has heard of their nodes.
	// +optional
	ForgottenAt *metav1.Time `json:"forgottenAt,omitempty"`

	// AvailableAt is when the cluster served again.
	// +optional
	AvailableAt *metav1.Time `json:"availableAt,omitempty"`

	// CompletedAt is when the restore ended.
	// +optional
	CompletedAt *metav1.Time `json:"completedAt,omitempty"`
}
