package state

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
)

// The users that the operator has for itself, and the role that permits everything. Where members talk TLS the operator's
// certificate makes it root; elsewhere it logs in as a user of its own, whose password nobody else changes.
const (
	RootUser     = "root"
	RootRole     = "root"
	OperatorUser = "etcd-operator"
)

// Auth is what there is of etcd's users and roles, and what is asked for. It is empty of a cluster that never had to do with them.
type Auth struct {
	// Wanted is whether etcd is to ask clients who they are.
	Wanted bool
	// Known is whether etcd was asked, and said how it is; Error is why it did not.
	Known bool
	Error string
	// Store is what it said.
	Store AuthStore
	// Enforced reports that etcd has confirmed that authentication is enabled, or has rejected the operator's login.
	Enforced bool
	// BlocksClients reports that the client Services must not select the members, because their data would be open.
	// OutdatedService is a Service whose selector does not match that yet.
	BlocksClients   bool
	OutdatedService string
	// Hash stands for what is asked for, and for the Secrets of passwords as they are now.
	Hash string
	// Users and Roles are those that are asked for, those of the operator among the users.
	Users []AuthUser
	Roles []AuthRole
	// SecretsDue are the operator's own Secrets of passwords that have to be written.
	SecretsDue []string
	// OwnersDue are the ones among them that need no new password: only another owner, other labels, or a copy of the password.
	OwnersDue []string
	// RootSecret is the Secret that is the source of the root password.
	RootSecret string
	// GeneratedRoot is the Secret with the root password if the operator has generated that password, and otherwise empty.
	GeneratedRoot string
	// Overwrites has a message for each Secret that is due because its copy of the root password differs.
	Overwrites []string
	// FastHashes are the users whose password is generated, and has too much entropy to need a slow hash.
	FastHashes []string
	// Problem is what cannot be done as asked.
	Problem reporting.Problem
	// TrailingNewlines names the users whose password ends in a newline, with their Secrets.
	TrailingNewlines []string
	// Tokens is independent of Wanted, so that enabling or disabling authentication restarts no member.
	Tokens Tokens
}

// Tokens is the state of the JWT signing key. It is empty with simple tokens.
type Tokens struct {
	JWT bool
	// AwaitsFirstKey reports that the cluster has neither members nor a key.
	AwaitsFirstKey bool
	// Lost reports that the cluster has existing data or members, and neither a stored key nor one in the spec.
	Lost bool
	// SecretDue is the name of the key's Secret if it must be written, and Problem is why it cannot be.
	SecretDue string
	Problem   reporting.Problem
	// History is the new history of the key if it must be written, and HistorySecret is the name of its Secret.
	History, HistorySecret string
	// RotatesFor is a user with the role root whose changed password makes that history revoke the key.
	RotatesFor string
	// CurrentAccepted reports that a member runs with the current token type and signing key, and EarlierAccepted that one
	// runs with others.
	CurrentAccepted, EarlierAccepted bool
}

// AuthStore is what etcd says of its users and roles.
type AuthStore struct {
	// Enabled is whether it asks clients who they are.
	Enabled bool
	// Revision counts the changes.
	Revision uint64
	// Read is whether users and roles were read. They are not if nothing has changed since all was as asked for.
	Read  bool
	Users []AuthUser
	Roles []AuthRole
}

// How a user authenticates.
const (
	LoginPassword    v1alpha1.AuthLogin = "Password"
	LoginCertificate v1alpha1.AuthLogin = "Certificate"
)

// Proof is whether etcd takes a user's password.
type Proof uint8

// A password is not tried of users without one, and cannot be as long as etcd does not ask for any.
const (
	ProofNone Proof = iota
	ProofTaken
	ProofRefused
)

// AuthUser is a user.
type AuthUser struct {
	Name  string
	Roles []string
	// Login is how it is to prove who it is.
	Login v1alpha1.AuthLogin
	// Password is whether the password is known that it is to have.
	Password bool
	// Proof is whether etcd takes that one.
	Proof Proof
}

// AuthRole is a role.
type AuthRole struct {
	Name        string
	Permissions []Permission
}

// Permission permits access to a key, or to a range of keys as etcd writes it.
type Permission struct {
	Key, RangeEnd string
	Access        Access
}

// Access is what is permitted.
type Access string

// What is permitted.
const (
	Read      Access = "Read"
	Write     Access = "Write"
	ReadWrite Access = "ReadWrite"
)

// AuthSettled reports whether users and roles matched the spec when etcd was last queried.
func AuthSettled(status *v1alpha1.AuthStatus, wanted bool, hash string) bool {
	return status != nil && wanted && status.Mode == v1alpha1.AuthEnabled && !status.ClientsBlocked && status.Revision != 0 && status.Hash == hash
}

// AwaitsPasswords reports whether a cluster without members lacks a password that is needed to enable authentication.
func (o Observation) AwaitsPasswords() bool {
	lacks := func(u AuthUser) bool { return (u.Name == RootUser || u.Name == OperatorUser) && !u.Password }
	return o.Auth.BlocksClients && slices.ContainsFunc(o.Auth.Users, lacks) &&
		!slices.ContainsFunc(o.Members, func(m Member) bool { return m.Workload.Exists() })
}

// IsOpen reports whether clients are served without authentication, although the spec enables it.
func (o Observation) IsOpen() bool {
	source, recorded := o.Migration.Checks, o.Cluster.Recorded.Auth
	switch {
	case !o.Auth.Wanted || o.Auth.BlocksClients || o.Auth.Enforced:
		return false
	case o.Auth.Known:
		return !o.Auth.Store.Enabled
	case source.Done:
		return !source.Auth.Enabled && source.Auth.Error == ""
	}
	return recorded != nil && recorded.Mode == v1alpha1.AuthDisabled
}
