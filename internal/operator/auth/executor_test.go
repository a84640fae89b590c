package auth_test

import (
	"bytes"
	"context"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/execute"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

// as carries out one action for a cluster that was observed.
func as(s *executortest.Server, o observe.Observed, l execute.EtcdAdmin, action state.Action) error {
	actor := execute.Executor{Writer: &kube.Writer{Client: s, Live: s}, Etcd: l}
	return actor.Do(context.Background(), o, []state.Action{action}, func(state.Action, error) {})
}

func authSecret(t *testing.T, s *executortest.Server, name string) *corev1.Secret {
	t.Helper()
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	if !s.Exists(t, secret) {
		t.Fatalf("there is no Secret %s", name)
	}
	return secret
}

// TestPasswordsAreMade: each another one, and for the user that it is for. One that is there is kept.
func TestPasswordsAreMade(t *testing.T) {
	s := executortest.NewServer(t)
	seen := map[string]bool{}
	for name, user := range map[string]string{"demo-root": "root", "demo-operator-auth": "etcd-operator"} {
		if err := as(s, executortest.Observed(), executortest.Three(), authplan.WriteAuthSecret{Name: name}); err != nil {
			t.Fatal(err)
		}
		secret := authSecret(t, s, name)
		password := string(secret.Data["password"])
		if seen[password] || len(password) < 40 || len(password) > 72 || string(secret.Data["username"]) != user || secret.Type != corev1.SecretTypeBasicAuth {
			t.Errorf("%s is for %s of type %s, with %d bytes", name, secret.Data["username"], secret.Type, len(password))
		}
		if seen[password] = true; len(secret.OwnerReferences) > 0 {
			t.Errorf("%s goes with the cluster, whose volumes stay", name)
		}
		if err := as(s, executortest.Observed(), executortest.Three(), authplan.WriteAuthSecret{Name: name}); !executortest.IsStale(err) {
			t.Errorf("it was written a second time: %v", err)
		}
	}
	o := executortest.Observed()
	o.Desired.Spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionDelete
	before := authSecret(t, s, "demo-root")
	if err := as(s, o, executortest.Three(), authplan.WriteAuthSecret{Name: "demo-root"}); err != nil {
		t.Fatal(err)
	}
	now := authSecret(t, s, "demo-root")
	if kept := bytes.Equal(now.Data["password"], before.Data["password"]); !metav1.IsControlledBy(now, o.Desired.EtcdCluster) || !kept {
		t.Errorf("it is %+v, with the same password: %v", now.OwnerReferences, kept)
	}
}

// TestNobodysSecretIsOverwritten: one of someone else's name stays as it is.
// TestLabelsOfOthersStay: an earlier release has given a Secret the label by which Argo CD may delete it. Only that goes: others may copy the Secret into other
// namespaces, by an annotation of theirs.
func TestLabelsOfOthersStay(t *testing.T) {
	secret := auth.AuthSecret(executortest.Observed().Desired, "demo-root", "word")
	secret.Labels["app.kubernetes.io/instance"], secret.Labels["team"] = "demo", "storage"
	secret.Annotations, secret.Finalizers = map[string]string{"reflector.example.com/allowed": "true"}, []string{"example.com/copies"}
	s := executortest.NewServer(t, secret)
	if err := as(s, executortest.Observed(), executortest.Three(), authplan.WriteAuthSecret{Name: "demo-root"}); err != nil {
		t.Fatal(err)
	}
	now := authSecret(t, s, "demo-root")
	keptOthers := now.Annotations["reflector.example.com/allowed"] == "true" && len(now.Finalizers) == 1
	if _, left := now.Labels["app.kubernetes.io/instance"]; left || now.Labels["team"] != "storage" || !keptOthers {
		t.Errorf("it has the labels %v, the annotations %v and the finalizers %v", now.Labels, now.Annotations, now.Finalizers)
	}
	now.Labels["app.kubernetes.io/instance"] = "shop"
	if auth.AuthSecretDue(executortest.Observed().Desired, now) {
		t.Error("a label that others have given it is taken away again and again")
	}
}

func TestNobodysSecretIsOverwritten(t *testing.T) {
	theirs := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-root"}, Data: map[string][]byte{"a": []byte("b")}}
	s := executortest.NewServer(t, theirs)
	if err := as(s, executortest.Observed(), executortest.Three(), authplan.WriteAuthSecret{Name: "demo-root"}); !executortest.IsStale(err) {
		t.Errorf("%v", err)
	}
	if now := authSecret(t, s, "demo-root"); len(s.Writes) > 0 || string(now.Data["a"]) != "b" {
		t.Errorf("%v, %v", s.Writes, now.Data)
	}
}

// TestUsersAndRolesAreChanged: step by step, with the passwords that were read, and not at all if others have changed them meanwhile.
func TestUsersAndRolesAreChanged(t *testing.T) {
	steps := []state.AuthStep{
		{Change: state.AddRole, Role: "app"},
		{Change: state.AddUser, User: "app"},
		{Change: state.RemoveUser, User: "old"},
	}
	step := authplan.ChangeAuth{Via: "demo-1", Enabled: true, Revision: 7, Steps: steps}
	o := executortest.Observed()
	o.Passwords = map[string]string{"app": "secret"}
	address := o.Endpoints[1].Address
	all := []string{"AddRole " + address + " app", "AddUser " + address + " app secret", "RemoveUser " + address + " old"}
	for name, c := range map[string]struct {
		change func(m *executortest.Members)
		want   []string
		stale  bool
		fails  bool
	}{
		"as decided":           {want: all},
		"changed meanwhile":    {change: func(m *executortest.Members) { m.Revision = 8 }, stale: true},
		"turned off meanwhile": {change: func(m *executortest.Members) { m.Enabled = false }, stale: true},
		"it does not answer":   {change: func(m *executortest.Members) { m.Unasked = executortest.ErrBroken }, fails: true},
		"one fails":            {change: func(m *executortest.Members) { m.Fails = all[1] }, want: all[:2], fails: true},
	} {
		t.Run(name, func(t *testing.T) {
			m := executortest.Three()
			m.Enabled, m.Revision = true, 7
			if c.change != nil {
				c.change(m)
			}
			err := as(executortest.NewServer(t), o, m, step)
			if !slices.Equal(m.Asked, c.want) || executortest.IsStale(err) != c.stale || (err != nil && !executortest.IsStale(err)) != c.fails {
				t.Errorf("asked %q, %v", m.Asked, err)
			}
		})
	}
}

// TestAUserThatCannotBeAddedHoldsNothingUp: what disrupts comes all the same.
func TestAUserThatCannotBeAddedHoldsNothingUp(t *testing.T) {
	m := executortest.Three()
	m.Unasked = executortest.ErrBroken
	ended, err := executortest.NewServer(t).Do(m, authplan.ChangeAuth{Via: "demo-0"}, authplan.WriteAuthSecret{Name: "demo-root"}, plan.DisarmAlarm{ID: "d", Alarm: "NOSPACE", Via: "demo-0"})
	if err == nil || !slices.Contains(ended, "DisarmAlarm done") || !slices.Contains(ended, "ChangeAuth failed") {
		t.Errorf("%v, %v", ended, err)
	}
}

func TestTokenKey_RotationKeepsMountedKeys(t *testing.T) {
	o := executortest.Observed()
	tokens := &o.Desired.Spec.Security.Auth.Tokens
	tokens.Type = v1alpha1.AuthTokenJWT
	mounted := o.Desired.TokenKeyName([]byte("mounted"))
	o.Desired.TokenKey = mounted
	s := executortest.NewServer(t, o.Desired.StatefulSet(resources.Member{Name: "demo-0"}),
		o.Desired.TokenKeySecret(map[string][]byte{mounted: []byte("mounted"), "unused": []byte("old")}))
	tokens.KeyVersion++
	write := authplan.WriteAuthSecret{Name: "demo-token-key"}
	if err := as(s, o, executortest.Three(), write); err != nil {
		t.Fatal(err)
	}
	keys := authSecret(t, s, write.Name).Data
	if current := o.Desired.CurrentTokenKey(keys); len(keys) != 2 || string(keys[mounted]) != "mounted" || len(keys[current]) < 32 {
		t.Errorf("the Secret has %q; the current key is %q", keys, current)
	}
	if err := as(s, o, executortest.Three(), write); !executortest.IsStale(err) {
		t.Errorf("the second write returned %v", err)
	}
}
