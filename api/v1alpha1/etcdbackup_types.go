package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// EtcdBackup is one backup of an EtcdCluster. Creating it takes a snapshot, or adopts a backup that is already in a store.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=etcdbackups,singular=etcdbackup
// +kubebuilder:printcolumn:name="Cluster",type=string,JSONPath=`.spec.clusterRef.name`,description="Whose data it is"
// +kubebuilder:printcolumn:name="Status",type=string,JSONPath=`.status.phase`,description="Summary of the conditions"
// +kubebuilder:printcolumn:name="Verified",type=string,JSONPath=`.status.conditions[?(@.type=="Verified")].status`,description="Whether it was restored on trial, and compared with the cluster"
// +kubebuilder:printcolumn:name="Revision",type=integer,JSONPath=`.status.revision`,description="The revision of the key space that it has"
// +kubebuilder:printcolumn:name="Size",type=string,JSONPath=`.status.storedSize`,description="What it takes in the store"
// +kubebuilder:printcolumn:name="Completed",type=date,JSONPath=`.status.completedAt`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="Ready")].message`,description="What is being done, or went wrong"
// +kubebuilder:validation:XValidation:rule=`oldSelf.hasValue() || size(self.metadata.name) <= 52`,messageExpression=`'metadata.name %s has %d characters, must have at most 52: Job names are derived from it'.format([self.metadata.name, size(self.metadata.name)])`,optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule=`oldSelf.hasValue() || self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="metadata.name must be of lower-case letters, digits and '-', without dots: Job names are derived from it",optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule=`!has(self.spec.repeat) || size(self.metadata.name) <= 40`,message="metadata.name must be at most 40 characters with spec.repeat: the names of the scheduled backups are derived from it"
type EtcdBackup struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitzero"`

	// Spec is the desired backup.
	// +required
	Spec EtcdBackupSpec `json:"spec"`

	// Status is the observed state of the backup.
	// +optional
	//
	// Until the operator writes it, observedGeneration is -1, so that deployment tools wait.
	// +kubebuilder:default={"observedGeneration":-1}
	Status EtcdBackupStatus `json:"status,omitzero"`
}

// EtcdBackupList is a list of EtcdBackups.
//
// +kubebuilder:object:root=true
type EtcdBackupList struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ListMeta `json:"metadata,omitzero"`
	Items           []EtcdBackup `json:"items"`
}

// EtcdBackupSpec is the desired backup. Its source and its store are immutable.
//
// +kubebuilder:validation:XValidation:rule="self.clusterRef == oldSelf.clusterRef",message="clusterRef cannot be changed: create another EtcdBackup"
// +kubebuilder:validation:XValidation:rule="has(self.store) == has(oldSelf.store) && (!has(self.store) || self.store == oldSelf.store)",message="store cannot be changed: create another EtcdBackup"
// +kubebuilder:validation:XValidation:rule="has(self.path) == has(oldSelf.path) && (!has(self.path) || self.path == oldSelf.path)",message="path cannot be changed: create another EtcdBackup"
// +kubebuilder:validation:XValidation:rule="has(self.source) == has(oldSelf.source) && (!has(self.source) || self.source == oldSelf.source)",message="source cannot be changed: create another EtcdBackup"
// +kubebuilder:validation:XValidation:rule="!has(self.path) || !has(self.source)",message="path and source are mutually exclusive: set one of them"
// +kubebuilder:validation:XValidation:rule="!has(self.path) || has(self.store)",message="path requires store"
// +kubebuilder:validation:XValidation:rule="has(self.snapshot) == has(oldSelf.snapshot) && (!has(self.snapshot) || self.snapshot == oldSelf.snapshot) && has(self.from) == has(oldSelf.from) && (!has(self.from) || self.from == oldSelf.from)",message="snapshot and from cannot be changed: create another EtcdBackup"
// +kubebuilder:validation:XValidation:rule="[has(self.path) || has(self.source), has(self.snapshot), has(self.from)].filter(given, given).size() <= 1",message="path, source, snapshot and from are mutually exclusive: set one of them"
// +kubebuilder:validation:XValidation:rule="!has(self.from) || !has(self.store) && (!has(self.deletionPolicy) || self.deletionPolicy == 'Retain')",message="from refers to data that another namespace owns: remove store, and deletionPolicy Delete"
// +kubebuilder:validation:XValidation:rule="!has(self.repeat) || has(self.source)",message="repeat requires source: to schedule the backups of an EtcdCluster, set its spec.backup.schedule"
type EtcdBackupSpec struct {
	// ClusterRef is the EtcdCluster in the same namespace. With source or snapshot, it does not have to exist and only determines
	// the path in the store.
	// +required
	ClusterRef ClusterReference `json:"clusterRef"`

	// Source is an external etcd to back up instead of the EtcdCluster.
	// +optional
	Source *ExternalEtcd `json:"source,omitempty"`

	// Repeat backs up the source on a schedule, by creating copies of this EtcdBackup. Deleting this one stops the schedule.
	// +optional
	Repeat *BackupRepeat `json:"repeat,omitempty"`

	// Store is where the backup is stored. Defaults to the cluster's spec.backup.store.
	// +kubebuilder:validation:XValidation:rule=`(!has(self.s3) || !has(self.s3.endpoint) || !self.s3.endpoint.matches('^[^/]+//[^/]+/+[^/]')) && (!has(self.gcs) || !has(self.gcs.endpoint) || !self.gcs.endpoint.matches('^[^/]+//[^/]+/+[^/]'))`,messageExpression=`'endpoint %s must not have a path: use the fields bucket and prefix'.format([has(self.s3) ? self.s3.endpoint : self.gcs.endpoint])`
	// +optional
	Store *BackupStore `json:"store,omitempty"`

	// Path adopts an existing backup at <namespace>/<cluster>/<UID>/<backup> below the store's prefix, instead of taking one. The
	// backup can be of any cluster, also from another Kubernetes cluster.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9][-a-z0-9]*/[a-z0-9][-a-z0-9]*/[0-9a-f][-0-9a-f]*/[a-z0-9][-a-z0-9]*$')`,message="path is <namespace>/<cluster>/<UID>/<backup>, as kubectl etcd backups list prints it, without the store and its prefix"
	// +optional
	Path string `json:"path,omitempty"`

	// Snapshot imports a file in the store that etcdctl or etcdutl wrote. The file is not changed.
	// +optional
	Snapshot *SnapshotFile `json:"snapshot,omitempty"`

	// From refers to the data of an EtcdBackup in another namespace, whose spec.sharedWith must list this namespace.
	// +optional
	From *SharedBackup `json:"from,omitempty"`

	// SharedWith lists the namespaces whose EtcdBackups may refer to this backup. They also need their own Secret for the store.
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	// +listType=set
	// +optional
	SharedWith []string `json:"sharedWith,omitempty"`

	// Encryption encrypts the backup. It defaults to the cluster's spec.backup.encryption for a backup of that cluster, and
	// for any backup without a store of its own. An empty list of recipients turns it off.
	// +optional
	Encryption *BackupEncryption `json:"encryption,omitempty"`

	// Verification is Always, or Never.
	// +kubebuilder:default=Always
	// +kubebuilder:validation:XValidation:rule="self != 'Sampled'",message="spec.verification is Always or Never: Sampled is for the schedule of an EtcdCluster"
	// +optional
	Verification VerificationMode `json:"verification,omitempty"`

	// DeletionPolicy is what happens to the stored data when the EtcdBackup is deleted: Delete or Retain. If it is
	// unset, the data is retained, unless the backup is incomplete, or a schedule created it and it has no annotation
	// etcd.etcd.io/keep.
	// +optional
	DeletionPolicy BackupDeletionPolicy `json:"deletionPolicy,omitempty"`

	// Agent configures the backup pods. Defaults to the cluster's spec.backup.agent.
	// +optional
	Agent *AgentSpec `json:"agent,omitempty"`
}

// ClusterReference names an EtcdCluster in the same namespace.
type ClusterReference struct {
	// Name of the EtcdCluster.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')`,message="it must be the name of an EtcdCluster: lower-case letters, digits and -, a letter first, e.g. demo"
	// +required
	Name string `json:"name"`
}

// SnapshotFile is an etcd snapshot file, either plain or compressed with gzip, zstd or zip.
type SnapshotFile struct {
	// File is the name of the file below the store's prefix or path.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[ -.0-\\[\\]-~]+(/[ -.0-\\[\\]-~]+)*$')`,message="file must be the name of a file below the prefix or path of the store, such as old/snapshot.db.gz"
	// +kubebuilder:validation:XValidation:rule="!self.matches('(^|/)[.][.]?(/|$)')",message="the file of a snapshot must not have . or .. in its path"
	// +required
	File string `json:"file"`

	// Version of the etcd that wrote the file, such as 3.5.21.
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^3[.][0-9]{1,3}[.][0-9]{1,3}(-[0-9A-Za-z.-]+)?$')`,message="version must be the version of the etcd that wrote the file, without a v, such as 3.5.21"
	// +required
	Version string `json:"version"`
}

// SharedBackup names an EtcdBackup in another namespace.
type SharedBackup struct {
	// Namespace of the EtcdBackup.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	// +required
	Namespace string `json:"namespace"`

	// Name of the EtcdBackup.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=52
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	// +required
	Name string `json:"name"`
}

// BackupDeletionPolicy is what happens to a backup's data when its EtcdBackup is deleted.
//
// +kubebuilder:validation:Enum=Delete;Retain
type BackupDeletionPolicy string

// Policies of deletion.
const (
	// BackupDelete removes the data.
	BackupDelete BackupDeletionPolicy = "Delete"
	// BackupRetain keeps the data in the store, where it can be adopted again.
	BackupRetain BackupDeletionPolicy = "Retain"
)

// BackupPhase is a human-readable summary of the conditions.
//
// +kubebuilder:validation:Enum=Pending;Running;Verifying;Completed;Failed;Deleting
type BackupPhase string

// EtcdBackupStatus is the observed state of a backup.
type EtcdBackupStatus struct {
	// ObservedGeneration is the metadata.generation that this status describes.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Phase summarizes the conditions.
	// +optional
	Phase BackupPhase `json:"phase,omitempty"`

	// Conditions include Complete (the backup is in the store) and Verified (a test restore matched the cluster's data).
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	// +optional
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// Store that contains the backup. It is recorded before anything is uploaded.
	// +optional
	Store *BackupStore `json:"store,omitempty"`

	// Encryption that was applied to the backup.
	// +optional
	Encryption *BackupEncryption `json:"encryption,omitempty"`

	// Agent is the last agent configuration, which is reused after the EtcdCluster is deleted.
	// +optional
	Agent *AgentSpec `json:"agent,omitempty"`

	// Path of the backup below the store's prefix.
	// +kubebuilder:validation:MaxLength=512
	// +optional
	Path string `json:"path,omitempty"`

	// StartedAt is when the first agent was started.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`

	// CompletedAt is when the upload finished.
	// +optional
	CompletedAt *metav1.Time `json:"completedAt,omitempty"`

	// VerifiedAt is when verification succeeded.
	// +optional
	VerifiedAt *metav1.Time `json:"verifiedAt,omitempty"`

	// CheckedAt is when the operator last checked whether the backup is still in the store.
	// +optional
	CheckedAt *metav1.Time `json:"checkedAt,omitempty"`

	// VerificationTook is the duration of the download, test restore and comparison, which approximates the duration of a restore.
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +optional
	VerificationTook *metav1.Duration `json:"verificationTook,omitempty"`

	// LastDrill is the result of the last finished drill that restored this backup.
	// +optional
	LastDrill *DrillStatus `json:"lastDrill,omitempty"`

	// LastFailure is the last verification or deletion that failed. It decides when the operator retries.
	// +optional
	LastFailure *AgentFailure `json:"lastFailure,omitempty"`

	// Member that the snapshot was taken from.
	// +kubebuilder:validation:MaxLength=63
	// +optional
	Member string `json:"member,omitempty"`

	// Version is the etcd version of that member.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	Version string `json:"version,omitempty"`

	// ClusterID is etcd's ID of the cluster, in hexadecimal.
	// +kubebuilder:validation:MaxLength=32
	// +optional
	ClusterID string `json:"clusterID,omitempty"`

	// Revision at which the backup is compared with the cluster. The backup may contain a few later revisions.
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// Keys is the number of keys at that revision.
	// +optional
	Keys int64 `json:"keys,omitempty"`

	// HashKV is etcd's hash of the key space at that revision. It is omitted if more than 128 MiB of the database is in use,
	// because hashing blocks the member.
	// +optional
	HashKV int64 `json:"hashKV,omitempty"`

	// SnapshotSize is the size of a member's database after a restore.
	// +optional
	SnapshotSize *resource.Quantity `json:"snapshotSize,omitempty"`

	// StoredSize is the size of the backup in the store.
	// +optional
	StoredSize *resource.Quantity `json:"storedSize,omitempty"`
}

// AgentFailure is the record of a failed Job, which outlives that Job.
type AgentFailure struct {
	// Task is what the Job was to do.
	// +kubebuilder:validation:Enum=Verify;Delete
	// +required
	Task string `json:"task"`

	// Time is when the operator saw the failure.
	// +required
	Time metav1.Time `json:"time"`

	// Message is the cause.
	// +kubebuilder:validation:MaxLength=8192
	// +optional
	Message string `json:"message,omitempty"`

	// Locked reports whether the store refused the deletion because of a retention policy or a legal hold.
	// +optional
	Locked bool `json:"locked,omitempty"`

	// JobUID identifies the Job.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	JobUID string `json:"jobUID,omitempty"`

	// AgentHash identifies the settings of the Job's pod. The operator retries when they change.
	// +kubebuilder:validation:MaxLength=128
	// +optional
	AgentHash string `json:"agentHash,omitempty"`
}
