//go:build integration

package validation

import (
	"encoding/base64"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

const (
	// helm3 is relative to build/bin.
	helm3       = "../helm3/bin/helm"
	withStore   = "spec.backup.store.s3.bucket=first,"
	withCopy    = withStore + "spec.backup.secondary.store.s3.bucket=second,"
	withPolicy  = "spec.security.networkPolicy.mode=Enabled,"
	withEncrypt = "spec.backup.encryption.recipients[0]=age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p"
)

// chartProtections are values that add a protection to a release with the values in base. An upgrade that omits them is rejected with the
// text in refusal. Without one, that upgrade must change nothing, or must end the protection because base says so.
var chartProtections = []struct {
	name, base, adds, refusal string
	ends                      bool
}{
	{name: "client TLS", adds: "auth.client.secureTransport=true", refusal: "auth.client.secureTransport: set it to true"},
	{name: "client TLS in the spec", adds: "spec.security.tls.client.mode=Permissive", refusal: "auth.client.secureTransport"},
	{name: "client TLS that was off", base: "auth.client.secureTransport=false,", adds: "auth.client.secureTransport=true", ends: true},
	{name: "authentication", base: "auth.rbac.create=false,", adds: "auth.rbac.create=true,auth.rbac.rootPassword=chosen", ends: true},
	{name: "root password", adds: "auth.rbac.rootPassword=chosen"},
	{name: "root Secret", adds: "auth.rbac.existingSecret=mine", refusal: "auth.rbac.existingSecret: set it to mine"},
	{name: "NetworkPolicy", adds: withPolicy + "spec.security.networkPolicy.clients[0].ipBlock.cidr=192.0.2.0/24", refusal: "spec.security.networkPolicy.mode"},
	{name: "clients", base: withPolicy, adds: "spec.security.networkPolicy.clients[0].ipBlock.cidr=192.0.2.0/24", refusal: "networkPolicy.clients: set it"},
	{name: "metrics", base: withPolicy, adds: "spec.security.networkPolicy.metrics[0].ipBlock.cidr=192.0.2.0/24", refusal: "networkPolicy.metrics: set it"},
	{name: "encryption", base: withStore, adds: withEncrypt, refusal: `or to {"recipients":[]}`},
	{name: "server-side encryption", base: withStore, adds: "spec.backup.store.s3.serverSideEncryption=AES256", refusal: "spec.backup.store.s3.serverSideEncryption"},
	{name: "encryption of the copy", base: withCopy, adds: "spec.backup.secondary.store.s3.serverSideEncryption=AES256", refusal: "secondary.store.s3.serverSideEncryption"},
}

// releaseState is what a release has applied: the cluster's spec, and the password in the chart's Secret if the spec names it.
type releaseState struct {
	Spec     map[string]any
	Password string
}

// state returns the release's state, and checks that its objects are as helm get manifest shows them.
func (r chartRelease) state(helm string) (state releaseState) {
	r.Helper()
	manifests, err := r.run(helm, "get", "manifest", "demo")
	if err != nil {
		r.Fatal(err, manifests)
	}
	for document := range strings.SplitSeq(strings.TrimPrefix(manifests, "---\n"), "\n---\n") {
		manifest := &unstructured.Unstructured{Object: fields(r.T, document)}
		live := liveCluster(r.T, manifest)
		text, err := live.MarshalJSON()
		if err != nil || !isPartOf(manifest.Object, fields(r.T, string(text))) {
			r.Fatalf("the release has applied %s, but its manifest is:\n%s", text, document)
		}
		if spec, is := live.Object["spec"].(map[string]any); is {
			state.Spec = spec
		} else if data, _, _ := unstructured.NestedString(live.Object, "data", "etcd-root-password"); data != "" {
			state.Password = data
		}
	}
	return state
}

func isPartOf(part, whole any) bool {
	switch part := part.(type) {
	case map[string]any:
		others, _ := whole.(map[string]any)
		for name, field := range part {
			if !isPartOf(field, others[name]) {
				return false
			}
		}
		return true
	case []any:
		others, _ := whole.([]any)
		for i := range part {
			if i >= len(others) || !isPartOf(part[i], others[i]) {
				return false
			}
		}
		return len(part) == len(others)
	}
	return reflect.DeepEqual(part, whole)
}

// adoptable creates a healthy cluster with the settings that some values describe, as a migration leaves it.
func adoptable(t *testing.T, values string) chartRelease {
	t.Helper()
	auth := "{mode: Enabled}"
	if strings.Contains(values, "create=false") {
		auth = "{}"
	}
	r := newTakeover(t, "security: {auth: "+auth+", tls: {client: {mode: Disabled}}}")
	kubectl(t, "create", "secret", "generic", "demo-root", "--namespace", r.namespace, "--from-literal=password=first")
	kubectl(t, "patch", "etcdcluster/demo", "--namespace", r.namespace, "--subresource=status", "--type=merge", "--patch",
		`{"status":{"conditions":[{"type":"Available","status":"True","reason":"QuorumServes","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}]}}`)
	return r
}

func TestClusterChart_RollsBackAndKeepsEachProtection(t *testing.T) {
	for name, way := range map[string]struct{ helm, flags string }{
		"Helm 3": {helm3, ""}, "Helm 4": {"helm", ""}, "Helm 4 client-side": {"helm", "--server-side=false"},
		"Helm 3 takeover": {helm3, "--take-ownership"}, "Helm 4 takeover": {"helm", "--take-ownership --force-conflicts"},
	} {
		for _, p := range chartProtections {
			t.Run(name+" with "+p.name, func(t *testing.T) {
				if _, err := os.Stat(filepath.Join(root, "build", "bin", way.helm)); err != nil {
					t.Skip("needs Helm 3, which hack/test.sh installs where there is micromamba")
				}
				r, refusal := newRelease(t, "fullnameOverride=demo"), p.refusal
				if strings.Contains(name, "takeover") {
					if r = adoptable(t, p.base); p.name == "root Secret" {
						refusal = "" // An existingCluster keeps its Secret.
					}
				}
				upgrade := func(values string) (string, error) {
					return r.run(way.helm, append([]string{"upgrade", "--install", "demo", clusterChart, "--set", p.base + r.fixed, "--set", values}, strings.Fields(way.flags)...)...)
				}
				succeed := func(output string, err error) releaseState {
					t.Helper()
					if err != nil {
						t.Fatal(err, output)
					}
					return r.state(way.helm)
				}
				first, protected := succeed(upgrade("")), succeed(upgrade(p.adds))
				if reflect.DeepEqual(first, protected) {
					t.Fatal("the values have no effect")
				}
				if diff := cmp.Diff(first, succeed(r.run(way.helm, "rollback", "demo", "1"))); diff != "" {
					t.Fatalf("the rollback has not restored the first state:\n%s", diff)
				}
				want := succeed(upgrade(p.adds))
				if !strings.Contains(name, "takeover") {
					succeed(r.run(way.helm, "rollback", "demo", "3"))
					want = succeed(r.run(way.helm, "rollback", "demo", "4"))
				}
				output, err := upgrade("")
				if (err == nil) != (refusal == "") || !strings.Contains(output, refusal) {
					t.Fatalf("without the values, want the refusal %q, got %v: %s", refusal, err, output)
				}
				last := r.state(way.helm)
				if p.ends {
					want.Spec, want.Password = first.Spec, last.Password
				} else if last.Password == "" {
					want.Password = "" // An existingCluster keeps the Secret outside the release.
				}
				if diff := cmp.Diff(want, last); diff != "" {
					t.Errorf("after the upgrade without the values:\n%s", diff)
				}
			})
		}
	}
}

func TestClusterChart_KeepsProtectionsThatWereSetOutsideHelm(t *testing.T) {
	r := newRelease(t, withStore+"fullnameOverride=demo")
	upgrade := []string{"upgrade", "--install", "demo", clusterChart, "--set", r.fixed}
	for i := range 3 {
		if output, err := r.run("helm", upgrade...); err != nil {
			t.Fatal(err, output)
		}
		if i > 0 {
			r.requireField("etcdcluster/demo", "{..networkPolicy.mode} {..networkPolicy.clients} {..tls.client.mode} {..rootSecret.name} {..serverSideEncryption}", "Enabled [] Required mine AES256")
			continue
		}
		kubectl(t, "patch", "etcdcluster/demo", "--namespace", r.namespace, "--field-manager=etcd-admin", "--type=merge", "--patch", `spec:
  backup: {store: {s3: {serverSideEncryption: AES256}}}
  security: {networkPolicy: {mode: Enabled, clients: []}, tls: {client: {mode: Required}}, auth: {rootSecret: {name: mine}}}`)
	}
}

// The operator holds the backups of a cluster whose earlier ones were encrypted, and the restore of an encrypted backup, until the user has chosen.
func TestClusterChart_DoesNotChooseUnencryptedBackups(t *testing.T) {
	const stated = "{..backup.encryption} {.metadata.annotations.etcd-cluster/encryption}"
	r := newRelease(t, withStore+"fullnameOverride=demo")
	r.specWith()
	r.requireField("etcdcluster/demo", stated, `{"recipients":[]} unset`)
	r.specWith()
	r.requireField("etcdcluster/demo", stated, `{"recipients":[]} unset`)
	if output, err := r.try("", "--set-json=spec.backup.encryption.recipients=[]"); err != nil {
		t.Fatal(err, output)
	}
	r.requireField("etcdcluster/demo", stated, `{"recipients":[]} `)

	r = newRelease(t, r.fixed)
	apply(t, `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-demo-4-0, namespace: `+r.namespace+`, labels: {etcd.etcd.io/cluster: demo},
		annotations: {etcd.etcd.io/record: '{"encryptsBackups":true}'}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`)
	r.specWith()
	r.requireField("etcdcluster/demo", stated, " ")
}

// Releases without a password in their values used to leave it to the operator's Secret.
func TestClusterChart_KeepsTheOperatorsSecretOfAnEarlierRelease(t *testing.T) {
	r, earlier := newRelease(t, "fullnameOverride=demo"), t.TempDir()
	if err := errors.Join(
		os.WriteFile(filepath.Join(earlier, "Chart.yaml"), []byte("{apiVersion: v2, name: etcd-cluster, version: 0.0.1}"), 0o600),
		os.Mkdir(filepath.Join(earlier, "templates"), 0o700),
		os.WriteFile(filepath.Join(earlier, "templates", "cluster.yaml"), []byte(`apiVersion: etcd.etcd.io/v1alpha1
kind: EtcdCluster
metadata: {name: demo}
spec: {services: {client: {name: demo}}, security: {auth: {mode: Enabled}, tls: {client: {mode: Disabled}}}}`), 0o600),
	); err != nil {
		t.Fatal(err)
	}
	kubectl(t, "create", "secret", "generic", "demo-root", "--namespace", r.namespace, "--from-literal=password=first")
	for _, step := range [][2]string{
		{"install demo " + earlier, ""},
		{"upgrade demo " + clusterChart + " --set " + r.fixed + ",metrics.enabled=true", "demo-root"},
		{"upgrade demo " + clusterChart + " --set " + r.fixed + ",auth.rbac.rootPassword=second", "demo"},
		{"rollback demo 2", "demo-root"},
		{"rollback demo 1", ""},
	} {
		if output, err := r.run("helm", strings.Fields(step[0])...); err != nil {
			t.Fatal(step[0], err, output)
		}
		r.requireField("etcdcluster/demo", "{..rootSecret.name} {.metadata.annotations.etcd-cluster/generated-secret}", step[1]+" "+step[1])
	}
	if output, err := r.run("helm", "uninstall", "demo"); err != nil {
		t.Fatal(err, output)
	}
	r.specWith()
	r.requireField("secret/demo", "{.data.etcd-root-password}", base64.StdEncoding.EncodeToString([]byte("first")))
}

func TestClusterChart_MarksAPasswordThatMustNotReplaceThatOfRestoredData(t *testing.T) {
	for values, marked := range map[string]bool{
		withStore + "spec.backup.initialData=Latest": true, "spec.bootstrap.backupRef.name=a": true, "retained=true": true, withStore: false,
	} {
		r := newRelease(t, "fullnameOverride=demo")
		if values == "retained=true" {
			kubectl(t, "create", "secret", "generic", "demo-operator-auth", "--namespace", r.namespace)
		}
		r.specWith(strings.TrimSuffix(values, ","))
		password, err := base64.StdEncoding.DecodeString(r.state("helm").Password)
		if err != nil || len(password) < 32 || strings.HasPrefix(string(password), "provisional-") != marked {
			t.Errorf("with %s, the password is %s: %v", values, password, err)
		}
	}
}

func TestClusterChart_RendersTheSameWithEachIgnoredValue(t *testing.T) {
	var table struct{ Ignored []struct{ Values []string } }
	if err := yaml.Unmarshal(readFile(t, filepath.Join(root, clusterChart, "bitnami-values.yaml")), &table); err != nil {
		t.Fatal(err)
	}
	// Each value is set to a map, so that it does not hide a rejected one below it.
	all := []string{"unknown=a"}
	for _, row := range table.Ignored {
		for _, value := range row.Values {
			all = append(all, value+".some=a")
		}
	}
	installed := newRelease(t, "fullnameOverride=demo")
	installed.specWith()
	// Without a stored password, each rendering would have another one.
	fresh := newRelease(t, installed.fixed)
	kubectl(t, "create", "secret", "generic", "demo-root", "--namespace", fresh.namespace, "--from-literal=password=first")
	for name, c := range map[string]struct {
		chartRelease
		flag string
	}{"without lookup": {fresh, "--dry-run=client"}, "in a new release": {fresh, "--dry-run=server"}, "in an upgrade": {installed, "--dry-run=server"}} {
		render := func(values ...string) string {
			output, err := c.run("helm", "template", "demo", clusterChart, c.flag, "--set", strings.Join(append(values, c.fixed, "requireOperator=false"), ","))
			if err != nil {
				t.Fatal(name, err, output)
			}
			return output
		}
		if want := render(); render(all...) != want || render("metrics.enabled=true") != want {
			t.Errorf("%s, ignored values change the objects:\n%s", name, cmp.Diff(want, render(all...)))
		}
	}
}
