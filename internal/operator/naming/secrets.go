package naming

import (
	"cmp"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// OperatorAuthSecret is the name of the Secret with the password of the operator's own user.
func (c Cluster) OperatorAuthSecret() string { return c.Name + "-operator-auth" }

// AnnotationChartSecret names, on an EtcdCluster, the Secret in which the cluster chart lets the operator manage the root password.
const AnnotationChartSecret = "etcd-cluster/generated-secret" //nolint:gosec // It is a name.

// AnnotationChartProtections lists, on an EtcdCluster, the protections that the cluster chart has rendered.
const AnnotationChartProtections = "etcd-cluster/protections"

// AnnotationGeneratedPassword has, on a Secret, the digest of the password that the operator has generated. It is
// empty if a user has chosen the password.
const AnnotationGeneratedPassword = "etcd.etcd.io/generated-password" //nolint:gosec // It is a name.

// IsOfChart reports whether the cluster chart has rendered the EtcdCluster. <cluster>-root then has the root password,
// whatever its source.
func (c Cluster) IsOfChart() bool {
	return c.Annotations[AnnotationChartProtections] != "" || c.Annotations[AnnotationChartSecret] != ""
}

// RootSecret is the name of the Secret with root's password, and whether the operator makes it.
func (c Cluster) RootSecret() (name string, made bool) {
	// Stored revisions of the cluster chart name the default Secret.
	if named := c.Spec.Security.Auth.RootSecret; named != nil {
		return named.Name, *named == (v1alpha1.AuthSecret{Name: c.DefaultRootSecret()}) && named.Name == c.Annotations[AnnotationChartSecret]
	}
	return c.DefaultRootSecret(), true
}

// DefaultRootSecret is the name of the operator's own Secret with root's password.
func (c Cluster) DefaultRootSecret() string { return c.Name + "-root" }

// RootPassword selects the root password in its Secret.
func (c Cluster) RootPassword() v1alpha1.AuthPasswordSecret {
	name, _ := c.RootSecret()
	key := ptr.Deref(c.Spec.Security.Auth.RootSecret, v1alpha1.AuthSecret{}).Key
	return v1alpha1.AuthPasswordSecret{Name: name, Key: cmp.Or(key, corev1.BasicAuthPasswordKey)}
}

// UserSecret is the name of the Secret with the certificate of a user.
func (c Cluster) UserSecret(user string) string {
	if user == ClientName {
		return c.ClientSecret()
	}
	return c.Name + "-user-" + user + "-tls"
}

// Keys of a Secret with a certificate. The Secret of the authorities also has the next one, which does not sign yet.
const (
	KeyAuthority   = "ca.crt"
	KeyCertificate = corev1.TLSCertKey
	KeyPrivate     = corev1.TLSPrivateKeyKey

	KeyNextCertificate = "next.crt"
	KeyNextPrivate     = "next.key"
)

// Names of users in certificates. With authentication etcd takes the common name for that of the user: the user of the ready-made
// certificate may do nothing unless it is declared.
const (
	ServerName   = "etcd-server"
	PeerName     = "etcd-peer"
	OperatorName = state.RootUser
	ClientName   = "client"
)

// AuthoritySecret is the name of the Secret with the authorities of a plane, and their keys.
func (c Cluster) AuthoritySecret(plane state.PlaneName) string {
	return fmt.Sprintf("%s-%s-ca", c.Name, plane)
}

// ServerSecret is the name of the Secret with the members' server certificate.
func (c Cluster) ServerSecret() string { return c.Name + "-server-tls" }

// PeerSecret is the name of the Secret with their peer certificate.
func (c Cluster) PeerSecret() string { return c.Name + "-peer-tls" }

// OperatorSecret is the name of the Secret with the operator's own certificate.
func (c Cluster) OperatorSecret() string { return c.Name + "-operator-tls" }

// ClientSecret is the name of the Secret with a certificate for applications.
func (c Cluster) ClientSecret() string { return c.Name + "-client-tls" }

// LoginSecret is the name of the Secret with a certificate that names no user, for clients that log in with a password. etcd's HTTP gateway refuses all others
// once etcd asks clients who they are.
func (c Cluster) LoginSecret() string { return c.Name + "-login-tls" }

// IsApplicationSecret reports whether the named Secret has a certificate for applications.
func (c Cluster) IsApplicationSecret(name string) bool {
	return name == c.ClientSecret() || name == c.LoginSecret() || strings.HasPrefix(name, c.Name+"-user-")
}

// TokenKeySecretName is the name of the Secret with the JWT signing keys.
func (c Cluster) TokenKeySecretName() string { return c.Name + "-token-key" }
