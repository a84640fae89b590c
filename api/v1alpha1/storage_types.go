package v1alpha1

import "k8s.io/apimachinery/pkg/api/resource"

// StorageMedium is where a member stores its data.
//
// +kubebuilder:validation:Enum=Disk;Memory
type StorageMedium string

const (
	// StorageMediumDisk keeps data on a PersistentVolume per member.
	StorageMediumDisk StorageMedium = "Disk"
	// StorageMediumMemory keeps data in the memory of the node. A member that loses its pod loses its data.
	StorageMediumMemory StorageMedium = "Memory"
)

// DefaultVolumeSize and DefaultWALVolumeSize are the default sizes in a spec.
const (
	DefaultVolumeSize    = "10Gi"
	DefaultWALVolumeSize = "2Gi"
)

// StorageSpec configures the members' volumes.
//
// +kubebuilder:validation:XValidation:rule=`self.medium == oldSelf.medium`,messageExpression=`'medium cannot be changed from %s to %s: data would have to move between disk and memory; create a new cluster and restore into it'.format([oldSelf.medium, self.medium])`,fieldPath=".medium"
// +kubebuilder:validation:XValidation:rule=`size(string(self.size)) <= 32 && isQuantity(string(self.size)) && quantity(string(self.size)).compareTo(quantity('64Mi')) >= 0 && quantity(string(self.size)).compareTo(quantity('64Ti')) <= 0`,messageExpression=`'spec.storage.size is %s, must be a quantity from 64Mi to 64Ti, e.g. 10Gi: the log segments of etcd alone take 64 MB'.format([self.size])`,fieldPath=".size"
// +kubebuilder:validation:XValidation:rule=`self.medium != 'Memory' || !has(self.storageClassName)`,message="spec.storage.storageClassName must not be set with spec.storage.medium Memory: there is no volume to provision",fieldPath=".storageClassName"
// +kubebuilder:validation:XValidation:rule=`self.medium != 'Memory' || !has(self.wal)`,message="wal must not be set with spec.storage.medium Memory: there is no volume to separate",fieldPath=".wal"
// +kubebuilder:validation:XValidation:rule=`self.medium != 'Memory' || !has(self.autoGrow)`,message="spec.storage.autoGrow must not be set with spec.storage.medium Memory: there is no volume to grow",fieldPath=".autoGrow"
// +kubebuilder:validation:XValidation:rule=`!has(self.autoGrow) || !isQuantity(string(self.autoGrow.limit)) || !isQuantity(string(self.size)) || quantity(string(self.autoGrow.limit)).compareTo(quantity(string(self.size))) >= 0`,messageExpression=`'spec.storage.autoGrow.limit is %s, must not be less than spec.storage.size %s: volumes start at the size and grow up to the limit'.format([self.autoGrow.limit, self.size])`,fieldPath=".autoGrow.limit"
type StorageSpec struct {
	// Medium is Disk (a PersistentVolume per member) or Memory (lost with the pod; for tests and caches).
	// It cannot be changed.
	// +kubebuilder:default=Disk
	// +optional
	Medium StorageMedium `json:"medium,omitempty"`

	// Size of each member's data volume, from 64Mi to 64Ti. A larger size expands the PVCs if the StorageClass allows it. A smaller
	// size replaces the members one at a time, unless it is the default. etcd's quota defaults to 20% to 42% of this size and at
	// most 8 GiB; the rest is for the WAL and a second copy of the database. Below 512Mi, the WAL may not fit.
	// +kubebuilder:default="10Gi"
	// +optional
	Size *resource.Quantity `json:"size,omitempty"`

	// StorageClassName is the StorageClass of the data volumes. Defaults to the default StorageClass. Changing it replaces the
	// members one at a time, adding each new member before removing an old one.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')`,message="spec.storage.storageClassName must be the name of a StorageClass: at most 253 lower-case letters, digits, '-' and '.', e.g. fast"
	// +optional
	StorageClassName *string `json:"storageClassName,omitempty"`

	// VolumeAttributesClassName is the VolumeAttributesClass of the data volumes, which sets driver options such as IOPS. Changing
	// it modifies the volumes in place. If you unset it, existing volumes keep their class.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	// +optional
	VolumeAttributesClassName string `json:"volumeAttributesClassName,omitempty"`

	// Labels are added to all PVCs, including existing ones.
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule=`self.all(k, k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && k.indexOf('/') <= 253)`,message="labels keys must be label names: [prefix/]name, with up to 63 letters, digits, -, _ and . in the name"
	// +kubebuilder:validation:XValidation:rule=`self.all(k, !(k.startsWith('etcd.etcd.io/') || k in ['app.kubernetes.io/name','app.kubernetes.io/instance','app.kubernetes.io/managed-by']))`,message="labels must not set etcd.etcd.io/* or app.kubernetes.io/name, instance and managed-by: the operator sets them"
	// +optional
	Labels map[string]LabelValue `json:"labels,omitempty"`

	// Annotations are added to all PVCs, including existing ones.
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule=`self.all(k, k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && k.indexOf('/') <= 253)`,message="annotations keys must be annotation names: [prefix/]name, with up to 63 letters, digits, -, _ and . in the name"
	// +kubebuilder:validation:XValidation:rule=`self.all(k, !k.matches('^(etcd[.]etcd|(pv|volume|volume[.]beta)[.]kubernetes)[.]io/'))`,message="annotations must not use etcd.etcd.io/, pv.kubernetes.io/, volume.kubernetes.io/ or volume.beta.kubernetes.io/: the operator and Kubernetes set them. For a StorageClass, use storageClassName"
	// +optional
	Annotations map[string]AnnotationValue `json:"annotations,omitempty"`

	// WAL puts the write-ahead log on a separate volume, so that its fsyncs do not compete with the database
	// (https://etcd.io/docs/v3.6/op-guide/hardware/#disks). Adding or removing it replaces the members one at a time.
	// +optional
	WAL *WALStorage `json:"wal,omitempty"`

	// AutoGrow expands the data volumes automatically as the database grows.
	// +optional
	AutoGrow *AutoGrowSpec `json:"autoGrow,omitempty"`

	// Retention controls what happens to PVCs that are no longer used.
	// +kubebuilder:default={}
	// +optional
	Retention RetentionSpec `json:"retention,omitzero"`
}

// WALStorage is the separate volume of the write-ahead log.
//
// +kubebuilder:validation:XValidation:rule=`size(string(self.size)) <= 32 && isQuantity(string(self.size)) && quantity(string(self.size)).compareTo(quantity('512Mi')) >= 0 && quantity(string(self.size)).compareTo(quantity('64Ti')) <= 0`,messageExpression=`'spec.storage.wal.size is %s, must be a quantity from 512Mi to 64Ti, e.g. 10Gi: etcd keeps five log segments of 64 MB and writes a sixth'.format([self.size])`,fieldPath=".size"
type WALStorage struct {
	// Size of each member's WAL volume, from 512Mi to 64Ti. A larger size expands the PVCs. A smaller size replaces the members one
	// at a time, unless it is the default.
	// +kubebuilder:default="2Gi"
	// +optional
	Size *resource.Quantity `json:"size,omitempty"`

	// StorageClassName is the StorageClass of the WAL volumes. Defaults to the default StorageClass. Changing it replaces the
	// members one at a time.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')`,message="wal.storageClassName must be the name of a StorageClass: at most 253 lower-case letters, digits, '-' and '.', e.g. fast"
	// +optional
	StorageClassName *string `json:"storageClassName,omitempty"`

	// VolumeAttributesClassName is the VolumeAttributesClass of the WAL volumes.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	// +optional
	VolumeAttributesClassName string `json:"volumeAttributesClassName,omitempty"`
}

// AutoGrowSpec configures automatic expansion of the data volumes, by 50% each time.
//
// +kubebuilder:validation:XValidation:rule=`size(string(self.limit)) <= 32 && isQuantity(string(self.limit)) && quantity(string(self.limit)).compareTo(quantity('64Mi')) >= 0 && quantity(string(self.limit)).compareTo(quantity('64Ti')) <= 0`,messageExpression=`'spec.storage.autoGrow.limit is %s, must be a quantity from 64Mi to 64Ti, e.g. 50Gi'.format([self.limit])`,fieldPath=".limit"
type AutoGrowSpec struct {
	// Limit is the size up to which a data volume grows: at least spec.storage.size, at most 64Ti.
	// +required
	Limit resource.Quantity `json:"limit"`

	// ThresholdPercent triggers an expansion, from 50 to 95. It is the database size as a percentage of the default quota for the volume.
	// +kubebuilder:default=80
	// +kubebuilder:validation:Minimum=50
	// +kubebuilder:validation:Maximum=95
	// +optional
	ThresholdPercent int32 `json:"thresholdPercent,omitempty"`
}

// RetentionPolicy is what happens to a PVC.
//
// +kubebuilder:validation:Enum=Retain;Delete
type RetentionPolicy string

const (
	// RetentionRetain keeps the PVC until you delete it.
	RetentionRetain RetentionPolicy = "Retain"
	// RetentionDelete deletes the PVC. The reclaim policy of the StorageClass then applies to the volume.
	RetentionDelete RetentionPolicy = "Delete"
)

// RetentionSpec controls what happens to PVCs that are no longer used.
type RetentionSpec struct {
	// WhenDeleted applies when the EtcdCluster is deleted.
	// +kubebuilder:default=Retain
	// +optional
	WhenDeleted RetentionPolicy `json:"whenDeleted,omitempty"`

	// WhenScaled applies to the volumes of a member that was removed by scaling in or replaced by another one.
	// +kubebuilder:default=Delete
	// +optional
	WhenScaled RetentionPolicy `json:"whenScaled,omitempty"`
}
