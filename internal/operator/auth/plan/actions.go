package plan

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// WriteAuthSecret creates or updates a Secret with the password of root or the operator, or with the JWT signing key.
type WriteAuthSecret struct {
	Name string
	// KeyHistory, if set, replaces the history of the signing key.
	KeyHistory string
}

// Describe implements [Action].
func (a WriteAuthSecret) Describe() state.Description {
	return state.Description{Step: "WriteAuthSecret", Text: "Secret " + a.Name, Optional: true, Unwatched: true}
}

// ChangeAuth changes users, roles and passwords, or enables or disables authentication. It goes step by step, if users and roles are
// still those that were decided about.
type ChangeAuth struct {
	Via      string
	Enabled  bool
	Revision uint64
	Steps    []state.AuthStep
}

// Describe implements [Action]. It takes nothing from a member, and does not wait until all of them are well.
func (a ChangeAuth) Describe() state.Description {
	return state.Description{Step: "ChangeAuth", Text: fmt.Sprintf("%d changes to users and roles", len(a.Steps)), Optional: true, Unwatched: true}
}
