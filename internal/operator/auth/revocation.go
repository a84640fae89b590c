package auth

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// keyHistory is stored in an annotation of the Secret with the signing keys. For administrative calls, such as a
// snapshot, etcd checks only a JWT's signature and the present roles of its user. So the key must be rotated whenever
// a user has the role root and could have got a token with another password. That includes a user who gets the role
// later, or who is removed and declared again.
type keyHistory struct {
	// Key identifies the content of the signing key to which Passwords applies.
	Key string `json:"key,omitempty"`
	// Passwords has a fingerprint of each user's first password under that key.
	Passwords map[string]string `json:"passwords,omitempty"`
	// Revoked names the keys that are kept only until no member mounts them.
	Revoked []string `json:"revoked,omitempty"`
}

// parseKeyHistory returns an empty history for a missing or damaged annotation, which never rotates a key.
func parseKeyHistory(annotation string) (h keyHistory) {
	if json.Unmarshal([]byte(annotation), &h) != nil {
		return keyHistory{}
	}
	return h
}

func (h keyHistory) String() string {
	encoded, _ := json.Marshal(h) //nolint:errchkjson // It has only strings.
	return string(encoded)
}

// currentKey returns the name of the stored key that matches the spec and is not revoked, or "".
func (h keyHistory) currentKey(c resources.Cluster, stored map[string][]byte) string {
	valid := maps.Clone(stored)
	maps.DeleteFunc(valid, func(name string, _ []byte) bool { return slices.Contains(h.Revoked, name) })
	return c.CurrentTokenKey(valid)
}

// fingerprint is keyed with the signing key, so the annotation alone does not let anyone guess a password.
func fingerprint(key []byte, user, password string) string {
	mac := hmac.New(sha256.New, key)
	_, _ = fmt.Fprintf(mac, "%q %q", user, password)
	return hex.EncodeToString(mac.Sum(nil)[:8])
}

// checkKeyHistory returns the state of the tokens with what the passwords require. Only a password that etcd has
// accepted counts, so that no client can log in with the earlier one under the new key.
func (a *State) checkKeyHistory(settled bool) state.Tokens {
	tokens, key := a.Tokens, a.keys.Needed[a.keys.current]
	if !a.Wanted || !tokens.JWT || a.keys.current == "" || tokens.SecretDue != "" || !tokens.Problem.IsZero() {
		return tokens
	}
	stored := a.keys.history
	h := keyHistory{Key: fingerprint(key, "", ""), Passwords: map[string]string{}, Revoked: stored.Revoked}
	if stored.Key == h.Key {
		maps.Copy(h.Passwords, stored.Passwords)
	}
	outdatedBy := a.recordPasswords(h, key, settled)
	switch {
	case outdatedBy != "" && a.keys.fromSpec:
		tokens.Problem = reporting.Problem{Reason: v1alpha1.ReasonSigningKeyOutdated, Message: fmt.Sprintf(
			"The password of user %s has changed, but its earlier JWTs still have the role root: put a new key into the "+
				"Secret in spec.security.auth.tokens.signingKey or unset that field, and raise tokens.keyVersion", outdatedBy)}
	case outdatedBy != "":
		h.Revoked = append(slices.Clone(h.Revoked), a.keys.current)
		tokens.RotatesFor, tokens.SecretDue = outdatedBy, a.keys.Secret.Name
	}
	if len(h.Passwords) > 0 && h.String() != stored.String() {
		tokens.History, tokens.HistorySecret = h.String(), a.keys.Secret.Name
	}
	return tokens
}

// recordPasswords adds the users that the history lacks. It returns a user with the role root whose password is not
// the recorded one, or "".
func (a *State) recordPasswords(h keyHistory, key []byte, settled bool) (changed string) {
	for _, user := range a.Users {
		if !settled && a.proven[user.Name] != state.ProofTaken {
			continue
		}
		present := fingerprint(key, user.Name, a.Passwords[user.Name])
		switch first, known := h.Passwords[user.Name]; {
		case !known && user.Password:
			h.Passwords[user.Name] = present
		case known && first != present && slices.Contains(user.Roles, state.RootRole):
			changed = user.Name
		}
	}
	return changed
}
