//go:build integration

package operator

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// The protections, by their paths in the chart's values.
const (
	fieldAuth       = "spec.security.auth.mode"
	fieldTLS        = "spec.security.tls.client.mode"
	fieldPolicy     = "spec.security.networkPolicy.mode"
	fieldClients    = "spec.security.networkPolicy.clients"
	fieldEncryption = "spec.backup.encryption"
	fieldRanges     = "spec.services.client.loadBalancerSourceRanges"
)

// expectations are what the steps so far let a user expect. They know nothing about how the chart works.
type expectations struct {
	// on has the protections after the previous step.
	on map[string]bool
	// patched reports that the NetworkPolicy and the encryption were added with kubectl.
	patched bool
	// rolledBackOver has the values of the revision that the step has rolled back.
	rolledBackOver chartValues
	// password is the root password, or empty until the first one is generated.
	password string
	// earlier are the retired passwords.
	earlier []string
	// mayHaveSet is the password of an upgrade that has failed in this step.
	mayHaveSet string
	// written is the value of the last write.
	written string
}

func (e *expectations) expectPassword(password string) {
	if e.password != "" {
		e.earlier = append(e.earlier, e.password)
	}
	e.password = password
	e.earlier = slices.DeleteFunc(e.earlier, func(retired string) bool { return retired == password })
}

func protectionsOf(spec v1alpha1.EtcdClusterSpec) map[string]bool {
	policy := spec.Security.NetworkPolicy
	hasBlock := len(policy.Clients) > 0 && policy.Clients[0].IPBlock != nil
	service := spec.Services.Client
	return map[string]bool{
		fieldAuth:       spec.Security.Auth.Mode == v1alpha1.AuthEnabled,
		fieldTLS:        spec.Security.TLS.Client.Mode != v1alpha1.ClientTLSDisabled,
		fieldPolicy:     policy.Mode == "Enabled",
		fieldClients:    policy.Mode == "Enabled" && hasBlock,
		fieldEncryption: spec.Backup.Encryption != nil && len(spec.Backup.Encryption.Recipients) > 0,
		fieldRanges:     slices.Contains(service.LoadBalancerSourceRanges, "192.0.2.0/24"),
	}
}

// turnsOn reports whether values ask for a protection.
func (r *chartRelease) turnsOn(values chartValues, field string) bool {
	text := fmt.Sprint(values[field])
	switch {
	case values[field] != nil:
		return text == "Enabled" || strings.Contains(text, "192.0.2.0/24") || strings.Contains(text, r.recipient)
	case field == fieldAuth:
		return !r.start.parent || values[valueAuth] != nil
	}
	return field == fieldTLS && values[valueTLS] != nil
}

// mayEnd reports whether the step was allowed to end a protection.
func (r *chartRelease) mayEnd(field string) bool {
	values := r.current.values
	switch {
	case values[field] != nil, field == fieldClients && values[fieldPolicy] == "Disabled":
		return true
	case r.rolledBackOver != nil && r.turnsOn(r.rolledBackOver, field):
		return true
	case r.templated && slices.Contains([]string{fieldAuth, fieldTLS, fieldRanges}, field):
		r.Log(limitSwitches)
		return true
	}
	return false
}

func (r *chartRelease) checkInvariants(withBackup bool) {
	r.Helper()
	r.checkProtections()
	r.findPassword()
	r.eventually("the cluster is ready after the step "+r.step, walkPatience, r.isReady)
	r.eventually("the NetworkPolicy matches the spec after the step "+r.step, patience, r.policyMatchesTheSpec)
	if r.on[fieldAuth] {
		r.eventually("the Secrets have the root password after the step "+r.step, patience, r.haveThePassword)
		r.takes("root", r.password, true)
		r.eventually("the cluster is ready with that password", walkPatience, r.isReady)
	}
	r.checkData()
	if withBackup {
		r.checkBackup() // This also gives the operator time for a late change.
	}
	r.checkAccess()
	r.rolledBackOver = nil
	r.mayHaveSet = ""
}

func (r *chartRelease) checkProtections() {
	r.Helper()
	now := protectionsOf(r.cluster().Spec)
	for _, field := range slices.Sorted(maps.Keys(now)) {
		wanted := r.turnsOn(r.current.values, field)
		added := r.rolledBackOver != nil && r.turnsOn(r.rolledBackOver, field) && !wanted && !r.patched
		switch {
		case now[field] && added:
			r.Errorf("the step %s has not ended %s, which the revision before it had added", r.step, field)
		case now[field]:
		case wanted:
			r.Errorf("after the step %s, %s is off although the values turn it on", r.step, field)
		case r.on[field] && !r.mayEnd(field):
			r.Errorf("the step %s has ended the protection %s", r.step, field)
		}
	}
	if r.Failed() {
		r.FailNow()
	}
	r.on = now
	r.patched = r.patched && (now[fieldPolicy] || now[fieldEncryption])
}

// findPassword determines the root password: the one that the values name, or else the one that the cluster had.
func (r *chartRelease) findPassword() {
	// The operator caches Secrets for some seconds.
	if r.clock.by.Swap(0) == 0 {
		r.clock.jump(-2 * kube.ReadSecretsEvery)
	}
	r.looksAgain(r.clock)
	existing, hasSecret := r.current.values[valueSecret].(string)
	given, hasPassword := r.current.values[valuePassword].(string)
	switch {
	case !r.on[fieldAuth]:
	case hasSecret:
		r.expectPassword(r.passwordIn(existing, chartKey))
	case hasPassword:
		r.expectPassword(given)
	case r.mayHaveSet != "" && r.passwordIn("demo-root", "password") == r.mayHaveSet:
		r.Log(limitAtomic)
		r.expectPassword(r.mayHaveSet)
	case r.password == "":
		r.eventually("a password is generated", patience, func() error {
			if r.password = r.passwordIn("demo", chartKey); r.password == "" {
				return errors.New("the Secret demo has none")
			}
			return nil
		})
	}
}

func (r *chartRelease) passwordIn(name, key string) string {
	secret, err := r.secret(name)
	if client.IgnoreNotFound(err) != nil {
		r.Fatal(err)
	}
	return string(secret.Data[key])
}

func (r *chartRelease) isReady() error {
	cluster := r.cluster()
	if !meta.IsStatusConditionTrue(cluster.Status.Conditions, v1alpha1.ConditionReady) {
		return unmet(summary(cluster))
	}
	if r.on[fieldAuth] {
		return r.isAuthOn()
	}
	return r.isAuthOff()
}

// haveThePassword checks the Secrets that users and parent charts read, and that none has a retired password.
func (r *chartRelease) haveThePassword() error {
	keys := map[string]string{"demo-root": "password"}
	hasSecret := r.current.values[valueSecret] != nil
	if !hasSecret {
		keys["demo"] = chartKey
	}
	if r.start.parent {
		app := &corev1.ConfigMap{}
		r.get("app", app)
		keys[app.Data["secret"]] = app.Data["key"]
	}
	for name, key := range keys {
		if got := r.passwordIn(name, key); got != r.password {
			return fmt.Errorf("the key %s of Secret %s has %q, want %q", key, name, got, r.password)
		}
	}
	ours := []string{"demo-root", "demo"}
	if hasSecret && r.templated {
		r.Log(limitPruning)
		ours = ours[:1]
	}
	for _, name := range ours {
		secret, _ := r.secret(name)
		for key, value := range secret.Data {
			if slices.Contains(r.earlier, string(value)) {
				return fmt.Errorf("the key %s of Secret %s keeps the retired password %s", key, name, value)
			}
		}
	}
	return nil
}

// checkData reads the previous write and adds another one.
func (r *chartRelease) checkData() {
	r.Helper()
	r.login = nil
	if r.on[fieldAuth] {
		r.login = &login{"root", r.password}
	}
	if r.written != "" {
		r.holds("key", r.written)
	}
	r.written = r.unique("value")
	r.put("key", r.written)
}

func (r *chartRelease) checkBackup() {
	r.Helper()
	name := r.backup(r.unique("backup")).Name
	backup := r.becomes(name, "Completed", "Complete", metav1.ConditionTrue)
	if encrypted := backup.Status.Encryption != nil; encrypted != r.on[fieldEncryption] {
		r.Fatalf("after the step %s, the backup's encryption is %+v", r.step, backup.Status.Encryption)
	}
}

func (r *chartRelease) policyMatchesTheSpec() error {
	exists, err := kube.Read(r.Context(), env.Client, r.key("demo"), &networkingv1.NetworkPolicy{})
	if err == nil && exists != r.on[fieldPolicy] {
		return fmt.Errorf("the existence of the NetworkPolicy is %v", exists)
	}
	return err
}

// checkAccess checks that the NetworkPolicy still matches the spec, and which passwords etcd accepts.
func (r *chartRelease) checkAccess() {
	r.Helper()
	if err := r.policyMatchesTheSpec(); err != nil {
		r.Fatalf("after the step %s: %v", r.step, err)
	}
	if !r.on[fieldAuth] {
		return
	}
	if err := r.haveThePassword(); err != nil {
		r.Fatalf("after the step %s: %v", r.step, err)
	}
	r.takes("root", r.password, true)
	for _, password := range r.earlier {
		if connection, err := r.as("root", password); connection != nil || !strings.Contains(err.Error(), "failed") {
			r.Fatalf("after the step %s, the retired password %s is not rejected: %v", r.step, password, err)
		}
	}
}
