package v1alpha1

// BackupStore is where backups are stored. Set exactly one field.
//
// +kubebuilder:validation:XValidation:rule="[has(self.s3), has(self.gcs), has(self.azure), has(self.volume)].filter(given, given).size() == 1",message="a store is exactly one of s3, gcs, azure and volume: set one of them"
type BackupStore struct {
	// S3 is a bucket in Amazon S3 or an S3-compatible server.
	// +optional
	S3 *S3Store `json:"s3,omitempty"`

	// GCS is a bucket of Google Cloud Storage.
	// +optional
	GCS *GCSStore `json:"gcs,omitempty"`

	// Azure is a container of Azure Blob Storage.
	// +optional
	Azure *AzureStore `json:"azure,omitempty"`

	// Volume is a directory of a PersistentVolumeClaim in the same namespace.
	// +optional
	Volume *VolumeStore `json:"volume,omitempty"`
}

// S3Store is a bucket in Amazon S3 or an S3-compatible server.
//
// +kubebuilder:validation:XValidation:rule="!has(self.kmsKeyID) || (has(self.serverSideEncryption) && self.serverSideEncryption == 'aws:kms')",message="kmsKeyID is for serverSideEncryption aws:kms only: set that, or remove kmsKeyID"
type S3Store struct {
	// Bucket is the name of an existing bucket.
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[A-Za-z0-9]([A-Za-z0-9_:-]*[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9_-]*[A-Za-z0-9])?)*$')`,message="a bucket is given by its name alone, without s3:// and a path: letters, digits, -, _ and ., e.g. etcd-backups"
	// +required
	Bucket string `json:"bucket"`

	// Prefix of all object names, without a trailing slash.
	// +optional
	Prefix StorePath `json:"prefix,omitempty"`

	// Endpoint is the URL of the server. Defaults to Amazon's endpoint for the region.
	// +optional
	Endpoint StoreEndpoint `json:"endpoint,omitempty"`

	// Region of the bucket.
	// +kubebuilder:default="us-east-1"
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[A-Za-z0-9_.:-]+$')`,message="a region has letters, digits, -, _, . and :, e.g. eu-central-1"
	// +optional
	Region string `json:"region,omitempty"`

	// PathStyle puts the bucket into the URL path instead of the host name, as most servers other than Amazon's require.
	// +optional
	PathStyle bool `json:"pathStyle,omitempty"`

	// CredentialsSecret has the keys access-key-id, secret-access-key and, for temporary credentials, session-token. If unset,
	// agents use the identity of their ServiceAccount.
	// +optional
	CredentialsSecret *SecretName `json:"credentialsSecret,omitempty"`

	// CASecret contains the CA of the endpoint's certificate in ca.crt.
	// +optional
	CASecret *SecretName `json:"caSecret,omitempty"`

	// ServerSideEncryption requests encryption by the server: AES256 or aws:kms. An empty string ends that request.
	// +kubebuilder:validation:Enum=AES256;"aws:kms";""
	// +optional
	ServerSideEncryption string `json:"serverSideEncryption,omitempty"`

	// KMSKeyID is the key for aws:kms. Defaults to the bucket's key.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^[!-~]+$`
	// +optional
	KMSKeyID string `json:"kmsKeyID,omitempty"`
}

// StorePath is a prefix of object names.
//
// +kubebuilder:validation:MaxLength=256
// +kubebuilder:validation:XValidation:rule="size(self) == 0 || self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$') && !self.matches('(^|/)[.]')",message="must be names of letters, digits, _, - and . with no leading dot, separated by single slashes, e.g. prod/etcd"
type StorePath string

// StoreEndpoint is the URL of a server.
//
// +kubebuilder:validation:MaxLength=512
// +kubebuilder:validation:XValidation:rule="isURL(self) && self.matches('^https?://[^/?#@]+(/[^?#@]*)?$')",message="endpoint is the URL of a server, such as https://s3.example.com:9000"
type StoreEndpoint string

// GCSStore is a bucket of Google Cloud Storage.
type GCSStore struct {
	// Bucket is the name of an existing bucket.
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=222
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([a-z0-9_-]*[a-z0-9])?([.][a-z0-9]([a-z0-9_-]*[a-z0-9])?)*$')`,message="a bucket is given by its name alone, without gs:// and a path: lower-case letters, digits, -, _ and ., e.g. etcd-backups"
	// +required
	Bucket string `json:"bucket"`

	// Prefix of all object names, without a trailing slash.
	// +optional
	Prefix StorePath `json:"prefix,omitempty"`

	// Endpoint is the URL of the server. Defaults to Google's endpoint.
	// +optional
	Endpoint StoreEndpoint `json:"endpoint,omitempty"`

	// CredentialsSecret contains a service account key or an external_account configuration in service-account.json. If unset,
	// agents use the identity of their ServiceAccount.
	// +optional
	CredentialsSecret *SecretName `json:"credentialsSecret,omitempty"`

	// WorkloadIdentityProvider is the full name of the workload identity pool provider, for clusters outside GKE.
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:Pattern=`^projects/[0-9]+/locations/global/workloadIdentityPools/[a-z0-9-]+/providers/[a-z0-9-]+$`
	// +optional
	WorkloadIdentityProvider string `json:"workloadIdentityProvider,omitempty"`

	// CASecret contains the CA of the endpoint's certificate in ca.crt.
	// +optional
	CASecret *SecretName `json:"caSecret,omitempty"`

	// KMSKeyName is the full name of the key that encrypts the objects. Defaults to the bucket's key.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^[!-~]+$`
	// +optional
	KMSKeyName string `json:"kmsKeyName,omitempty"`
}

// AzureStore is a container of Azure Blob Storage.
type AzureStore struct {
	// Account is the storage account.
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=24
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]+$')`,message="account is the name of a storage account, of lower-case letters and digits, e.g. mybackups"
	// +required
	Account string `json:"account"`

	// Container is the name of an existing container.
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9](-?[a-z0-9])*$')`,message="container is the name of a container: lower-case letters, digits and single -, e.g. etcd-backups"
	// +required
	Container string `json:"container"`

	// Prefix of all blob names, without a trailing slash.
	// +optional
	Prefix StorePath `json:"prefix,omitempty"`

	// Endpoint is the URL of the account. Defaults to https://<account>.blob.core.windows.net.
	// +optional
	Endpoint StoreEndpoint `json:"endpoint,omitempty"`

	// CredentialsSecret has the key account-key or sas-token. If unset, agents use the workload identity of their ServiceAccount.
	// +optional
	CredentialsSecret *SecretName `json:"credentialsSecret,omitempty"`

	// CASecret contains the CA of the endpoint's certificate in ca.crt.
	// +optional
	CASecret *SecretName `json:"caSecret,omitempty"`

	// EncryptionScope that encrypts the blobs. Defaults to the container's scope.
	// +kubebuilder:validation:MinLength=4
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9-]+$`
	// +optional
	EncryptionScope string `json:"encryptionScope,omitempty"`
}

// VolumeStore is a directory of a PersistentVolumeClaim.
type VolumeStore struct {
	// ClaimName is the name of the PVC. It must be ReadWriteMany unless all agents and members run on one node.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')`,message="claimName must be the name of a PersistentVolumeClaim: lower-case letters, digits, - and ., e.g. backups"
	// +required
	ClaimName string `json:"claimName"`

	// Path is the directory on the volume. Defaults to its root.
	// +optional
	Path StorePath `json:"path,omitempty"`
}

// SecretName names a Secret in the same namespace.
type SecretName struct {
	// Name of the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]+((-+|[.])[a-z0-9]+)*$')`,message="must be the name of a Secret: lower-case letters, digits, - and ."
	// +required
	Name string `json:"name"`
}

// BackupEncryption encrypts what is stored with age (https://age-encryption.org).
type BackupEncryption struct {
	// Recipients are age public keys, as age-keygen prints them. Any of the matching private keys can decrypt the backup. An
	// empty list turns encryption off.
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.all(r, r.matches('^age1[02-9ac-hj-np-z]{58}$'))`,message="recipients are public keys of age, as age-keygen prints them: age1 and 58 more letters and digits"
	// +listType=atomic
	// +required
	Recipients []string `json:"recipients"`

	// IdentitySecret contains a matching private key in identity.txt. It is required to verify and restore a backup.
	// +optional
	IdentitySecret *SecretName `json:"identitySecret,omitempty"`
}
