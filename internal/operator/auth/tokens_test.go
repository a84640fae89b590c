package auth_test

import (
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/keyutil"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

func TestTokens_TypeAndSigningKey(t *testing.T) {
	const secret = "demo-token-key"
	first := readertest.NewSituation().Render().TokenKeyName([]byte("first"))
	stored := map[string][]byte{first: []byte("first")}
	enabled := func(tokens v1alpha1.AuthTokens) v1alpha1.AuthSpec {
		return v1alpha1.AuthSpec{Mode: v1alpha1.AuthEnabled, Tokens: tokens}
	}
	unset, jwt, simple := enabled(v1alpha1.AuthTokens{}), enabled(v1alpha1.AuthTokens{Type: v1alpha1.AuthTokenJWT}), enabled(v1alpha1.AuthTokens{Type: v1alpha1.AuthTokenSimple})
	awaited, due := state.Tokens{JWT: true, AwaitsFirstKey: true, SecretDue: secret}, state.Tokens{JWT: true, SecretDue: secret}
	for name, c := range map[string]struct {
		auth v1alpha1.AuthSpec
		// mounted has the key of each existing member; "" stands for simple tokens.
		mounted []string
		stored  map[string][]byte
		want    state.Tokens
		wantKey string
	}{
		"new cluster without authentication": {},
		"new cluster":                        {auth: unset, want: awaited},
		"new cluster with users only":        {auth: v1alpha1.AuthSpec{Users: []v1alpha1.AuthUser{{Name: "app"}}}, want: awaited},
		"new cluster with its key":           {auth: unset, stored: stored, want: state.Tokens{JWT: true}, wantKey: first},
		"new cluster with simple tokens":     {auth: simple},
		"existing cluster":                   {auth: unset, mounted: []string{""}},
		"existing cluster asks for JWT":      {auth: jwt, mounted: []string{""}, want: due},
		"existing cluster gets its key":      {auth: jwt, mounted: []string{""}, stored: stored, want: state.Tokens{JWT: true}, wantKey: first},
		"authentication is disabled":         {mounted: []string{first}, stored: stored, want: state.Tokens{JWT: true}, wantKey: first},
		"back to simple tokens":              {auth: simple, mounted: []string{first}, stored: stored},
		"lost Secret":                        {auth: unset, mounted: []string{first}, want: state.Tokens{JWT: true, Lost: true, SecretDue: due.SecretDue}, wantKey: first},
		"edited key":                         {auth: unset, mounted: []string{first}, stored: map[string][]byte{first: []byte("x")}, want: due, wantKey: first},
		"new key version":                    {auth: enabled(v1alpha1.AuthTokens{KeyVersion: 1}), mounted: []string{first}, stored: stored, want: due, wantKey: first},
		"old key in use": {
			auth: unset, mounted: []string{"old", first}, stored: map[string][]byte{"old": []byte("old"), first: []byte("first")}, want: state.Tokens{JWT: true}, wantKey: first,
		},
		"old key lost":             {auth: unset, mounted: []string{"old", first}, stored: stored, want: due, wantKey: first},
		"old RSA key lost":         {auth: unset, mounted: []string{"old.RS256"}, stored: stored, want: state.Tokens{JWT: true}, wantKey: first},
		"key lost before a switch": {auth: simple, mounted: []string{first}, want: state.Tokens{Lost: true, SecretDue: secret}},
		"old key unused":           {auth: unset, mounted: []string{first}, stored: map[string][]byte{"old": nil, first: []byte("first")}, want: due, wantKey: first},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation()
			s.Cluster.Spec.Security.Auth = c.auth
			for n, key := range c.mounted {
				built := s.Render()
				built.TokenKey = key
				s.Add(built.StatefulSet(resources.Member{Name: []string{"demo-0", "demo-1"}[n], Start: state.StartSealed}))
			}
			if c.stored != nil {
				s.Add(s.Render().TokenKeySecret(c.stored))
			}
			observed := s.Observe(t)
			if observed.Auth.Tokens != c.want {
				t.Errorf("got %+v, want %+v", observed.Auth.Tokens, c.want)
			}
			pod := observed.Desired.StatefulSet(resources.Member{Name: "demo-0"}).Spec.Template.Spec
			if got := resources.TokenKeysOf([]corev1.PodSpec{pod}); (len(got) > 0 || c.wantKey != "") && !slices.Equal(got, []string{c.wantKey}) {
				t.Errorf("the pod template mounts %q, want %q", got, c.wantKey)
			}
			if unchanged := observed.Cluster.Spec.RestartHash == s.Render().RestartHash(); unchanged != (c.wantKey == "") {
				t.Errorf("the restart hash equals the hash with simple tokens: %t", unchanged)
			}
		})
	}
}

func TestTokens_ForeignSecretIsReported(t *testing.T) {
	s := readertest.NewSituation(word("demo-token-key", "key", "theirs"))
	s.Cluster.Spec.Security.Auth.Mode = v1alpha1.AuthEnabled
	if got := s.Observe(t).Auth.Tokens; got.Problem.Reason != v1alpha1.ReasonNameTaken || got.SecretDue != "" || !got.AwaitsFirstKey {
		t.Errorf("got %+v", got)
	}
}

func TestTokens_GivenSigningKey(t *testing.T) {
	elliptic, err := keyutil.MakeEllipticPrivateKeyPEM()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		method string
		key    []byte
		usable bool
	}{
		{"ES256", elliptic, true}, {"HS256", []byte("shared"), true}, {"ES384", elliptic, false}, {"RS256", elliptic, false}, {"RS256", []byte("shared"), false}, {"HS256", nil, false},
	} {
		s := readertest.NewSituation()
		s.Cluster.Spec.Security.Auth.Tokens.SigningKey = &v1alpha1.AuthSigningKey{Name: "given", Key: "key", Method: c.method}
		built := s.Render()
		live := fake.NewClientBuilder().WithObjects(&corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: built.Namespace, Name: "given"}, Data: map[string][]byte{"key": c.key},
		}).Build()
		keys, err := auth.ReadTokenKeys(t.Context(), live, built)
		if err != nil || (keys.SecretDue != "") != c.usable || keys.Problem.IsZero() != c.usable || (keys.Given != nil) != c.usable {
			t.Errorf("%s with %q: %+v, %v", c.method, c.key, keys.Tokens, err)
		}
		if built.TokenKey = built.TokenKeyName(c.key); built.Settings().TokenMethod() != c.method {
			t.Errorf("members sign with %s, want %s", built.Settings().TokenMethod(), c.method)
		}
	}
}

func TestTokens_WhichRunningMembersAccept(t *testing.T) {
	current := readertest.NewSituation().Render().TokenKeyName([]byte("current"))
	stored := map[string][]byte{current: []byte("current"), "old": []byte("old"), "lost": []byte("current")}
	written := readertest.Now.Add(-time.Hour)
	for name, c := range map[string]struct {
		kind    v1alpha1.AuthTokenType
		mounted string
		started time.Duration
		earlier bool
	}{
		"the current key":                {v1alpha1.AuthTokenJWT, current, -time.Minute, false},
		"an old key":                     {v1alpha1.AuthTokenJWT, "old", time.Minute, true},
		"a key before it was lost":       {v1alpha1.AuthTokenJWT, "lost", -time.Minute, true},
		"the replacement for a lost key": {v1alpha1.AuthTokenJWT, "lost", time.Minute, false},
		"simple tokens instead of JWTs":  {v1alpha1.AuthTokenJWT, "", time.Minute, true},
		"JWTs instead of simple tokens":  {v1alpha1.AuthTokenSimple, current, time.Minute, true},
		"simple tokens":                  {v1alpha1.AuthTokenSimple, "", time.Minute, false},
	} {
		s := readertest.NewSituation()
		s.Cluster.Spec.Security.Auth = v1alpha1.AuthSpec{Mode: v1alpha1.AuthEnabled, Tokens: v1alpha1.AuthTokens{Type: c.kind}}
		built, pod, secret := s.Render(), s.Pod("demo-0"), s.Render().TokenKeySecret(stored)
		built.TokenKey, secret.CreationTimestamp = c.mounted, metav1.NewTime(written)
		pod.Spec.Volumes = built.StatefulSet(resources.Member{Name: "demo-0"}).Spec.Template.Spec.Volumes
		running := &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(written.Add(c.started))}
		readertest.SetContainer(pod, corev1.ContainerStatus{State: corev1.ContainerState{Running: running}})
		s.Add(pod, secret)
		if got := s.Observe(t).Auth.Tokens; got.EarlierAccepted != c.earlier || got.CurrentAccepted == c.earlier {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}
