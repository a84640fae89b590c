//go:build integration

package operator

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// appLogin is a user whose password no overlapping change touches. With [chartSecurity] it may write all keys.
var appLogin = &login{"app", "the app's"}

// chartSecurity is what the cluster chart creates by default: passwords and peer TLS, but no client TLS.
func chartSecurity(spec *v1alpha1.EtcdClusterSpec) {
	spec.Security.TLS.Client.Mode, spec.Security.TLS.Peer.Mode = v1alpha1.ClientTLSDisabled, v1alpha1.PeerTLSRequired
	authOn(spec)
	spec.Security.Auth.Roles[0].Permissions = []v1alpha1.AuthPermission{under("", v1alpha1.AuthReadWrite)}
}

// overlap is a cluster that gets a second change in the middle of the first.
type overlap struct {
	*scene
	clock *skewed
}

// memberChange changes the members without a change of the size or the version.
type memberChange struct {
	name string
	// initial, if set, adjusts the cluster and its operator before they start.
	initial func(*overlap, *v1alpha1.EtcdClusterSpec)
	// start returns a condition that is met once the change has reached all members.
	start func(*overlap) (done func() error)
}

var memberChanges = []memberChange{
	{name: "keyVersion", start: changeTokens(v1alpha1.AuthTokens{KeyVersion: 1})},
	{name: "simple tokens", start: changeTokens(v1alpha1.AuthTokens{Type: v1alpha1.AuthTokenSimple})},
	{
		name: "JWTs", start: changeTokens(v1alpha1.AuthTokens{Type: v1alpha1.AuthTokenJWT}),
		initial: func(_ *overlap, spec *v1alpha1.EtcdClusterSpec) {
			spec.Security.Auth.Tokens.Type = v1alpha1.AuthTokenSimple
		},
	},
	{name: "signingKey", start: changeTokens(v1alpha1.AuthTokens{
		SigningKey: &v1alpha1.AuthSigningKey{Name: "admin-password", Key: "password", Method: "HS512"},
	})},
	{name: "root password", start: changePassword("root")},
	{name: "admin password", start: changePassword("admin")},
	{name: "Secret token-key", start: deleteTokenSecret("demo-token-key")},
	{name: "Secret operator-auth", start: deleteTokenSecret("demo-operator-auth")},
	{
		name: "Secret root",
		start: func(o *overlap) func() error {
			rotated := deleteTokenSecret("demo-root")(o)
			return func() error {
				if strings.Contains(summary(o.cluster()), v1alpha1.ReasonRootPasswordUnknown) {
					o.setPassword("demo-root", "the second") // Only the user may replace the root password of existing data.
				}
				return rotated()
			}
		},
		initial: func(_ *overlap, spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.RootSecret = nil },
	},
	{name: "Secret peer-tls", start: func(o *overlap) func() error {
		defer o.deleteSecret("demo-peer-tls")
		return o.newCertificate("demo-peer-tls")
	}},
	{name: "Secret peer-ca", start: func(o *overlap) func() error {
		defer o.deleteSecret("demo-peer-ca")
		return o.newCA()
	}},
	{
		name: "renewal",
		initial: func(o *overlap, spec *v1alpha1.EtcdClusterSpec) {
			spec.Security.TLS.Certificates.Duration = metav1.Duration{Duration: 3 * time.Hour}
			o.clock.jump(-renewalAge)
		},
		start: func(o *overlap) func() error {
			defer o.clock.jump(renewalAge)
			return o.newCertificate("demo-peer-tls")
		},
	},
	{name: "CA rotation", start: func(o *overlap) func() error {
		defer o.annotate(v1alpha1.AnnotationRotateAuthorities, "1")
		return o.newCA()
	}},
	{name: "quota", start: func(o *overlap) func() error {
		o.change(configuredQuota(100))
		return o.hasQuota(func(quota int64) bool { return quota == 100<<20 })
	}},
	{name: "autoGrow", start: func(o *overlap) func() error {
		o.change(func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Storage.AutoGrow = &v1alpha1.AutoGrowSpec{Limit: resource.MustParse("4Gi")}
			volumeSize("2Gi")(spec)
		})
		before := o.cluster().Status.Maintenance.Quota.Value()
		return o.hasQuota(func(quota int64) bool { return quota > before })
	}},
}

// renewalAge is more than two thirds of the lifetime of the certificates that are renewed.
const renewalAge = 130 * time.Minute

func changeTokens(to v1alpha1.AuthTokens) func(*overlap) func() error {
	return func(o *overlap) func() error {
		defer o.change(tokens(to))
		return o.newTokenKey()
	}
}

func changePassword(user string) func(*overlap) func() error {
	return func(o *overlap) func() error {
		defer o.setPassword(user+"-password", "the second")
		return o.newTokenKey()
	}
}

// deleteTokenSecret deletes a Secret whose replacement rotates the signing key.
func deleteTokenSecret(name string) func(*overlap) func() error {
	return func(o *overlap) func() error {
		defer o.deleteSecret(name)
		return o.newTokenKey()
	}
}

func (s *scene) deleteSecret(name string) {
	s.Helper()
	secret := &corev1.Secret{}
	s.get(name, secret)
	s.delete(secret)
}

// newCertificate returns a condition that is met once a Secret has another certificate than now.
func (s *scene) newCertificate(name string) func() error {
	s.Helper()
	before := &corev1.Secret{}
	s.get(name, before)
	return func() error {
		now, err := s.secret(name)
		if err == nil && bytes.Equal(now.Data[corev1.TLSCertKey], before.Data[corev1.TLSCertKey]) {
			err = fmt.Errorf("the Secret %s has the same certificate: %s", name, summary(s.cluster()))
		}
		return err
	}
}

// newCA returns a condition that is met once the members trust only another peer CA.
func (s *scene) newCA() func() error {
	s.Helper()
	replaced := s.newCertificate("demo-peer-ca")
	return func() error {
		ca, errCA := s.secret("demo-peer-ca")
		members, errMembers := s.secret("demo-peer-tls")
		err := errors.Join(errCA, errMembers, replaced())
		if err == nil && !bytes.Equal(members.Data["ca.crt"], ca.Data[corev1.TLSCertKey]) {
			err = fmt.Errorf("the members trust another CA: %s", summary(s.cluster()))
		}
		return err
	}
}

// hasQuota returns a condition that is met once the quota in every pod template is as wanted.
func (s *scene) hasQuota(wanted func(int64) bool) func() error {
	return func() error {
		for name, template := range s.templates() {
			settings := &corev1.ConfigMap{}
			err := env.Client.Get(s.Context(), s.key(template.Spec.Containers[0].EnvFrom[0].ConfigMapRef.Name), settings)
			if quota := resources.QuotaOf(settings); err != nil || !wanted(quota) {
				return errors.Join(err, fmt.Errorf("%s has the quota %d: %s", name, quota, summary(s.cluster())))
			}
		}
		return nil
	}
}

// overlapSample has the cases that run outside the sweeps. test/rest.txt divides them between the sets.
var overlapSample = []string{
	"disk/a StatefulSet of a new member is made/keyVersion",
	"disk/a StatefulSet of a new member is made/simple tokens",
	"disk/a lost member is removed/Secret token-key",
	"disk/a member is exchanged/JWTs",
	"memory/a learner runs/CA rotation",
	"disk/members are being stopped/Secret token-key",
	"memory/a learner runs/root password",
	"memory/a member is removed/Secret operator-auth",
	"memory/a rollout has begun/renewal",
}

// TestOverlap starts each change of the members in the middle of each other change.
func TestOverlap(t *testing.T) {
	t.Parallel()
	sampled := 0
	for _, medium := range []string{"disk", "memory"} {
		for _, first := range halfways {
			for _, second := range memberChanges {
				name := strings.Join([]string{medium, first.name, second.name}, "/")
				if slices.Contains(overlapSample, name) {
					sampled++
				} else if !fullSweep() || medium == "memory" && (first.needsPVCs || second.name == "autoGrow") {
					continue
				}
				t.Run(name, func(t *testing.T) {
					t.Parallel()
					o := &overlap{scene: newScene(t), clock: &skewed{}}
					o.run(first, second, medium == "memory")
				})
			}
		}
	}
	if sampled != len(overlapSample) {
		t.Errorf("only %d of the %d cases in overlapSample exist", sampled, len(overlapSample))
	}
}

func (o *overlap) run(first halfway, second memberChange, memory bool) {
	o.become(appLogin)
	cluster := o.demo(first.from, chartSecurity)
	if memory {
		inMemory(&cluster.Spec)
	}
	if second.initial != nil {
		second.initial(o, &cluster.Spec)
	}
	o.operateWith(operatorOptions{now: o.clock.now})
	o.create(cluster)
	o.secures("authentication is enabled")
	o.sealed()
	l := &life{scene: o.scene, writer: o.write(), id: o.cluster().Status.ClusterID}
	l.writer.goesOn(1)

	first.change(o.scene)
	o.eventually(first.name, patience, func() error { return first.reached(o.scene) })
	done := second.start(o)
	// A new generation makes the operator read the Secrets now, instead of within ten seconds.
	o.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Healing.Limits.ClockDifferenceSeconds = 3600 })
	if *o.cluster().Spec.Size == 0 {
		o.eventually("all members stop", patience, o.hasNoPods)
		o.change(size(first.from))
	}
	ready := func() error {
		cluster := o.cluster()
		if meta.IsStatusConditionTrue(cluster.Status.Conditions, v1alpha1.ConditionProgressing) {
			return unmet(summary(cluster))
		}
		if err := errors.Join(done(), o.isAuthOn()); err != nil {
			return err
		}
		if !meta.IsStatusConditionTrue(cluster.Status.Conditions, v1alpha1.ConditionReady) {
			return unmet(summary(cluster))
		}
		return nil
	}
	o.eventually("both changes are complete", walkPatience, ready)
	l.writer.goesOn(20)
	l.finish()
	if err := ready(); err != nil {
		o.Errorf("the cluster has not stayed ready: %v", err)
	}
}
