package plan

import (
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// keepsRootPassword reports whether root must stay as it is, because a generated password would lock its clients out.
// The exception is a manual change in etcd of a password that was verified for the same Secrets and the same data.
func (a *Plan) keepsRootPassword(auth state.Auth, old v1alpha1.AuthStatus) bool {
	root := findUser(auth.Store.Users, state.RootUser)
	switch {
	case auth.GeneratedRoot == "" || root == nil:
	case old.Hash != "" && old.Hash == auth.Hash:
		a.Report.Hash = old.Hash // The status is written before the steps, which may have to be repeated.
	case root.Proof == state.ProofRefused:
		a.rootUnknown = reporting.Problem{Reason: v1alpha1.ReasonRootPasswordUnknown, Message: fmt.Sprintf(
			"The data has another root password than the generated one, and keeps it. Put that password, or a new one, "+
				"into Secret %s, or name its Secret in spec.security.auth.rootSecret", auth.GeneratedRoot)}
	}
	return !a.rootUnknown.IsZero()
}

// overwriteEvents returns an event for each copy of the root password that is being replaced.
func overwriteEvents(auth state.Auth) (events []reporting.Event) {
	for _, message := range auth.Overwrites {
		events = append(events, reporting.Event{Reason: v1alpha1.ReasonRootPasswordCopied, Message: message})
	}
	return events
}
