// Package auth keeps the users, roles, passwords and token keys of a cluster: it reads them from Secrets and from etcd, and applies what package
// plan decides. The cluster controller calls it during its own reconcile, because it needs the passwords to reach the members.
package auth

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// askAuthEvery is how often etcd is queried for manual changes to users and roles once they match the spec. The query goes through the raft log.
const askAuthEvery = 30 * time.Second

// Etcd reads users and roles.
type Etcd interface {
	ReadAuth(ctx context.Context, address string, question etcd.AuthQuestion) (state.AuthStore, error)
}

// Reader reads the users and passwords of one cluster.
type Reader struct {
	*kube.Reader
	Etcd   Etcd
	Memory *Memory
}

// Memory is what a Reader caches between reconciles.
type Memory struct{ last *State }

// State is what the operator knows of users and passwords.
type State struct {
	state.Auth
	// Passwords are those that Secrets have, by user.
	Passwords map[string]string
	// HasBackups is the value of [resources.Cluster.HasBackups] with which the Secrets were checked.
	HasBackups bool
	// TokenKey is the name of the JWT signing key for pod templates.
	TokenKey string
	// TokenSecret has the signing keys. It may be nil.
	TokenSecret *corev1.Secret
	// keys is what was read from that Secret.
	keys TokenKeys
	// Login is how the operator logs in; nil if it has no password.
	Login *etcd.Login
	// secrets are those of others that were read, by name, and versions those of all that were.
	secrets  map[string]*corev1.Secret
	versions []string
	// clusterID identifies the data that the proofs are about.
	clusterID string
	// generation is that of the EtcdCluster, readAt when the Secrets were read, and askedAt when etcd was last asked.
	generation      int64
	readAt, askedAt time.Time
	Proofs
}

// Read reads the Secrets with the JWT signing key and the passwords.
func (r *Reader) Read(ctx context.Context, c resources.Cluster, held inventory.Objects, recorded state.Report) (*State, error) {
	keys, err := readTokenKeys(ctx, r.Live, c, held.PodSpecs(c))
	if err != nil {
		return nil, err
	}
	if c.HasBackups, err = r.hasBackups(ctx, c); err != nil {
		return nil, err
	}
	a, err := r.readPasswords(ctx, c, recorded)
	if err != nil {
		return nil, err
	}
	a.HasBackups = c.HasBackups
	a.keys, a.Tokens, a.TokenKey, a.TokenSecret = keys, keys.Tokens, keys.next, keys.Secret
	hadKey := len(resources.TokenKeysOf(held.PodSpecs(c))) > 0 || keys.AwaitsFirstKey && inventory.HaveData(held.Claims)
	a.Tokens.Lost = hadKey && keys.SecretDue != "" && keys.Secret == nil && keys.Given == nil
	for i := range held.Pods {
		if pod := inventory.ObservePod(&held.Pods[i]); pod.Running && inventory.IsMemberPod(c, &held.Pods[i]) {
			outdated := keys.isOutdated(&held.Pods[i], pod.RunningSince)
			a.Tokens.EarlierAccepted, a.Tokens.CurrentAccepted = a.Tokens.EarlierAccepted || outdated, a.Tokens.CurrentAccepted || !outdated
		}
	}
	return a, nil
}

// hasBackups reports whether only an EtcdBackup keeps the cluster's passwords from being deleted with it.
func (r *Reader) hasBackups(ctx context.Context, c resources.Cluster) (bool, error) {
	if !c.WantsAuth() || !OwnsAuthSecrets(c) {
		return false, nil
	}
	backups, err := kube.Backups(ctx, r.Cache, c.Namespace, kube.BackupsByCluster, c.Name)
	return len(backups) > 0, err
}

// readPasswords reads the Secrets of passwords, if etcd asks clients who they are, or is to, or did so when it was last seen.
func (r *Reader) readPasswords(ctx context.Context, c resources.Cluster, recorded state.Report) (*State, error) {
	a := &State{Auth: state.Auth{Wanted: c.WantsAuth()}, Passwords: map[string]string{}, secrets: map[string]*corev1.Secret{}, generation: c.Generation, readAt: r.Now()}
	if !a.Wanted && recorded.Auth == nil {
		if slices.ContainsFunc(recorded.Conditions, func(condition reporting.Condition) bool { return condition.Type == v1alpha1.ConditionAuthReady }) {
			return a, r.ReadOperatorPasswords(ctx, c, a)
		}
		return a, nil
	}
	a.clusterID = recorded.ClusterID
	before, looked := r.Memory.last, r.Memory.last != nil && r.Memory.last.clusterID == a.clusterID
	if looked && before.generation == a.generation && len(before.SecretsDue) == 0 &&
		a.readAt.Sub(before.readAt).Abs() < kube.ReadSecretsEvery && state.AuthSettled(recorded.Auth, a.Wanted, before.Hash) {
		return before, nil
	}
	a.Users, a.Roles = AuthUsers(c), AuthRoles(c)
	if err := r.ReadOperatorPasswords(ctx, c, a); err != nil {
		return nil, err
	}
	for _, user := range c.Spec.Security.Auth.Users {
		if a.Wanted && user.PasswordSecret != nil {
			if err := r.readUserPassword(ctx, c, a, string(user.Name), *user.PasswordSecret); err != nil {
				return nil, err
			}
		}
	}
	for i := range a.Users {
		_, a.Users[i].Password = a.Passwords[a.Users[i].Name]
	}
	a.Hash = hashOf(a.Users, a.Roles, recorded.ClusterID, a.versions, c.Spec.Security.Auth.Tokens.Type)
	if looked {
		a.remember(before)
	}
	r.Memory.last = a
	return a, nil
}

// remember keeps what is known of passwords that have not changed since.
func (a *State) remember(before *State) {
	a.askedAt, a.provenAt, a.proven = before.askedAt, before.provenAt, map[string]state.Proof{}
	for user, proof := range before.proven {
		if a.Passwords[user] == before.Passwords[user] {
			a.proven[user] = proof
		}
	}
}

func hashOf(parts ...any) string {
	hash := sha256.New()
	for _, part := range parts {
		_, _ = fmt.Fprintf(hash, "%#v\n", part)
	}
	return hex.EncodeToString(hash.Sum(nil))[:16]
}

// ReadOperatorPasswords reads the passwords of the operator's own user and of root.
func (r *Reader) ReadOperatorPasswords(ctx context.Context, c resources.Cluster, a *State) error {
	if err := r.readOperatorPassword(ctx, c, a); err != nil {
		return err
	}
	if err := r.readRootPassword(ctx, c, a); err != nil {
		return err
	}
	if users := slices.DeleteFunc([]string{state.OperatorUser, state.RootUser}, func(u string) bool { return a.Passwords[u] == "" }); len(users) > 0 {
		a.Login = &etcd.Login{Version: hashOf(c.Namespace, c.Name, string(c.UID), a.versions)}
		for _, user := range users {
			a.Login.Users = append(a.Login.Users, etcd.UserPassword{User: user, Password: a.Passwords[user]})
		}
	}
	return nil
}

// readOperatorPassword reads the password of the operator's own user.
func (r *Reader) readOperatorPassword(ctx context.Context, c resources.Cluster, a *State) error {
	name := c.Names().OperatorAuthSecret()
	secret, taken, err := ReadAuthSecret(ctx, r.Live, c, name)
	if err != nil {
		return err
	}
	a.addOwnPassword(c, state.OperatorUser, secret, taken)
	if taken.IsZero() && AuthSecretDue(c, secret) {
		a.addDue(name, passwordIn(secret, KeyPassword))
	}
	return nil
}

// addDue notes that one of the operator's Secrets must be written with a password, which is generated if it is empty.
func (a *State) addDue(name string, wanted password) {
	if !a.Wanted {
		return
	}
	if a.SecretsDue = append(a.SecretsDue, name); wanted.text != "" {
		a.OwnersDue = append(a.OwnersDue, name)
	}
}

// addOwnPassword adds the password from one of the operator's own Secrets, unless its name is taken.
func (a *State) addOwnPassword(c resources.Cluster, user string, secret *corev1.Secret, taken reporting.Problem) {
	key := ownKey(secret)
	switch {
	case !taken.IsZero():
		a.Problem = taken
	case a.addPassword(user, secret, key):
		// A migration may still include members of etcd 3.4, which would ignore the hash and set an empty password.
		mayHash := c.Spec.Config["bcrypt-cost"] == "" && !c.Lifecycle().Migrating()
		if mayHash && isRecordedAsGenerated(secret, a.Passwords[user]) {
			a.FastHashes = append(a.FastHashes, user)
		}
	case valueOf(secret, key) != "":
		a.Problem = passwordMissing(user, v1alpha1.AuthPasswordSecret{Name: secret.Name, Key: key}, secret)
	}
}

// addPassword takes a password down if it can be used, and tells whether.
func (a *State) addPassword(user string, secret *corev1.Secret, key string) bool {
	if secret == nil {
		a.versions = append(a.versions, "")
		return false
	}
	a.versions = append(a.versions, string(secret.UID)+"/"+secret.ResourceVersion)
	password := secret.Data[key]
	if !usable(password) {
		return false
	}
	a.Passwords[user] = string(password)
	if bytes.HasSuffix(password, []byte("\n")) {
		a.TrailingNewlines = append(a.TrailingNewlines, fmt.Sprintf("user %s (Secret %s)", user, secret.Name))
	}
	return true
}

// readUserPassword reads a password from a Secret of someone else's.
func (r *Reader) readUserPassword(ctx context.Context, c resources.Cluster, a *State, user string, from v1alpha1.AuthPasswordSecret) error {
	secret, known := a.secrets[from.Name]
	if !known {
		var err error
		if secret, err = r.Secret(ctx, c, from.Name); err != nil {
			return err
		}
		a.secrets[from.Name] = secret
	}
	a.addUserPassword(user, secret, from)
	return nil
}

// addUserPassword adds the password from a user's Secret, or the problem that it has none.
func (a *State) addUserPassword(user string, secret *corev1.Secret, from v1alpha1.AuthPasswordSecret) {
	if !a.addPassword(user, secret, from.Key) && a.Problem.IsZero() {
		a.Problem = passwordMissing(user, from, secret)
	}
}

// passwordMissing says that a Secret has no password for a user.
func passwordMissing(user string, from v1alpha1.AuthPasswordSecret, secret *corev1.Secret) reporting.Problem {
	text := fmt.Sprintf("has no password of 1 to %d bytes in the key %s", longestPassword, from.Key)
	switch {
	case secret == nil:
		text = "does not exist; create it with the key " + from.Key
	case usable(secret.Data[from.Key]):
		return reporting.Problem{}
	case !utf8.Valid(secret.Data[from.Key]):
		text = "has no UTF-8 text in the key " + from.Key + "; save the password as UTF-8"
	}
	return reporting.Problem{Reason: v1alpha1.ReasonSecretMissing, Message: fmt.Sprintf("the password of user %s is missing: Secret %s %s", user, from.Name, text)}
}

// ReadAuthSecret reads one of the operator's own Secrets of passwords; nil if there is none. One that belongs to someone else, or to
// an earlier cluster of the name, is a problem.
func ReadAuthSecret(ctx context.Context, live client.Reader, c resources.Cluster, name string) (*corev1.Secret, reporting.Problem, error) {
	secret := &corev1.Secret{}
	exists, err := kube.Read(ctx, live, client.ObjectKey{Namespace: c.Namespace, Name: name}, secret)
	owner := metav1.GetControllerOf(secret)
	switch {
	case !exists:
		return nil, reporting.Problem{}, err
	case c.IsOfEarlier(secret):
		return nil, reporting.Problem{Reason: v1alpha1.ReasonCleaningUp, Message: fmt.Sprintf("waiting for Secret %s of an earlier cluster with this name to be deleted", name)}, nil
	case naming.OtherCluster(secret, c.Name) != "", owner != nil && owner.UID != c.UID, owner == nil && secret.Labels[v1alpha1.LabelCluster] != c.Name:
		return nil, reporting.NameTaken("Secret", name, naming.OtherCluster(secret, c.Name)), nil
	}
	return secret, reporting.Problem{}, nil
}

// AuthSecretDue reports whether one of the operator's own Secrets with a password must be written: it has none, has
// further keys of the cluster chart, or has the wrong owner or labels. A password that is not usable is left as it is.
func AuthSecretDue(c resources.Cluster, secret *corev1.Secret) bool {
	switch text := valueOf(secret, ownKey(secret)); {
	case text == "":
		return true
	case !usable([]byte(text)):
		return false
	}
	hasChartKeys := ownKey(secret) != KeyPassword || valueOf(secret, chartPasswordKey) != ""
	hasWrongOwner := metav1.IsControlledBy(secret, c.EtcdCluster) != OwnsAuthSecrets(c)
	return hasChartKeys || hasWrongOwner || c.Names().MayBePruned(secret)
}

// Query reads the users and roles from the member at an address, which is empty if no member is available.
func (r *Reader) Query(ctx context.Context, recorded state.Report, a *State, address string) state.Auth {
	auth := r.queryStore(ctx, recorded, a, address)
	auth.Tokens = a.checkKeyHistory(state.AuthSettled(recorded.Auth, a.Wanted, a.Hash))
	return auth
}

func (r *Reader) queryStore(ctx context.Context, recorded state.Report, a *State, address string) state.Auth {
	auth := a.Auth
	if address == "" || !auth.Wanted && recorded.Auth == nil && a.Login == nil {
		return auth
	}
	question := etcd.AuthQuestion{Passwords: a.Passwords, Proven: a.proven, ProvenAt: a.provenAt}
	// A change that was undone leaves etcd as it was, but the condition still describes that change.
	if ready, _ := recorded.Condition(v1alpha1.ConditionAuthReady); ready.Status != reporting.False && state.AuthSettled(recorded.Auth, auth.Wanted, auth.Hash) {
		question.UpToDateRevision = uint64(max(recorded.Auth.Revision, 0))
		if r.Now().Sub(a.askedAt).Abs() < askAuthEvery {
			return auth
		}
		if a.askedAt.IsZero() && len(a.Roles) > 0 {
			question = rereadRoles(question)
		}
	}
	store, err := r.Etcd.ReadAuth(ctx, address, question)
	if auth.Enforced = store.Enabled || etcd.IsLoginRefused(err); err != nil {
		auth.Error = errtext.Line(err)
		return auth
	}
	if a.askedAt = r.Now(); store.Read {
		a.provenAt, a.proven = store.Revision, map[string]state.Proof{}
		for _, user := range store.Users {
			if user.Proof != state.ProofNone {
				a.proven[user.Name] = user.Proof
			}
		}
	}
	auth.Known, auth.Store = true, store
	return auth
}

// rereadRoles returns a question that reads the roles at an unchanged revision, without verifying the passwords again.
// It is used once after the operator starts, because earlier releases recorded roles with excess access as matching.
func rereadRoles(question etcd.AuthQuestion) etcd.AuthQuestion {
	proven := map[string]state.Proof{}
	for user := range question.Passwords {
		proven[user] = state.ProofTaken
	}
	return etcd.AuthQuestion{Passwords: question.Passwords, Proven: proven, ProvenAt: question.UpToDateRevision}
}

// PasswordProblem says that a Secret of someone else's has no password for a user.
func PasswordProblem(ctx context.Context, r *kube.Reader, c resources.Cluster, user string, from v1alpha1.AuthPasswordSecret) (reporting.Problem, error) {
	secret, err := r.Secret(ctx, c, from.Name)
	if err != nil {
		return reporting.Problem{}, err
	}
	return passwordMissing(user, from, secret), nil
}
