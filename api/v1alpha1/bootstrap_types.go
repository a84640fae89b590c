package v1alpha1

// BootstrapSpec is the initial data of a new cluster: a backup, or the data of an external etcd.
//
// +kubebuilder:validation:XValidation:rule="has(self.backupRef) != has(self.source)",message="spec.bootstrap must have exactly one of backupRef and source"
// +kubebuilder:validation:XValidation:rule="!has(self.mirror) || has(self.source)",message="spec.bootstrap.mirror requires spec.bootstrap.source"
// +kubebuilder:validation:XValidation:rule="has(self.backupRef) || !has(self.revision) && !has(self.pointInTime) && !has(self.latest)",message="spec.bootstrap.revision, pointInTime and latest require backupRef, which identifies the archive"
// +kubebuilder:validation:XValidation:rule="[has(self.revision), has(self.pointInTime), has(self.latest) && self.latest].filter(said, said).size() <= 1",message="spec.bootstrap.revision, pointInTime and latest are mutually exclusive: set one of them"
type BootstrapSpec struct {
	// BackupRef is the EtcdBackup to bootstrap from.
	// +optional
	BackupRef *BackupReference `json:"backupRef,omitempty"`

	// Revision to restore from a continuous archive. backupRef then only identifies the store and the cluster.
	// +kubebuilder:validation:Minimum=1
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// PointInTime to restore from a continuous archive.
	// +kubebuilder:validation:XValidation:rule="self >= timestamp('2000-01-01T00:00:00Z')",message="spec.bootstrap.pointInTime must be a time after 2000, such as 2026-03-01T10:15:30.500000Z"
	// +optional
	PointInTime *Moment `json:"pointInTime,omitempty"`

	// Latest restores the last change that is archived when the cluster is created.
	// +optional
	Latest bool `json:"latest,omitempty"`

	// BumpRevision has the same meaning as in an EtcdRestore. It is ignored with mirror, which keeps the revisions of the source.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000000000000
	// +optional
	BumpRevision *int64 `json:"bumpRevision,omitempty"`

	// Source is an external etcd to import. The operator first backs it up as EtcdBackup <cluster>-import.
	// +optional
	Source *ExternalEtcd `json:"source,omitempty"`

	// Mirror is Follow or CutOver. With Follow, the cluster replicates all changes of the source at the same revisions and admits
	// no clients. With CutOver, it catches up, verifies the data and admits clients.
	// +optional
	Mirror MirrorMode `json:"mirror,omitempty"`
}

// MirrorMode is the stage of mirroring an external etcd.
//
// +kubebuilder:validation:Enum=Follow;CutOver
type MirrorMode string

// Modes of mirroring.
const (
	// MirrorFollow replicates all changes of the source.
	MirrorFollow MirrorMode = "Follow"
	// MirrorCutOver stops mirroring once the cluster has caught up.
	MirrorCutOver MirrorMode = "CutOver"
)

// BackupReference names an EtcdBackup in the same namespace.
type BackupReference struct {
	// Name of the EtcdBackup.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=52
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="it must be the name of an EtcdBackup: lower-case letters, digits and -, e.g. demo-260301-0315"
	// +required
	Name string `json:"name"`
}

// ExternalEtcd is an etcd that this operator does not manage.
//
// +kubebuilder:validation:XValidation:rule="has(self.tlsSecret) ? self.endpoints.all(e, e.startsWith('https://')) : self.endpoints.all(e, e.startsWith('http://'))",message="endpoints must use https:// if tlsSecret is set, and http:// otherwise"
type ExternalEtcd struct {
	// Endpoints are the client URLs of its members, one for each member. Do not use a load balancer.
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=9
	// +required
	Endpoints []EtcdEndpoint `json:"endpoints"`

	// TLSSecret is a Secret with its CA in ca.crt, and with tls.crt and tls.key if it requires a client certificate.
	// +optional
	TLSSecret *SecretName `json:"tlsSecret,omitempty"`

	// CredentialsSecret is a Secret with username and password, if it requires authentication. Snapshots require the role root.
	// +optional
	CredentialsSecret *SecretName `json:"credentialsSecret,omitempty"`
}

// EtcdEndpoint is the client URL of an etcd member.
//
// +kubebuilder:validation:MaxLength=256
// +kubebuilder:validation:XValidation:rule="isURL(self) && self.matches('^https?://([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?$')",message="an endpoint must be the client URL of an etcd member, without a path or trailing slash, such as https://10.0.0.1:2379"
type EtcdEndpoint string
