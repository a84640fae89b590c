package plan

import (
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// TokenKeyActions stores a new signing key, or removes keys that no member uses.
func TokenKeyActions(t state.Tokens) []state.Action {
	if t.History != "" {
		return []state.Action{WriteAuthSecret{Name: t.HistorySecret, KeyHistory: t.History}}
	}
	if t.SecretDue == "" {
		return nil
	}
	return []state.Action{WriteAuthSecret{Name: t.SecretDue}}
}

// RetentionActions gives the existing Secrets the owner that spec.storage.retention requires. It creates none, because the
// user may be about to put a saved copy back.
func RetentionActions(auth state.Auth) (actions []state.Action) {
	if !auth.Tokens.Lost {
		actions = TokenKeyActions(auth.Tokens)
	}
	for _, name := range auth.OwnersDue {
		actions = append(actions, WriteAuthSecret{Name: name})
	}
	return actions
}

// TokenKeyStatus returns the pending work on the signing key, or the problem that prevents it.
func TokenKeyStatus(t state.Tokens) reporting.Problem {
	if t.Lost {
		return reporting.Problem{Reason: v1alpha1.ReasonChangingAuth, Message: "Generating a JWT signing key, because Secret " + t.SecretDue +
			" is missing. Clients must log in again, unless you supply the previous key in spec.security.auth.tokens.signingKey"}
	}
	if t.RotatesFor != "" {
		return reporting.Problem{Reason: v1alpha1.ReasonChangingAuth,
			Message: "Rotating the JWT signing key to revoke the earlier tokens of user " + t.RotatesFor}
	}
	if t.SecretDue != "" {
		return reporting.Problem{Reason: v1alpha1.ReasonChangingAuth, Message: "Updating the JWT signing key in Secret " + t.SecretDue}
	}
	return t.Problem
}

// tokenRevocation returns the event for a change that makes etcd reject all JWTs issued before it. A client logs in again for ordinary requests, but
// its open watch stream keeps the old token. The event is a warning if a user other than the operator's own may have a password.
func tokenRevocation(auth state.Auth) []reporting.Event {
	if !auth.Wanted || !auth.Store.Enabled || !auth.Tokens.JWT {
		return nil
	}
	passwords := slices.ContainsFunc(auth.Store.Users, func(found state.AuthUser) bool {
		declared := findUser(auth.Users, found.Name)
		return !isOwn(found.Name) && (declared == nil || declared.Login == state.LoginPassword)
	})
	return []reporting.Event{{Warning: passwords, Reason: v1alpha1.ReasonTokensRevoked, Message: "Changing users or roles revokes all JWTs. " +
		`Password clients with an open watch cannot start new watches ("revision of auth store is old"): restart them, or use client certificates`}}
}
