package auth_test

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

// signedCluster has a member that mounts a signing key, whose Secret starts without a history.
type signedCluster struct {
	spec      v1alpha1.AuthSpec
	passwords map[string]string
	// rejected is a user whose password etcd does not accept yet.
	rejected string
	given    string
	keys     *corev1.Secret
	mounted  string
	tokens   state.Tokens
}

func passwordUser(name v1alpha1.AuthName, roles ...v1alpha1.AuthName) v1alpha1.AuthUser {
	return v1alpha1.AuthUser{Name: name, Roles: roles, PasswordSecret: &v1alpha1.AuthPasswordSecret{Name: string(name), Key: "password"}}
}

func newSignedCluster(t *testing.T, given string) *signedCluster {
	t.Helper()
	c := &signedCluster{
		spec:      v1alpha1.AuthSpec{Mode: v1alpha1.AuthEnabled, Users: []v1alpha1.AuthUser{passwordUser("admin", "root"), passwordUser("app")}},
		passwords: map[string]string{"root": "1", "etcd-operator": "1", "admin": "1", "app": "1"}, given: given,
	}
	key := []byte("generated")
	if given != "" {
		key, c.spec.Tokens.SigningKey = []byte(given), &v1alpha1.AuthSigningKey{Name: "given", Key: "key", Method: "HS256"}
	}
	s := readertest.NewSituation()
	s.Cluster.Spec.Security.Auth = c.spec
	c.mounted = s.Render().TokenKeyName(key)
	c.keys = s.Render().TokenKeySecret(map[string][]byte{c.mounted: key})
	if c.settle(t) != 0 {
		t.Fatal("a Secret without a history restarted the member")
	}
	return c
}

// reconcile runs one reconcile of a newly started operator, and reports whether it wrote the Secret.
func (c *signedCluster) reconcile(t *testing.T) (wrote bool, next string) {
	t.Helper()
	s := asking(t)
	s.Cluster.Spec.Security.Auth = c.spec
	built := s.Render()
	built.TokenKey = c.mounted
	s.Add(built.StatefulSet(resources.Member{Name: "demo-0", Start: state.StartSealed}), c.keys.DeepCopy(), word("given", "key", c.given),
		secret(s, "demo-root", c.passwords["root"]), secret(s, "demo-operator-auth", c.passwords["etcd-operator"]),
		word("admin", "password", c.passwords["admin"]), word("app", "password", c.passwords["app"]))
	c.answer(t, s)
	observed, live := s.Observe(t), s.Client(t)
	c.tokens = observed.Auth.Tokens
	actions := authplan.TokenKeyActions(c.tokens)
	for _, action := range actions {
		step, _ := action.(authplan.WriteAuthSecret)
		if err := auth.WriteAuthSecret(t.Context(), &kube.Writer{Client: live, Live: live}, observed.Desired, step); err != nil {
			t.Fatal(err)
		}
	}
	if err := live.Get(t.Context(), client.ObjectKeyFromObject(c.keys), c.keys); err != nil {
		t.Fatal(err)
	}
	if c.keys.Data[c.mounted] == nil {
		t.Fatal("the key that the member mounts was removed")
	}
	return len(actions) > 0, observed.Desired.TokenKey
}

// answer makes etcd check each password if it rejects one. Otherwise only the status reports that they all match.
func (c *signedCluster) answer(t *testing.T, s *readertest.Situation) {
	t.Helper()
	s.Etcd.Store = state.AuthStore{Enabled: true, Revision: 7, Read: c.rejected != ""}
	if c.rejected == "" {
		s.Cluster.Status.Auth = &v1alpha1.AuthStatus{Mode: v1alpha1.AuthEnabled, Revision: 7, Hash: s.Observe(t).Auth.Hash}
		return
	}
	for _, user := range auth.AuthUsers(s.Render()) {
		if user.Proof = state.ProofTaken; user.Name == c.rejected {
			user.Proof = state.ProofRefused
		}
		s.Etcd.Store.Users = append(s.Etcd.Store.Users, user)
	}
}

// settle reconciles until nothing changes, and returns how often the member got another key.
func (c *signedCluster) settle(t *testing.T) (restarts int) {
	t.Helper()
	for range 10 {
		wrote, next := c.reconcile(t)
		if next != c.mounted {
			c.mounted, restarts = next, restarts+1
		} else if !wrote {
			return restarts
		}
	}
	t.Fatal("the Secret is written in every reconcile")
	return 0
}

func TestKeyHistory_RotatesForEarlierPasswordsOfRootUsers(t *testing.T) {
	type step = func(*signedCluster)
	change := func(user string) step { return func(c *signedCluster) { c.passwords[user] += "x" } }
	declare := func(users ...v1alpha1.AuthUser) step { return func(c *signedCluster) { c.spec.Users = users } }
	mode := func(mode v1alpha1.AuthMode) step { return func(c *signedCluster) { c.spec.Mode = mode } }
	rejects := func(user string) step { return func(c *signedCluster) { c.rejected = user } }
	admin := declare(passwordUser("admin", "root"))
	for name, test := range map[string]struct {
		steps []step
		// restarts is the number of restarts after each step.
		restarts []int
	}{
		"root, twice":                    {[]step{change("root"), change("root")}, []int{1, 1}},
		"the operator":                   {[]step{change("etcd-operator")}, []int{1}},
		"another user with the role":     {[]step{change("admin")}, []int{1}},
		"a user who gets the role":       {[]step{declare(passwordUser("app", "root"))}, []int{0}},
		"a change before the role":       {[]step{change("app"), declare(passwordUser("app", "root"))}, []int{0, 1}},
		"a change without the role":      {[]step{declare(passwordUser("admin")), change("admin"), admin}, []int{0, 0, 1}},
		"a user who is declared again":   {[]step{declare(), change("admin"), admin}, []int{0, 0, 1}},
		"a certificate for the password": {[]step{declare(v1alpha1.AuthUser{Name: "admin", Roles: []v1alpha1.AuthName{"root"}})}, []int{1}},
		"while it is disabled":           {[]step{mode(v1alpha1.AuthDisabled), change("root"), mode(v1alpha1.AuthEnabled)}, []int{0, 0, 1}},
		"not before etcd has it":         {[]step{rejects("root"), change("root"), rejects("")}, []int{0, 0, 1}},
		"beside a problem of another":    {[]step{rejects("app"), change("root")}, []int{0, 1}},
		"with a new key version":         {[]step{func(c *signedCluster) { c.spec.Tokens.KeyVersion++; change("root")(c) }}, []int{1}},
	} {
		t.Run(name, func(t *testing.T) {
			c := newSignedCluster(t, "")
			var restarts []int
			for _, step := range test.steps {
				step(c)
				restarts = append(restarts, c.settle(t))
			}
			if !slices.Equal(restarts, test.restarts) || len(c.keys.Data) != 1 {
				t.Errorf("got %v restarts and %d keys, want %v and 1", restarts, len(c.keys.Data), test.restarts)
			}
		})
	}
}

func TestKeyHistory_ReportsUntilTheUsersOwnKeyIsReplaced(t *testing.T) {
	for name, replace := range map[string]func(*signedCluster){
		"a new key":       func(c *signedCluster) { c.given, c.spec.Tokens.KeyVersion = "new", 2 },
		"a generated key": func(c *signedCluster) { c.spec.Tokens.SigningKey = nil },
	} {
		t.Run(name, func(t *testing.T) {
			c := newSignedCluster(t, "own")
			c.passwords["admin"] = "2"
			for version := range 2 { // Another key version with the same key revokes nothing.
				c.spec.Tokens.KeyVersion = int32(version)
				restarts, problem := c.settle(t), authplan.TokenKeyStatus(c.tokens)
				if restarts != version || problem.Reason != v1alpha1.ReasonSigningKeyOutdated || !strings.Contains(problem.Message, "user admin") {
					t.Errorf("key version %d: %d restarts, %+v", version, restarts, problem)
				}
			}
			replace(c)
			if restarts := c.settle(t); restarts != 1 || !c.tokens.Problem.IsZero() || string(c.keys.Data[c.mounted]) == "own" {
				t.Errorf("%d restarts, %+v", restarts, c.tokens.Problem)
			}
		})
	}
}
