package auth

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base64"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// passwordBytes is how many random bytes a password is made of.
const passwordBytes = 32

// WriteAuthSecret writes one of the operator's own Secrets of passwords. A password that is there is kept.
func WriteAuthSecret(ctx context.Context, w *kube.Writer, c resources.Cluster, step authplan.WriteAuthSecret) error {
	if step.Name == c.Names().TokenKeySecretName() {
		return writeTokenKeys(ctx, w, c, step.KeyHistory)
	}
	if step.Name != c.Names().OperatorAuthSecret() {
		return writeRootSecret(ctx, w, c, step.Name)
	}
	before, problem, err := ReadAuthSecret(ctx, w.Live, c, step.Name)
	switch {
	case err != nil:
		return err
	case !problem.IsZero():
		return &kube.StaleError{What: problem.Message}
	case !AuthSecretDue(c, before):
		return &kube.StaleError{What: "Secret " + step.Name + " is already up to date"}
	}
	return writeOwnSecret(ctx, w, c, step.Name, passwordIn(before, KeyPassword), before)
}

// writeOwnSecret writes a password into one of the operator's own Secrets. It generates one if that is empty.
func writeOwnSecret(
	ctx context.Context, w *kube.Writer, c resources.Cluster, name string, wanted password, before *corev1.Secret,
) error {
	if wanted.text == "" {
		wanted = generatePassword()
	}
	secret := AuthSecret(c, name, wanted.text)
	wanted.recordOn(secret)
	return w.WriteSecret(ctx, secret, before)
}

// writeTokenKeys generates or copies a JWT signing key if none matches the spec, and removes old keys that no member mounts.
func writeTokenKeys(ctx context.Context, w *kube.Writer, c resources.Cluster, history string) error {
	keys, err := ReadTokenKeys(ctx, w.Live, c)
	if err != nil {
		return err
	}
	if history != "" && keys.current != "" && history != keys.history.String() {
		keys.history = parseKeyHistory(history)
	} else if keys.SecretDue == "" {
		return &kube.StaleError{What: "Secret " + c.Names().TokenKeySecretName() + " or the members have changed"}
	}
	added := ""
	if keys.history.currentKey(c, keys.Needed) == "" {
		key := keys.Given
		if key == nil {
			key = []byte(randomSecret())
		}
		added = c.TokenKeyName(key)
		keys.Needed[added] = key
	}
	current := cmp.Or(added, keys.current)
	for _, name := range keys.lost(current) {
		keys.Needed[name] = keys.Needed[current]
	}
	keys.history.Revoked = slices.DeleteFunc(keys.history.Revoked, func(name string) bool {
		return name == added || keys.Needed[name] == nil
	})
	secret := c.TokenKeySecret(keys.Needed)
	if keys.history.Key != "" {
		metav1.SetMetaDataAnnotation(&secret.ObjectMeta, naming.AnnotationKeyHistory, keys.history.String())
	}
	if keys.retained {
		c.Retain(secret)
	}
	return w.WriteSecret(ctx, secret, keys.Secret)
}

func randomSecret() string {
	random := make([]byte, passwordBytes)
	_, _ = rand.Read(random) // It never fails.
	return base64.RawURLEncoding.EncodeToString(random)
}

// Admin changes users and roles.
type Admin interface {
	AuthStatus(ctx context.Context, address string) (enabled bool, revision uint64, err error)
	ChangeAuth(ctx context.Context, address string, step state.AuthStep, password string) error
}

// Change applies changes of users and roles in their order, unless etcd's users and roles have changed since they were read. If it is
// interrupted, the next reconcile plans the rest. The proofs of passwords, which may be nil, stay valid where possible.
func Change(
	ctx context.Context, admin Admin, address string, step authplan.ChangeAuth, passwords map[string]string, proofs *Proofs,
) error {
	switch enabled, revision, err := admin.AuthStatus(ctx, address); {
	case err != nil:
		return err
	case enabled != step.Enabled || revision != step.Revision:
		return &kube.StaleError{What: "etcd's users and roles have changed"}
	}
	carries := proofs != nil && len(proofs.proven) > 0 && proofs.provenAt == step.Revision
	for _, change := range step.Steps {
		if err := admin.ChangeAuth(ctx, address, change, passwords[change.User]); err != nil {
			return err
		}
		carries = carries && proofs.carryOver(ctx, admin, address, change)
	}
	return nil
}

// Proofs records whose password etcd accepts or rejects, as of one revision of its users and roles. Each proof costs
// etcd a bcrypt hash.
type Proofs struct {
	proven   map[string]state.Proof
	provenAt uint64
}

// carryOver advances the proofs past a change, and reports whether etcd has had no other change. Otherwise they keep
// their revision, so all passwords are verified again. It must follow each change: in a batch, changes that another
// client has made redundant could hide that client's change of a password.
func (p *Proofs) carryOver(ctx context.Context, admin Admin, address string, change state.AuthStep) bool {
	if _, revision, err := admin.AuthStatus(ctx, address); err != nil || revision != p.provenAt+1 {
		return false
	}
	if change.Change != state.GrantRole && change.Change != state.RevokeRole {
		delete(p.proven, change.User)
	}
	p.provenAt++
	return true
}
