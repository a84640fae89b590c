package auth_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth"
	authplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/auth/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/executortest"
)

const chartKey = "etcd-root-password"

// earlierGenerated has the form of a password that the operator generates.
var earlierGenerated = strings.Repeat("a", 43)

// secretWith returns a Secret with pairs of keys and values.
func secretWith(name string, pairs ...string) *corev1.Secret {
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Data: map[string][]byte{}}
	for pair := range slices.Chunk(pairs, 2) {
		secret.Data[pair[0]] = []byte(pair[1])
	}
	return secret
}

// ownRoot returns <cluster>-root as an earlier release has stored it, with a field manager for its password.
func ownRoot(manager string, pairs ...string) *corev1.Secret {
	secret := secretWith("demo-root", pairs...)
	secret.Labels = map[string]string{v1alpha1.LabelCluster: "demo"}
	secret.ManagedFields = []metav1.ManagedFieldsEntry{{
		Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: "v1", FieldsType: "FieldsV1",
		FieldsV1: metav1.NewFieldsV1(`{"f:data":{"f:password":{}}}`),
	}}
	return secret
}

func chartCopy(password string) *corev1.Secret {
	secret := secretWith("shop", chartKey, password)
	secret.Annotations = map[string]string{"etcd-cluster/generated": "true"}
	return secret
}

func chartValue(password string) *corev1.Secret {
	secret := chartCopy(password)
	secret.Annotations["etcd-cluster/generated"] = "false"
	return secret
}

// passwordFixture is a cluster with authentication and its Secrets.
type passwordFixture struct {
	*testing.T
	cluster resources.Cluster
	server  client.Client
	// overwrites are the events so far.
	overwrites []string
}

// newChartFixture returns a cluster of the chart whose spec names a Secret, unless source is empty.
func newChartFixture(t *testing.T, source string, secrets ...*corev1.Secret) *passwordFixture {
	t.Helper()
	f := &passwordFixture{T: t, cluster: executortest.Observed().Desired}
	f.cluster.Annotations = map[string]string{naming.AnnotationChartSecret: "shop"}
	f.cluster.Spec.Security.Auth.Mode = v1alpha1.AuthEnabled
	if source != "" {
		f.cluster.Spec.Security.Auth.RootSecret = &v1alpha1.AuthSecret{Name: source, Key: chartKey}
	}
	objects := fake.NewClientBuilder().WithScheme(kinds.Scheme()).WithReturnManagedFields()
	objects.WithObjects(f.cluster.DeepCopy())
	for _, secret := range secrets {
		objects.WithObjects(secret)
	}
	f.server = objects.Build()
	return f
}

// settle writes the Secrets that are due until none is.
func (f *passwordFixture) settle() *auth.State {
	f.Helper()
	for range 4 {
		objects := &kube.Reader{Live: f.server, Cache: f.server, Now: time.Now}
		reader := auth.Reader{Reader: objects, Memory: &auth.Memory{}}
		a, err := reader.Read(f.Context(), f.cluster, inventory.Objects{}, state.Report{})
		if err != nil {
			f.Fatal(err)
		}
		if len(a.SecretsDue) == 0 {
			return a
		}
		f.overwrites = append(f.overwrites, a.Overwrites...)
		for _, name := range a.SecretsDue {
			writer := &kube.Writer{Client: f.server, Live: f.server}
			step := authplan.WriteAuthSecret{Name: name}
			if err := auth.WriteAuthSecret(f.Context(), writer, f.cluster, step); err != nil {
				f.Fatal(err)
			}
		}
	}
	f.Fatal("Secrets are still due")
	return nil
}

func (f *passwordFixture) secret(name string) *corev1.Secret {
	secret := &corev1.Secret{}
	if err := f.server.Get(f.Context(), client.ObjectKey{Namespace: "default", Name: name}, secret); err != nil {
		f.Fatal(err)
	}
	return secret
}

func TestRootPassword_IsCopiedFromItsSource(t *testing.T) {
	const operator, user = naming.FieldManager, "kubectl"
	for name, c := range map[string]struct {
		source  string
		secrets []*corev1.Secret
		want    string
		// event is the end of the event, if there is one.
		event     string
		generated bool
	}{
		"rootPassword": {
			source: "shop", want: "given", event: "edit the chart value auth.rbac.rootPassword",
			secrets: []*corev1.Secret{secretWith("shop", chartKey, "given"), ownRoot(user, "password", "retired")},
		},
		"another Secret": {
			source: "mine", want: "given", event: "edit Secret mine",
			secrets: []*corev1.Secret{secretWith("mine", chartKey, "given"), chartCopy("retired")},
		},
		"an edited copy": {
			want: "current", event: "edit Secret demo-root",
			secrets: []*corev1.Secret{chartCopy("edited"), ownRoot(user, "password", "current")},
		},
		"a revision with a retired password": {
			source: "shop", want: "current", event: "edit Secret demo-root",
			secrets: []*corev1.Secret{chartCopy("retired"), ownRoot(user, "password", "current", chartKey, "current")},
		},
		"a source that Helm has just emptied": {
			source: "shop", want: "current",
			secrets: []*corev1.Secret{chartCopy(""), ownRoot(user, "password", "current")},
		},
		"a missing Secret of the chart": {
			source: "shop", want: "current", secrets: []*corev1.Secret{ownRoot(user, "password", "current")},
		},
		"rootPassword of a refused upgrade": {
			want: "given", event: "edit the chart value auth.rbac.rootPassword",
			secrets: []*corev1.Secret{chartValue("given"), ownRoot(user, "password", "retired")},
		},
		"only the copy": {want: "current", secrets: []*corev1.Secret{chartCopy("current")}},
		"stored under from-values": {
			want:    "given",
			secrets: []*corev1.Secret{ownRoot(operator, "password", earlierGenerated, "from-values", "given")},
		},
		"stored as provisional": {
			want: "provisional-a", generated: true, secrets: []*corev1.Secret{chartCopy("provisional-a")},
		},
		"stored as generated": {
			want: earlierGenerated, generated: true,
			secrets: []*corev1.Secret{ownRoot(operator, "password", earlierGenerated, chartKey, earlierGenerated)},
		},
		"stored as a copy of a chosen one": {
			want: "chosen", secrets: []*corev1.Secret{ownRoot(operator, "password", "chosen", chartKey, "chosen")},
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newChartFixture(t, c.source, c.secrets...)
			a := f.settle()
			own := f.secret("demo-root").Data
			inChart := string(f.secret("shop").Data[chartKey])
			got := []string{a.Passwords[state.RootUser], string(own["password"]), inChart}
			if !slices.Equal(got, []string{c.want, c.want, c.want}) || len(own[chartKey])+len(own["from-values"]) > 0 {
				t.Errorf("the passwords in use and in both Secrets are %q, and demo-root has %q", got, own)
			}
			if (a.GeneratedRoot != "") != c.generated || !a.Problem.IsZero() {
				t.Errorf("got %+v", a.Auth)
			}
			events := strings.Join(f.overwrites, "\n")
			if !strings.HasSuffix(events, c.event) || (events == "") != (c.event == "") {
				t.Errorf("the events are %q", events)
			}
		})
	}
}

func TestRootPassword_StaysInTheChartsSecretIfTheOtherNameIsTaken(t *testing.T) {
	for _, source := range []string{"shop", ""} {
		f := newChartFixture(t, source, chartCopy("current"), secretWith("demo-root", "password", "another's"))
		a := f.settle()
		theirs := string(f.secret("demo-root").Data["password"])
		if a.Passwords[state.RootUser] != "current" || !a.Problem.IsZero() || theirs != "another's" {
			t.Errorf("got %+v with %q, and demo-root has %q", a.Auth, a.Passwords, theirs)
		}
	}
}

func TestRootPassword_OfStoredSecretsThatDifferIsTheVerifiedOne(t *testing.T) {
	for revision, want := range map[int64]string{0: "saved", 7: "in the chart's"} {
		f := newChartFixture(t, "shop", chartCopy("in the chart's"), ownRoot("kubectl", "password", "saved"))
		f.cluster.Status.Auth = &v1alpha1.AuthStatus{Revision: revision}
		got := f.settle().Passwords[state.RootUser]
		if stored := string(f.secret("demo-root").Data["password"]); got != want || stored != want {
			t.Errorf("with the verified revision %d, the password is %q, and demo-root has %q", revision, got, stored)
		}
	}
}

func TestRootPassword_GetsAFastHashOnlyWhileItIsRecordedAsGenerated(t *testing.T) {
	hasFastHash := func(f *passwordFixture) bool { return slices.Contains(f.settle().FastHashes, state.RootUser) }
	f := newChartFixture(t, "")
	if !hasFastHash(f) || f.settle().GeneratedRoot != "demo-root" {
		t.Error("a generated password is not recognized")
	}
	f.cluster.Spec.Config = map[string]v1alpha1.ConfigValue{"bcrypt-cost": "12"}
	if hasFastHash(f) {
		t.Error("an explicit bcrypt-cost is ignored")
	}
	f.cluster.Spec.Config = nil
	edited := f.secret("demo-root")
	edited.Data["password"] = []byte(earlierGenerated)
	if err := f.server.Update(t.Context(), edited, client.FieldOwner(naming.FieldManager)); err != nil {
		t.Fatal(err)
	}
	if hasFastHash(f) || f.settle().GeneratedRoot != "" {
		t.Error("an edited password counts as generated")
	}
	if hasFastHash(newChartFixture(t, "", ownRoot(naming.FieldManager, "password", earlierGenerated))) {
		t.Error("a field manager is taken as the record")
	}
}

func TestPasswords_ThatAreNotUTF8AffectOnlyTheirUser(t *testing.T) {
	const utf16 = "\xff\xfeo\x00k\x00"
	f := newChartFixture(t, "", secretWith("billing", "password", utf16), secretWith("app", "password", "good"))
	for _, user := range []string{"billing", "app"} {
		f.cluster.Spec.Security.Auth.Users = append(f.cluster.Spec.Security.Auth.Users, v1alpha1.AuthUser{
			Name: v1alpha1.AuthName(user), PasswordSecret: &v1alpha1.AuthPasswordSecret{Name: user, Key: "password"},
		})
	}
	a := f.settle()
	if _, has := a.Passwords["billing"]; has || a.Passwords["app"] != "good" {
		t.Errorf("the passwords are %q", a.Passwords)
	}
	if !strings.Contains(a.Problem.Message, "Secret billing has no UTF-8 text") {
		t.Errorf("the problem is %v", a.Problem)
	}

	f = newChartFixture(t, "", chartCopy("current"), ownRoot("kubectl", "password", utf16))
	if problem := f.settle().Problem; !strings.Contains(problem.Message, "Secret demo-root has no UTF-8 text") {
		t.Errorf("the problem is %v", problem)
	}
	if string(f.secret("demo-root").Data["password"]) != utf16 || string(f.secret("shop").Data[chartKey]) != "current" {
		t.Error("a Secret was overwritten")
	}
}

func TestAuthSecrets_OutliveAClusterWithBackups(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*resources.Cluster)
		owned  bool
	}{
		"no backups":  {func(*resources.Cluster) {}, true},
		"spec.backup": {func(c *resources.Cluster) { c.Spec.Backup = &v1alpha1.BackupSpec{} }, false},
		"a drill": {func(c *resources.Cluster) {
			c.Spec.Backup = &v1alpha1.BackupSpec{}
			c.Labels = map[string]string{v1alpha1.LabelDrillOf: "shop"}
		}, true},
	} {
		f := newChartFixture(t, "")
		f.cluster.Spec.Storage.Retention.WhenDeleted = v1alpha1.RetentionDelete
		c.change(&f.cluster)
		f.settle()
		for _, secret := range []string{"demo-root", "demo-operator-auth"} {
			if owners := f.secret(secret).OwnerReferences; (len(owners) > 0) != c.owned {
				t.Errorf("with %s, Secret %s has the owners %v", name, secret, owners)
			}
		}
	}
}
