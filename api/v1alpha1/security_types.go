package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// SecuritySpec configures TLS, authentication and the NetworkPolicy.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.auth) || !has(self.auth.mode) || !has(self.auth.users) || self.auth.mode != 'Enabled' || self.tls.client.mode != 'Disabled' || self.auth.users.all(u, has(u.passwordSecret))`,messageExpression=`'users: %s have no passwordSecret and authenticate with certificates, which needs spec.security.tls.client.mode Permissive or Required'.format([self.auth.users.filter(u, !has(u.passwordSecret)).map(u, u.name)])`
// +kubebuilder:validation:XValidation:rule=`!has(self.auth) || !has(self.auth.mode) || !has(self.auth.users) || self.auth.mode != 'Enabled' || !has(self.tls.client.clientCertificates) || self.tls.client.clientCertificates != 'Disabled' || self.auth.users.all(u, has(u.passwordSecret))`,message="every user in spec.security.auth.users needs a passwordSecret, because spec.security.tls.client.clientCertificates is Disabled"
type SecuritySpec struct {
	// TLS configures client TLS and peer TLS.
	// +kubebuilder:default={}
	// +optional
	TLS TLSSpec `json:"tls,omitzero"`

	// Auth declares etcd's users and roles.
	// +kubebuilder:default={}
	// +optional
	Auth AuthSpec `json:"auth,omitzero"`

	// NetworkPolicy restricts connections to the members.
	// +kubebuilder:default={}
	// +optional
	NetworkPolicy NetworkPolicySpec `json:"networkPolicy,omitzero"`

	// SecretTemplate adds labels and annotations to generated Secrets, for tools such as Reflector or Reloader.
	// +optional
	SecretTemplate SecretTemplate `json:"secretTemplate,omitzero"`
}

// SecretTemplate is the metadata of generated Secrets.
type SecretTemplate struct {
	// Names selects generated Secrets. Defaults to the ones with certificates for applications, so that no CA key is copied by accident.
	// +listType=set
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=253
	// +optional
	Names []string `json:"names,omitempty"`

	// Labels are added to the Secrets.
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule=`self.all(k, k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && k.indexOf('/') <= 253)`,message="labels keys must be label names: [prefix/]name, with up to 63 letters, digits, -, _ and . in the name"
	// +kubebuilder:validation:XValidation:rule=`self.all(k, !(k.startsWith('etcd.etcd.io/') || k in ['app.kubernetes.io/name','app.kubernetes.io/instance','app.kubernetes.io/managed-by']))`,message="labels must not set etcd.etcd.io/* or app.kubernetes.io/name, instance and managed-by: the operator sets them"
	// +optional
	Labels map[string]LabelValue `json:"labels,omitempty"`

	// Annotations are added to the Secrets.
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule=`self.all(k, k.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && k.indexOf('/') <= 253)`,message="annotations keys must be annotation names: [prefix/]name, with up to 63 letters, digits, -, _ and . in the name"
	// +kubebuilder:validation:XValidation:rule=`self.all(k, !k.startsWith('etcd.etcd.io/'))`,message="annotations must not use etcd.etcd.io/: the operator sets them"
	// +optional
	Annotations map[string]AnnotationValue `json:"annotations,omitempty"`
}

// TLSSpec configures client TLS and peer TLS. By default, the operator creates a separate CA for each, so a client certificate
// cannot be used to join the cluster and certificates of other clusters are rejected.
//
// +kubebuilder:validation:XValidation:rule=`!(has(self.client) && has(self.client.source) && has(self.client.source.certManager) || has(self.peer) && has(self.peer.source) && has(self.peer.source.certManager)) || !has(self.certificates) || !has(self.certificates.duration) || duration(self.certificates.duration) >= duration('1h')`,message="spec.security.tls.certificates.duration must be at least 1h with cert-manager, which issues no shorter certificates"
type TLSSpec struct {
	// Client configures TLS between clients and members, on port 2379.
	// +kubebuilder:default={}
	// +optional
	Client ClientTLS `json:"client,omitzero"`

	// Peer configures TLS between members.
	// +kubebuilder:default={}
	// +optional
	Peer PeerTLS `json:"peer,omitzero"`

	// Certificates configures the lifetime of certificates.
	// +kubebuilder:default={}
	// +optional
	Certificates CertificatesSpec `json:"certificates,omitzero"`
}

// ClientTLSMode controls whether clients use TLS.
//
// +kubebuilder:validation:Enum=Disabled;Permissive;Required
type ClientTLSMode string

// Modes of client TLS.
const (
	// ClientTLSDisabled is plain TCP.
	ClientTLSDisabled ClientTLSMode = "Disabled"
	// ClientTLSPermissive accepts TLS and plain TCP on the same port, for migrating clients.
	ClientTLSPermissive ClientTLSMode = "Permissive"
	// ClientTLSRequired accepts only TLS.
	ClientTLSRequired ClientTLSMode = "Required"
)

// ClientCertificateMode controls whether TLS clients present a certificate.
//
// +kubebuilder:validation:Enum=Required;Disabled
type ClientCertificateMode string

// Modes of client certificates.
const (
	// ClientCertificatesRequired is mutual TLS.
	ClientCertificatesRequired ClientCertificateMode = "Required"
	// ClientCertificatesDisabled ignores client certificates.
	ClientCertificatesDisabled ClientCertificateMode = "Disabled"
)

// ClientTLS configures TLS between clients and members.
type ClientTLS struct {
	// Mode is Required (mutual TLS), Disabled (plain TCP), or Permissive (both on the same port, to migrate the clients of a
	// running cluster one at a time). The Secret <cluster>-client-tls contains a client certificate.
	// +kubebuilder:default=Required
	// +optional
	Mode ClientTLSMode `json:"mode,omitempty"`

	// ClientCertificates is Required (the default) or Disabled. With Disabled, TLS clients only verify the server, and log in with
	// a password.
	// +optional
	ClientCertificates ClientCertificateMode `json:"clientCertificates,omitempty"`

	// Source of the certificates. Defaults to a CA that the operator creates. It can be changed on a running cluster: the members
	// trust both CAs during the change.
	// +optional
	Source *ClientCertificateSource `json:"source,omitempty"`

	// DNSNames are additional names in the server certificate, such as the name of a load balancer.
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.all(n, n.matches('^([*][.])?[a-z0-9]+((-+|[.])[a-z0-9]+)*$'))`,messageExpression=`'dnsNames must be DNS names in lower case, with * as their first part at most; %s are not'.format([self.filter(n, !n.matches('^([*][.])?[a-z0-9]+((-+|[.])[a-z0-9]+)*$'))])`
	// +optional
	DNSNames []string `json:"dnsNames,omitempty"`

	// IPAddresses are additional addresses in the server certificate, such as the address of a load balancer.
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=45
	// +kubebuilder:validation:XValidation:rule=`self.all(a, isIP(a))`,messageExpression=`'ipAddresses must be IP addresses; %s are not'.format([self.filter(a, !isIP(a))])`
	// +optional
	IPAddresses []string `json:"ipAddresses,omitempty"`
}

// PeerTLSMode controls whether members use TLS between each other.
//
// +kubebuilder:validation:Enum=Disabled;Required
type PeerTLSMode string

// Modes of peer TLS.
const (
	// PeerTLSDisabled is plain TCP.
	PeerTLSDisabled PeerTLSMode = "Disabled"
	// PeerTLSRequired is TLS with certificates on both sides.
	PeerTLSRequired PeerTLSMode = "Required"
)

// PeerTLS configures TLS between members.
type PeerTLS struct {
	// Mode is Required (mutual TLS, port 2380) or Disabled (plain TCP, port 2382). It can be changed on a running cluster: the
	// members listen on both ports during the change.
	// +kubebuilder:default=Required
	// +optional
	Mode PeerTLSMode `json:"mode,omitempty"`

	// Source of the certificates. Defaults to a CA that the operator creates. It can be changed on a running cluster: the members
	// trust both CAs during the change. Any certificate from this CA can join the cluster, so do not use the same issuer for
	// clients.
	// +optional
	Source *PeerCertificateSource `json:"source,omitempty"`
}

// ClientCertificateSource is the source of the certificates for client TLS. Set exactly one field.
//
// +kubebuilder:validation:XValidation:rule=`[has(self.certManager), has(self.secrets), has(self.ca)].exists_one(set, set)`,message="spec.security.tls.client.source must have exactly one of certManager, secrets and ca"
type ClientCertificateSource struct {
	// CertManager issues all certificates for client TLS with cert-manager, including the users' certificates.
	// +optional
	CertManager *CertManagerSource `json:"certManager,omitempty"`

	// Secrets contain certificates that you provide. The operator then issues no client certificates.
	// +optional
	Secrets *ClientCertificateSecrets `json:"secrets,omitempty"`

	// CA is a Secret with your CA and its key, in ca.crt and ca.key or in tls.crt and tls.key. The operator issues and renews the
	// certificates with it.
	// +optional
	CA *CertificateSecret `json:"ca,omitempty"`
}

// PeerCertificateSource is the source of the certificates for peer TLS. Set exactly one field.
//
// +kubebuilder:validation:XValidation:rule=`[has(self.certManager), has(self.secrets), has(self.ca)].exists_one(set, set)`,message="spec.security.tls.peer.source must have exactly one of certManager, secrets and ca"
type PeerCertificateSource struct {
	// CertManager issues the peer certificate with cert-manager.
	// +optional
	CertManager *CertManagerSource `json:"certManager,omitempty"`

	// Secrets contain certificates that you provide.
	// +optional
	Secrets *PeerCertificateSecrets `json:"secrets,omitempty"`

	// CA is a Secret with your CA and its key, in ca.crt and ca.key or in tls.crt and tls.key. The operator issues and renews the
	// certificates with it.
	// +optional
	CA *CertificateSecret `json:"ca,omitempty"`
}

// CertManagerSource is cert-manager (https://cert-manager.io).
type CertManagerSource struct {
	// IssuerRef is the issuer. It must write its CA to ca.crt in the Secrets that it issues.
	// +required
	IssuerRef IssuerReference `json:"issuerRef"`

	// PrivateKey is the type of the certificates' keys. Defaults to ECDSA with 256 bits.
	// +optional
	PrivateKey *CertificatePrivateKey `json:"privateKey,omitempty"`

	// Subject adds attributes to the subject of each certificate. The operator sets the common name, because etcd
	// uses it as the user name.
	// +optional
	Subject *CertificateSubject `json:"subject,omitempty"`
}

// KeyAlgorithm is the algorithm of a private key.
// +kubebuilder:validation:Enum=RSA;ECDSA;Ed25519
type KeyAlgorithm string

// The algorithms that cert-manager supports.
const (
	KeyAlgorithmRSA     KeyAlgorithm = "RSA"
	KeyAlgorithmECDSA   KeyAlgorithm = "ECDSA"
	KeyAlgorithmEd25519 KeyAlgorithm = "Ed25519"
)

// CertificatePrivateKey is the type of key that cert-manager generates.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.size) || !has(self.algorithm) || (self.algorithm == 'RSA' ? self.size in [2048, 3072, 4096, 8192] : self.algorithm == 'ECDSA' && self.size in [256, 384, 521])`,message="privateKey.size must be 2048, 3072, 4096 or 8192 for RSA, 256, 384 or 521 for ECDSA, and unset for Ed25519"
type CertificatePrivateKey struct {
	// Algorithm is RSA, ECDSA or Ed25519.
	// +required
	Algorithm KeyAlgorithm `json:"algorithm"`

	// Size in bits. Defaults to 2048 for RSA, and to 256 for ECDSA.
	// +optional
	Size int32 `json:"size,omitempty"`
}

// CertificateSubject has the fields of spec.subject in a Certificate of cert-manager.
type CertificateSubject struct {
	// Organizations (O).
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=128
	// +optional
	Organizations []string `json:"organizations,omitempty"`

	// OrganizationalUnits (OU).
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=128
	// +optional
	OrganizationalUnits []string `json:"organizationalUnits,omitempty"`

	// Countries (C).
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=128
	// +optional
	Countries []string `json:"countries,omitempty"`

	// Provinces (ST).
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=128
	// +optional
	Provinces []string `json:"provinces,omitempty"`

	// Localities (L).
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=128
	// +optional
	Localities []string `json:"localities,omitempty"`

	// StreetAddresses (STREET).
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=128
	// +optional
	StreetAddresses []string `json:"streetAddresses,omitempty"`

	// PostalCodes of the subject.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=128
	// +optional
	PostalCodes []string `json:"postalCodes,omitempty"`

	// SerialNumber of the subject, which is not the certificate's serial number.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +optional
	SerialNumber string `json:"serialNumber,omitempty"`
}

// IssuerReference names an issuer of cert-manager.
type IssuerReference struct {
	// Name of the issuer.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="issuerRef.name must be the name of an issuer"
	// +required
	Name string `json:"name"`

	// Kind is Issuer, in the namespace of the cluster, ClusterIssuer, or the kind of an issuer of another group.
	// +kubebuilder:default=Issuer
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[A-Z][A-Za-z0-9]*$')`,message="issuerRef.kind must be the kind of an issuer, e.g. Issuer or ClusterIssuer"
	// +optional
	Kind string `json:"kind,omitempty"`

	// Group of the kind.
	// +kubebuilder:default="cert-manager.io"
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="issuerRef.group must be an API group, e.g. cert-manager.io"
	// +optional
	Group string `json:"group,omitempty"`
}

// ClientCertificateSecrets names Secrets that each contain tls.crt, tls.key, and the CA in ca.crt.
type ClientCertificateSecrets struct {
	// Server is the members' server certificate. It needs the usages server auth and client auth, and all names that clients use.
	// +required
	Server CertificateSecret `json:"server"`

	// Operator is the operator's client certificate. With authentication, its common name should be root; otherwise the operator
	// logs in with a password.
	// +required
	Operator CertificateSecret `json:"operator"`
}

// PeerCertificateSecrets names Secrets that each contain tls.crt, tls.key, and the CA in ca.crt.
type PeerCertificateSecrets struct {
	// Member is the members' peer certificate. It needs the usages server auth and client auth, and the members' DNS names.
	// +required
	Member CertificateSecret `json:"member"`
}

// CertificateSecret names a Secret in the namespace of the cluster.
type CertificateSecret struct {
	// Name of the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="name must be the name of a Secret"
	// +required
	Name string `json:"name"`
}

// CertificatesSpec configures the lifetime of certificates. They are renewed after two thirds of it.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.overlap) || !has(self.authorityDuration) || duration(self.overlap).getSeconds() * 6 <= duration(self.authorityDuration).getSeconds()`,messageExpression=`'overlap is %s, must be a sixth of authorityDuration (%s) at most: the new CA must be in use before the old one expires'.format([self.overlap, self.authorityDuration])`
type CertificatesSpec struct {
	// Duration is the lifetime of member and client certificates. Members load a renewed certificate without a restart.
	// The default is a special value: 90 days, and one more year for the certificates of applications, which often do not reload.
	// +kubebuilder:default="2160h1s"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$') && duration(self) >= duration('10m') && duration(self) <= duration('87600h')`,messageExpression=`'spec.security.tls.certificates.duration is %s, must be a duration of hours, minutes and seconds from 10m to 87600h, e.g. 2160h'.format([self])`
	// +optional
	Duration metav1.Duration `json:"duration,omitzero"`

	// AuthorityDuration is the lifetime of the CAs. Rotating a CA takes two rolling restarts.
	// +kubebuilder:default="87600h"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$') && duration(self) >= duration('1h') && duration(self) <= duration('438000h')`,messageExpression=`'spec.security.tls.certificates.authorityDuration is %s, must be a duration of hours, minutes and seconds from 1h to 438000h, e.g. 87600h'.format([self])`
	// +optional
	AuthorityDuration metav1.Duration `json:"authorityDuration,omitzero"`

	// Overlap is how long clients have to reload their certificates during a CA rotation or a change of source. The operator waits
	// twice: after adding the new CA to the trust bundle, and before removing the old one. Restart clients that read their Secret
	// only at startup during each wait.
	// +kubebuilder:default="1h"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[0-9]') && self.matches('^([0-9]{1,6}([.][0-9]{1,9})?h)?([0-9]{1,6}([.][0-9]{1,9})?m)?([0-9]{1,6}([.][0-9]{1,9})?s)?$') && duration(self) <= duration('720h')`,messageExpression=`'overlap is %s, must be a duration of hours, minutes and seconds from 0s to 720h, e.g. 1h'.format([self])`
	// +optional
	Overlap *metav1.Duration `json:"overlap,omitempty"`
}

// DeletionProtection controls whether an EtcdCluster can be deleted.
//
// +kubebuilder:validation:Enum=Disabled;Enabled
type DeletionProtection string

// Modes of deletion protection.
const (
	DeletionProtectionDisabled DeletionProtection = "Disabled"
	DeletionProtectionEnabled  DeletionProtection = "Enabled"
)
