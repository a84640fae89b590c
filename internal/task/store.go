package task

// Store is where backups are kept. One of its kinds is given. Kinds and their fields are called in JSON as in the spec of a cluster, from which they are
// copied by name; agents of earlier versions know some fields by the names that they have here.
type Store struct {
	S3    *S3    `json:"s3,omitempty"`
	GCS   *GCS   `json:"gcs,omitempty"`
	Azure *Azure `json:"azure,omitempty"`
	// Folder is one of the volume's, which may be its root.
	Folder *string `json:"folder,omitempty"`
	// Credentials and CA are whether there are any.
	Credentials bool `json:"credentials,omitempty"`
	CA          bool `json:"ca,omitempty"`
	// Login says in words whose rights the agent has.
	Login string `json:"login,omitempty"`
}

// CredentialsKeys are those that the Secret with the credentials cannot do without, as files in [StoreCredentials].
func (s Store) CredentialsKeys() []string {
	switch {
	case s.S3 != nil:
		return []string{"access-key-id", "secret-access-key"}
	case s.GCS != nil:
		return []string{"service-account.json"}
	}
	return nil // Azure takes one of two.
}

// IdentityLabels are those without which a cloud does not give a pod the identity of its service account.
func (s Store) IdentityLabels() map[string]string {
	if s.Azure != nil && !s.Credentials {
		return map[string]string{"azure.workload.identity/use": "true"}
	}
	return nil
}

// TokenAudience is for whom an agent needs a token of its service account, in [StoreToken]; empty if it needs none.
func (s Store) TokenAudience() string {
	if s.GCS != nil && s.GCS.WorkloadIdentityProvider != "" && !s.Credentials {
		return "https://iam.googleapis.com/" + s.GCS.WorkloadIdentityProvider
	}
	return ""
}

// S3 is a bucket of a server that speaks S3.
type S3 struct {
	// Endpoint is the URL of the server.
	Endpoint string `json:"endpoint"`
	Region   string `json:"region,omitempty"`
	Bucket   string `json:"bucket"`
	// Prefix comes before the names of all objects, with a slash between.
	Prefix string `json:"prefix,omitempty"`
	// PathStyle puts the bucket into the path of URLs rather than into the name of the host.
	PathStyle bool `json:"pathStyle,omitempty"`
	// Encryption is what the server encrypts objects with: nothing, AES256 or aws:kms, the latter with KMSKey if given.
	Encryption string `json:"encryption,omitempty"`
	KMSKey     string `json:"kmsKey,omitempty"`
}

// GCS is a bucket of Google Cloud Storage.
type GCS struct {
	// Endpoint is the URL of the server; Google's own if it is empty.
	Endpoint string `json:"endpoint,omitempty"`
	Bucket   string `json:"bucket"`
	// Prefix comes before the names of all objects, with a slash between.
	Prefix string `json:"prefix,omitempty"`
	// KMSKey is the full name of the key that the server encrypts objects with; that of the bucket if it is empty.
	KMSKey string `json:"kmsKey,omitempty"`
	// WorkloadIdentityProvider is by whom Google knows the service accounts of the cluster, if it is not Google's own.
	WorkloadIdentityProvider string `json:"workloadIdentityProvider,omitempty"`
}

// Azure is a container of Azure Blob Storage.
type Azure struct {
	// Endpoint is the URL of the account, if it is not https://ACCOUNT.blob.core.windows.net.
	Endpoint  string `json:"endpoint,omitempty"`
	Account   string `json:"account"`
	Container string `json:"container"`
	// Prefix comes before the names of all objects, with a slash between.
	Prefix string `json:"prefix,omitempty"`
	// EncryptionScope says which key the server encrypts objects with; that of the container if it is empty.
	EncryptionScope string `json:"encryptionScope,omitempty"`
}
