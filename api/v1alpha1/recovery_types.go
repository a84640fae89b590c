package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// InitialData is what a cluster without volumes starts with.
//
// +kubebuilder:validation:Enum=Empty;Latest
type InitialData string

// Values of spec.backup.initialData.
const (
	// InitialDataEmpty starts empty, or from spec.bootstrap.
	InitialDataEmpty InitialData = "Empty"
	// InitialDataLatest continues from the newest data in the store.
	InitialDataLatest InitialData = "Latest"
)

// RecoveryStatus relates the cluster to earlier clusters with its namespace and name in the store.
type RecoveryStatus struct {
	// InitialData is what was decided for spec.backup.initialData.
	// +optional
	InitialData InitialData `json:"initialData,omitempty"`

	// Source is the data that the cluster continues, if initialData is Latest and spec.bootstrap does not name that data.
	// +optional
	Source *StoredData `json:"source,omitempty"`

	// Earlier lists the data that no cluster continues, newest first.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4
	// +optional
	Earlier []StoredData `json:"earlier,omitempty"`

	// CheckedAt is when the store was last checked.
	// +optional
	CheckedAt *metav1.Time `json:"checkedAt,omitempty"`

	// Hash identifies the inputs of that check.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Hash string `json:"hash,omitempty"`

	// Timeline identifies the store and the data that it has recorded as current.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Timeline string `json:"timeline,omitempty"`

	// Digest identifies the cluster's records in the store.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Digest string `json:"digest,omitempty"`
}

// StoredData is the newest data of one EtcdCluster in a store.
type StoredData struct {
	// UID of that EtcdCluster.
	// +kubebuilder:validation:MaxLength=1024
	UID string `json:"uid"`

	// Backup is the name of its latest backup in the store.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Backup string `json:"backup,omitempty"`

	// Directory is the UID of the EtcdCluster that took the backup, if that is another one.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Directory string `json:"directory,omitempty"`

	// PointInTime is set instead of the revision if the cluster was restored to it.
	// +optional
	PointInTime *Moment `json:"pointInTime,omitempty"`

	// Concurrent is true if this cluster and a copy of it have run at the same time.
	// +optional
	Concurrent bool `json:"concurrent,omitempty"`

	// Keys in that backup.
	// +optional
	Keys int64 `json:"keys,omitempty"`

	// Revision of the data, or -1 if pointInTime is set.
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// Archived is true if the revision is from the archive.
	// +optional
	Archived bool `json:"archived,omitempty"`

	// Time of the data.
	// +optional
	Time metav1.Time `json:"time,omitzero"`

	// Compaction mode that the cluster had.
	// +optional
	Compaction CompactionMode `json:"compaction,omitempty"`

	// TokenType that the cluster had.
	// +optional
	TokenType AuthTokenType `json:"tokenType,omitempty"`
}

// Lineage reports whether a cluster continues an earlier one with its name.
//
// +kubebuilder:validation:Enum=New;Continued
type Lineage string

// Values of status.lineage.
const (
	// LineageNew is a cluster that started empty, or with the data of another cluster.
	LineageNew Lineage = "New"
	// LineageContinued is a cluster that got that data from its store, from retained PVCs or from spec.bootstrap.
	LineageContinued Lineage = "Continued"
)
