package plan

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/state"

// TokenKeyActions stores a new signing key, or removes keys that no member uses.
func TokenKeyActions(t state.Tokens) []state.Action {
	if t.SecretDue == "" {
		return nil
	}
	return []state.Action{WriteAuthSecret{Name: t.SecretDue}}
}

// TokenKeyStatus returns the pending work on the signing key, or the problem that prevents it.
func TokenKeyStatus(t state.Tokens) state.Problem {
	if t.SecretDue != "" {
		return state.Problem{Reason: state.ReasonChangingAuth, Message: "Updating the JWT signing key in Secret " + t.SecretDue}
	}
	return t.Problem
}
