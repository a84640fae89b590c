package act

import (
	"context"
	"crypto/rand"
	"encoding/base64"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/observe"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// passwordBytes is how many random bytes a password is made of.
const passwordBytes = 32

// writeAuthSecret writes one of the operator's own Secrets of passwords. A password that is there is kept.
func (a *Actor) writeAuthSecret(ctx context.Context, c render.Cluster, step authplan.WriteAuthSecret) error {
	if step.Name == c.TokenKeySecretName() {
		return a.writeTokenKeys(ctx, c)
	}
	before, problem, err := observe.ReadAuthSecret(ctx, a.Live, c, step.Name)
	switch {
	case err != nil:
		return err
	case !problem.IsZero():
		return &StaleError{What: problem.Message}
	case !observe.AuthSecretDue(c, before):
		return &StaleError{What: "Secret " + step.Name + " is as it should be by now"}
	}
	password := observe.Password(before)
	if password == "" {
		password = randomSecret()
	}
	return a.writeSecret(ctx, c.AuthSecret(step.Name, password), before)
}

// writeTokenKeys generates a JWT signing key if none matches the spec, and removes old keys that no member mounts.
func (a *Actor) writeTokenKeys(ctx context.Context, c render.Cluster) error {
	keys, err := observe.ReadTokenKeys(ctx, a.Live, c)
	if err != nil {
		return err
	}
	if keys.SecretDue == "" {
		return &StaleError{What: "Secret " + c.TokenKeySecretName() + " or the members have changed"}
	}
	if c.CurrentTokenKey(keys.Needed) == "" {
		key := []byte(randomSecret())
		keys.Needed[c.TokenKeyName(key)] = key
	}
	return a.writeSecret(ctx, c.TokenKeySecret(keys.Needed), keys.Secret)
}

func randomSecret() string {
	random := make([]byte, passwordBytes)
	_, _ = rand.Read(random) // It never fails.
	return base64.RawURLEncoding.EncodeToString(random)
}

// changeAuth makes changes of users and roles one after the other, if these are still as they were when it was decided. Should it
// end in between, the next look finds the rest.
func (a *Actor) changeAuth(ctx context.Context, o observe.Observed, step authplan.ChangeAuth) error {
	return a.callMember(o, step.Via, func(address string) error {
		switch enabled, revision, err := a.Etcd.AuthStatus(ctx, address); {
		case err != nil:
			return err
		case enabled != step.Enabled || revision != step.Revision:
			return &StaleError{What: "etcd's users and roles have changed"}
		}
		for _, change := range step.Steps {
			if err := a.Etcd.ChangeAuth(ctx, address, change, o.Passwords[change.User]); err != nil {
				return err
			}
		}
		return nil
	})
}
