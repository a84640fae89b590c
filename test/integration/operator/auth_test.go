//go:build integration

package operator

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc/metadata"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/application"
)

// login is a user with its password.
type login struct{ user, password string }

// rootLogin is root with the password of the Secret root-password.
var rootLogin = &login{"root", "root's own"}

// become makes all connections of the scene those of a user. The Secrets of all users are there from then on.
func (s *scene) become(l *login) {
	s.Helper()
	if s.login = l; l != nil {
		for user, password := range map[string]string{"root": rootLogin.password, "app": "the app's", "admin": "the admin's"} {
			s.setPassword(user+"-password", password)
		}
	}
}

// setPassword writes a Secret with a password.
func (s *scene) setPassword(name, password string) {
	s.Helper()
	s.eventually("the password in Secret "+name+" is set", patience, func() error {
		if secret, err := s.secret(name); err == nil {
			secret.Data = map[string][]byte{"password": []byte(password)}
			return env.Client.Update(s.Context(), secret)
		}
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: name}, Data: map[string][]byte{"password": []byte(password)}}
		return env.Client.Create(s.Context(), secret)
	})
}

// under is a permission on a prefix.
func under(prefix string, access v1alpha1.AuthAccess) v1alpha1.AuthPermission {
	return v1alpha1.AuthPermission{Access: access, Prefix: &prefix}
}

// withPassword is a user with a password in the Secret <name>-password.
func withPassword(name string, roles ...v1alpha1.AuthName) v1alpha1.AuthUser {
	return v1alpha1.AuthUser{Name: v1alpha1.AuthName(name), Roles: roles, PasswordSecret: &v1alpha1.AuthPasswordSecret{Name: name + "-password"}}
}

// authOn asks etcd to ask clients who they are.
func authOn(spec *v1alpha1.EtcdClusterSpec) {
	auth := &spec.Security.Auth
	auth.Mode, auth.RootSecret = v1alpha1.AuthEnabled, &v1alpha1.AuthSecret{Name: "root-password"}
	auth.Roles = []v1alpha1.AuthRole{
		{Name: "writer", Permissions: []v1alpha1.AuthPermission{under("written/", v1alpha1.AuthReadWrite)}},
		{Name: "reader", Permissions: []v1alpha1.AuthPermission{under("", v1alpha1.AuthRead)}},
	}
	auth.Users = []v1alpha1.AuthUser{withPassword("admin", "root"), withPassword("app", "writer")}
	if spec.Security.TLS.Client.Mode != v1alpha1.ClientTLSDisabled && spec.Security.TLS.Client.Mode != "" {
		auth.Users = append(auth.Users, v1alpha1.AuthUser{Name: "web", Roles: []v1alpha1.AuthName{"reader", "writer"}})
	}
}

// declared declares users and roles before etcd asks for them.
func declared(spec *v1alpha1.EtcdClusterSpec) {
	authOn(spec)
	authOff(spec)
}

func authOff(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.Mode = v1alpha1.AuthDisabled }

// isAuthOn is nil once users and roles are as declared, and the cluster has settled.
func (s *scene) isAuthOn() error {
	cluster := s.cluster()
	ready := meta.FindStatusCondition(cluster.Status.Conditions, "AuthReady")
	if ready == nil || ready.Status != metav1.ConditionTrue || cluster.Status.Auth == nil || cluster.Status.Auth.Revision == 0 {
		return fmt.Errorf("users and roles are not as declared: %s", summary(cluster))
	}
	return isSettled(cluster)
}

// isAuthOff is nil once nothing is left of users and roles.
func (s *scene) isAuthOff() error {
	cluster := s.cluster()
	if cluster.Status.Auth != nil || meta.FindStatusCondition(cluster.Status.Conditions, "AuthReady") != nil {
		return fmt.Errorf("something is left of users and roles: %+v, %s", cluster.Status.Auth, summary(cluster))
	}
	return isSettled(cluster)
}

// secures waits until users and roles are as they are declared by now.
func (s *scene) secures(what string) {
	s.Helper()
	s.eventually(what, patience, s.isAuthOn)
}

// as is a connection of a user with a password; of nobody if the name is empty.
func (s *scene) as(user, password string) (*clientv3.Client, error) {
	as := *s
	as.login = nil
	if user != "" {
		as.login = &login{user, password}
	}
	connection, err := as.try(s.cluster().Status.Endpoints[1:])
	if err == nil {
		s.Cleanup(func() { _ = connection.Close() })
	}
	return connection, err
}

// byCertificate is a connection of a user that is known by its certificate.
func (s *scene) byCertificate(secret string) *clientv3.Client {
	s.Helper()
	endpoints := s.cluster().Status.Endpoints[1:]
	var credentials *tls.Config
	if application.TalkTLS(endpoints) {
		credentials = application.Credentials(fmt.Sprintf("demo-0-0.demo-peer.%s.svc", s.namespace), func() (map[string][]byte, error) {
			found, err := s.secret(secret)
			return found.Data, err
		})
	}
	connection, err := clientv3.New(clientv3.Config{Endpoints: endpoints, TLS: credentials, DialTimeout: 5 * time.Second, Logger: zap.NewNop()})
	if err != nil {
		s.Fatal(err)
	}
	s.Cleanup(func() { _ = connection.Close() })
	return connection
}

// may checks whether a connection may write, and read, a key.
func (s *scene) may(who string, connection *clientv3.Client, key string, write, read bool) {
	s.Helper()
	for what, try := range map[string]struct {
		allowed bool
		call    func(context.Context) error
	}{
		"write": {write, func(ctx context.Context) error { _, err := connection.Put(ctx, key, "value"); return err }},
		"read":  {read, func(ctx context.Context) error { _, err := connection.Get(ctx, key); return err }},
	} {
		ctx, cancel := context.WithTimeout(s.Context(), 10*time.Second)
		err := try.call(ctx)
		cancel()
		if try.allowed != (err == nil) {
			s.Errorf("%s may %s %s: %v, want %v: %v", who, what, key, err == nil, try.allowed, err)
		}
		if err != nil && !slices.ContainsFunc([]string{"permission denied", "user name is empty", "user name not found"}, func(w string) bool { return strings.Contains(err.Error(), w) }) {
			s.Errorf("%s is kept from %s by something else: %v", who, key, err)
		}
	}
}

// takes waits until a password is taken, or is not any more.
func (s *scene) takes(user, password string, want bool) {
	s.Helper()
	s.eventually(fmt.Sprintf("the password %q of %s is taken: %v", password, user, want), patience, func() error {
		connection, err := s.as(user, password)
		if err == nil {
			_ = connection.Close()
		}
		if err != nil && !strings.Contains(err.Error(), "authentication failed") {
			return err
		}
		if (err == nil) != want {
			return errors.New("not yet")
		}
		return nil
	})
}

// Authentication is turned on and off again on a cluster that is written to all the time, with users of all kinds; what is declared is what holds, whoever
// changes what. These are no subtests: those start after all tests, and two that take minutes would be alone at the end.
func TestAuth(t *testing.T)        { authComesAndGoes(t, version) }
func TestAuthWithTLS(t *testing.T) { authComesAndGoes(t, "3.7.5", secured) }

func TestAuthWithTLSOfTheOldestMinor(t *testing.T) {
	if !fullSweep() {
		t.Skip("TestAuthOutlivesVersionsAndSleep has it, without TLS; SWEEP=full runs this one")
	}
	authComesAndGoes(t, "3.5.37", secured)
}

func authComesAndGoes(t *testing.T, version string, changes ...func(*v1alpha1.EtcdClusterSpec)) {
	t.Parallel()
	s := newScene(t)
	s.needs(version)
	s.become(rootLogin)
	s.operate()
	s.running(3, slices.Concat([]func(*v1alpha1.EtcdClusterSpec){etcdVersion(version), declared}, changes)...)
	s.sealed()
	app, err := s.as("app", "the app's")
	if err != nil {
		t.Fatal(err)
	}
	encrypted := len(changes) > 0
	if encrypted {
		// etcd knows a client by its certificate as long as the client sends no token. One that has a password, too, asks for a token when it is refused,
		// and would have to connect again.
		app = s.byCertificate("demo-user-web-tls")
	}
	w := s.writeBy(app)
	s.change(authOn)
	s.secures("it is turned on")
	w.finish()
	// Writes that only take long do not count: a busy machine delays them.
	if w.refused > 0 {
		t.Errorf("%d writes of a user were refused that had its password all the time", w.refused)
	}
	s.checkUsers(encrypted)
	s.checkChanges()
	w = s.writeBy(app)
	s.checkMembers()
	w.finish()
	w = s.writeBy(app)
	s.change(authOff)
	s.eventually("it is turned off", patience, s.isAuthOff)
	s.may("nobody", s.byCertificate("demo-client-tls"), "other", true, true)
	w.finish()
	if w.refused > 0 {
		t.Errorf("%d writes were refused while it was turned off", w.refused)
	}
}

// checkUsers checks what everybody may do.
func (s *scene) checkUsers(encrypted bool) {
	s.Helper()
	s.may("nobody", s.byCertificate("demo-client-tls"), "written/x", false, false)
	for user, c := range map[string]struct {
		password           string
		own, others, reads bool
	}{"root": {rootLogin.password, true, true, true}, "admin": {"the admin's", true, true, true}, "app": {"the app's", true, false, false}} {
		connection, err := s.as(user, c.password)
		if err != nil {
			s.Fatalf("%s: %v", user, err)
		}
		s.may(user, connection, "written/x", c.own, true)
		s.may(user, connection, "other", c.others, c.reads)
		if _, err := s.as(user, "wrong"); err == nil || !strings.Contains(err.Error(), "authentication failed") {
			s.Errorf("a wrong password of %s is taken: %v", user, err)
		}
	}
	if encrypted {
		s.may("web", s.byCertificate("demo-user-web-tls"), "other", false, true)
	}
}

// checkChanges changes what is declared, and what is not, and checks what comes of it.
func (s *scene) checkChanges() {
	s.Helper()
	s.setPassword("app-password", "the app's new one")
	s.takes("app", "the app's new one", true)
	s.takes("app", "the app's", false)
	s.setPassword("app-password", "the app's")
	s.takes("app", "the app's", true)
	s.setPassword("root-password", "root's new one")
	s.takes("root", "root's new one", true)
	s.setPassword("root-password", rootLogin.password)
	s.takes("root", rootLogin.password, true)
	s.secures("passwords are as declared")
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		auth := &spec.Security.Auth
		auth.Roles[0].Permissions = append(auth.Roles[0].Permissions, under("other", v1alpha1.AuthRead))
		auth.Users = slices.DeleteFunc(auth.Users, func(u v1alpha1.AuthUser) bool { return u.Name == "admin" })
	})
	s.secures("a role permits more, and a user is gone")
	app, err := s.as("app", "the app's")
	if err != nil {
		s.Fatal(err)
	}
	s.may("app", app, "other", false, true)
	s.takes("admin", "the admin's", false)
	root := s.connect()
	for what, change := range map[string]func(context.Context) error{
		"a user more":         func(ctx context.Context) error { _, err := root.UserAdd(ctx, "theirs", "password"); return err },
		"a role for everyone": func(ctx context.Context) error { _, err := root.UserGrantRole(ctx, "app", "root"); return err },
		"another permission": func(ctx context.Context) error {
			_, err := root.RoleGrantPermission(ctx, "writer", "secret", "", clientv3.PermissionType(clientv3.PermReadWrite))
			return err
		},
		"another password": func(ctx context.Context) error { _, err := root.UserChangePassword(ctx, "app", "theirs"); return err },
	} {
		ctx, cancel := context.WithTimeout(s.Context(), 10*time.Second)
		if err := change(ctx); err != nil {
			s.Fatalf("%s: %v", what, err)
		}
		cancel()
	}
	s.eventually("what was changed by hand is set back", 2*patience, func() error {
		if err := s.isAuthOn(); err != nil {
			return err
		}
		ctx, cancel := context.WithTimeout(s.Context(), 10*time.Second)
		defer cancel()
		user, err := root.UserGet(ctx, "app")
		if err != nil || !slices.Equal(user.Roles, []string{"writer"}) {
			return fmt.Errorf("%+v %w", user, err)
		}
		role, err := root.RoleGet(ctx, "writer")
		if err != nil || len(role.Perm) != 2 {
			return fmt.Errorf("%+v %w", role, err)
		}
		return nil
	})
	s.takes("app", "the app's", true)
	s.says("AuthReady", "AuthEnabled", "user theirs")
	s.takes("theirs", "password", true)
}

// checkMembers lets members come and go, and be restarted, while etcd asks who is there.
func (s *scene) checkMembers() {
	s.Helper()
	s.change(size(5))
	s.tidy(longPatience)
	before := s.pods()
	s.change(settings("77"))
	s.rolled(before)
	s.change(size(3))
	s.tidy(longPatience)
	s.secures("all is as declared")
}

// TestAuthOutlivesTLS: whether members know the operator by its certificate or by a password, it is let in, and also while some of
// them do this and some that.
func TestAuthOutlivesTLS(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(rootLogin)
	s.operate()
	mode := func(mode v1alpha1.ClientTLSMode) func(*v1alpha1.EtcdClusterSpec) {
		return func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.TLS.Client.Mode = mode }
	}
	s.running(3, authOn)
	s.secures("it is turned on")
	for _, to := range []v1alpha1.ClientTLSMode{v1alpha1.ClientTLSPermissive, v1alpha1.ClientTLSRequired, v1alpha1.ClientTLSPermissive, v1alpha1.ClientTLSDisabled} {
		w := s.write(s.endpointsFor(to)...)
		s.change(mode(to))
		s.tidy(longPatience)
		s.secures(fmt.Sprintf("all is as declared with TLS %s", to))
		w.finish()
	}
	s.checkUsers(false)
}

// TestAuthOfKeptVolumes: who deletes a cluster whose volumes stay, and makes it again, has the passwords still; also without asking
// for authentication.
func TestAuthOfKeptVolumes(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(rootLogin)
	s.operate()
	keep := func(spec *v1alpha1.EtcdClusterSpec) { spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionRetain }
	id := s.running(1, authOn, keep).Status.ClusterID
	s.secures("it is turned on")
	s.sealed()
	s.put("key", "value")
	again := func(changes ...func(*v1alpha1.EtcdClusterSpec)) {
		old := s.cluster()
		s.delete(old)
		s.gone(old)
		s.create(s.demo(1, append(changes, keep)...))
	}
	key := s.retained("demo-token-key").Data
	again(authOn, func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.RootSecret = nil })
	s.says("AuthReady", v1alpha1.ReasonRootPasswordUnknown, "demo-root")
	s.says("Ready", v1alpha1.ReasonRootPasswordUnknown)
	s.takes("root", rootLogin.password, true)
	if !reflect.DeepEqual(s.retained("demo-token-key").Data, key) {
		t.Error("the signing key was replaced")
	}
	s.setPassword("demo-root", "a new one")
	s.takes("root", "a new one", true)
	s.change(authOn)
	s.secures("it is on again")
	s.takes("root", rootLogin.password, true)
	s.holds("key", "value")
	again(authOff)
	s.says("AuthReady", "AuthNotManaged", "spec.security.auth.mode")
	s.settled()
	s.holds("key", "value")
	s.change(authOn)
	s.secures("it is the operator's again")
	s.change(authOff)
	s.eventually("it is turned off", patience, s.isAuthOff)
	s.holds("key", "value")
	if now := s.cluster().Status.ClusterID; now != id {
		guarantee.Violated(t, "the cluster was %s and is %s", id, now)
	}
}

// TestAnOperatorThatIsLockedOut says so, changes nothing, and is let in by root's password.
func TestAnOperatorThatIsLockedOut(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(rootLogin)
	s.operate()
	// With JWTs, the operator's new password would rotate the signing key, and so restart the members.
	s.running(3, authOn, tokens(v1alpha1.AuthTokens{Type: v1alpha1.AuthTokenSimple}))
	s.secures("it is turned on")
	s.sealed()
	before := s.pods()
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Paused = true })
	s.says("Progressing", "Paused")
	s.setPassword("root-password", "not root's")
	own, err := s.secret("demo-operator-auth")
	if err != nil {
		t.Fatal(err)
	}
	s.delete(own)
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Paused = false })
	s.says("Degraded", "LoginRefused", "Secret root-password")
	s.says("AuthReady", "LoginRefused")
	s.setPassword("root-password", rootLogin.password)
	s.secures("it is let in again")
	s.takes("root", rootLogin.password, true)
	for name, pod := range s.pods() {
		if before[name].UID != pod.UID {
			t.Errorf("pod %s was restarted", name)
		}
	}
}

// TestAuthOutlivesVersionsAndSleep: it is on all the way from the oldest minor to the newest and back, and after a sleep that no member
// remembers a login over.
func TestAuthOutlivesVersionsAndSleep(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.needs("3.5.37")
	s.needs("3.7.5")
	s.become(rootLogin)
	s.operate()
	s.running(3, authOn, etcdVersion("3.5.37"))
	s.secures("it is turned on")
	w := s.write()
	for _, version := range []string{"3.7.5", "3.5.37"} {
		s.change(etcdVersion(version))
		s.tidy(2 * longPatience)
		s.secures("all is as declared by " + version)
	}
	w.finish()
	s.put("key", "value")
	s.change(size(0))
	s.eventually("no member runs", patience, func() error { return atLeast("pods less than one", 1-len(s.pods()), 1) })
	s.change(size(3))
	s.tidy(longPatience)
	s.secures("all is as declared after the sleep")
	s.holds("key", "value")
	s.checkUsers(false)
}

// TestAuth_TokensSurviveRestartsUntilKeyRotation switches a running cluster from simple tokens to JWTs and then rotates the key.
func TestAuth_TokensSurviveRestartsUntilKeyRotation(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(rootLogin)
	s.operate()
	s.running(1, authOn, tokens(v1alpha1.AuthTokens{Type: v1alpha1.AuthTokenSimple}))
	s.secures("authentication is enabled")
	s.says("AuthReady", "AuthEnabled", "spec.security.auth.tokens.type")
	restart := func(change func(*v1alpha1.EtcdClusterSpec)) {
		before := s.pods()
		s.change(change)
		s.rolled(before)
		s.secures("the rolling update is complete")
	}
	restart(tokens(v1alpha1.AuthTokens{Type: v1alpha1.AuthTokenJWT}))
	token := s.token("app", "the app's")
	restart(settings("77"))
	if err := s.putWithToken(token); err != nil {
		t.Errorf("after a restart: %v", err)
	}
	restart(tokens(v1alpha1.AuthTokens{KeyVersion: 1}))
	if err := s.putWithToken(token); !errors.Is(err, rpctypes.ErrInvalidAuthToken) {
		t.Errorf("after the key rotation: %v", err)
	}
	token, before := s.token("admin", "the admin's"), s.pods()
	if err := s.listUsersWithToken(token); err != nil {
		t.Fatalf("before the password change: %v", err)
	}
	s.setPassword("admin-password", "another one")
	s.takes("admin", "another one", true)
	s.rolled(before)
	s.secures("the key is rotated after the password change")
	if err := s.listUsersWithToken(token); !errors.Is(err, rpctypes.ErrInvalidAuthToken) {
		t.Errorf("after the password change: %v", err)
	}
	if secret, err := s.secret("demo-token-key"); err != nil || len(secret.Data) != 1 {
		t.Errorf("the Secret has %d keys, want 1: %v", len(secret.Data), err)
	}
}

func tokens(wanted v1alpha1.AuthTokens) func(*v1alpha1.EtcdClusterSpec) {
	return func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.Tokens = wanted }
}

// token logs in and returns the token.
func (s *scene) token(user, password string) string {
	s.Helper()
	ctx, cancel := context.WithTimeout(s.Context(), patience)
	defer cancel()
	answer, err := s.byCertificate("demo-client-tls").Authenticate(ctx, user, password)
	if err != nil {
		s.Fatal(err)
	}
	return answer.Token
}

// putWithToken writes a key as a client that never logs in again.
func (s *scene) putWithToken(token string) error {
	ctx, cancel := context.WithTimeout(metadata.AppendToOutgoingContext(s.Context(), rpctypes.TokenFieldNameGRPC, token), 10*time.Second)
	defer cancel()
	_, err := s.byCertificate("demo-client-tls").Put(ctx, "written/by-token", "value")
	return err
}

// listUsersWithToken sends an administrative call, for which etcd does not check the age of a JWT.
func (s *scene) listUsersWithToken(token string) error {
	ctx, cancel := context.WithTimeout(metadata.AppendToOutgoingContext(s.Context(), rpctypes.TokenFieldNameGRPC, token), 10*time.Second)
	defer cancel()
	_, err := s.byCertificate("demo-client-tls").UserList(ctx)
	return err
}

// TestAuth_RestoreKeepsClientsWorkingAndRemovedUsersOut restores and rolls back a cluster with simple tokens.
func TestAuth_RestoreKeepsClientsWorkingAndRemovedUsersOut(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(rootLogin)
	s.operate()
	store := s.store()
	s.running(1, authOn, tokens(v1alpha1.AuthTokens{Type: v1alpha1.AuthTokenSimple}), func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup = &v1alpha1.BackupSpec{Store: store}
	})
	s.secures("authentication is enabled")
	s.sealed()
	s.backup("good")
	s.becomes("good", "Completed", "Complete", metav1.ConditionTrue)
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.Auth.Users = []v1alpha1.AuthUser{withPassword("app", "writer")}
	})
	s.takes("admin", "the admin's", false)
	s.secures("the user admin is removed")
	for range 100 {
		s.put("key", "raises the raft index")
	}

	token := s.token("app", "the app's")
	s.restore("undo", "good", func(spec *v1alpha1.EtcdRestoreSpec) {
		spec.Completion, spec.SafetyBackup = v1alpha1.CompleteManually, v1alpha1.SafetySkip
	})
	s.restoreIs("undo", "Restored")
	s.secures("the restored cluster has its users")
	if err := s.putWithToken(token); !errors.Is(err, rpctypes.ErrInvalidAuthToken) {
		t.Errorf("after the restore: %v", err)
	}
	if _, err := s.as("admin", "the admin's"); !errors.Is(err, rpctypes.ErrAuthFailed) {
		t.Errorf("logging in as the removed user: %v", err)
	}

	token = s.token("app", "the app's")
	s.changeRestore("undo", v1alpha1.CompleteByRollBack)
	s.restoreIs("undo", "RolledBack")
	s.secures("the earlier data is back")
	s.holds("key", "raises the raft index")
	if err := s.putWithToken(token); !errors.Is(err, rpctypes.ErrInvalidAuthToken) {
		t.Errorf("after the rollback: %v", err)
	}
	s.change(size(3))
	s.tidy(longPatience)
	s.secures("members have joined at the raised index")
}

func TestAuth_CloneOfProtectedDataWaitsForTheMode(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.become(rootLogin)
	s.operate()
	store := s.store()
	s.running(1, authOn)
	s.secures("authentication is enabled")
	s.put("key", "private")
	s.backup("seed", func(spec *v1alpha1.EtcdBackupSpec) { spec.Store = &store })
	s.becomes("seed", "Completed", "Complete", metav1.ConditionTrue)

	clone := s.demo(1, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Bootstrap = &v1alpha1.BootstrapSpec{BackupRef: &v1alpha1.BackupReference{Name: "seed"}}
	})
	clone.Name = "clone"
	s.create(clone)
	s.restoreIs("clone-bootstrap", "Filling", "auth: {mode: Enabled")
	s.eventually("the clone names the line to add", patience, func() error {
		s.get("clone", clone)
		degraded := meta.FindStatusCondition(clone.Status.Conditions, v1alpha1.ConditionDegraded)
		if degraded == nil || !strings.Contains(degraded.Message, "auth: {mode: Disabled}") {
			return fmt.Errorf("got %+v", degraded)
		}
		return nil
	})
	before := clone.DeepCopy()
	authOn(&clone.Spec)
	if err := env.Client.Patch(t.Context(), clone, client.MergeFrom(before)); err != nil {
		t.Fatal(err)
	}
	s.restoreIs("clone-bootstrap", "Completed")
	s.get("clone", clone)
	if _, err := s.connect(clone.Status.Endpoints[1]).Get(t.Context(), "key"); err != nil {
		t.Errorf("a read as root: %v", err)
	}
	if auth := clone.Status.Auth; auth == nil || auth.Mode != v1alpha1.AuthEnabled {
		t.Errorf("the clone has %+v", auth)
	}
}
