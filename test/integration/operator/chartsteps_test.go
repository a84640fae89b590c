//go:build integration

package operator

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

const (
	valueAuth     = "auth.rbac.create"
	valueTLS      = "auth.client.secureTransport"
	valuePassword = "auth.rbac.rootPassword"
	valueSecret   = "auth.rbac.existingSecret"
	chartKey      = "etcd-root-password"
)

func (r *chartRelease) unique(prefix string) string {
	r.counter++
	return fmt.Sprintf("%s-%d", prefix, r.counter)
}

func (r *chartRelease) changeLabel() {
	r.mustDeploy(r.next(chartValues{"commonLabels.release": r.unique("release")}))
}

func (r *chartRelease) enableAuth() {
	r.mustDeploy(r.next(chartValues{valueAuth: true, fieldAuth: nil}))
}

func (r *chartRelease) enableTLS() {
	r.mustDeploy(r.next(chartValues{valueTLS: true, fieldTLS: nil}))
}

// specProtections are the values for the protections that have no switch.
func (r *chartRelease) specProtections() chartValues {
	return chartValues{
		fieldPolicy:                 "Enabled",
		fieldClients:                []any{map[string]any{"ipBlock": map[string]any{"cidr": "192.0.2.0/24"}}},
		fieldEncryption:             map[string]any{"recipients": []string{r.recipient}},
		fieldRanges:                 []string{"192.0.2.0/24"},
		"spec.services.client.type": "LoadBalancer",
	}
}

func (r *chartRelease) addProtections() {
	r.mustDeploy(r.next(r.specProtections()))
}

// withoutProtections returns the current values as a user writes them who has forgotten all protections.
func (r *chartRelease) withoutProtections() chartRevision {
	revision := r.next(chartValues{
		valueAuth: nil, valueTLS: nil, fieldPolicy: nil, fieldClients: nil, fieldEncryption: nil, fieldRanges: nil,
	})
	if ended := r.current.values[fieldEncryption]; r.forced && ended != nil && !r.on[fieldEncryption] {
		r.Log(limitConflicts)
		revision.values[fieldEncryption] = ended
	}
	return revision
}

func (r *chartRelease) omitProtections() {
	r.deployOrFollowAdvice(r.withoutProtections())
}

var adviceToEnd = regexp.MustCompile(`(?m)^- .*, or set (\S+) to (\S+) to end it`)

var adviceToKeep = regexp.MustCompile(`(?m)^- Set (\S+) to true to keep it\.`)

// deployOrFollowAdvice deploys a revision. If that is refused, it ends the protections in the way that the error names.
func (r *chartRelease) deployOrFollowAdvice(revision chartRevision) {
	before := r.appliedState()
	output, err := r.deploy(revision)
	if err == nil {
		return
	}
	if diff := cmp.Diff(before, r.appliedState()); diff != "" {
		r.Fatalf("the step %s has failed with %s, and has changed:\n%s", r.step, output, diff)
	}
	for _, line := range adviceToEnd.FindAllStringSubmatch(output, -1) {
		var off any
		if err := yaml.Unmarshal([]byte(line[2]), &off); err != nil {
			r.Fatal(err)
		}
		revision.values[strings.TrimPrefix(line[1], r.prefix())] = off
	}
	for _, line := range adviceToKeep.FindAllStringSubmatch(output, -1) {
		revision.values[strings.TrimPrefix(line[1], r.prefix())] = true
	}
	if r.templated { // The API server names one protection at a time.
		r.Logf("the API server has refused the step %s: %s", r.step, output)
		revision.values[fieldPolicy] = "Disabled"
		revision.values[fieldEncryption] = map[string]any{"recipients": []string{}}
	}
	r.deployOverPatches(revision)
}

// deployOverPatches deploys a revision that may change fields which kubectl has set.
func (r *chartRelease) deployOverPatches(revision chartRevision) {
	r.Helper()
	if r.patched && !r.start.helm3 && !r.templated {
		r.Log(limitConflicts)
		r.must(r.deploy(revision, "--force-conflicts"))
		r.forced = true
		return
	}
	r.mustDeploy(revision)
}

// appliedState returns what a failed command must leave unchanged.
func (r *chartRelease) appliedState() []any {
	cluster := &v1alpha1.EtcdCluster{}
	if err := client.IgnoreNotFound(env.Client.Get(r.Context(), r.key("demo"), cluster)); err != nil {
		r.Fatal(err)
	}
	return []any{cluster.Spec, r.passwordIn("demo", chartKey)}
}

func (r *chartRelease) setRootPassword() {
	r.mustDeploy(r.next(chartValues{valuePassword: r.unique("password"), valueSecret: nil}))
}

func (r *chartRelease) setExistingSecret() {
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: r.namespace, Name: r.unique("mine")},
		StringData: map[string]string{chartKey: r.unique("password")},
	}
	r.create(secret)
	r.mustDeploy(r.next(chartValues{valuePassword: nil, valueSecret: secret.Name}))
}

func (r *chartRelease) removeSource() {
	r.mustDeploy(r.next(chartValues{valuePassword: nil, valueSecret: nil}))
}

var secretInNotes = regexp.MustCompile(`kubectl get secret --namespace \S+ (\S+) .*index \.data "(\S+)"`)

// changePassword writes a new password into the Secret that the notes name, unless the password is in the values.
func (r *chartRelease) changePassword() {
	name, key := "demo-root", "password" // The README of each chart names this Secret.
	switch existing, has := r.current.values[valueSecret].(string); {
	case !r.on[fieldAuth]:
		return
	case r.current.values[valuePassword] != nil:
		r.setRootPassword()
		return
	case !r.templated:
		named := secretInNotes.FindStringSubmatch(r.must(r.helm("", "get", "notes", "shop")))
		name, key = named[1], named[2]
	case has:
		name, key = existing, chartKey
	}
	r.expectPassword(r.unique("password"))
	patch := fmt.Sprintf(`{"stringData": {%q: %q}}`, key, r.password)
	r.must(r.kubectl("", "patch", "secret", name, "--field-manager=etcd-admin", "--type=merge", "--patch", patch))
}

// patchProtections adds the NetworkPolicy and backup encryption as the manual does, unless the values decide on them.
func (r *chartRelease) patchProtections() {
	if r.current.values[fieldPolicy] != nil || r.current.values[fieldEncryption] != nil {
		return
	}
	r.must(r.kubectl("", "patch", "etcdcluster", "demo", "--field-manager=etcd-admin", "--type=merge", "--patch",
		`spec: {security: {networkPolicy: {mode: Enabled}}, backup: {encryption: {recipients: [`+r.recipient+`]}}}`))
	r.patched = true
}

func (r *chartRelease) rollBack() {
	previous := len(r.revisions) - 1
	if previous == 0 {
		return // The release has been installed again since its upgrades.
	}
	r.rollBackTo(r.revisions[previous-1], func() (string, error) {
		return r.helm("", "rollback", "shop", strconv.Itoa(previous))
	})
}

func (r *chartRelease) rollBackTo(target chartRevision, command func() (string, error)) {
	r.rolledBackOver = r.current.values
	r.must(command())
	r.applied(target)
}

// failUpgrade fails an atomic upgrade that has added protections and a password.
func (r *chartRelease) failUpgrade() {
	changes := chartValues{}
	if !r.patched {
		changes = r.specProtections()
	}
	r.mayHaveSet = r.unique("password")
	changes[valuePassword] = r.mayHaveSet
	failed := r.next(changes)
	target := r.current
	r.applied(failed)
	r.rollBackTo(target, func() (string, error) {
		output, err := r.deploy(failed, "--atomic", "--timeout=2m", "--set=global.fail=true")
		if strings.Contains(output, "has been rolled back") {
			return output, nil
		}
		return output, fmt.Errorf("the upgrade was not rolled back: %w", err)
	})
}

func (r *chartRelease) uninstall() {
	cluster := r.cluster()
	r.must(r.helm("", "uninstall", "shop"))
	r.gone(cluster)
	r.eventually("the members have stopped", patience, r.hasNoPods)
	r.revisions = nil
	r.patched = false
}

func (r *chartRelease) reinstall() {
	r.uninstall()
	r.deployOrFollowAdvice(r.next(nil))
}

func (r *chartRelease) reinstallWithoutValues() {
	r.uninstall()
	revision := r.withoutProtections()
	delete(revision.values, valuePassword)
	delete(revision.values, valueSecret)
	r.deployOrFollowAdvice(revision)
}

// reinstallFromBackups uninstalls a release whose PVCs are deleted with it, and installs it again from its backups.
func (r *chartRelease) reinstallFromBackups() {
	const whenDeleted = "spec.storage.retention.whenDeleted"
	// The test has no private key, and the new cluster has no record of what was added with kubectl.
	revision := r.next(chartValues{whenDeleted: "Delete", fieldEncryption: map[string]any{"recipients": []string{}}})
	if r.patched {
		revision.values[fieldPolicy] = "Enabled"
	}
	r.deployOverPatches(revision)
	if r.patched && r.start.helm3 {
		// Helm 3 sends only what differs between two revisions, and the previous one may have the same setting.
		r.must(r.kubectl("", "patch", "etcdcluster", "demo", "--field-manager=etcd-admin", "--type=merge", "--patch",
			`spec: {backup: {encryption: {recipients: []}}}`))
	}
	r.checkInvariants(true)
	r.uninstall()
	r.eventually("the PVCs are deleted", patience, func() error {
		if pvcs := r.claims(); len(pvcs) > 0 {
			return fmt.Errorf("%d are left", len(pvcs))
		}
		return nil
	})
	r.mustDeploy(r.next(chartValues{whenDeleted: nil, "spec.backup.initialData": "Latest"}))
}

// correctDrift applies the stored manifest as Flux does: by force, with Helm's metadata and field manager.
func (r *chartRelease) correctDrift() {
	manifests := r.must(r.helm("", "get", "manifest", "shop"))
	manifests = r.must(r.kubectl(manifests, "annotate", "--local", "--filename=-", "--output=json",
		"meta.helm.sh/release-name=shop", "meta.helm.sh/release-namespace="+r.namespace))
	manifests = r.must(r.kubectl(manifests, "label", "--local", "--filename=-", "--output=json", "--overwrite",
		"app.kubernetes.io/managed-by=Helm"))
	r.must(r.kubectl(manifests, "apply", "--server-side", "--force-conflicts", "--field-manager=helm", "--filename=-"))
}

func (r *chartRelease) moveToTemplate() {
	r.must(r.kubectl("", "delete", "secrets", "--selector=owner=helm"))
	r.templated = true
	r.mustDeploy(r.next(nil))
}
