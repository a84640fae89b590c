package resources

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// CertificateUsers are the users that are known by their certificate, but for that of the ready-made one.
func (c TLS) CertificateUsers() (names []string) {
	for _, user := range c.Spec.Security.Auth.Users {
		if user.PasswordSecret == nil && user.Name != naming.ClientName {
			names = append(names, string(user.Name))
		}
	}
	slices.Sort(names)
	return names
}

// DeclaredNames lists the users and roles in the spec for a restore.
func (c Cluster) DeclaredNames() *task.Declared {
	names := &task.Declared{Cluster: c.Name}
	for _, user := range c.Spec.Security.Auth.Users {
		names.Users = append(names.Users, string(user.Name))
		if user.PasswordSecret == nil && c.Spec.Security.Auth.Mode == v1alpha1.AuthEnabled {
			names.WithoutPassword = append(names.WithoutPassword, string(user.Name))
		}
	}
	for _, role := range c.Spec.Security.Auth.Roles {
		names.Roles = append(names.Roles, string(role.Name))
	}
	return names
}

// Issuer returns the cert-manager settings for client TLS or peer TLS. It is nil with any other source.
func (c TLS) Issuer(plane state.PlaneName) *v1alpha1.CertManagerSource {
	tls := c.Spec.Security.TLS
	switch {
	case plane == state.PlaneClient && tls.Client.Source != nil && tls.Client.Source.CertManager != nil:
		return tls.Client.Source.CertManager
	case plane == state.PlanePeer && tls.Peer.Source != nil && tls.Peer.Source.CertManager != nil:
		return tls.Peer.Source.CertManager
	}
	return nil
}

// GivenCA is the Secret with the user's CA and its key for client TLS or peer TLS. It is empty with any other source.
func (c TLS) GivenCA(plane state.PlaneName) string {
	tls := c.Spec.Security.TLS
	switch {
	case plane == state.PlaneClient && tls.Client.Source != nil && tls.Client.Source.CA != nil:
		return tls.Client.Source.CA.Name
	case plane == state.PlanePeer && tls.Peer.Source != nil && tls.Peer.Source.CA != nil:
		return tls.Peer.Source.CA.Name
	}
	return ""
}

// GivenSecrets are the Secrets with certificates that someone else makes for a plane, by those that they are for; nil if another source is
// asked for.
func (c TLS) GivenSecrets(plane state.PlaneName) map[string]string {
	tls := c.Spec.Security.TLS
	switch {
	case plane == state.PlaneClient && tls.Client.Source != nil && tls.Client.Source.Secrets != nil:
		secrets := tls.Client.Source.Secrets
		return map[string]string{c.ServerSecret(): secrets.Server.Name, c.OperatorSecret(): secrets.Operator.Name}
	case plane == state.PlanePeer && tls.Peer.Source != nil && tls.Peer.Source.Secrets != nil:
		return map[string]string{c.PeerSecret(): tls.Peer.Source.Secrets.Member.Name}
	}
	return nil
}
