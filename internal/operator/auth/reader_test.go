package auth_test

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// asking is a cluster of two members that serve, whose etcd is to ask clients who they are.
func asking(t *testing.T) *readertest.Situation {
	t.Helper()
	s := readertest.NewSituation()
	s.Add(s.Pod("demo-0"), s.Pod("demo-1"))
	s.Etcd.Answer.Statuses = []state.MemberStatus{
		{Member: "demo-0", Answered: true, ID: "a", LeaderID: "a", ClusterID: "c1"},
		{Member: "demo-1", Answered: true, ID: "b", LeaderID: "a", ClusterID: "c1"},
	}
	s.Lists(state.ListedMember{ID: "a", PeerURL: s.Render().PeerURL("demo-0")}, state.ListedMember{ID: "b", PeerURL: s.Render().PeerURL("demo-1")})
	s.Cluster.Spec.Security.Auth = v1alpha1.AuthSpec{
		Mode:  v1alpha1.AuthEnabled,
		Roles: []v1alpha1.AuthRole{{Name: "app", Permissions: []v1alpha1.AuthPermission{{Access: v1alpha1.AuthRead, Key: new("key")}}}},
		Users: []v1alpha1.AuthUser{
			{Name: "app", Roles: []v1alpha1.AuthName{"app"}, PasswordSecret: &v1alpha1.AuthPasswordSecret{Name: "app", Key: "word"}},
			{Name: "web"},
		},
	}
	return s
}

// secret is a Secret of the operator's own, as it makes them.
func secret(s *readertest.Situation, name, password string) *corev1.Secret {
	secret := auth.AuthSecret(s.Render(), name, password)
	secret.UID = types.UID("uid-of-" + name)
	return secret
}

func word(name, key, password string) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Data: map[string][]byte{key: []byte(password)}}
}

// TestAuthIsLeftAloneUnlessItIsAskedFor: a cluster that has nothing to do with it costs nothing.
func TestAuthIsLeftAloneUnlessItIsAskedFor(t *testing.T) {
	s := asking(t)
	s.Cluster.Spec.Security.Auth = v1alpha1.AuthSpec{}
	observed := s.Observe(t)
	if a := observed.Auth; a.Wanted || a.Known || len(a.Users) > 0 || s.Etcd.Reads > 0 || observed.Endpoints[0].Login != nil {
		t.Errorf("%+v, asked %d times", a, s.Etcd.Reads)
	}
}

// TestAuthAsItIsAskedFor: users with their passwords, and by which the operator logs in.
func TestAuthAsItIsAskedFor(t *testing.T) {
	s := asking(t)
	s.Add(secret(s, "demo-root", "r"), secret(s, "demo-operator-auth", "o"), word("app", "word", "a"))
	s.Etcd.Store = state.AuthStore{Enabled: true, Revision: 7}
	observed := s.Observe(t)
	want := []state.AuthUser{
		{Name: "app", Roles: []string{"app"}, Login: state.LoginPassword, Password: true},
		{Name: "etcd-operator", Roles: []string{"root"}, Login: state.LoginPassword, Password: true},
		{Name: "root", Roles: []string{"root"}, Login: state.LoginPassword, Password: true},
		{Name: "web", Login: state.LoginCertificate},
	}
	same := func(a, b state.AuthUser) bool {
		return a.Name == b.Name && a.Login == b.Login && a.Password == b.Password && slices.Equal(a.Roles, b.Roles)
	}
	a := observed.Auth
	if !slices.EqualFunc(a.Users, want, same) || !a.Wanted || !a.Known || a.Store.Revision != 7 || len(a.SecretsDue) > 0 || !a.Problem.IsZero() || a.Hash == "" {
		t.Errorf("%+v", a)
	}
	if login := observed.Endpoints[0].Login; login == nil || !slices.Equal(login.Users, []etcd.UserPassword{{User: "etcd-operator", Password: "o"}, {User: "root", Password: "r"}}) {
		t.Errorf("the operator logs in as %+v", login)
	}
	for user, password := range map[string]string{"app": "a", "root": "r", "etcd-operator": "o"} {
		if observed.Passwords[user] != password || s.Etcd.Question.Passwords[user] != password {
			t.Errorf("the password of %s is %q, tried was %q", user, observed.Passwords[user], s.Etcd.Question.Passwords[user])
		}
	}
}

// TestPasswordsThatAreMissing: those of the operator's own are due, those of others a problem, which is told by name.
func TestPasswordsThatAreMissing(t *testing.T) {
	other := func(s *readertest.Situation, owner *metav1.OwnerReference) *corev1.Secret {
		secret := secret(s, "demo-root", "r")
		secret.OwnerReferences, secret.Labels = nil, nil
		if owner != nil {
			secret.OwnerReferences = []metav1.OwnerReference{*owner}
		}
		return secret
	}
	for name, c := range map[string]struct {
		change func(s *readertest.Situation)
		due    []string
		reason reporting.Reason
		says   string
	}{
		"all are there": {change: func(s *readertest.Situation) { s.Add(secret(s, "demo-root", "r"), word("app", "word", "a")) }},
		"none of root's": {
			change: func(s *readertest.Situation) { s.Add(word("app", "word", "a")) }, due: []string{"demo-root"},
		},
		"an empty one of root's": {
			change: func(s *readertest.Situation) { s.Add(secret(s, "demo-root", ""), word("app", "word", "a")) }, due: []string{"demo-root"},
		},
		"one that stays with the volumes": {
			change: func(s *readertest.Situation) {
				s.Cluster.Spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionDelete
				s.Add(secret(s, "demo-root", "r"), word("app", "word", "a"))
				s.Cluster.Spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionRetain
			}, due: []string{"demo-root"},
		},
		"root's that is named": {
			change: func(s *readertest.Situation) {
				s.Cluster.Spec.Security.Auth.RootSecret = &v1alpha1.AuthSecret{Name: "mine"}
				s.Add(word("app", "word", "a"))
			}, reason: v1alpha1.ReasonSecretMissing, says: "the password of user root is missing: Secret mine does not exist",
		},
		"someone else's root": {
			change: func(s *readertest.Situation) { s.Add(other(s, nil), word("app", "word", "a")) },
			reason: v1alpha1.ReasonNameTaken, says: "Secret demo-root exists but does not belong to this cluster",
		},
		"an earlier cluster's": {
			change: func(s *readertest.Situation) {
				s.Add(other(s, &metav1.OwnerReference{APIVersion: "etcd.etcd.io/v1alpha1", Kind: "EtcdCluster", Name: "demo", UID: "uid-0", Controller: new(true)}), word("app", "word", "a"))
			}, reason: v1alpha1.ReasonCleaningUp, says: "waiting for Secret demo-root of an earlier cluster",
		},
		"a user's": {
			change: func(s *readertest.Situation) { s.Add(secret(s, "demo-root", "r")) },
			reason: v1alpha1.ReasonSecretMissing, says: "the password of user app is missing: Secret app does not exist",
		},
		"a user's key": {
			change: func(s *readertest.Situation) { s.Add(secret(s, "demo-root", "r"), word("app", "password", "a")) },
			reason: v1alpha1.ReasonSecretMissing, says: "has no password of 1 to 72 bytes in the key word",
		},
		"one that etcd cannot hash": {
			change: func(s *readertest.Situation) {
				s.Add(secret(s, "demo-root", "r"), word("app", "word", strings.Repeat("x", 73)))
			},
			reason: v1alpha1.ReasonSecretMissing, says: "1 to 72 bytes",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := asking(t)
			s.Add(secret(s, "demo-operator-auth", "o"))
			c.change(s)
			a := s.Observe(t).Auth
			if !slices.Equal(a.SecretsDue, c.due) || a.Problem.Reason != c.reason || !strings.Contains(a.Problem.Message, c.says) {
				t.Errorf("due %v, problem %+v", a.SecretsDue, a.Problem)
			}
		})
	}
}

// TestEtcdIsAskedForUsersSeldom: as long as nothing has changed, and at once when something has.
func TestEtcdIsAskedForUsersSeldom(t *testing.T) {
	s := asking(t)
	root, app := secret(s, "demo-root", "r"), word("app", "word", "a")
	s.Add(root, secret(s, "demo-operator-auth", "o"), app)
	s.Etcd.Store = state.AuthStore{Enabled: true, Revision: 7}
	reader, at := s.Client(t), readertest.Now
	o := observe.Reader{Reader: &kube.Reader{Cache: reader, Live: reader, Domain: "cluster.local", Now: func() time.Time { return at }}, Etcd: &s.Etcd}
	look := func(what string, asked bool) state.Auth {
		t.Helper()
		before := s.Etcd.Reads
		observed, err := o.Observe(context.Background(), s.Cluster)
		if err != nil {
			t.Fatal(err)
		}
		if (s.Etcd.Reads > before) != asked || observed.Auth.Known != (asked && s.Etcd.Unread == nil) {
			t.Errorf("%s: etcd is asked: %v, want %v", what, s.Etcd.Reads > before, asked)
		}
		return observed.Auth
	}
	hash := look("at first", true).Hash
	look("as long as all is not as declared", true)
	s.Cluster.Status.Auth = &v1alpha1.AuthStatus{Mode: v1alpha1.AuthEnabled, Revision: 7, Hash: hash}
	look("once it is", false)
	at = at.Add(29 * time.Second)
	look("a while later", false)
	at = at.Add(2 * time.Second)
	look("half a minute later", true)
	if s.Etcd.Question.UpToDateRevision != 7 {
		t.Errorf("known is revision %d", s.Etcd.Question.UpToDateRevision)
	}
	app.Data["word"] = []byte("another")
	if err := reader.Update(context.Background(), app); err != nil {
		t.Fatal(err)
	}
	look("right after a password has changed", false)
	at = at.Add(11 * time.Second)
	if changed := look("when the Secrets are read again", true); changed.Hash == hash || s.Etcd.Question.UpToDateRevision != 0 || s.Etcd.Question.Passwords["app"] != "another" {
		t.Errorf("%+v, known %d", changed, s.Etcd.Question.UpToDateRevision)
	}
	s.Cluster.Status.Auth.Hash = look("as long as the change is not made", true).Hash
	look("once it is", false)
	s.Cluster.Generation++
	s.Cluster.Spec.Security.Auth.Users[1].Roles = []v1alpha1.AuthName{"app"}
	look("when the spec has changed", true)
	s.Etcd.Unread = errors.New("timed out")
	if a := look("when it does not answer", true); a.Error != "timed out" {
		t.Errorf("%+v", a)
	}
}

// TestAuthAddress: a follower that serves, and nobody as long as the list is not known.
func TestAuthAddress(t *testing.T) {
	s := asking(t)
	s.Add(secret(s, "demo-root", "r"), secret(s, "demo-operator-auth", "o"), word("app", "word", "a"))
	s.Etcd.Answer.List = state.MemberList{}
	if a := s.Observe(t).Auth; a.Known || s.Etcd.Reads > 0 {
		t.Errorf("%+v", a)
	}
}

// TestAClosedEtcdIsOpenedByThePasswordsThatThereAre: the volumes of an earlier cluster ask for a login that the spec says nothing of.
func TestAClosedEtcdIsOpenedByThePasswordsThatThereAre(t *testing.T) {
	s := asking(t)
	s.Cluster.Spec.Security.Auth = v1alpha1.AuthSpec{}
	s.Etcd.Closed, s.Etcd.Store = true, state.AuthStore{Enabled: true, Revision: 7}
	if observed := s.Observe(t); observed.Etcd.List.Known || observed.Auth.Known {
		t.Errorf("there is no password, but it is let in: %+v", observed.Etcd)
	}
	s.Add(secret(s, "demo-operator-auth", "o"))
	observed := s.Observe(t)
	if !observed.Etcd.List.Known || !observed.Auth.Known || !observed.Auth.Store.Enabled || observed.Auth.Wanted || len(observed.Auth.SecretsDue) > 0 {
		t.Errorf("%+v", observed.Auth)
	}
	if login := observed.Endpoints[0].Login; login == nil || len(login.Users) != 1 || login.Users[0].User != "etcd-operator" {
		t.Errorf("%+v", login)
	}
}

// TestAProvenPasswordIsNotTriedAgain as long as neither it nor etcd's users change: hashing takes etcd time.
func TestAProvenPasswordIsNotTriedAgain(t *testing.T) {
	s := asking(t)
	root, app := secret(s, "demo-root", "r"), word("app", "word", "a")
	s.Add(root, secret(s, "demo-operator-auth", "o"), app)
	s.Etcd.Store = state.AuthStore{Enabled: true, Revision: 7, Read: true, Users: []state.AuthUser{
		{Name: "app", Proof: state.ProofTaken}, {Name: "root", Proof: state.ProofRefused}, {Name: "etcd-operator"},
	}}
	reader := s.Client(t)
	o := observe.Reader{Reader: &kube.Reader{Cache: reader, Live: reader, Domain: "cluster.local", Now: func() time.Time { return readertest.Now }}, Etcd: &s.Etcd}
	look := func(want map[string]state.Proof) {
		t.Helper()
		if _, err := o.Observe(context.Background(), s.Cluster); err != nil {
			t.Fatal(err)
		}
		if got := s.Etcd.Question; !maps.Equal(got.Proven, want) || len(want) > 0 && got.ProvenAt != 7 {
			t.Errorf("proven are %v at %d, want %v", got.Proven, got.ProvenAt, want)
		}
	}
	look(nil)
	look(map[string]state.Proof{"app": state.ProofTaken, "root": state.ProofRefused})
	app.Data["word"] = []byte("another")
	if err := reader.Update(context.Background(), app); err != nil {
		t.Fatal(err)
	}
	look(map[string]state.Proof{"root": state.ProofRefused})
	// Restored data can have other passwords at the same revision.
	s.Cluster.Annotations = map[string]string{naming.AnnotationRestoredClusterID: "c1"}
	s.Cluster.Status.ClusterID = "c0"
	look(nil)
}

func TestPasswordNewline_IsReportedAndKept(t *testing.T) {
	s := asking(t)
	s.Add(secret(s, "demo-root", "r\r\n"), secret(s, "demo-operator-auth", "o"), word("app", "word", "a\n"))
	observed := s.Observe(t)
	if got, want := observed.Auth.TrailingNewlines, []string{"user root (Secret demo-root)", "user app (Secret app)"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := observed.Passwords["app"]; got != "a\n" {
		t.Errorf("the password is %q", got)
	}
}
